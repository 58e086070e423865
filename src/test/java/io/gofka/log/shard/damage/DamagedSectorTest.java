package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas patch each other's lost sectors at a start. */
class DamagedSectorTest extends KilledShards {
  /** Offsets 10 to 19. */
  private void loseTheSameBatchesEverywhere() throws IOException {
    start(3);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    IntStream.rangeClosed(1, 3).forEach(id -> lose(id, 10 * batch, 20 * batch, Loss.GARBLED));
    killAllWithoutALeader();
  }

  @ParameterizedTest
  @CsvSource({
    "ZEROED, false",
    "ZEROED, true",
    "GARBLED, false",
    "UNREADABLE, false",
    "UNREADABLE, true"
  })
  void replicasThatHaveEachLostAnotherSectorLoseNothing(Loss loss, boolean isSynced)
      throws IOException {
    start(3);
    append(RECORDS);
    for (int broker = 1; broker <= 3; broker++) {
      if (isSynced) {
        sync(broker);
        shards.broker(broker).host().boot("second");
      }
      lose(broker, 2 * broker, loss);
    }
    lose(1, 0, loss);
    lose(2, written.length / SECTOR_BYTES, loss);
    killAllWithoutALeader();
    assertWhole(1, 2, 3);
  }

  @Test
  void patchIsPutTogetherFromSeveralReplicas() throws IOException {
    start(3);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    lose(1, 10 * batch, 30 * batch, Loss.ZEROED);
    lose(2, 20 * batch, 40 * batch, Loss.ZEROED);
    lose(3, 5 * batch, 20 * batch, Loss.ZEROED);
    lose(3, 30 * batch, 40 * batch, Loss.ZEROED);
    killAllWithoutALeader();
    assertWhole(1, 2, 3);
  }

  /** The CRC doesn't cover the offset, so the last batch looks like a batch of another history. */
  @Test
  void damageThatEndsInTheOffsetOfTheLastBatchIsPatched() throws IOException {
    start(3);
    append(RECORDS);
    int last = written.length - shards.batchBytes(0);
    lose(1, last - 20, last + 4, Loss.GARBLED);
    killAllWithoutALeader();
    assertWhole(1);
  }

  @Test
  void patchReachesAcrossLeaderEpochsWithWhichTheOtherReplicasBeginSegments() throws IOException {
    start(3);
    for (int epoch = 2; epoch <= 3; epoch++) {
      shards.append(3);
      shards.log(2).rollEarly(ManualShardHost.NOW);
      shards.log(3).rollEarly(ManualShardHost.NOW);
      shards.cluster.lead("t", 1, epoch, 1, 2, 3);
      shards.cluster.advance(100);
    }
    append(RECORDS);
    int batch = shards.batchBytes(0);
    lose(1, batch, 8 * batch, Loss.ZEROED);
    killAllWithoutALeader(4, List.of(1, 2, 3));
    assertWhole(1);
  }

  @Test
  void lostIndexDoesNotMakeDamageInALaterIndexedBatchFatal() throws IOException {
    start(3);
    shards.append(3);
    shards.log(1).rollEarly(ManualShardHost.NOW);
    shards.append(3);
    shards.broker(1).restart();
    shards.age();
    shards.flip(1, 4, shards.batchBytes(4) - 1);
    disk(1).delete(LogFiles.index(shards.log(1).folder(), 0));
    killAllWithoutALeader();
    assertEquals(LogState.SERVING, state(1));
    assertEquals(6, shards.log(1).logEndOffset());
  }

  @Test
  void patchedReplicaIsNoLongerReportedAsFailed() throws IOException {
    start(3);
    append(RECORDS);
    lose(1, 1, Loss.ZEROED);
    killAllWithoutALeader();
    assertWhole(1);
    assertEquals(List.of(), shards.broker(1).host().unusable());
  }

  @Test
  void replicaOutsideTheIsrPatchesALogsEndInTheLastLeadersEpoch() throws IOException {
    start(3);
    append(RECORDS);
    lose(1, 50 * shards.batchBytes(0), written.length, Loss.GARBLED);
    killAllWithoutALeader(2, List.of(1));
    assertWhole(1);
  }

  @Test
  void replicaOutsideTheIsrDoesNotPatchWhatALaterLeaderMayHaveWritten() throws IOException {
    start(3);
    append(RECORDS);
    lose(1, 50 * shards.batchBytes(0), written.length, Loss.GARBLED);
    killAllWithoutALeader(3, List.of(1));
    assertEquals(LogState.UNOPENED, state(1));
  }

  @Test
  void logsEndIsPatchedIntoANewEpochByACopyThatSharesTheBatchBefore() throws IOException {
    start(3);
    shards.append(10);
    shards.cluster.lead("t", 1, 2, 1, 2, 3);
    shards.cluster.advance(100);
    append(5);
    lose(1, 9 * shards.batchBytes(0) + RecordBatch.HEADER_BYTES, written.length, Loss.GARBLED);
    killAllWithoutALeader(3, List.of(1, 2, 3));
    assertWhole(1);
  }

  @Test
  void logsEndIsNotPatchedByACopyThatHasDivergedBeforeTheDamage() throws IOException {
    start(3);
    shards.append(10);
    shards.isolate(1);
    append(10);
    lose(1, 15 * shards.batchBytes(0), written.length, Loss.GARBLED);
    shards.broker(1).kill();
    shards.cluster.lead("t", 2, 2, 2, 3);
    shards.cluster.advance(100);
    shards.append(10);
    killAllWithoutALeader(3, List.of(2, 3));
    assertEquals(LogState.UNOPENED, state(1));
  }

  /** By the old image, broker 2 is in sync. Its last batch is uncommitted, and of equal size. */
  @Test
  void logsEndIsNotPatchedByTheIsrOfAnOutdatedImage() throws IOException {
    start(3);
    shards.cluster.lead("t", 2, 2, 1, 2, 3);
    shards.cluster.advance(100);
    shards.append(10);
    ClusterImage old = shards.broker(1).shard().table().image();
    shards.isolate(2);
    shards.cluster.append(shards.id, 1, "lost");
    shards.cluster.settle();
    shards.cluster.lead("t", 1, 3, 1, 3);
    shards.cluster.advance(100);
    append(1);
    lose(1, 10 * shards.batchBytes(0), written.length, Loss.GARBLED);
    shards.isolate(1);
    shards.broker(1).killAndStartWith(old);
    shards.connect();
    shards.cluster.advance(30_000);
    assertArrayEquals(written, disk(1).content(SEGMENT));

    shards.cluster.lead("t", 3, 4, 3);
    shards.cluster.advance(120_000);
    assertArrayEquals(written, shards.broker(1).bytes(shards.id));
  }

  /** The batch seems to reach beyond the file's end, and its CRC doesn't show the true length. */
  private void disguiseAsUnfinishedWrite(long offset) {
    shards.flipBit(1, offset, RecordBatch.LENGTH_AT + 1, 0);
    shards.flipBit(1, offset, RecordBatch.HEADER_BYTES, 0);
  }

  @Test
  void lastBatchOfACompleteSegmentThatLooksUnfinishedIsPatched() throws IOException {
    start(3);
    shards.append(3);
    shards.log(1).rollEarly(ManualShardHost.NOW);
    append(3);
    disguiseAsUnfinishedWrite(2);
    disk(1).delete(LogFiles.index(shards.log(1).folder(), 0));
    killAllWithoutALeader();
    assertWhole(1);
  }

  @Test
  void syncedBatchThatLooksUnfinishedIsPatched() throws IOException {
    start(3);
    append(RECORDS);
    sync(1);
    disguiseAsUnfinishedWrite(10);
    killAllWithoutALeader();
    assertWhole(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void logIsNotWholeIfBatchesFollowWhatLooksUnfinished(boolean areInNextSegment)
      throws IOException {
    start(3);
    append(RECORDS);
    disguiseAsUnfinishedWrite(10);
    if (areInNextSegment) {
      int end = 11 * shards.batchBytes(0);
      disk(1).write(LogFiles.segment("t-0", 11), Arrays.copyOfRange(written, end, written.length));
      truncate(end);
    }
    killAll();
    assertEquals(10, shards.log(1).logEndOffset());
    assertTrue(shards.log(1).durability().hasCutDamage());
    assertEquals(1, disk(1).files(LogFiles.DAMAGED).size());
  }

  @Test
  void logOpensIfLessThanAHeaderEndsASegmentBeforeTheLast() throws IOException {
    start(3);
    append(RECORDS);
    int end = 11 * shards.batchBytes(0);
    disk(1).write(LogFiles.segment("t-0", 11), Arrays.copyOfRange(written, end, written.length));
    truncate(10 * shards.batchBytes(0) + 5);
    killAll();
    assertEquals(10, shards.log(1).logEndOffset());
    assertTrue(shards.log(1).durability().hasCutDamage());
  }

  @Test
  void patchedReplicaKnowsTheTransactionsThatEndedInTheLostSector() throws IOException {
    start(3);
    shards.putInTransaction(7, "key");
    shards.append(8);
    long marker = shards.end(7, EndTxnMarker.Type.ABORT);
    append(RECORDS);
    lose(1, 1, Loss.ZEROED);
    killAllWithoutALeader();
    assertWhole(1);
    assertEquals(0, shards.log(1).producers().openTransactions());
    assertEquals(marker, shards.log(1).segments().get(0).aborted().get(0).lastOffset());
  }

  @Test
  void batchesOfAnotherLeaderAreNoPatchAlthoughTheirSizesFit() throws IOException {
    start(3);
    shards.append(10);
    shards.isolate(1);
    shards.append(20);
    int batch = shards.batchBytes(0);
    lose(1, 8 * batch, 14 * batch, Loss.ZEROED);
    shards.broker(1).kill();
    shards.cluster.lead("t", 2, 2, 2, 3);
    shards.cluster.advance(100);
    shards.append(20);
    shards.connect();
    shards.cluster.advance(30_000);
    assertEquals(Set.of(1, 2, 3), Set.copyOf(shards.cluster.state(shards.id).isr()));
    shards.cluster.assertEqualLogs(shards.id);
    assertEquals(List.of("EXPIRING DAMAGED 0-8"), DivergingShards.setAside(disk(1)));
  }

  @Test
  void replicasThatHaveLostTheSameSectorWaitForTheOperator() throws IOException {
    loseTheSameBatchesEverywhere();
    killAllWithoutALeader();
    assertEquals(OptionalLong.of(10), report(1).unscrubbed().get(0).damagedOffset());
    assertEquals(List.of(new OffsetRange(10, RECORDS)), ask(1, List.of()).ranges());
    assertTrue(ask(1, List.of(new OffsetRange(11, RECORDS))).refusal().isPresent());
    shards.cluster.advance(20_000);
    assertEquals(LogState.UNOPENED, state(1));
    assertArrayEquals(written, disk(1).content(SEGMENT));
    giveUp(1);
    assertEquals(10, shards.log(1).logEndOffset());
    assertEquals(List.of("KEPT BEHIND_DAMAGE 10-60"), DivergingShards.setAside(disk(1)));
  }

  @Test
  void waitingReplicaGivesNothingUpWhileAnotherReplicaIsSilent() throws IOException {
    loseTheSameBatchesEverywhere();
    shards.isolate(3);
    shards.cluster.advance(120_000);
    String refusal = ask(1, List.of(new OffsetRange(10, RECORDS))).refusal().orElseThrow();
    assertTrue(refusal.startsWith("Broker 3 doesn't answer"), refusal);
    shards.cluster.advance(120_000);
    assertEquals(LogState.UNOPENED, state(1));
  }

  @Test
  void confirmationDoesNotCoverDamageAtEarlierOffsets() throws IOException {
    loseTheSameBatchesEverywhere();
    int batch = written.length / RECORDS;
    IntStream.rangeClosed(1, 3).forEach(id -> lose(id, 5 * batch, 7 * batch, Loss.GARBLED));
    assertEquals(Optional.empty(), ask(1, List.of(new OffsetRange(10, RECORDS))).refusal());
    assertEquals(1, report(1).waitingLogs());
    shards.cluster.advance(30_000);
    assertEquals(OptionalLong.of(5), report(1).unscrubbed().get(0).damagedOffset());
    assertEquals(0, report(1).waitingLogs());
  }

  @Test
  void replicaCutsWhatAPowerFailureMayHaveTorn() throws IOException {
    start(3);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    lose(1, 10 * batch, 20 * batch, Loss.ZEROED);
    shards.broker(1).host().boot("second");
    killAll();
    assertEquals(10, shards.log(1).logEndOffset());
    assertTrue(shards.log(1).durability().hasCutDamage());
  }
}
