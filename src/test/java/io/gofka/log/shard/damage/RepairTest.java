package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.TieredShards;
import io.gofka.log.shard.damage.RottingShards.Consumed;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InCi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments have 12 batches here, and an index entry for every fourth batch. */
class RepairTest {
  private static final int RECORDS = 40;

  private RottingShards shards;
  private byte[] written;

  private void start(int brokers) throws IOException {
    shards = new RottingShards(brokers, Map.of());
    shards.append(RECORDS);
    written = shards.broker(1).bytes(shards.id);
    shards.age();
  }

  @AfterEach
  void stop() {
    if (shards != null) {
      shards.cluster.stop();
    }
  }

  private void assertAllIsRight() throws IOException {
    shards.assertRepaired();
    assertArrayEquals(written, Arrays.copyOf(shards.consume(0).array(), written.length));
    shards.cluster.assertEqualLogs(shards.id);
  }

  @Test
  void noFlippedByteOfABatchIsServedAndEachIsRepaired() throws IOException {
    start(3);
    for (int byteOfBatch = 0; byteOfBatch < shards.batchBytes(17); byteOfBatch++) {
      assertArrayEquals(written, shards.consume(0).array());
      shards.cluster.advance(5_000); // The verification of that read expires.
      shards.flip(1, 17, byteOfBatch);

      Consumed consumed = shards.consume(0);
      assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, consumed.error(), "byte " + byteOfBatch);
      assertArrayEquals(Arrays.copyOf(written, consumed.array().length), consumed.array());
      assertTrue(consumed.nextOffset() > 17 - 4, "stops at " + consumed.nextOffset());
      assertEquals(ErrorCode.NONE, shards.consume(17 + 4).error());

      shards.cluster.advance(1_000);
      assertEquals(List.of(), shards.damage(1), "byte " + byteOfBatch);
    }
    assertAllIsRight();
  }

  @Test
  void damageCostsOneBatchWhileWritesGoOnAndSurvivesARestart() throws IOException {
    start(1);
    shards.flip(1, 17, IN_RECORDS);
    assertEquals(17, shards.consume(0).nextOffset());
    shards.append(1);
    assertEquals(RECORDS + 1, shards.consume(18).nextOffset());
    shards.cluster.advance(1_000);

    shards.broker(1).kill();

    assertEquals(List.of("17-18"), shards.damage(1));
    shards.cluster.advance(1_000);
    assertEquals(
        "The segment's repair lacks a usable copy of offset 17.",
        shards.report(1).damage().get(0).problem().orElseThrow());
    assertEquals(List.of(), shards.broker(1).disk().files(LogFiles.CLEANED));
  }

  @Test
  void damageEndsWhenItsRecordsAreDeleted() throws IOException {
    start(1);
    shards.flip(1, 17, IN_RECORDS);
    shards.scrub(1);
    shards.cluster.deleteBefore(shards.id, 18);
    shards.scrub(1);
    assertEquals(List.of(), shards.damage(1));
    assertEquals(RECORDS, shards.consume(18).nextOffset());
  }

  @Test
  void replicasThatAreEachDamagedElsewhereRepairEachOther() throws IOException {
    start(3);
    for (int broker = 1; broker <= 3; broker++) {
      shards.flip(broker, 15 + broker, IN_RECORDS); // Between the same two index entries.
      shards.flip(broker, 4L * (broker - 1), RecordBatch.PARTITION_LEADER_EPOCH_AT);
      shards.makeUnreadable(broker, 24 + 4L * (broker - 1));
      shards.flip(broker, 36 + broker, IN_RECORDS); // In the active segment.
    }
    for (int broker = 1; broker <= 3; broker++) {
      shards.scrub(broker);
    }
    assertEquals(List.of("4-8", "17-18", "28-32", "38-39"), shards.damage(2));
    shards.append(1);

    shards.cluster.advance(2_000);

    assertAllIsRight();
    assertEquals(List.of(1, 2, 3), shards.cluster.state(shards.id).isr());
    assertEquals(4, shards.report(2).counts().repairedRanges());
    assertFalse(shards.log(2).compaction().mayHaveChanged(shards.log(2).segments().get(0)));
  }

  @Test
  @InCi
  void flippedBitsInTheHeadersOfNeighbouringBatchesAreRepaired() throws IOException {
    start(2);
    for (int bit = 0; bit < RecordBatch.BASE_TIMESTAMP_AT * Byte.SIZE; bit++) {
      for (int broker : List.of(1, 2)) {
        shards.flipBit(broker, 16 + (bit + broker) % 4, bit / Byte.SIZE, bit % Byte.SIZE);
      }

      shards.scrub(1);
      shards.scrub(2);
      shards.cluster.advance(200);

      assertAllIsRight();
    }
  }

  @Test
  void repairWaitsForTheOnlyGoodCopyAndLetsOtherSegmentsGoFirst() throws IOException {
    start(3);
    shards.isolate(3);
    shards.flip(1, 5, IN_RECORDS);
    shards.flip(2, 5, IN_RECORDS + 1);
    shards.flip(1, 17, IN_RECORDS);
    shards.scrub(1);
    shards.cluster.advance(5_000);
    assertEquals(List.of("5-6"), shards.damage(1));
    assertEquals(List.of("5-6"), shards.damage(2), "found when it was asked");
    assertEquals(
        "The segment's repair lacks a usable copy of offset 5. No answer came from broker 3.",
        shards.report(1).damage().get(0).problem().orElseThrow());

    shards.connect();
    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);

    assertAllIsRight();
  }

  /** Offset 17 has no good copy, while offsets 13 and 21 of the same segment have. */
  private void damageAroundAHopelessBatch() throws IOException {
    start(2);
    shards.broker(1).restart(); // Syncs all records.
    shards.connect();
    shards.flip(2, 17, IN_RECORDS + 1);
    shards.flip(1, 17, IN_RECORDS);
    shards.flip(1, 13, IN_RECORDS);
    shards.flip(1, 21, IN_RECORDS);
    shards.scrub(1);
    assertEquals(List.of("13-14", "17-18", "21-22"), shards.damage(1));
  }

  @Test
  void batchWithoutAGoodCopyHoldsUpNoOtherDamageOfItsSegment() throws IOException {
    damageAroundAHopelessBatch();
    shards.makeUnreadable(1, 23);
    shards.scrub(1);

    shards.cluster.advance(2_000);

    assertEquals(List.of("17-18"), shards.damage(1));
    assertEquals(17, shards.consume(0).nextOffset());
    assertEquals(RECORDS, shards.consume(18).nextOffset());
    shards.broker(1).restart();
    shards.scrub(1);
    assertEquals(List.of("17-18"), shards.damage(1));
    shards.broker(2).disk().removeRot();
    shards.connect();
    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);
    assertAllIsRight();
  }

  @Test
  void powerFailureAtAnyStepOfAPartialRepairLosesNothing() throws IOException {
    boolean hasDied = true;
    for (int change = 1; hasDied; change++) {
      stop();
      damageAroundAHopelessBatch();
      shards.broker(1).disk().dieAfter(change);
      shards.cluster.advance(200);
      hasDied = shards.broker(1).disk().hasDied();

      shards.isolate(1);
      shards.broker(1).losePower(new Random(change));
      shards.cluster.lead("t", 2, 2, 2);
      shards.connect();
      shards.scrub(1);
      shards.cluster.advance(5_000);

      assertEquals(List.of("17-18"), shards.damage(1), "change " + change);
      shards.broker(2).disk().removeRot();
      shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);
      assertAllIsRight();
    }
  }

  @Test
  void manyRangesWithoutAGoodCopyDoNotHideALaterRange() throws IOException {
    shards = new RottingShards(2, Map.of("internal.segment.bytes", "10000"));
    shards.append(RECORDS);
    shards.age();
    for (int offset = 0; offset < RECORDS - 2; offset += 2) {
      shards.flip(1, offset, IN_RECORDS);
      shards.flip(2, offset, IN_RECORDS);
    }
    shards.flip(1, RECORDS - 2, IN_RECORDS);
    shards.scrub(1);

    shards.cluster.advance(5_000);

    assertEquals(RECORDS / 2 - 1, shards.damage(1).size());
    assertEquals(RECORDS, shards.consume(RECORDS - 2).nextOffset());
  }

  @Test
  void logThatIsSetAsideWithAnotherHistoryRepairsNothing() throws IOException {
    shards = new RottingShards(3, Map.of());
    shards.append(6);
    shards.isolate(1);
    shards.append(4);
    shards.cluster.change(
        "t", DivergingShards.next(shards.cluster.state(shards.id), List.of(2), List.of(2), -1));
    shards.cluster.advance(100);
    for (int i = 0; i < 4; i++) {
      shards.cluster.append(shards.id, 1, "w" + (100 + i));
      shards.cluster.settle();
    }
    shards.connect();
    shards.age();
    shards.flip(2, 2, IN_RECORDS);
    shards.flip(2, 7, IN_RECORDS);
    shards.scrub(2);

    shards.cluster.advance(5_000);

    assertEquals(List.of("7-8"), shards.damage(2));
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.cluster.advance(5_000);
    assertEquals(10, shards.consume(0).nextOffset());
  }

  @Test
  void unreadableLastCopyOutlivesTheRepairOfOtherDamage() throws IOException {
    start(2);
    shards.ruinHeader(2, 21);
    shards.makeUnreadable(1, 21);
    shards.flip(1, 13, IN_RECORDS);
    shards.scrub(1);
    shards.cluster.advance(5_000);
    assertEquals(List.of("20-24"), shards.damage(1));

    shards.broker(1).disk().removeRot();
    shards.cluster.advance(2 * ShardRepairs.MAX_PAUSE_MS);

    assertAllIsRight();
  }

  @Test
  void logThatIsSetAsideRepairsTheLeaderFromWhichItIsCopiedAgain() throws IOException {
    start(2);
    shards.isolate(2);
    shards.ruinHeader(1, 17);
    shards.broker(2).disk().delete(shards.log(2).reader().segmentFor(30).path());
    shards.broker(2).kill();
    shards.cluster.lead("t", 1, 2, 1);
    shards.cluster.advance(20_000);
    assertEquals(1, DivergingShards.setAside(shards.broker(2).disk()).size());

    shards.connect();
    shards.cluster.advance(5_000);

    assertArrayEquals(written, shards.consume(0).array());
    shards.cluster.assertEqualLogs(shards.id);
  }

  @Test
  void rangeThatNeedsSeveralAnswersIsRepairedBesideABatchWithoutACopy() throws IOException {
    shards = new RottingShards(2, Map.of("internal.segment.bytes", "10000000"));
    shards.append(2);
    for (int i = 0; i < 5; i++) {
      var large = RottingShards.batch("key", Optional.of("x".repeat(400_000)));
      shards.append(large.build(), Origin.CLIENT);
    }
    shards.append(1);
    shards.age();
    shards.flip(2, 0, IN_RECORDS);
    for (long offset : List.of(0, 2, 3, 4, 5, 6)) {
      shards.flip(1, offset, IN_RECORDS);
    }

    shards.scrub(1);
    shards.cluster.advance(5_000);

    assertEquals(List.of("0-1"), shards.damage(1));
  }

  @Test
  void laggingFollowerGetsPastTheLeadersDamage() throws IOException {
    shards = new RottingShards(3, Map.of());
    shards.isolate(3);
    shards.append(RECORDS);
    written = shards.broker(1).bytes(shards.id);
    shards.age();
    shards.flip(1, 17, RecordBatch.PARTITION_LEADER_EPOCH_AT);

    shards.connect();
    shards.cluster.advance(5_000);

    assertAllIsRight();
  }

  @Test
  void segmentThatIsLostWhileTheBrokerRunsIsCopied() throws IOException {
    start(3);
    shards.log(2).closeFiles();
    shards.broker(2).disk().delete(shards.log(2).segments().get(1).path());
    shards.scrub(2);
    assertEquals(List.of("12-24"), shards.damage(2));
    shards.cluster.advance(1_000);
    assertAllIsRight();
  }

  @Test
  void sectorThatIsReadableAgainNeedsNoOtherReplica() throws IOException {
    start(1);
    shards.makeUnreadable(1, 17);
    assertEquals(16, shards.consume(0).nextOffset());
    shards.cluster.advance(1_000);
    shards.broker(1).disk().removeRot();
    assertArrayEquals(written, shards.consume(0).array());
    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);
    assertAllIsRight();
  }

  @Test
  void searchByTimeFailsInsteadOfSkippingADamagedHeader() throws IOException {
    start(3);
    shards.flip(1, 0, RecordBatch.MAGIC_AT);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, findFirstRecord().error());
    shards.cluster.advance(1_000);
    assertEquals(0, findFirstRecord().offset());
  }

  @Test
  void searchByTimeIgnoresDamageInDeletedRecords() throws IOException {
    start(1);
    shards.ruinHeader(1, 13);
    shards.flip(1, 17, IN_RECORDS);
    shards.cluster.deleteBefore(shards.id, 18);

    assertEquals(18, findFirstRecord().offset());
    assertEquals(18, find(FindOffsets.MAX_TIMESTAMP).offset());
  }

  @Test
  void searchForTheHighestTimeFailsInsteadOfTrustingADamagedHeader() throws IOException {
    start(3);
    shards.cluster.deleteBefore(shards.id, 23);
    shards.flip(1, 23, Long.BYTES - 2); // Its offset is 279 now.

    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, find(FindOffsets.MAX_TIMESTAMP).error());

    shards.cluster.advance(1_000);
    assertEquals(23, find(FindOffsets.MAX_TIMESTAMP).offset());
  }

  private FindOffsets.Found findFirstRecord() {
    return find(1);
  }

  private FindOffsets.Found find(long timestamp) {
    var query = new FindOffsets.Query(shards.id, -1, timestamp, FindOffsets.Replica.LEADER);
    List<FindOffsets.Found> found = new ArrayList<>();
    shards
        .broker(1)
        .shard()
        .queries()
        .findOffsets(
            new FindOffsets(List.of(query), IsolationLevel.READ_UNCOMMITTED), found::addAll);
    shards.cluster.work();
    return found.get(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void crashAtAnyStepOfARepairLosesNothing(boolean losesPower) throws IOException {
    boolean hasDied = true;
    for (int change = 1; hasDied; change++) {
      stop();
      start(3);
      shards.flip(3, 17, IN_RECORDS);
      shards.scrub(3);
      shards.broker(3).disk().dieAfter(change);
      shards.cluster.advance(200);
      hasDied = shards.broker(3).disk().hasDied();
      shards.isolate(3);
      if (losesPower) {
        shards.broker(3).losePower(new Random(change));
      } else {
        shards.broker(3).kill();
      }
      assertTrue(shards.log(3).logEndOffset() >= 36, "the synced records stay");
      shards.connect();
      shards.cluster.advance(5_000);
      assertAllIsRight();
    }
  }

  // ---- truncation

  /** Broker 1 has four records of its own behind offset 6, in the same segment. */
  private void divergeAnd(Runnable damage) throws IOException {
    shards = new RottingShards(3, Map.of());
    shards.append(6);
    written = shards.broker(1).bytes(shards.id);
    shards.isolate(1);
    shards.append(4);
    damage.run();
    shards.cluster.lead("t", 2, 2, 2, 3);
    shards.cluster.advance(100);
    shards.append(1);
    shards.connect();
  }

  @ParameterizedTest
  @ValueSource(ints = {RecordBatch.MAGIC_AT, IN_RECORDS})
  void truncationNeverDropsCommittedRecordsBehindDamage(int byteOfBatch) throws IOException {
    shards = new RottingShards(3, Map.of());
    shards.append(6);
    shards.isolate(1);
    shards.append(4);
    shards.flip(1, 1, byteOfBatch);
    shards.cluster.lead("t", 2, 2, 2, 3);
    shards.cluster.settle();

    var partition = shards.broker(1).shard().table().partition(shards.id).orElseThrow();
    shards.broker(1).shard().truncations().truncateTo(partition, () -> true, 6, isTruncated -> {});
    shards.cluster.settle();

    assertEquals(10, shards.log(1).logEndOffset());
    assertEquals(1, shards.damage(1).size());
  }

  @Test
  void divergedReplicaIsRepairedAndThenTruncated() throws IOException {
    divergeAnd(() -> shards.flip(1, 1, IN_RECORDS));
    shards.cluster.advance(5_000);
    assertAllIsRight();
    assertEquals(1, shards.report(1).counts().repairedRanges());
  }

  @Test
  void laterAttemptsWriteNothingWhileNoCopyFits() throws IOException {
    divergeAnd(() -> shards.ruinHeader(1, 5));
    shards.cluster.advance(10_000);
    shards.broker(1).disk().dieAfter(1);

    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);

    assertFalse(shards.broker(1).disk().hasDied(), "an attempt has changed a file");
    assertEquals(List.of("4-8"), shards.damage(1));
  }

  @Test
  void replicaIsCopiedAgainIfNoCopyFits() throws IOException {
    // Costs offsets 4 to 7, which no other replica has.
    divergeAnd(() -> shards.ruinHeader(1, 5));
    shards.cluster.advance(10_000);
    assertEquals(List.of("4-8"), shards.damage(1));

    for (int i = 0; i < 10; i++) {
      shards.cluster.advance(ShardRepairs.COPY_AGAIN_MS / 5);
    }

    assertAllIsRight();
    assertEquals(
        List.of("KEPT UNREPAIRED 0-10"), DivergingShards.setAside(shards.broker(1).disk()));
  }

  @Test
  void followerKeepsItsLogIfItsAbortedTransactionsCannotBeRead() throws IOException {
    shards = new RottingShards(3, Map.of());
    shards.putInTransaction(7, "key");
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    shards.append(RECORDS);
    written = shards.broker(1).bytes(shards.id);
    shards.isolate(2);
    shards.broker(2).restart();
    shards.cluster.lead("t", 1, 2, 1, 3);
    shards.broker(2).disk().delete(LogFiles.index(shards.log(2).folder(), 0));
    shards.flip(2, marker, IN_RECORDS);
    shards.connect();
    shards.scrub(2);

    shards.cluster.advance(ShardRepairs.MAX_PAUSE_MS);

    assertAllIsRight();
    assertEquals(List.of(), DivergingShards.setAside(shards.broker(2).disk()));
  }

  // ---- the bucket

  @Test
  void uploadedRecordsAreRepairedFromTheBucket() throws IOException {
    TieredShards tiered = new TieredShards();
    tiered.appendPlain(6);
    tiered.upload(6);
    var broker = tiered.cluster.broker(1);
    byte[] before = broker.bytes(tiered.id);
    Segment segment = tiered.log(1).segments().get(0);
    broker.disk().makeUnreadable(segment.path(), RecordBatch.MAGIC_AT);
    tiered.cluster.advance(20_000);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, tiered.read(1, 0).error());

    tiered.cluster.advance(5_000);

    assertArrayEquals(before, broker.bytes(tiered.id));
    tiered.cluster.stop();
  }
}
