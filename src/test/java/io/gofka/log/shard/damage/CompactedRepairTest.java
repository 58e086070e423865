package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static io.gofka.log.shard.damage.RottingShards.batch;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.log.Batches;
import io.gofka.log.KeyValues;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two replicas that have compacted differently. A damaged header costs a whole segment here, and
 * with two replicas neither may leave the ISR to be copied again.
 */
class CompactedRepairTest {
  private static final long RETENTION_MS = 10_000;

  private RottingShards shards;
  private int fillers;

  @BeforeEach
  void start() throws IOException {
    start(2);
  }

  private void start(int brokers) throws IOException {
    shards =
        new RottingShards(
            brokers,
            Map.of(
                "cleanup.policy", "compact",
                "index.interval.bytes", "4096",
                "min.cleanable.dirty.ratio", "0",
                "delete.retention.ms", String.valueOf(RETENTION_MS)));
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private long put(String key, String value) {
    return shards.append(batch(key, Optional.of(value)).build(), Origin.CLIENT);
  }

  private long delete(String key) {
    return shards.append(batch(key, Optional.empty()).build(), Origin.CLIENT);
  }

  /** Appends a record that no later record replaces. */
  private long keep() {
    return put("filler" + fillers++, "x".repeat(300));
  }

  /** Afterwards, earlier records are in complete segments that are too large to be joined. */
  private void finishSegment() {
    int count = shards.log(1).segmentCount();
    while (shards.log(1).segmentCount() == count) {
      keep();
    }
  }

  private boolean compact(int broker) {
    var request = new CleanLog(shards.id, Cleanings.UNLIMITED);
    boolean hasBegun = shards.broker(broker).shard().cleanings().clean(request, ended -> {});
    while (shards.broker(broker).host().runCleaning()) {
      shards.cluster.settle();
    }
    return hasBegun;
  }

  private void compactUntilTombstonesExpire(int broker) {
    assertTrue(compact(broker));
    // A marker's time begins one round after its records are gone.
    for (int round = 0; round < 2 && !hasExpired(broker); round++) {
      shards.cluster.advance(2 * RETENTION_MS);
      finishSegment();
      assertTrue(compact(broker));
    }
    assertTrue(hasExpired(broker));
  }

  private boolean hasExpired(int broker) {
    return shards.log(broker).compaction().removals().expiredEndOffset() > 0;
  }

  private boolean hasRecordAt(int broker, long offset) throws IOException {
    return shards.batches(broker).stream()
        .anyMatch(batch -> batch.baseOffset() == offset && batch.recordsCount() > 0);
  }

  private void damageAndRepair(int broker, long offset) {
    shards.ruinHeader(broker, offset);
    shards.scrub(broker);
    assertEquals(1, shards.damage(broker).size());
    shards.cluster.advance(2_000);
  }

  private void assertSameTable() throws IOException {
    shards.assertRepaired();
    assertEquals(KeyValues.of(shards.batches(1)), KeyValues.of(shards.batches(2)));
  }

  /** The false offset would make the first abort marker end both transactions. */
  @Test
  void flippedOffsetDoesNotLetAnAbortedRecordReplaceAValue() throws IOException {
    long committed = put("key", "committed");
    finishSegment();
    finishSegment();
    long lastOfSegment = shards.log(2).segments().get(1).endOffset() - 1;
    for (String key : List.of("other", "key")) {
      shards.putInTransaction(7, key);
      shards.end(7, EndTxnMarker.Type.ABORT);
    }
    finishSegment();
    shards.flip(2, lastOfSegment, Long.BYTES - 2);

    assertTrue(compact(2));
    shards.cluster.advance(2_000);

    assertTrue(hasRecordAt(2, committed));
    assertSameTable();
  }

  @Test
  void logThatIsSetAsideRepairsACompactedSegment() throws IOException {
    put("key", "old");
    long offset = put("key", "new");
    finishSegment();
    assertTrue(compact(1));
    assertTrue(compact(2));
    byte[] written = shards.broker(1).bytes(shards.id);
    shards.cluster.change(
        "t", DivergingShards.next(shards.cluster.state(shards.id), List.of(1), List.of(1), -1));
    shards.cluster.settle();

    damageAndRepair(1, offset);

    assertArrayEquals(written, shards.broker(1).bytes(shards.id));
  }

  @Test
  void compactionFindsDamageAndGoesOnAfterTheRepair() throws IOException {
    long old = put("key", "old");
    put("key", "new");
    finishSegment();
    shards.flip(2, old, IN_RECORDS);

    assertTrue(compact(2));
    assertEquals(List.of("0-1"), shards.damage(2));
    assertFalse(compact(2));

    shards.cluster.advance(2_000);
    assertTrue(compact(2));
    assertFalse(hasRecordAt(2, old));
    assertSameTable();
  }

  @Test
  void compactionGoesOnAfterDamageInDeletedRecords() throws IOException {
    stop();
    start(1);
    configure("compact,delete", 0);
    long deleted = keep();
    long old = put("key", "old");
    put("key", "new");
    finishSegment();
    KeyValues expected = KeyValues.of(shards.batches(1).stream().skip(1).toList());
    shards.flip(1, deleted, IN_RECORDS);
    shards.cluster.deleteBefore(shards.id, old);

    assertTrue(compact(1));
    shards.cluster.advance(2_000);

    assertTrue(compact(1));
    assertFalse(hasRecordAt(1, old));
    shards.broker(1).restart();
    shards.assertRepaired();
    assertEquals(expected, KeyValues.of(shards.batches(1)));
  }

  @Test
  void deletedRecordsAreRepairedIfTheAbortedTransactionsAreDamagedToo() throws IOException {
    stop();
    start(1);
    configure("compact,delete", 0);
    shards.putInTransaction(7, "key");
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    finishSegment();
    shards.cluster.deleteBefore(shards.id, marker + 1);
    shards.broker(1).restart();
    shards.flip(1, marker, IN_RECORDS);
    var disk = shards.broker(1).disk();
    disk.flip(disk.files(LogFiles.INDEX).get(0), IndexFile.HEADER_BYTES, 0);

    assertTrue(compact(1));
    shards.cluster.advance(2_000);

    assertFalse(disk.hasRot(shards.log(1).segments().get(0).path()));
    assertEquals(List.of(), disk.files(LogFiles.CLEANED));
  }

  @Test
  void replicasThatHaveCompactedDifferentlyRepairEachOther() throws IOException {
    long old = put("key", "old");
    long first = keep();
    finishSegment();
    long replaced = put("other", "old");
    long second = keep();
    finishSegment();
    put("key", "new");
    put("other", "new");
    finishSegment();
    assertTrue(compact(1));
    shards.ruinHeader(1, first);
    shards.ruinHeader(2, second);
    shards.scrub(1);
    shards.scrub(2);

    shards.cluster.advance(2_000);

    assertSameTable();
    assertFalse(hasRecordAt(2, replaced));
    assertTrue(hasRecordAt(1, old));
    assertTrue(compact(1), "the copy is dirty");
    assertFalse(hasRecordAt(1, old));
  }

  @Test
  void valueThatARepairHasBroughtBackGoesBeforeItsTombstone() throws IOException {
    put("key", "old");
    long kept = keep();
    finishSegment();
    delete("key");
    finishSegment();
    assertTrue(compact(1));
    damageAndRepair(1, kept);

    compactUntilTombstonesExpire(1);

    assertSameTable();
  }

  @Test
  void valueWhoseTombstoneHasExpiredHereIsRemovedFromTheCopy() throws IOException {
    put("key", "old");
    long kept = keep();
    finishSegment();
    delete("key");
    finishSegment();
    compactUntilTombstonesExpire(1);

    damageAndRepair(1, kept);

    assertSameTable();
    assertTrue(hasRecordAt(1, kept));
  }

  @Test
  void valueIsRemovedBeforeACopyWithoutItsTombstoneIsTaken() throws IOException {
    put("key", "old");
    finishSegment();
    long tombstone = delete("key");
    finishSegment();
    compactUntilTombstonesExpire(1);

    damageAndRepair(2, tombstone);

    assertSameTable();
  }

  @Test
  void valueInTheSegmentOfItsLostTombstoneIsRemovedToo() throws IOException {
    put("key", "old");
    long tombstone = delete("key");
    finishSegment();
    compactUntilTombstonesExpire(1);

    shards.flip(2, tombstone, IN_RECORDS);
    shards.scrub(2);
    shards.cluster.advance(2_000);

    assertSameTable();
  }

  @Test
  void abortedRecordsAreRemovedBeforeACopyWithoutTheirMarkerIsTaken() throws IOException {
    shards.putInTransaction(7, "key");
    finishSegment();
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    shards.putInTransaction(7, "next");
    shards.end(7, EndTxnMarker.Type.COMMIT);
    finishSegment();
    compactUntilTombstonesExpire(1);
    assertFalse(hasRecordAt(1, marker));

    damageAndRepair(2, marker);

    assertSameTable();
    assertEquals(List.of(), shards.log(2).reader().aborted(0, marker + 1));
  }

  @Test
  void abortedRecordsAreRemovedAlsoIfTheIndexThatListsThemIsDamaged() throws IOException {
    long aborted = shards.putInTransaction(7, "key");
    finishSegment();
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    shards.putInTransaction(7, "next");
    shards.end(7, EndTxnMarker.Type.COMMIT);
    finishSegment();
    compactUntilTombstonesExpire(2);
    shards.damageLeadersMarkerAndIndex(marker);

    shards.scrub(1);
    shards.cluster.advance(2_000);

    assertSameTable();
    assertFalse(hasRecordAt(1, aborted));
  }

  @Test
  void replicaThatIsBehindAndDamagedEarlierIsRepairedFirst() throws IOException {
    put("key", "old");
    finishSegment();
    long tombstone = delete("key");
    finishSegment();
    put("other", "old");
    long kept = keep();
    finishSegment();
    delete("other");
    finishSegment();
    compactUntilTombstonesExpire(1);
    shards.ruinHeader(2, tombstone);
    shards.ruinHeader(1, kept);

    shards.scrub(1);
    shards.scrub(2);
    shards.cluster.advance(5_000);

    assertSameTable();
  }

  /** One replica has lost the tombstone, and the other the proof that the value is gone. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void operatorEndsTheWaitWhenNoReplicaKnowsOfADeletion(int ahead) throws IOException {
    put("key", "old");
    shards.putInTransaction(7, "replaced");
    long kept = keep();
    finishSegment();
    long tombstone = delete("key");
    shards.end(7, EndTxnMarker.Type.COMMIT);
    put("replaced", "new");
    shards.putInTransaction(7, "aborted");
    shards.end(7, EndTxnMarker.Type.ABORT);
    keep();
    finishSegment();
    compactUntilTombstonesExpire(ahead);
    shards.cluster.advance(2 * RETENTION_MS);
    finishSegment();
    assertTrue(compact(ahead));
    KeyValues before = KeyValues.of(shards.batches(1));
    shards.ruinHeader(ahead, kept);
    shards.ruinHeader(3 - ahead, tombstone);
    shards.scrub(1);
    shards.scrub(2);
    shards.cluster.advance(2_000);
    String problem = shards.report(1).damage().get(0).problem().orElseThrow();
    assertTrue(problem.contains("The copy from broker 2 doesn't fit this log"), problem);

    GiveUpRecords.Lost named = shards.giveUp(List.of());
    assertEquals(1, named.unfitting().size());
    assertEquals(named.ranges(), named.unfitting());
    shards.giveUp(named.ranges());
    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);

    assertSameTable();
    before.values().put("key", "old");
    assertEquals(before, KeyValues.of(shards.batches(1)));
  }

  @Test
  void recordsAreRemovedBeforeACopyWithoutTheirCommitMarkerIsTaken() throws IOException {
    var committed = batch("key", Optional.of("old"));
    committed.producer(7, (short) 0, RecordBatch.NO_SEQUENCE).transactional();
    shards.append(committed.build(), Origin.COORDINATOR);
    finishSegment();
    long marker =
        shards.append(
            Batches.marker(EndTxnMarker.Type.COMMIT, 7, 0, 0, ManualShardHost.NOW), Origin.MARKER);
    finishSegment();
    assertTrue(compact(2));
    put("key", "new");
    shards.append(batch("next", Optional.of("v")).producer(7, (short) 1, 0).build(), Origin.CLIENT);
    finishSegment();
    compactUntilTombstonesExpire(1);

    damageAndRepair(2, marker);

    assertSameTable();
  }

  /** Both replicas have expired a tombstone. Broker 1 is a round ahead, and has removed the key. */
  private void compactOneRoundAhead(String key) {
    delete("gone");
    finishSegment();
    compactUntilTombstonesExpire(1);
    compactUntilTombstonesExpire(2);
    put(key, "new");
    finishSegment();
    assertTrue(compact(1));
  }

  @Test
  void replicasThatAreARoundApartRepairEachOtherWithinATransaction() throws IOException {
    shards.putInTransaction(7, "before");
    finishSegment();
    long first = shards.putInTransaction(7, "first");
    put("key", "old");
    finishSegment();
    long second = shards.putInTransaction(7, "second");
    finishSegment();
    shards.end(7, EndTxnMarker.Type.COMMIT);
    compactOneRoundAhead("key");

    shards.ruinHeader(2, first);
    shards.makeUnreadable(1, second);
    shards.scrub(1);
    shards.scrub(2);
    shards.cluster.advance(2_000);

    assertSameTable();
  }

  @Test
  void recordsWhoseCommitMarkerHasExpiredHereAreRemovedFromTheCopy() throws IOException {
    shards.putInTransaction(7, "key");
    long kept = keep();
    finishSegment();
    shards.end(7, EndTxnMarker.Type.COMMIT);
    finishSegment();
    assertTrue(compact(2));
    put("key", "new");
    finishSegment();
    compactUntilTombstonesExpire(1);
    shards.putInTransaction(7, "next");
    shards.end(7, EndTxnMarker.Type.ABORT);

    damageAndRepair(1, kept);

    assertSameTable();
  }

  @Test
  void followerThatWaitsAtTheLeadersDamageDoesNotHoldUpTheRepair() throws IOException {
    stop();
    start(3);
    shards.isolate(3);
    shards.cluster.lead("t", 1, 2, 1, 2);
    shards.cluster.advance(2_000);
    finishSegment();
    long kept = keep();
    finishSegment();
    compactOneRoundAhead("key");
    assertTrue(compact(2));
    shards.makeUnreadable(1, kept);

    shards.connect();
    shards.cluster.advance(20_000);

    assertSameTable();
    assertEquals(KeyValues.of(shards.batches(1)), KeyValues.of(shards.batches(3)));
  }

  @Test
  void recordsThatBothReplicasHaveLostAreGivenUp() throws IOException {
    shards.putInTransaction(7, "committed");
    long marker = shards.end(7, EndTxnMarker.Type.COMMIT);
    long lost = put("lost", "v");
    compactOneRoundAhead("key");
    for (int broker : List.of(1, 2)) {
      shards.flip(broker, marker, IN_RECORDS);
      shards.flip(broker, lost, IN_RECORDS);
    }
    shards.scrub(1);

    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.cluster.advance(5_000);

    assertSameTable();
    assertTrue(KeyValues.of(shards.batches(2)).values().containsKey("committed"));
    assertFalse(hasRecordAt(2, lost));
  }

  private void configure(String policy, int minLagMs) {
    shards.cluster.configure(
        "t",
        Map.of(
            "cleanup.policy",
            policy,
            "min.compaction.lag.ms",
            String.valueOf(minLagMs),
            "internal.segment.bytes",
            "1000",
            "min.insync.replicas",
            "2"));
    shards.cluster.settle();
  }

  /**
   * A compacted log with gaps that were given up counts as a log whose tombstones may have expired.
   *
   * @return the offset of a replaced record, which the leader has tried to repair
   */
  private long damageAReplacedRecordBeforeGaps() {
    long old = put("key", "old");
    put("key", "new");
    finishSegment();
    long first = keep();
    finishSegment();
    long second = keep();
    finishSegment();
    for (long lost : List.of(second, first)) {
      shards.flip(1, lost, IN_RECORDS);
      shards.flip(2, lost, IN_RECORDS);
      shards.scrub(1);
      shards.giveUp(shards.giveUp(List.of()).ranges());
      shards.cluster.advance(5_000);
    }
    shards.makeUnreadable(1, old);
    shards.scrub(1);
    shards.cluster.advance(2_000);
    return old;
  }

  @Test
  void repairKeepsReplacedRecordsOfATopicThatWasNeverCompacted() throws IOException {
    configure("delete", 0);

    long old = damageAReplacedRecordBeforeGaps();

    shards.assertRepaired();
    assertFalse(hasExpired(1));
    assertTrue(hasRecordAt(1, old));
  }

  @ParameterizedTest
  @CsvSource({"delete, 0", "compact, 3600000"})
  void copyIsNotCompactedAgainstTheTopicsSettings(String policy, int minLagMs) throws IOException {
    put("other", "old");
    put("other", "new");
    finishSegment();
    assertTrue(compact(1));
    configure(policy, minLagMs);

    long old = damageAReplacedRecordBeforeGaps();

    assertTrue(hasExpired(1));
    assertEquals(1, shards.damage(1).size(), "the repair has taken a compacted copy");
    assertTrue(hasRecordAt(2, old));
  }

  @Test
  void gapBeforeADamagedSegmentIsNotLost() throws IOException {
    stop();
    start(1);
    keep();
    keep();
    long replaced = put("key", "old");
    long lost = keep();
    put("key", "new");
    finishSegment();
    finishSegment();
    assertTrue(compact(1));
    assertEquals(replaced, shards.log(1).segments().get(0).endOffset());
    shards.flip(1, lost, IN_RECORDS);
    shards.scrub(1);

    shards.giveUp(List.of(new OffsetRange(lost, lost + 1)));
    shards.cluster.advance(2_000);

    shards.assertRepaired();
  }

  /** A lagging follower would have to drop its log, which may have the only copy of that damage. */
  @Test
  void noTombstoneExpiresByARepairBehindEarlierDamage() {
    long first = keep();
    finishSegment();
    long second = keep();
    delete("gone");
    finishSegment();
    compactUntilTombstonesExpire(2);
    assertTrue(compact(1));
    shards.flip(1, first, IN_RECORDS);
    shards.flip(2, first, IN_RECORDS);
    shards.makeUnreadable(1, second);

    shards.scrub(1);
    shards.cluster.advance(2_000);

    assertFalse(hasExpired(1));
  }

  @Test
  void leaderWithoutAFittingCopyHandsOverAndKeepsItsLog() {
    put("other", "old");
    put("other", "new");
    finishSegment();
    assertTrue(compact(1));
    configure("delete", 0); // The copy would have to be compacted.

    damageAReplacedRecordBeforeGaps();
    assertEquals(List.of(), shards.giveUp(List.of()).ranges());
    shards.cluster.advance(ShardRepairs.COPY_AGAIN_MS + ShardRepairs.MAX_PAUSE_MS);

    assertEquals(Set.of(shards.id), shards.broker(1).host().handedOver);
    assertEquals(1, shards.damage(1).size());
  }

  @Test
  void identicalBatchIsTakenWhateverHasExpired() throws IOException {
    put("key", "old");
    long kept = keep();
    finishSegment();
    delete("key");
    finishSegment();
    compactUntilTombstonesExpire(1);
    shards.flip(2, kept, IN_RECORDS);
    shards.scrub(2);

    shards.cluster.advance(2_000);

    assertSameTable();
  }

  @Test
  void abortedRecordsThatCompactionHasRemovedDontComeBack() throws IOException {
    var aborted = batch("key", Optional.of("aborted"));
    aborted.producer(7, (short) 0, RecordBatch.NO_SEQUENCE).transactional();
    long offset = shards.append(aborted.build(), Origin.COORDINATOR);
    long kept = keep();
    finishSegment();
    shards.append(
        Batches.marker(EndTxnMarker.Type.ABORT, 7, 0, 0, ManualShardHost.NOW), Origin.MARKER);
    finishSegment();
    assertTrue(compact(1));
    assertFalse(hasRecordAt(1, offset));

    damageAndRepair(1, kept);

    assertFalse(hasRecordAt(1, offset));
    assertSameTable();
  }
}
