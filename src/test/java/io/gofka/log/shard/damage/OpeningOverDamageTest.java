package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Batches;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.LogState;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.shard.DivergingShards;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start or a truncation opens broker 1's log over damage. Segments have 12 batches here. */
class OpeningOverDamageTest {
  private static final int UNREADABLE = -1;

  private RottingShards shards;
  private MemoryDisk disk;
  private byte[] committed;

  private void start(int brokers, int records) throws IOException {
    shards = new RottingShards(brokers, Map.of());
    disk = shards.broker(1).disk();
    shards.append(records);
    committed = shards.broker(1).bytes(shards.id);
    shards.age();
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private void damage(long offset, int byteOfBatch) {
    if (byteOfBatch == UNREADABLE) {
      shards.makeUnreadable(1, offset);
    } else {
      shards.flip(1, offset, byteOfBatch);
    }
  }

  private void kill() throws IOException {
    shards.isolate(1);
    shards.broker(1).kill();
  }

  private void diverge(int records) {
    shards.isolate(1);
    shards.append(records);
  }

  private void damageSnapshots() {
    disk.files(LogFiles.PRODUCERS).forEach(file -> disk.flip(file, 0, 0));
  }

  private LogState state() {
    return shards.broker(1).shard().table().partition(shards.id).orElseThrow().state();
  }

  private void followBroker2() {
    shards.cluster.lead("t", 2, 2, 2, 3);
    shards.cluster.advance(100);
    shards.append(1);
    shards.connect();
    shards.cluster.advance(10_000);
    assertEquals(Set.of(1, 2, 3), Set.copyOf(shards.cluster.state(shards.id).isr()));
  }

  private void assertHealed(String... setAside) throws IOException {
    shards.assertRepaired();
    shards.cluster.assertEqualLogs(shards.id);
    assertArrayEquals(committed, Arrays.copyOf(shards.consume(0).array(), committed.length));
    assertEquals(0, shards.log(1).producers().size());
    assertEquals(List.of(setAside), DivergingShards.setAside(disk));
  }

  // ---- truncation

  @ParameterizedTest
  @ValueSource(ints = {UNREADABLE, RecordBatch.PRODUCER_ID_AT, RecordBatch.MAGIC_AT})
  void truncationBeyondAllSnapshotsWaitsForTheRepairOfEarlierSegments(int byteOfBatch)
      throws IOException {
    start(3, 18);
    diverge(30);
    damage(5, byteOfBatch);
    followBroker2();
    assertEquals(1, shards.report(1).counts().repairedRanges());
    assertHealed("EXPIRING DIVERGED 18-48");
  }

  @ParameterizedTest
  @ValueSource(strings = {LogFiles.INDEX, LogFiles.PRODUCERS, LogFiles.LEADER_EPOCHS})
  void truncationThatRebuildsAFileWaitsForTheRepairOfEarlierSegments(String suffix)
      throws IOException {
    start(3, 18);
    diverge(2);
    disk.files(suffix).forEach(file -> disk.flip(file, 0, 0));
    damage(5, UNREADABLE);
    followBroker2();
    assertHealed("EXPIRING DIVERGED 18-20");
  }

  /** Another replica's repair may need the committed records of this log. */
  @Test
  void onlyTheDivergedEndIsSetAsideAlthoughItIsUnreadable() throws IOException {
    start(3, 14);
    diverge(8);
    damage(21, UNREADABLE);
    followBroker2();
    assertHealed("EXPIRING DIVERGED 14-22");
  }

  @Test
  void damageOfDeletedRecordsDoesNotBlockATruncation() throws IOException {
    start(3, 6);
    damage(1, IN_RECORDS);
    shards.cluster.deleteBefore(shards.id, 4);
    shards.cluster.advance(100);
    diverge(2);
    followBroker2();
    assertEquals(7, shards.log(1).logEndOffset());
    shards.assertRepaired();
  }

  // ---- the start

  @Test
  void replicaWithAnUnreadableTailIsPatched() throws IOException {
    start(3, 18);
    damage(15, UNREADABLE);
    kill();
    followBroker2();
    assertHealed();
  }

  @Test
  void onlyReplicaWithAnUnreadableTailWaitsForItsDisk() throws IOException {
    start(1, 18);
    damage(15, UNREADABLE);
    kill();
    shards.cluster.advance(10_000);
    assertEquals(LogState.UNOPENED, state());
    disk.removeRot();
    shards.cluster.advance(20_000);
    assertHealed();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        UNREADABLE,
        RecordBatch.PRODUCER_ID_AT,
        RecordBatch.PARTITION_LEADER_EPOCH_AT,
        RecordBatch.MAGIC_AT
      })
  void replicaIsPatchedFirstIfItsStateDependsOnADamagedBatch(int byteOfBatch) throws IOException {
    start(3, 18);
    damage(5, byteOfBatch);
    damageSnapshots();
    kill();
    assertFalse(state().isReadable());
    followBroker2();
    assertHealed();
  }

  @ParameterizedTest
  @ValueSource(ints = {UNREADABLE, RecordBatch.PARTITION_LEADER_EPOCH_AT, RecordBatch.MAGIC_AT})
  void onlyReplicaTakesItsStateFromTheIntactBatches(int byteOfBatch) throws IOException {
    start(1, 9);
    append(Batches.produced(7, 0, 0, now(), "v"));
    shards.append(8);
    damage(5, byteOfBatch);
    damageSnapshots();
    kill();
    assertEquals(List.of("4-8"), shards.damage(1));
    assertTrue(shards.log(1).producers().isKnown(7));
    assertEquals(1, shards.log(1).latestEpoch());
    assertEquals(18, shards.consume(8).nextOffset());
  }

  @Test
  void damageJustBeforeTheRecoveryPointCostsARange() throws IOException {
    start(3, 18);
    shards.isolate(1);
    shards.broker(1).restart();
    shards.connect();
    shards.append(1);
    damage(17, UNREADABLE);
    kill();
    followBroker2();
    shards.scrub(1);
    shards.cluster.advance(2_000);
    assertHealed();
  }

  @ParameterizedTest
  @ValueSource(ints = {UNREADABLE, IN_RECORDS, RecordBatch.MAGIC_AT})
  void tailThatRotsAfterItsRecoveryCostsARange(int byteOfBatch) throws IOException {
    start(3, 18);
    kill();
    followBroker2();
    damage(14, byteOfBatch);
    shards.scrub(1);
    shards.cluster.advance(2_000);
    assertHealed();
  }

  @ParameterizedTest
  @ValueSource(strings = {LogFiles.INDEX, LogFiles.PRODUCERS, LogFiles.LEADER_EPOCHS})
  void unreadableFilesAreRebuiltFromTheSegments(String suffix) throws IOException {
    start(1, 30);
    disk.files(suffix).forEach(file -> disk.makeUnreadable(file, 0));
    kill();
    assertEquals(LogState.SERVING, state());
    assertHealed();
  }

  @Test
  void segmentIsRepairedAlthoughItsIndexIsUnreadableToo() throws IOException {
    start(3, 18);
    kill();
    disk.makeUnreadable(disk.files(LogFiles.INDEX).get(0), IndexFile.HEADER_BYTES);
    damage(5, UNREADABLE);
    followBroker2();
    shards.scrub(1);
    shards.cluster.advance(2_000);
    assertHealed();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        IN_RECORDS,
        RecordBatch.LENGTH_AT,
        RecordBatch.PARTITION_LEADER_EPOCH_AT,
        RecordBatch.MAGIC_AT
      })
  void unsyncedRecordsBehindDamageAreKeptAndCountAsLost(int byteOfBatch) throws IOException {
    start(3, 18);
    int batchBytes = shards.batchBytes(15);
    damage(15, byteOfBatch);
    damage(15, RecordBatch.BASE_OFFSET_AT + 6);
    kill();
    assertEquals(15, shards.log(1).logEndOffset());
    assertEquals(1, shards.log(1).latestEpoch());
    assertTrue(shards.log(1).durability().hasCutDamage());
    byte[] cut = Arrays.copyOfRange(committed, 15 * batchBytes, committed.length);
    cut[byteOfBatch] ^= 1;
    cut[RecordBatch.BASE_OFFSET_AT + 6] ^= 1;
    assertArrayEquals(cut, disk.content(disk.files(LogFiles.DAMAGED).get(0)));
    followBroker2();
    assertHealed();
  }

  @ParameterizedTest
  @ValueSource(ints = {IN_RECORDS, RecordBatch.LENGTH_AT, RecordBatch.PARTITION_LEADER_EPOCH_AT})
  void killedReplicasWithAFlippedBitInEachTailLoseNothing(int byteOfBatch) throws IOException {
    start(3, 18);
    for (int broker = 1; broker <= 3; broker++) {
      shards.isolate(broker);
      shards.flip(broker, 12 + broker, byteOfBatch);
      shards.broker(broker).kill();
      assertEquals(18, shards.log(broker).logEndOffset());
    }
    followBroker2();
    assertHealed();
  }

  @Test
  void onlyReplicaGivesUpJustTheFlippedBatchOfItsTail() throws IOException {
    start(1, 18);
    damage(15, IN_RECORDS);
    kill();
    assertEquals(List.of("15-16"), shards.damage(1));
    assertEquals(15, shards.consume(0).nextOffset());
    shards.cluster.advance(2_000);
    shards.giveUp(shards.log(1).damage().ranges());
    shards.cluster.advance(2_000);
    shards.assertRepaired();
    assertEquals(18, shards.consume(0).nextOffset());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void unfinishedWriteIsNoDamage(int missingBytes) throws IOException {
    start(1, 18);
    String path = shards.log(1).segments().get(1).path();
    disk.put(path, Arrays.copyOf(disk.content(path), disk.content(path).length - missingBytes));
    kill();
    assertEquals(17, shards.log(1).logEndOffset());
    assertFalse(shards.log(1).durability().hasCutDamage());
    assertEquals(List.of(), disk.files(LogFiles.DAMAGED));
  }

  @Test
  void oldTailGetsAnIndexSoThatItsDamageCostsARangeAfterACrash() throws IOException {
    start(1, 6);
    shards.broker(1).shard().tidy();
    shards.cluster.advance(3_600_000);
    assertEquals(List.of(), disk.files(LogFiles.INDEX));
    shards.append(1);
    shards.broker(1).shard().tidy();
    shards.cluster.settle();
    damage(2, IN_RECORDS);
    kill();
    shards.scrub(1);
    assertEquals(List.of("2-3"), shards.damage(1));
    assertEquals(7, shards.consume(3).nextOffset());
  }

  // ---- transactions

  private long now() {
    return shards.broker(1).host().timestampMs();
  }

  /** Passes the shard's checks by, which would ask a transaction coordinator. */
  private void append(ByteBuf batch) throws IOException {
    LogAppend append = shards.log(1).begin(Batches.view(batch), batch.readableBytes(), 1, now());
    append.write();
    shards.log(1).commit(append, now(), 0);
    batch.release();
  }

  private void abortAndFlipTheMarkerToCommit() throws IOException {
    start(1, 1);
    append(Batches.transactional(7, 0, 0, now(), "v"));
    append(Batches.marker(EndTxnMarker.Type.ABORT, 7, 0, 0, now()));
    shards.append(15);
    int markerType = RecordBatch.HEADER_BYTES + 8;
    damage(2, markerType);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void flippedBitInTheRecordsLeavesTheirTransactionKnown(int brokers) throws IOException {
    start(brokers, 1);
    shards.isolate(1);
    append(Batches.transactional(7, 0, 0, now(), "v"));
    shards.append(15);
    damage(1, RecordBatch.HEADER_BYTES);
    damageSnapshots();
    kill();
    assertEquals(OptionalLong.of(1), shards.log(1).producers().firstUnstableOffset());
  }

  @Test
  void abortedTransactionsAreNotRebuiltFromADamagedMarker() throws IOException {
    abortAndFlipTheMarkerToCommit();
    var rebuild = shards.log(1).reader().rebuildAborts(shards.log(1).segments().get(0));
    assertThrows(LogCorruptException.class, rebuild::run);
  }

  @Test
  void onlyReplicaDoesNotGuessHowATransactionHasEnded() throws IOException {
    abortAndFlipTheMarkerToCommit();
    damageSnapshots();
    kill();
    assertEquals(LogState.UNOPENED, state());
  }
}
