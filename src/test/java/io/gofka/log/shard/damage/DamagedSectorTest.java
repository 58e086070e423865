package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.log.Batches;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.DescribeDamage.Report;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Brokers are killed, and their only segment, which has no index, loses more than a bit. */
class DamagedSectorTest {
  private static final String SEGMENT = LogFiles.segment("t-0", 0);
  private static final int SECTOR_BYTES = 512;
  private static final int RECORDS = 60;

  private enum Loss {
    ZEROED,
    GARBLED,
    UNREADABLE
  }

  private RottingShards shards;
  private int brokers;
  private byte[] written;

  private void start(int count) throws IOException {
    brokers = count;
    shards = new RottingShards(count, Map.of("internal.segment.bytes", "100000"));
    for (int broker = 1; broker <= count; broker++) {
      shards.broker(broker).host().boot("first");
    }
    killAll();
    shards.connect();
  }

  private void append(int records) throws IOException {
    shards.append(records);
    shards.age();
    written = shards.broker(1).bytes(shards.id);
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private MemoryDisk disk(int broker) {
    return shards.broker(broker).disk();
  }

  private void sync(int broker) throws IOException {
    DiskTask flush = shards.log(broker).flush();
    flush.run();
    flush.done();
  }

  private void lose(int broker, int sector, Loss loss) {
    lose(broker, sector * SECTOR_BYTES, (sector + 1) * SECTOR_BYTES, loss);
  }

  private void lose(int broker, int from, int to, Loss loss) {
    byte[] bytes = disk(broker).content(SEGMENT);
    for (int at = from; at < Math.min(to, bytes.length); at++) {
      switch (loss) {
        case ZEROED -> bytes[at] = 0;
        case GARBLED -> disk(broker).flip(SEGMENT, at, at % Byte.SIZE);
        case UNREADABLE -> disk(broker).makeUnreadable(SEGMENT, at);
      }
    }
  }

  private void killAll() throws IOException {
    IntStream.rangeClosed(1, brokers).forEach(shards::isolate);
    for (int broker = 1; broker <= brokers; broker++) {
      shards.broker(broker).kill();
    }
  }

  private void killAllWithoutALeader() throws IOException {
    killAllWithoutALeader(2, List.of(1, 2, 3));
  }

  private void killAllWithoutALeader(int leaderEpoch, List<Integer> isr) throws IOException {
    shards.cluster.change("t", new PartitionImage(List.of(1, 2, 3), isr, -1, leaderEpoch, 100));
    killAll();
    shards.connect();
    shards.cluster.advance(30_000);
  }

  private LogState state(int broker) {
    return shards.broker(broker).shard().table().partition(shards.id).orElseThrow().state();
  }

  private void assertWhole(int... whole) throws IOException {
    for (int broker : whole) {
      assertEquals(LogState.SERVING, state(broker), "broker " + broker);
      assertArrayEquals(written, shards.broker(broker).bytes(shards.id), "broker " + broker);
      assertEquals(List.of(), DivergingShards.setAside(disk(broker)));
    }
  }

  private Lost ask(int broker, List<OffsetRange> confirmed) {
    List<Lost> answer = new ArrayList<>();
    shards
        .broker(broker)
        .shard()
        .damage()
        .giveUp(new GiveUpRecords(shards.id, confirmed), answer::add);
    shards.cluster.settle();
    return answer.get(0);
  }

  private Report report(int broker) {
    return shards.broker(broker).shard().damage().describe(new DescribeDamage(Optional.empty()));
  }

  private void giveUp(int broker) {
    assertEquals(Optional.empty(), ask(broker, ask(broker, List.of()).ranges()).refusal());
    shards.cluster.advance(20_000);
    assertEquals(0, report(broker).waitingLogs());
  }

  /** Offsets 10 to 19. */
  private void loseTheSameBatchesEverywhere() throws IOException {
    start(3);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    IntStream.rangeClosed(1, 3).forEach(id -> lose(id, 10 * batch, 20 * batch, Loss.GARBLED));
    killAllWithoutALeader();
  }

  // ---- replicas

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

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void batchesInTheValueOfAnUnfinishedWriteDoNotContinueTheLog(int replicas) throws IOException {
    start(replicas);
    appendUnfinishedWriteWithBatchesInItsValue(5);
    killAll();
    assertEquals(LogState.SERVING, state(1));
    assertEquals(2, shards.log(1).logEndOffset());
  }

  @Test
  void batchesInTheValueOfAnUnfinishedWriteAreNotServedIfTheIndexIsDamaged() throws IOException {
    start(1);
    appendUnfinishedWriteWithBatchesInItsValue(1);
    byte[] before = disk(1).content(SEGMENT).clone();
    disk(1).write(LogFiles.index("t-0", 0), new byte[1]);
    killAll();
    assertFalse(state(1).isReadable());
    assertArrayEquals(before, disk(1).content(SEGMENT));
  }

  private void appendUnfinishedWriteWithBatchesInItsValue(int missingBytes) throws IOException {
    shards.append(2);
    appendValue(batchesAt(3, 4));
    truncate(disk(1).content(SEGMENT).length - missingBytes);
  }

  private static ByteBuf batchesAt(int... offsets) {
    ByteBuf batches = Unpooled.buffer();
    for (int offset : offsets) {
      ByteBuf batch = Batches.plain(ManualShardHost.NOW, "false");
      new RecordBatch(batch, batch.readerIndex()).assign(offset, 1);
      batches.writeBytes(batch);
      batch.release();
    }
    return batches;
  }

  private void appendValue(ByteBuf value) {
    var outer = new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT);
    outer.add(ManualShardHost.NOW, Optional.empty(), Optional.of(value));
    shards.append(outer.build(), Origin.COORDINATOR);
  }

  private void truncate(int sizeBytes) throws IOException {
    try (var file = disk(1).open(SEGMENT)) {
      file.truncate(sizeBytes);
    }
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

  // ---- leader epochs

  private void flipLastEpoch(int broker, int bit) {
    shards.flipBit(
        broker, RECORDS - 1, RecordBatch.MAGIC_AT - 1 - bit / Byte.SIZE, bit % Byte.SIZE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10, 30})
  void lastEpochThatHasNotBegunIsPutRight(int bit) throws IOException {
    start(3);
    append(RECORDS);
    flipLastEpoch(1, bit);
    killAllWithoutALeader();
    assertWhole(1);
    assertEquals(1, shards.log(1).latestEpoch());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void falseLastEpochOfACompleteSegmentWithoutAnIndexIsPutRight(int laterRecords)
      throws IOException {
    start(3);
    append(RECORDS);
    shards.log(1).rollEarly(ManualShardHost.NOW);
    append(laterRecords);
    flipLastEpoch(1, 13);
    disk(1).delete(LogFiles.index(shards.log(1).folder(), 0));
    killAllWithoutALeader();
    assertWhole(1);
    assertEquals(1, shards.log(1).latestEpoch());
  }

  /** Epoch 11 is one bit away from 3, 9 and 10, which have all begun. */
  @Test
  void nextSegmentTellsTheOnlyReplicaWhichEpochIsTrue() throws IOException {
    start(1);
    shards.cluster.lead("t", 1, 3, 1);
    append(RECORDS);
    shards.log(1).rollEarly(ManualShardHost.NOW);
    append(2);
    flipLastEpoch(1, 3);
    disk(1).delete(LogFiles.index(shards.log(1).folder(), 0));
    shards.cluster.lead("t", 1, 10, 1);
    killAll();
    assertWhole(1);
  }

  @Test
  void lastEpochWithSeveralFalseBitsIsPatched() throws IOException {
    start(3);
    append(RECORDS);
    flipLastEpoch(1, 5);
    flipLastEpoch(1, 10);
    killAllWithoutALeader();
    assertWhole(1);
  }

  /** The replicas seem to have diverged at that batch, and the followers copy it again. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void falseEpochThatHasBegunCostsNoRecord(int nextLeader) throws IOException {
    start(3);
    append(RECORDS);
    flipLastEpoch(1, 1);
    List<Integer> all = List.of(1, 2, 3);
    shards.cluster.change("t", new PartitionImage(all, all, -1, 3, 100));
    killAll();
    assertEquals(3, shards.log(1).lastBatchEpoch());
    shards.cluster.change("t", new PartitionImage(all, List.of(nextLeader), nextLeader, 4, 101));
    shards.connect();
    shards.cluster.advance(10_000);
    assertEquals(Set.copyOf(all), Set.copyOf(shards.cluster.state(shards.id).isr()));
    shards.cluster.assertEqualLogs(shards.id);
    byte[] consumed = shards.consume(0).array();
    consumed[written.length - shards.batchBytes(0) + RecordBatch.MAGIC_AT - 1] = 1;
    assertArrayEquals(written, consumed);
  }

  /** The leader has records of that epoch too, but first more records of the true epoch. */
  @Test
  void laggingFollowerWithAFalseEpochCatchesUp() throws IOException {
    start(3);
    append(RECORDS);
    shards.isolate(3);
    shards.append(2);
    shards.cluster.lead("t", 1, 3, 1, 2);
    shards.cluster.advance(100);
    shards.append(2);
    flipLastEpoch(3, 1);
    shards.broker(3).kill();
    assertEquals(3, shards.log(3).lastBatchEpoch());
    shards.connect();
    shards.cluster.advance(30_000);
    assertEquals(RECORDS + 4, shards.log(3).logEndOffset());
    shards.cluster.assertEqualLogs(shards.id);
  }

  // ---- a partition's only replica

  @ParameterizedTest
  @CsvSource({"ZEROED, false", "ZEROED, true", "GARBLED, false"})
  void onlyReplicaLosesJustTheBatchesOfTheSector(Loss loss, boolean isSynced) throws IOException {
    start(1);
    append(RECORDS);
    if (isSynced) {
      sync(1);
      shards.broker(1).host().boot("second");
    }
    int batch = shards.batchBytes(0);
    lose(1, 2, loss);
    int end = (3 * SECTOR_BYTES - 1) / batch + 1;
    for (int starts = 0; starts < 2; starts++) {
      killAll();
      assertEquals(List.of(2 * SECTOR_BYTES / batch + "-" + end), shards.damage(1));
    }
    assertEquals(2 * SECTOR_BYTES / batch, shards.consume(0).nextOffset());
    shards.append(1);
    shards.cluster.advance(2_000);
    shards.giveUp(shards.log(1).damage().ranges());
    shards.cluster.advance(2_000);
    shards.assertRepaired();
    assertEquals(RECORDS + 1, shards.consume(0).nextOffset());
    assertArrayEquals(
        Arrays.copyOfRange(written, end * batch, written.length),
        Arrays.copyOf(shards.consume(end).array(), written.length - end * batch));
  }

  @Test
  void valueThatLooksLikeTheNextBatchIsNotTakenForIt() throws IOException {
    start(1);
    shards.append(2);
    appendValue(batchesAt(3));
    append(5);
    int batch = shards.batchBytes(0);
    lose(1, batch, 2 * batch + RecordBatch.HEADER_BYTES, Loss.ZEROED);
    killAll();
    assertEquals(List.of("1-3"), shards.damage(1));
    assertArrayEquals(
        Arrays.copyOfRange(written, written.length - 5 * batch, written.length),
        shards.consume(3).array());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5})
  void valueThatEndsLikeAnUnfinishedWriteIsNotServed(int laterRecords) throws IOException {
    start(1);
    shards.append(2);
    ByteBuf value = batchesAt(3, 4);
    value.writeLong(5).writeInt(50_000);
    appendValue(value);
    append(laterRecords);
    int header = 2 * shards.batchBytes(0);
    lose(1, header, header + RecordBatch.HEADER_BYTES, Loss.ZEROED);
    killAll();
    shards.cluster.advance(30_000);
    assertFalse(state(1).isReadable());
    giveUp(1);
    assertEquals(2, shards.log(1).logEndOffset());
    assertEquals(1, DivergingShards.setAside(disk(1)).size());
  }

  @Test
  void onlyReplicaKeepsTheBatchesBetweenDamagedRecordsAndAnUnfinishedWrite() throws IOException {
    start(1);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    lose(1, 10 * batch + RecordBatch.HEADER_BYTES, 11 * batch, Loss.GARBLED);
    truncate(written.length - 5);
    killAll();
    assertEquals(List.of("10-11"), shards.damage(1));
    assertEquals(RECORDS - 1, shards.log(1).logEndOffset());
  }

  @Test
  void syncedEndOfTheOnlyReplicaKeepsItsOffsets() throws IOException {
    start(1);
    append(RECORDS);
    sync(1);
    lose(1, 50 * shards.batchBytes(0), written.length, Loss.ZEROED);
    killAll();
    assertEquals(List.of("50-60"), shards.damage(1));
    assertEquals(RECORDS, shards.log(1).logEndOffset());
  }

  @ParameterizedTest
  @EnumSource(names = {"ZEROED", "UNREADABLE"})
  void onlyReplicaDoesNotGuessWhetherATransactionHasEnded(Loss loss) throws IOException {
    start(1);
    shards.putInTransaction(7, "key");
    shards.append(8);
    shards.end(7, EndTxnMarker.Type.ABORT);
    append(RECORDS);
    lose(1, 1, loss);
    killAll();
    shards.cluster.advance(30_000);
    assertFalse(state(1).isReadable());
    giveUp(1);
    assertEquals(
        List.of("KEPT BEHIND_DAMAGE " + shards.log(1).logEndOffset() + "-70"),
        DivergingShards.setAside(disk(1)));
    assertEquals(1, shards.log(1).producers().openTransactions());
  }

  @Test
  void unreadableSectorOfTheOnlyReplicaIsOverwrittenOnlyOnAnOperatorsWord() throws IOException {
    start(1);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    lose(1, 2, Loss.UNREADABLE);
    killAll();
    shards.cluster.advance(30_000);
    assertArrayEquals(written, disk(1).content(SEGMENT));
    giveUp(1);
    int end = (3 * SECTOR_BYTES - 1) / batch + 1;
    assertEquals(List.of(2 * SECTOR_BYTES / batch + "-" + end), shards.damage(1));
    assertEquals(RECORDS, shards.consume(end).nextOffset());
  }

  @Test
  void onlyReplicaSetsAsideWhatFollowsATornWrite() throws IOException {
    start(1);
    append(RECORDS);
    int batch = shards.batchBytes(0);
    lose(1, 10 * batch, 20 * batch, Loss.ZEROED);
    shards.broker(1).host().boot("second");
    killAll();
    assertEquals(10, shards.log(1).logEndOffset());
    assertEquals(List.of("KEPT BEHIND_DAMAGE 10-60"), DivergingShards.setAside(disk(1)));
  }
}
