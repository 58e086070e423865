package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replicas in sync have the same value for each key, whatever compaction did in their absence. */
class DeletedKeysTest {
  private static final long RETENTION_MS = 600_000;
  private static final long OUT_OF_SYNC_MS = 60_000;
  private static final String KEY = "key";

  private ReplicatedShards cluster;
  private TopicIdPartition partition;

  /** Broker 1 leads, and all three have a value for the key. */
  @BeforeEach
  void start() throws IOException {
    cluster = new ReplicatedShards(3);
    cluster.start();
    cluster.configure(
        "t",
        Map.of(
            "cleanup.policy", "compact",
            "internal.segment.bytes", "500",
            "min.cleanable.dirty.ratio", "0",
            "delete.retention.ms", String.valueOf(RETENTION_MS),
            "min.insync.replicas", "1"));
    partition = cluster.lead("t", 1, 1, 1, 2, 3);
    connect(1);
    connect(2);
    write(KEY, Optional.of("old"));
    fillSegments();
  }

  @AfterEach
  void stop() {
    cluster.stop();
  }

  @Test
  void replicaThatHasMissedAnExpiredTombstoneLosesTheKey() throws IOException {
    leave(3);
    deleteAndExpire(1);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
  }

  @Test
  void replicaThatIsBackBeforeTheTombstoneExpiresKeepsItsLog() throws IOException {
    PartitionLog before = cluster.broker(3).log(partition);
    leave(3);
    write(KEY, Optional.empty());
    compact(1);
    compact(1);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
    assertSame(before, cluster.broker(3).log(partition));
  }

  @Test
  void leaderKnowsOfExpiredTombstonesAfterAPowerFailure() throws IOException {
    leave(3);
    deleteAndExpire(1);
    cluster.cut(1, 2);
    cluster.broker(1).losePower(new Random(1));
    cluster.lead("t", 1, 2, 1);
    comeBack(1);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
  }

  @Test
  void leaderThatHasNeverHadTheTombstoneKnowsThatItMayLackOne() throws IOException {
    leave(2);
    leave(3);
    deleteAndExpire(1);
    cluster.connect(1, 2);
    cluster.advance(5_000);
    cluster.lead("t", 2, 2, 1, 2);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
  }

  @Test
  void logThatAnEarlierReleaseHasCompactedMayLackAnyTombstone() throws IOException {
    leave(3);
    deleteAndExpire(1);
    cluster.cut(1, 2);
    Broker leader = cluster.broker(1);
    leader.disk().delete(LogFiles.in(LogDirectory.folderOf(partition), LogFiles.CLEANER_REMOVALS));
    leader.restart();
    cluster.lead("t", 1, 2, 1, 2);
    comeBack(1);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
  }

  @Test
  void copyThatIsInterruptedContinuesWhereItWas() throws IOException {
    PartitionLog before = cluster.broker(3).log(partition);
    leave(3);
    deleteAndExpire(1);
    copyFirstRecords(3);
    PartitionLog begun = cluster.broker(3).log(partition);
    assertNotSame(before, begun);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
    assertSame(begun, cluster.broker(3).log(partition));
  }

  @Test
  void tombstoneStaysForAFollowerThatIsCopyingTheLog() throws IOException {
    leave(3);
    write(KEY, Optional.empty());
    compact(1);
    cluster.advance(2 * RETENTION_MS);
    fillSegments();
    PartitionLog before = cluster.broker(3).log(partition);
    cluster.connect(1, 3);
    cluster.broker(3).toLeaders().remove().run(); // The session begins; no record arrives yet.
    Broker leader = cluster.broker(1);
    assertTrue(leader.shard().cleanings().clean(cleanLog(), ended -> {}));
    do {
      leader.host().runAll();
    } while (leader.host().runCleaning());
    cluster.cut(1, 3);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
    assertSame(before, cluster.broker(3).log(partition));
  }

  @Test
  void valueReturnsWhenAnUncleanElectionLosesTheRecordThatReplacedIt() throws IOException {
    leave(3);
    write(KEY, Optional.of("lost"));
    compact(1);
    compact(2);
    cluster.lead("t", 3, 2, 3);
    comeBack(3);
    assertAllInSyncWith(Optional.of("old"));
  }

  @ParameterizedTest
  @CsvSource({"ABORT, COMMIT, new", "COMMIT, ABORT, old"})
  void replicasAgreeWhenTheMarkerThatACompactionReliedOnIsLost(
      EndTxnMarker.Type lost, EndTxnMarker.Type later, String value) throws IOException {
    ByteBuf batch =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(0, Optional.of(Batches.utf8(KEY)), Optional.of(Batches.utf8("new")))
            .producer(7, (short) 0, 0)
            .transactional()
            .build();
    var append =
        new AppendRecords(
            List.of(new AppendRecords.PartitionAppend(partition, batch)),
            AppendRecords.Origin.CLIENT,
            (short) 1,
            1_000,
            "",
            Optional.of(new AppendRecords.Transaction("id", Optional.empty())));
    cluster.broker(1).shard().appends().append(append, results -> batch.release());
    fillSegments();
    cluster.cut(1, 3);
    cluster.cut(2, 3);
    endTransaction(1, lost);
    cluster.advance(OUT_OF_SYNC_MS);
    clean(1);
    assertEquals(1, cluster.broker(3).keyValues(partition).undecided().size());

    cluster.lead("t", 3, 2, 3);
    comeBack(3);
    endTransaction(3, later);

    assertAllInSyncWith(Optional.of(value));
  }

  private void endTransaction(int leader, EndTxnMarker.Type type) {
    var marker = new PartitionMarker(partition, 7, (short) 0, MarkerEpoch.SAME, 0, type);
    cluster
        .broker(leader)
        .shard()
        .markers()
        .write(new WriteTransactionMarkers(List.of(marker)), written -> {});
    cluster.advance(20);
  }

  @Test
  void valueIsGoneEverywhereWhenAnUnfinishedCopyIsElected() throws IOException {
    leave(2);
    leave(3);
    deleteAndExpire(1);
    copyFirstRecords(3);
    cluster.lead("t", 3, 2, 3);
    comeBack(3);
    assertAllInSyncWith(Optional.empty());
  }

  private void write(String key, Optional<String> value) {
    long timestampMs = cluster.broker(1).host().timestampMs();
    cluster.append(
        partition,
        1,
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(timestampMs, Optional.of(Batches.utf8(key)), value.map(Batches::utf8))
            .build());
    cluster.advance(20);
  }

  private void fillSegments() {
    for (int i = 0; i < 6; i++) {
      write("filler" + i, Optional.of("x".repeat(150)));
    }
  }

  private CleanLog cleanLog() {
    return new CleanLog(partition, Cleanings.UNLIMITED);
  }

  private void compact(int id) {
    fillSegments();
    clean(id);
  }

  private void clean(int id) {
    assertTrue(cluster.broker(id).shard().cleanings().clean(cleanLog(), ended -> {}));
    while (cluster.broker(id).host().runCleaning()) {
      cluster.settle();
    }
  }

  /** The tombstone follows some segments whose records stay. */
  private void deleteAndExpire(int leader) {
    for (int i = 0; i < 20; i++) {
      write("stays" + i, Optional.of("x".repeat(150)));
    }
    write(KEY, Optional.empty());
    compact(leader);
    cluster.advance(2 * RETENTION_MS);
    compact(leader);
  }

  private void leave(int id) {
    List.of(1, 2, 3).stream().filter(other -> other != id).forEach(other -> cluster.cut(id, other));
    fillSegments();
    cluster.advance(OUT_OF_SYNC_MS);
    assertFalse(cluster.state(partition).isr().contains(id));
  }

  private void connect(int id) {
    List.of(1, 2, 3).stream()
        .filter(other -> other != id)
        .forEach(other -> cluster.connect(id, other));
  }

  private void comeBack(int id) {
    connect(id);
    cluster.advance(5_000);
  }

  /** The follower gets one push from broker 1, and then its stream is cut. */
  private void copyFirstRecords(int id) {
    Broker leader = cluster.broker(1);
    Broker follower = cluster.broker(id);
    cluster.connect(1, id);
    for (int step = 0; step < 100; step++) {
      while (!follower.toLeaders().isEmpty()) {
        follower.toLeaders().remove().run();
      }
      cluster.work();
      while (!leader.outbox().isEmpty()) {
        boolean pushed = cluster.deliverUpToFirstPush(leader);
        cluster.work();
        if (pushed) {
          cluster.cut(1, id);
          long endOffset = follower.log(partition).logEndOffset();
          assertTrue(endOffset > 0 && endOffset < 30, "before the tombstone: " + endOffset);
          return;
        }
      }
    }
    throw new AssertionError("nothing is copied");
  }

  private void assertAllInSyncWith(Optional<String> value) throws IOException {
    assertEquals(List.of(1, 2, 3), cluster.state(partition).isr());
    for (int id = 1; id <= 3; id++) {
      Map<String, String> values = cluster.broker(id).keyValues(partition).values();
      assertEquals(value, Optional.ofNullable(values.get(KEY)), "broker " + id);
      assertEquals(cluster.broker(1).keyValues(partition).values(), values, "broker " + id);
    }
  }
}
