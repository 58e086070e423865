package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.OsDurability;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.BatchScanner;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InCi;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A start finds a flipped bit in batches that no index covers. Each batch has one record. */
class FlippedTailTest {
  private static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 1), "t", 0);
  private static final String FOLDER = "t-0";
  private static final String SEGMENT = LogFiles.segment(FOLDER, 0);
  private static final int EPOCH = 5;
  private static final LogConfig FSYNC = OsDurability.log(Map.of("gofka.durability", "fsync"));

  private final MemoryDisk disk = new MemoryDisk();
  private final List<Integer> positions = new ArrayList<>(List.of(0));
  private LogConfig config = OsDurability.LOG;

  private static ByteBuf plain() {
    return Batches.plain(0, "value");
  }

  private static ByteBuf marker() {
    return Batches.marker(EndTxnMarker.Type.ABORT, 7, 0, 0, 0);
  }

  private void write(ByteBuf... batches) throws IOException {
    PartitionLog log = PartitionLog.create(disk, FOLDER, PARTITION, config, 0, 0);
    log.becomeLeader(EPOCH);
    for (ByteBuf batch : batches) {
      LogAppend append = log.begin(Batches.view(batch), batch.readableBytes(), EPOCH, 0);
      append.write();
      log.commit(append, 0, 0);
      batch.release();
      positions.add((int) log.sizeBytes());
    }
    log.closeFiles();
  }

  private void noteSync() throws IOException {
    new SyncedOffsetFile(disk, FOLDER, PARTITION, 0).advanceTo(positions.size() - 1).run();
  }

  private PartitionLog open(MemoryDisk from) throws IOException {
    PartitionLog log = LogRecovery.open(from, FOLDER, PARTITION, config, 0, 0);
    log.closeFiles();
    return log;
  }

  /** Flips each bit of these bytes, on a copy of the disk. */
  private void assertOpensWhole(int from, int to, OffsetRange... damage) throws IOException {
    for (int bit = from * Byte.SIZE; bit < to * Byte.SIZE; bit++) {
      byte[] flipped = disk.content(SEGMENT).clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      var copy = new MemoryDisk();
      copy.restore(disk.image());
      copy.put(SEGMENT, flipped.clone());

      PartitionLog log = open(copy);

      String what = "bit " + bit;
      assertEquals(positions.size() - 1, log.logEndOffset(), what);
      assertEquals(List.of(damage), log.damage().ranges(), what);
      assertEquals(EPOCH, log.latestEpoch(), what);
      assertEquals(0, log.producers().openTransactions(), what);
      assertArrayEquals(
          damage.length == 0 ? disk.content(SEGMENT) : flipped, copy.content(SEGMENT), what);
    }
  }

  private int recordsAt(int offset) {
    return positions.get(offset) + RecordBatch.HEADER_BYTES;
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false"})
  @InCi
  void bitInRecordsCostsTheirBatchAndEveryOtherBitIsCorrected(boolean isSynced, boolean startSyncs)
      throws IOException {
    write(plain(), plain(), Batches.transactional(7, 0, 0, 0, "v"), marker(), plain(), plain());
    if (isSynced) {
      noteSync();
    }
    config = startSyncs ? FSYNC : config;
    assertOpensWhole(positions.get(2), recordsAt(2));
    assertOpensWhole(recordsAt(2), positions.get(3), new OffsetRange(2, 3));
    assertOpensWhole(positions.get(3), positions.get(4));
  }

  @Test
  void syncedLastBatchStays() throws IOException {
    write(plain(), plain());
    noteSync();
    assertOpensWhole(positions.get(1), positions.get(1) + RecordBatch.PARTITION_LEADER_EPOCH_AT);
    assertOpensWhole(positions.get(1) + RecordBatch.MAGIC_AT, recordsAt(1));
    assertOpensWhole(recordsAt(1), positions.get(2), new OffsetRange(1, 2));
  }

  @Test
  void unsyncedLastMarkerStillEndsItsTransaction() throws IOException {
    write(Batches.transactional(7, 0, 0, 0, "v"), marker());
    assertOpensWhole(positions.get(1) + RecordBatch.MAGIC_AT, positions.get(2));
  }

  @Test
  void nextSegmentShowsThatABatchIsComplete() throws IOException {
    write(plain(), plain());
    byte[] both = disk.content(SEGMENT);
    disk.put(SEGMENT, Arrays.copyOf(both, positions.get(1)));
    disk.put(LogFiles.segment(FOLDER, 1), Arrays.copyOfRange(both, positions.get(1), both.length));
    assertOpensWhole(recordsAt(0), positions.get(1), new OffsetRange(0, 1));
  }

  @Test
  void batchMayBeLargerThanAChunk() throws IOException {
    write(Batches.plain(0, "v".repeat(BatchScanner.SCAN_CHUNK_BYTES)), plain());
    assertOpensWhole(RecordBatch.LENGTH_AT + 1, RecordBatch.LENGTH_AT + 2);
    assertOpensWhole(recordsAt(0) - 1, recordsAt(0));
    assertOpensWhole(recordsAt(0), recordsAt(0) + 1, new OffsetRange(0, 1));
  }

  @Test
  void tornBatchIsCutAlthoughAValidBatchFollows() throws IOException {
    write(plain(), plain(), plain());
    Arrays.fill(disk.content(SEGMENT), recordsAt(1), positions.get(2), (byte) 0);
    assertEquals(1, open(disk).logEndOffset());
  }

  @Test
  void repeatedBatchDoesNotGetTheNextOffset() throws IOException {
    write(plain(), plain());
    byte[] bytes = disk.content(SEGMENT);
    System.arraycopy(bytes, 0, bytes, positions.get(1), positions.get(1));
    assertEquals(1, open(disk).logEndOffset());
  }

  /** The epochs 5, 7, 5 may have been 5, 7, 7, and 5, 5, 4 may have been 5, 5, 6. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void ambiguousLeaderEpochIsNotGuessed(int offset) throws IOException {
    write(plain(), plain(), plain());
    disk.flip(SEGMENT, positions.get(offset) + RecordBatch.MAGIC_AT - 1, 2 - offset);
    PartitionLog log = open(disk);
    assertEquals(offset, log.logEndOffset());
    assertTrue(log.durability().hasCutDamage());
  }
}
