package io.gofka.streams.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.StreamRecord;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.TestDriver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LayoutTest {
  private static final Codec<String> TEXT = Codec.string();
  private static final Topic<String, String> A = Topic.ofStrings("a");
  private static final Topic<String, String> B = Topic.ofStrings("b");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");
  private static final String MOVED = "app.moved.repartition";
  private static final String STATE = "app.x.changelog";

  private final Streams app = Streams.named("app");

  private Layout layout(Map<String, Integer> existing) {
    return new Layout(Description.of(app).finish(), existing);
  }

  private void assertRefused(Map<String, Integer> existing, String text) {
    var refused = assertThrows(GofkaException.Refused.class, () -> layout(existing));
    assertTrue(refused.getMessage().contains(text), refused.getMessage());
  }

  @Test
  void topicsThatAreJoinedByKeyNeedEqualPartitions() {
    app.stream(A).join(app.table(B), String::concat);

    assertEquals("[a-0, a-1]", layout(Map.of("a", 2, "b", 2)).tasks().toString());
    assertRefused(
        Map.of("a", 2, "b", 3),
        "a has 2 partitions and b has 3, but they are joined by their keys. Add .repartition(name) to b");
  }

  @Test
  void repartitionTopicIsMadeToFitWhatItIsJoinedWith() {
    app.stream(A).repartition("moved").join(app.table(B), String::concat);

    assertEquals(5, layout(Map.of("a", 2, "b", 5)).partitions(MOVED));
    assertRefused(Map.of("a", 2, "b", 5, MOVED, 2), "give moved and the state behind it new names");
  }

  @Test
  void chosenPartitionsMustFitToo() {
    app.partitions("moved", 4).stream(A).repartition("moved").join(app.table(B), String::concat);

    assertRefused(Map.of("a", 2, "b", 5), "Leave partitions(\"moved\", …) out");
  }

  @Test
  void withoutAJoinItHasTheMostPartitionsOfWhatItComesFromOrWhatIsChosenOrWhatExists() {
    app.partitions("chosen", 7);
    app.stream(A)
        .merge(app.stream(B))
        .repartition("moved")
        .repartition("again")
        .repartition("chosen")
        .repartition("last");

    for (Map<String, Integer> existing :
        List.of(Map.of("a", 2, "b", 5), Map.of("a", 2, "b", 9, MOVED, 5))) {
      assertEquals(
          List.of(5, 5, 7, 7),
          Stream.of("moved", "again", "chosen", "last")
              .map(name -> layout(existing).partitions("app." + name + ".repartition"))
              .toList());
    }
  }

  @Test
  void mergeAloneTakesUnequalPartitionsAndATaskHasOnlyTheInputsThatReachItsNumber() {
    KeyedStream<String, String> a = app.stream(A);
    a.aggregate("x", Aggregate.count());
    a.merge(app.stream(B)).to(OUT);

    Layout layout = layout(Map.of("a", 1, "b", 2));

    assertEquals(
        List.of("[a-0, b-0] [app.x.changelog-0]", "[b-1] []"),
        layout.tasks().stream()
            .map(task -> layout.inputs(task).keySet() + " " + layout.changelogs(task).keySet())
            .toList());
  }

  @Test
  void mergeBeforeStateNeedsEqualPartitions() {
    app.stream(A).merge(app.stream(B)).aggregate("x", Aggregate.count());

    assertRefused(Map.of("a", 1, "b", 2), "Add .repartition(name) to b");
  }

  @Test
  void morePartitionsAreRefusedWhereTheKeysHaveState() {
    app.stream(A).aggregate("x", Aggregate.count());

    assertRefused(
        Map.of("a", 6, STATE, 3),
        "a has 6 partitions, but the state x is stored in 3: the keys have moved");
  }

  @Test
  void morePartitionsBeforeARepartitioningMakeMoreTasks() {
    app.stream(A).repartition("moved").aggregate("x", Aggregate.count());

    assertEquals(
        "[a-0, a-1, a-2, moved-0]", layout(Map.of("a", 3, MOVED, 1, STATE, 1)).tasks().toString());
  }

  /** So an application whose input has got more partitions can keep its state. */
  @Test
  void newRepartitioningIsMadeToFitTheStateBehindIt() {
    app.stream(A).repartition("moved").aggregate("x", Aggregate.count());

    assertEquals(3, layout(Map.of("a", 6, STATE, 3)).partitions(MOVED));
  }

  @Test
  void joinByAForeignKeyNeedsNoEqualPartitions() {
    app.table(A).join("x", app.table(B), row -> row, String::concat, TEXT);

    Layout layout = layout(Map.of("a", 2, "b", 5));

    assertEquals(
        List.of(5, 5, 2, 2),
        Stream.of("requests", "subscriptions", "answers", "changelog")
            .map(kind -> layout.partitions("app.x." + kind))
            .toList());
  }

  @Test
  void foreignKeyMayNameARowOfTheSameTable() {
    Table<String, String> bosses =
        app.stream(A).repartition("moved").aggregate("bosses", Aggregate.last());
    Table<String, String> twoUp =
        bosses.join("x", bosses, boss -> boss, (boss, theirs) -> theirs, TEXT);
    var driver = TestDriver.start(app, Instant.EPOCH, 4);

    List.of("a>b", "b>c", "c>c", "b>a")
        .forEach(row -> driver.send(A.record(row.substring(0, 1), row.substring(2))));

    assertEquals(
        Set.of(Map.entry("a", "a"), Map.entry("b", "b"), Map.entry("c", "c")),
        Set.copyOf(driver.scan(twoUp).collect().asList().await().indefinitely()));
  }

  @Test
  void repartitioningAndQueriesUseThePartitionerOfTheTopicThatIsJoined() {
    Topic<String, String> rows =
        B.partitionedBy((key, partitions) -> Integer.parseInt(key) % partitions);
    Table<String, String> table = app.table(rows);
    app.stream(A).keyBy("moved", value -> value, TEXT).join(table, (value, row) -> row).to(OUT);
    var driver = TestDriver.start(app, Instant.EPOCH, 5);
    List<String> keys = IntStream.range(0, 20).mapToObj(Integer::toString).toList();

    keys.forEach(key -> driver.send(rows.record(key, key)));
    keys.forEach(key -> driver.send(A.record("k", key)));

    assertEquals(keys, driver.take(OUT).stream().map(StreamRecord::value).toList());
    assertEquals(
        keys,
        keys.stream()
            .map(key -> driver.get(table, key).await().indefinitely().orElseThrow())
            .toList());
  }
}
