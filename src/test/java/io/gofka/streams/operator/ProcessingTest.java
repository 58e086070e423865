package io.gofka.streams.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Processor;
import io.gofka.streams.StateMap;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The state, the maps and the timers of a key. */
class ProcessingTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app");
  private Consumer<KeyContext<String, byte[], String>> script;
  private final Table<String, byte[]> states;
  private final TestDriver driver;

  ProcessingTest() {
    var processed =
        app.stream(IN)
            .process(
                "x",
                Codec.bytes(),
                new Processor<String, String, byte[], String>() {
                  @Override
                  public void onRecord(String value, KeyContext<String, byte[], String> key) {
                    script.accept(key);
                  }

                  @Override
                  public void onTimer(String name, KeyContext<String, byte[], String> key) {
                    key.emit(key.key() + "/" + name + "@" + key.timestamp().toEpochMilli());
                  }
                });
    processed.to(OUT);
    states = processed.state();
    driver = TestDriver.start(app, Instant.ofEpochMilli(1_000), 1);
  }

  /** Runs a script for a record, after a restart, and returns what is emitted. */
  private List<String> at(
      long timestampMs, String key, Consumer<KeyContext<String, byte[], String>> next) {
    script = next;
    driver.restart(app);
    driver.send(IN.record(key, "v").timestamp(Instant.ofEpochMilli(timestampMs)));
    return driver.take(OUT).stream().map(StreamRecord::value).toList();
  }

  private static StateMap<String, String> map(KeyContext<?, ?, ?> key, String name) {
    return key.map(name, TEXT, TEXT);
  }

  private List<String> entries(String ofKey, String name) {
    return at(
        1, ofKey, key -> map(key, name).entries().forEach(entry -> key.emit(entry.toString())));
  }

  @Test
  void stateIsACopyAndItsTableHasOnlyTheStates() {
    at(1, "a", key -> key.setState(new byte[] {1}));
    at(1, "a", key -> key.state()[0] = 2);
    at(1, "b", key -> map(key, "m").put("k", "v"));

    assertEquals(
        List.of("a=[1]"),
        driver
            .scan(states)
            .map(row -> row.getKey() + "=" + Arrays.toString(row.getValue()))
            .collect()
            .asList()
            .await()
            .indefinitely());
  }

  @Test
  void deletingTheStateLeavesMapsAndTimers() {
    at(
        1,
        "a",
        key -> {
          key.setState(new byte[1]);
          map(key, "m").put("k", "v");
          key.setTimer("t", Instant.ofEpochMilli(5));
        });

    at(1, "a", key -> key.setState(null));

    assertEquals(List.of("k=v"), entries("a", "m"));
    assertEquals(List.of("a/t@5", "true"), at(5, "a", key -> key.emit("" + (key.state() == null))));
  }

  @Test
  void mapsOfKeysAndNamesThatBeginAlikeAreApart() {
    at(1, "a", key -> map(key, "b").put("cd", "1"));
    at(1, "a", key -> map(key, "bc").put("d", "2"));
    at(1, "ab", key -> map(key, "").put("cd", "3"));

    at(1, "a", key -> map(key, "b").clear());

    assertEquals(List.of(), entries("a", "b"));
    assertEquals(List.of("d=2"), entries("a", "bc"));
    assertEquals(List.of("cd=3"), entries("ab", ""));
  }

  @Test
  void mapIsInTheOrderOfItsKeysAndMayBeChangedWhileItIsIterated() {
    at(
        1,
        "a",
        key -> Stream.of("e", "a", "d", "b", "f").forEach(name -> map(key, "m").put(name, "old")));

    List<String> seen =
        at(
            1,
            "a",
            key -> {
              StateMap<String, String> map = map(key, "m");
              for (Map.Entry<String, String> entry : map.entries("b", "f")) {
                key.emit(entry.toString());
                map.remove(entry.getKey());
                if (entry.getKey().equals("b")) {
                  map.put("c", "new");
                  map.put("d", "new");
                  map.remove("e");
                }
              }
              key.emit(
                  map.get("a")
                      + " "
                      + map.get("b")
                      + " "
                      + map.entries("z", "a").iterator().hasNext());
            });

    assertEquals(List.of("b=old", "c=new", "d=new", "old null false"), seen);
    assertEquals(List.of("a=old", "f=old"), entries("a", "m"));
  }

  @Test
  void timersFireByTimeThenKeyThenNameAndBeforeTheRecordThatReachesThem() {
    at(
        1,
        "b",
        key ->
            List.of("y", "x", "gone")
                .forEach(name -> key.setTimer(name, Instant.ofEpochMilli(10))));
    at(2, "a", key -> key.setTimer("z", Instant.ofEpochMilli(5)));
    at(3, "a", key -> key.setTimer("z", Instant.ofEpochMilli(10)));
    at(4, "c", key -> key.setTimer("never", Instant.MAX));
    assertEquals(
        List.of(), at(9, "b", key -> List.of("gone", "unknown").forEach(key::cancelTimer)));

    assertEquals(
        List.of("a/z@10", "b/x@10", "b/y@10", "record"), at(10, "c", key -> key.emit("record")));
  }

  @Test
  void timerInThePastFiresAfterTheCallWithTheTimeOfThen() {
    assertEquals(
        List.of("record", "a/t@50"),
        at(
            50,
            "a",
            key -> {
              key.setTimer("t", Instant.MIN);
              key.emit("record");
            }));
  }

  @Test
  void contextAndMapsAreOfNoUseAfterTheirCall() {
    List<Executable> later = new ArrayList<>();
    at(
        1,
        "a",
        key -> {
          StateMap<String, String> map = map(key, "m");
          Iterator<Map.Entry<String, String>> entries = map.entries().iterator();
          later.addAll(
              List.of(
                  key::state,
                  () -> key.setState(null),
                  () -> key.emit("v"),
                  () -> key.setTimer("t", Instant.EPOCH),
                  () -> map.put("k", "v"),
                  map::clear,
                  entries::hasNext));
        });

    later.forEach(use -> assertThrows(IllegalStateException.class, use));
  }
}
