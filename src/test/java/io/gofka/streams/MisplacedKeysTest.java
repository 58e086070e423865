package io.gofka.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.streams.state.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The driver has three partitions, and the key {@code a} belongs to partition 1. */
class MisplacedKeysTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> ROWS = Topic.ofStrings("rows");
  private static final Topic<String, String> OUT = Topic.ofStrings("out");

  private final Streams app = Streams.named("app").onFailure(FailurePolicy.skip().retries(0));
  private TestDriver driver;

  private void start(NewRecord... records) {
    driver = TestDriver.start(app, Instant.EPOCH);
    List.of(records).forEach(driver::send);
  }

  private void assertStopsAt(NewRecord record, String reason) {
    String message = assertThrows(StoreException.class, () -> driver.send(record)).getMessage();
    assertTrue(message.contains(reason), message);
    assertEquals(List.of(), output());
  }

  private List<String> output() {
    return driver.take(OUT).stream().map(StreamRecord::value).toList();
  }

  @Test
  void joinStopsAtARecordWhoseRowIsInAnotherPartitionUntilTheTableIsRepartitioned() {
    app.stream(IN).leftJoin(app.table(ROWS), (value, row) -> value + row).to(OUT);
    start(ROWS.record("a", "y").partition(0));
    assertStopsAt(IN.record("a", "x"), "the key at offset 0 of in-1 is in rows-0");

    Streams next = Streams.named("app");
    var moved = next.table(ROWS).repartition("moved");
    next.stream(IN).leftJoin(moved, (value, row) -> value + row).to(OUT);
    driver.restart(next);
    driver.take(OUT);
    driver.send(IN.record("a", "z"));
    assertEquals(List.of("zy"), output());
  }

  @Test
  void keysAreComparedAsTheirCodecReadsThem() {
    Codec<String> unwrapping = Codec.string().map(key -> key.replace("id:", ""), id -> id);
    var rows = app.table(Topic.of(ROWS.name(), unwrapping, Codec.string()));
    app.stream(IN).leftJoin(rows, (value, row) -> value + row).to(OUT);
    start(ROWS.record("id:a", "y").partition(2));

    assertEquals(Optional.of("y"), driver.get(rows, "a").await().indefinitely());
    assertStopsAt(IN.record("a", "x"), "Add .repartition(name) to rows,");
  }

  @Test
  void foreignKeyThatMeetsKeysOfAKeyByStopsTheDriverAsItStopsAnInstance() {
    app.stream(IN).repartition("moved").join(app.table(ROWS), String::concat).to(OUT);
    start();

    assertStopsAt(ROWS.record("a", "y").partition(0), "belongs to partition 1");
  }

  @Test
  void recordThatIsFilteredOutOrWhoseRowIsDeletedMissesNothing() {
    app.stream(IN)
        .filter(value -> !value.isEmpty())
        .leftJoin(app.table(ROWS), (value, row) -> value + row)
        .to(OUT);
    start(
        ROWS.record("a", "y").partition(0),
        IN.record("a", ""),
        ROWS.tombstone("a").partition(0),
        IN.record("a", "x"));

    assertEquals(List.of("xnull"), output());
  }

  @Test
  void windowsOfAKeyAreFoundInAnyPartition() {
    var windows =
        app.stream(IN)
            .grace(Duration.ZERO)
            .aggregate("n", Windows.tumbling(Duration.ofHours(1)), Aggregate.count());
    start(IN.record("a", "").partition(2), IN.record("a", "").partition(2));

    var found = driver.windows(windows, "a", Instant.EPOCH, Instant.ofEpochSecond(1));
    assertEquals(List.of(2L), found.map(Window::value).collect().asList().await().indefinitely());
  }

  @Test
  void queryOfAKeyWithRowsInSeveralOtherPartitionsFails() {
    var rows = app.table(ROWS);
    start(ROWS.record("a", "x").partition(0), ROWS.record("a", "y").partition(2));

    String message =
        assertThrows(GofkaException.Refused.class, driver.get(rows, "a").await()::indefinitely)
            .getMessage();
    assertTrue(message.contains("in 2 partitions of app.rows.changelog"), message);
  }

  @Test
  void trustInATopicThatIsNoInputIsRefused() {
    app.trustPartitioning(OUT).stream(IN).to(OUT);

    assertEquals(
        "trustPartitioning names the topic out, which is no stream or table of app",
        assertThrows(IllegalStateException.class, () -> start()).getMessage());
  }

  @Test
  void trustedTopicIsCheckedOnlyInAJoinWithAnotherTopic() {
    var in = app.trustPartitioning(IN).stream(IN);
    in.aggregate("n", Aggregate.count());
    in.join(app.table(ROWS), String::concat).to(OUT);
    start(
        IN.record("b", "").partition(0),
        IN.record("b", "").partition(2),
        ROWS.record("a", "y").partition(0));

    assertStopsAt(IN.record("a", "x"), "GOFKA_STREAMS_TRUST_PARTITIONING=in,rows ");
  }
}
