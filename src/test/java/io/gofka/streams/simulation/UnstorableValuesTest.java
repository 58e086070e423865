package io.gofka.streams.simulation;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.simulation.World;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyContext;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Processor;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.Windows;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results of calls, windows and timers that can't be stored, and join their own count. */
@ExtendWith(QuietLogs.class)
@InLongRuns
class UnstorableValuesTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final int PARTITIONS = 3;
  private static final int RECORDS = 30;

  private record Echo(boolean byWallClock) implements Processor<String, String, Long, String> {
    @Override
    public void onRecord(String value, KeyContext<String, Long, String> key) {
      if (byWallClock) {
        key.setWallClockTimer(value, ofSeconds(1));
      } else {
        key.setTimer(value, key.timestamp().plusMillis(1));
      }
    }

    @Override
    public void onTimer(String name, KeyContext<String, Long, String> key) {
      key.emit(name);
    }
  }

  private static KeyedStream<String, String> behind(
      String operator, KeyedStream<String, String> values) {
    return switch (operator) {
      case "call" -> values.mapAsync(4, value -> Uni.createFrom().item(value));
      case "hop" -> values;
      case "window" ->
          values
              .withCodec(Codec.string())
              .aggregate("w", Windows.tumbling(ofSeconds(1)), Aggregate.last())
              .results()
              .map(window -> window.value());
      default -> values.process("p", Codec.int64(), new Echo(operator.equals("clock")));
    };
  }

  /** A last word {@code hop} adds a second repartition topic before the count. */
  private static Streams counting(String operators) {
    Streams app = Streams.named(Shop.NAME).idleAfter(ofSeconds(10));
    KeyedStream<String, String> values =
        app.stream(IN).grace(Duration.ZERO).filter(value -> !value.isEmpty());
    for (String operator : operators.split(" ")) {
      values = behind(operator, values);
    }
    KeyedStream<String, StringBuilder> unstorable = values.map(StringBuilder::new);
    var moved =
        unstorable
            .map(Object::toString)
            .withCodec(Codec.string())
            .keyBy("next", number -> keyOf(Integer.parseInt(number) + 1), Codec.string());
    var counts =
        (operators.endsWith("hop") ? moved.repartition("again") : moved)
            .aggregate("n", Aggregate.count());
    unstorable.leftJoin(counts, (number, count) -> number + ":" + count).to(Scene.OUT);
    return app;
  }

  private static String keyOf(int number) {
    return "" + number % 5;
  }

  private static NewRecord record(int number) {
    return record(IN, number);
  }

  private static NewRecord record(Topic<String, String> topic, int number) {
    return topic
        .record(keyOf(number), "" + number)
        .partition(Deployment.partitionOf(keyOf(number), PARTITIONS));
  }

  /** Each record counts for the key of the next record. */
  private static void assertExact(Scene scene, int records) {
    assertExact(scene, records, 1);
  }

  private static void assertExact(Scene scene, int records, int joins) {
    scene.assertRuns();
    List<String> expected = new ArrayList<>();
    for (int number = 0; number < records; number++) {
      expected.addAll(
          Collections.nCopies(joins, number + ":" + (number == 0 ? null : (number + 4) / 5)));
    }
    assertEquals(expected.stream().sorted().toList(), scene.output.stream().sorted().toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hop",
        "call hop",
        "window hop",
        "call",
        "window",
        "timer",
        "clock",
        "call window",
        "timer call",
        "clock call"
      })
  void liveRecordsSeeAllEarlierRecords(String operators) {
    var scene = new Scene(0, PARTITIONS, IN);
    scene.start(counting(operators));
    scene.pass(5);
    for (int number = 0; number < 7; number++) {
      scene.append(record(number));
      scene.pass(15);
    }

    assertExact(scene, 7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hop",
        "call hop",
        "window hop",
        "call",
        "call call",
        "window",
        "timer",
        "call window",
        "timer call"
      })
  void backlogSeesAllEarlierRecordsAmongFaults(String operators) {
    Seeds.of(1, 1, 0)
        .forEach(
            seed -> {
              var scene = new Scene(seed, PARTITIONS, IN);
              for (int number = 0; number < RECORDS; number++) {
                scene.append(record(number).timestamp(Instant.ofEpochSecond(number)));
              }
              // A join doesn't wait for the results of windows that only silence closes.
              for (int partition = 0; partition < PARTITIONS; partition++) {
                scene.append(
                    IN.record("end" + partition, "")
                        .partition(partition)
                        .timestamp(Instant.ofEpochSecond(RECORDS)));
              }
              scene.cluster.faults().begin();
              scene.start(counting(operators));
              scene.start(counting(operators));
              scene.pass(20);
              scene.cluster.faults().end();
              scene.pass(70);

              assertExact(scene, RECORDS);
            });
  }

  private static KeyedStream<String, StringBuilder> called(
      Streams app, Topic<String, String> input) {
    return behind("call", app.stream(input)).map(StringBuilder::new);
  }

  private static Table<String, Long> countOf(
      KeyedStream<String, StringBuilder> numbers, String name) {
    return numbers
        .map(Object::toString)
        .withCodec(Codec.string())
        .keyBy(name + "-next", number -> keyOf(Integer.parseInt(number) + 1), Codec.string())
        .aggregate(name, Aggregate.count());
  }

  private static KeyedStream<String, String> joined(
      KeyedStream<String, StringBuilder> numbers, Table<String, Long> counts) {
    return numbers.leftJoin(counts, (number, count) -> number + ":" + count);
  }

  private static Scene withBacklog(long seed) {
    var scene = new Scene(seed, PARTITIONS, IN, OTHER);
    for (int number = 0; number < RECORDS; number++) {
      scene.append(record(IN, number).timestamp(Instant.ofEpochSecond(number)));
      scene.append(record(OTHER, number).timestamp(Instant.ofEpochSecond(number)));
    }
    return scene;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void joinsThatDoNotWaitForEachOtherHoldBothInputs(boolean isInOneTask) {
    Streams app = Streams.named(Shop.NAME);
    var in = called(app, IN);
    var other = called(app, OTHER);
    var first = joined(in, countOf(in, "n"));
    var second = joined(other, countOf(other, "m"));
    (isInOneTask ? List.of(first.merge(second)) : List.of(first, second))
        .forEach(results -> results.to(Scene.OUT));
    Seeds.of(1, 1, 0)
        .forEach(
            seed -> {
              Scene scene = withBacklog(seed);
              scene.cluster.faults().begin();
              scene.start(app);
              scene.start(app);
              scene.pass(20);
              scene.cluster.faults().end();
              scene.pass(70);

              assertExact(scene, RECORDS, 2);
            });
  }

  private static Streams withOneCountOfBothInputs(boolean hasCodec) {
    Streams app = Streams.named(Shop.NAME);
    var inputs = List.of(called(app, IN), called(app, OTHER));
    var counts =
        countOf(inputs.get(0).merge(inputs.get(1)), "n").map(count -> count / 2, Codec.int64());
    Codec<StringBuilder> codec = Codec.string().map(StringBuilder::new, Object::toString);
    inputs.forEach(
        input -> joined(hasCodec ? input.withCodec(codec) : input, counts).to(Scene.OUT));
    return app;
  }

  @Test
  void joinsThatWaitForEachOthersInputStopUntilTheyHaveACodec() {
    Scene scene = withBacklog(0);
    scene.start(withOneCountOfBothInputs(false));
    scene.pass(10);
    scene.assertAllStop("Add .withCodec(…)");
    scene.closeAll();
    scene.start(withOneCountOfBothInputs(true));
    scene.pass(30);

    assertExact(scene, RECORDS, 2);
  }

  @Test
  void outageBehindSeveralRepartitionTopicsNeedsOnlyARestart() {
    var scene = new Scene(0, PARTITIONS, IN);
    scene.start(counting("hop"));
    scene.pass(5);
    var next = Topic.ofStrings(Shop.NAME + ".next.repartition");
    for (int partition = 0; partition < PARTITIONS; partition++) {
      scene.log(next, partition).loseLeader(100 * World.SECONDS);
    }
    scene.pass(5);
    for (int number = 0; number < 7; number++) {
      scene.send(record(number));
    }
    scene.pass(100);
    scene.assertAllStop("After an outage, starting again is enough");
    scene.closeAll();
    scene.start(counting("hop"));
    scene.pass(30);

    assertExact(scene, 7);
  }
}
