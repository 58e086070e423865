package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A start finds damage that no other replica can patch. */
class OnlyReplicaDamageTest extends KilledShards {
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
}
