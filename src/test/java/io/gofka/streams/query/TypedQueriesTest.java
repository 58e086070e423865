package io.gofka.streams.query;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.Queries;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import io.gofka.streams.WindowedTable;
import io.gofka.streams.Windows;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.topology.Layout;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedQueriesTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");

  private final Streams app = Streams.named("app");
  private WindowedTable<String, String, String> windows;
  private TestDriver driver;

  private static <T> List<T> all(Multi<T> items) {
    return items.collect().asList().await().indefinitely();
  }

  private static Instant hour(int hour) {
    return Instant.ofEpochSecond(3_600L * hour);
  }

  /** Each record has its hour as its value. Another key gets the same. */
  private void aggregate(Windows kind, int... hours) {
    windows =
        app.stream(IN)
            .grace(ofHours(2))
            .aggregate("x", kind, Aggregate.reduce((all, value) -> all + "," + value));
    driver = TestDriver.start(app, hour(1_000), 1);
    for (int hour : hours) {
      List.of("k", "k2")
          .forEach(key -> driver.send(IN.record(key, "" + hour).timestamp(hour(hour))));
    }
  }

  private String windows(Queries queries, int from, int to) {
    return all(queries.windows(windows, "k", hour(from), hour(to))).stream()
        .map(
            window ->
                window.start().getEpochSecond() / 3_600
                    + ".."
                    + window.end().getEpochSecond() / 3_600
                    + ":"
                    + window.value())
        .collect(Collectors.joining(" "));
  }

  @Test
  void tumblingWindowsAreThereWhileOpenOrKept() {
    aggregate(Windows.tumbling(ofHours(10)).keep(ofHours(15)), 5, 15, 16, 25, 31);

    assertEquals("10..20:15,16 20..30:25 30..40:31", windows(driver, 0, 99));
    assertEquals("20..30:25", windows(driver, 20, 30));
    assertEquals("10..20:15,16 20..30:25", windows(driver, 19, 21));
  }

  @Test
  void withoutKeepAClosedWindowIsGone() {
    aggregate(Windows.tumbling(ofHours(10)), 5, 12);

    assertEquals("10..20:12", windows(driver, 0, 99));
  }

  @Test
  void hoppingWindowsOverlap() {
    aggregate(Windows.hopping(ofHours(10), ofHours(5)).keep(ofDays(9)), 11, 17);

    assertEquals("5..15:11 10..20:11,17", windows(driver, 14, 15));
  }

  @Test
  void dailyWindowsBeginAtMidnightOfTheirZone() {
    aggregate(Windows.daily(ZoneId.of("+02:00")).keep(ofDays(9)), 21, 22, 50);

    assertEquals("22..46:22 46..70:50", windows(driver, 22, 47));
  }

  @Test
  void sessionOverlapsARangeThatEndsLongBeforeIt() {
    aggregate(Windows.session(ofHours(3)).keep(ofDays(9)), 1, 10, 13, 16, 19, 30);

    assertEquals("10..19:10,13,16,19", windows(driver, 2, 11));
    assertEquals("10..19:10,13,16,19 30..30:30", windows(driver, 19, 31));
  }

  @Test
  void slidingWindowsHaveTheirValuesWhetherOpenOrClosed() {
    aggregate(Windows.sliding(ofHours(4)).keep(ofDays(9)), 10, 14, 16, 15);

    assertEquals("6..10:10 10..14:10,14 11..15:14,15 12..16:14,15,16", windows(driver, 10, 13));
    assertEquals("11..15:14,15 12..16:14,15,16", windows(driver, 15, 99));
  }

  /** The three kinds of entries are read one after the other, and commits come between them. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void slidingWindowThatClosesDuringAQueryIsNotShownWithAPartOfItsValue(int readsBefore) {
    aggregate(Windows.sliding(ofHours(4)), 10, 14);
    StateReader state = (StateReader) driver;
    var interrupted =
        new StateReader() {
          private int reads;

          @Override
          public Uni<Layout> layout() {
            return state.layout();
          }

          @Override
          public Uni<Page> read(Question question) {
            if (reads++ == readsBefore) {
              driver.send(IN.record("k", "17").timestamp(hour(17)));
            }
            return state.read(question);
          }

          @Override
          public Uni<byte[]> readGlobal(String topic, Bytes key) {
            return state.readGlobal(topic, key);
          }
        };

    String answer = windows((TypedQueries) () -> interrupted, 0, 99);

    assertTrue(answer.matches("(10..14:10,14)? ?(13..17:14,17)?"), answer);
  }

  @Test
  void scanReadsEachPartitionInPagesInTheOrderOfItsKeysAndAppliesViews() {
    Table<String, String> table =
        app.table(IN.partitionedBy((key, partitions) -> key.charAt(0) % 2));
    Table<String, Integer> lengths =
        table.filter(row -> !row.equals("hidden")).map(String::length, Codec.int32());
    driver = TestDriver.start(app, hour(0), 2);
    for (String key : List.of("f", "a", "d", "c", "b", "h")) {
      driver.send(
          IN.record(key, key.equals("h") ? "hidden" : "x".repeat(200_000))
              .partition(key.charAt(0) % 2));
    }

    assertEquals(
        List.of("b", "d", "f", "a", "c"), all(driver.scan(lengths).map(Map.Entry::getKey)));
    assertEquals(List.of("b", "d", "c"), all(driver.scan(table, "b", "f").map(Map.Entry::getKey)));
    assertEquals(Optional.of(200_000), driver.get(lengths, "a").await().indefinitely());
    assertEquals(Optional.empty(), driver.get(lengths, "h").await().indefinitely());
    assertEquals(Optional.empty(), driver.get(lengths, "z").await().indefinitely());
  }

  @Test
  void globalTableIsAskedByKeyAndATableOfAnotherApplicationIsRefused() {
    GlobalTable<String, String> table = app.globalTable(IN);
    driver = TestDriver.start(app, hour(0));
    driver.send(IN.record("k", "v"));
    Streams other = Streams.named("other");

    assertEquals(Optional.of("v"), driver.get(table, "k").await().indefinitely());
    assertEquals(Optional.empty(), driver.get(table, "z").await().indefinitely());
    for (Uni<?> query :
        List.of(
            driver.get(other.table(IN), "k"),
            driver.get(other.globalTable(Topic.ofStrings("t")), "k"))) {
      assertThrows(IllegalArgumentException.class, () -> query.await().indefinitely());
    }
  }
}
