package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogClosing;
import io.gofka.log.partition.LogRecovery;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 has six unsynced batches, and its disk damages a batch. */
class DamagedTailTest {
  private RottingShards shards;
  private MemoryDisk disk;

  private void start(int brokers) throws IOException {
    shards = new RottingShards(brokers, Map.of());
    disk = shards.broker(1).disk();
    shards.append(6);
    shards.age();
    shards.isolate(1);
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private long recoveredEndOffset(Disk from) throws IOException {
    PartitionLog old = shards.log(1);
    PartitionLog log =
        LogRecovery.open(from, old.folder(), shards.id, old.config(), ManualShardHost.NOW, 0);
    log.closeFiles();
    return log.logEndOffset();
  }

  @Test
  void tailIsCutWithoutACopyOnlyIfTheDiskIsFull() throws IOException {
    start(1);
    shards.flip(1, 2, IN_RECORDS);
    shards.flip(1, 2, IN_RECORDS + 1);
    disk.beforeWrite(
        () -> {
          throw new IOException("the write has failed");
        });
    Disk full =
        new ForwardingDisk(disk) {
          @Override
          public boolean refusesWrites(long bytes) {
            return true;
          }
        };
    assertThrows(IOException.class, () -> recoveredEndOffset(disk));
    assertEquals(2, recoveredEndOffset(full));
    assertEquals(List.of(), disk.files(LogFiles.DAMAGED));
    disk.beforeWrite(() -> {});
    shards.broker(1).kill();
  }

  @ParameterizedTest
  @ValueSource(ints = {IN_RECORDS, 0, RecordBatch.LENGTH_AT, RecordBatch.MAGIC_AT})
  void damagedLastBatchIsKept(int byteOfBatch) throws IOException {
    start(1);
    byte[] all = shards.broker(1).bytes(shards.id);
    byte[] last = Arrays.copyOfRange(all, all.length - shards.batchBytes(5), all.length);
    last[byteOfBatch] ^= 1;
    last[RecordBatch.BASE_OFFSET_AT + 6] ^= 1;
    shards.flip(1, 5, byteOfBatch);
    shards.flip(1, 5, RecordBatch.BASE_OFFSET_AT + 6);
    shards.broker(1).kill();
    assertEquals(1, disk.files(LogFiles.DAMAGED).size());
    assertArrayEquals(last, disk.content(disk.files(LogFiles.DAMAGED).get(0)));
  }

  @ParameterizedTest
  @CsvSource({"6, UNREPAIRED", "8, COMMITTED"})
  void committedRecordsThatCannotBeCopiedAreKeptWithTheirLog(int unreadable, String reason)
      throws IOException {
    start(3);
    shards.append(3);
    shards.log(1).onCommitted(9);
    shards.makeUnreadable(1, unreadable);
    shards.cluster.lead("t", 2, 2, 2, 3);
    shards.cluster.advance(100);
    shards.append(1);
    shards.connect();
    shards.cluster.advance(2 * ShardRepairs.COPY_AGAIN_MS);
    shards.cluster.assertEqualLogs(shards.id);
    String folder = DivergingShards.setAside(disk).get(0);
    assertTrue(folder.startsWith("KEPT " + reason + " 0-"), folder);
  }

  @Test
  void firstSyncReportsDamageSinceTheRecovery() throws IOException {
    start(1);
    shards.broker(1).kill();
    shards.flip(1, 2, IN_RECORDS);
    shards.append(8);
    assertEquals(List.of("2-3"), shards.damage(1));
  }

  @Test
  void stopStoresDamageSinceTheRecovery() throws IOException {
    start(1);
    shards.broker(1).kill();
    shards.flip(1, 2, IN_RECORDS);
    shards.broker(1).restart();
    assertEquals(List.of("2-3"), shards.damage(1));
  }

  @Test
  void shortTailWithKnownDamageGetsItsIndexAtAStopAmongManyLogs() throws IOException {
    start(1);
    shards.flip(1, 2, IN_RECORDS);
    shards.flip(1, 2, IN_RECORDS + 1);
    LogClosing closing = shards.log(1).closeAmongMany();
    shards.log(1).damage().add(List.of(new OffsetRange(2, 3)));
    DiskTask last = closing.finish().orElseThrow();
    last.run();
    assertEquals(6, recoveredEndOffset(disk));
  }
}
