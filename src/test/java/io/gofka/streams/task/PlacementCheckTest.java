package io.gofka.streams.task;

import static io.gofka.streams.task.OwnedTask.list;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import io.gofka.streams.state.StoreException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The task has partition 0 of 3, and the key {@code a} belongs to partition 1. */
class PlacementCheckTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> OTHER = Topic.ofStrings("other");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));

  private OwnedTask withMisplacedKey() {
    var task = new OwnedTask(app, 0, 3);
    task.status().topics().forEach(task::fetch);
    task.fetch("in", "a=x@1");
    task.learnThatSendersHaveCaughtUp();
    return task;
  }

  private void assertRefused() {
    String message = assertThrows(StoreException.class, withMisplacedKey()::run).getMessage();
    assertTrue(message.contains("offset 0 of in-0 belongs to partition 1"), message);
    assertTrue(message.contains("Add .repartition(name) to in"), message);
  }

  @Test
  void leftTableOfAForeignKeyJoinIsRefused() {
    app.table(IN).join("j", app.table(OTHER), row -> row, String::concat, Codec.string());
    assertRefused();
  }

  @Test
  void rightTableOfAForeignKeyJoinIsRefused() {
    var right = app.table(IN);
    app.table(OTHER).join("j", right, row -> row, String::concat, Codec.string());
    assertRefused();
  }

  @Test
  void tableThatARepartitionedStreamJoinsIsRefused() {
    var table = app.table(IN).filter(row -> true);
    app.stream(OTHER).repartition("moved").join(table, String::concat).to(OUT);
    assertRefused();
  }

  @Test
  void streamThatIsAggregatedWithARepartitionedStreamIsRefused() {
    app.stream(IN).merge(app.stream(OTHER).repartition("moved")).aggregate("n", Aggregate.count());
    assertRefused();
  }

  @Test
  void mergeWithoutStateRuns() {
    app.stream(IN).merge(app.stream(OTHER).repartition("moved")).to(OUT);
    assertEquals(list("a=x@1"), withMisplacedKey().output());
  }

  @Test
  void keyThatIsFilteredBeforeTheJoinIsAccepted() {
    app.stream(IN)
        .filter(value -> false)
        .join(app.table(OTHER).repartition("moved"), String::concat)
        .to(OUT);
    var task = withMisplacedKey();
    assertEquals(List.of(), task.output());
    assertEquals(1, task.status().processed());
  }

  @Test
  void topicsThatAnotherPartitionerHasPlacedAlikeAreJoined() {
    app.stream(IN).join(app.table(OTHER), String::concat).to(OUT);
    var task = withMisplacedKey();
    task.fetch("other", "a=y@0");
    assertEquals(list("a=xy@1"), task.output());
  }
}
