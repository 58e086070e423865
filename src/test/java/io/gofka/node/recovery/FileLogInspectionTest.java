package io.gofka.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.ClosedSegment;
import io.gofka.log.partition.LogWithTrailingGap;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.record.Images;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileLogInspectionTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void gapBeforeALostBatchDoesNotCountAsRecords(int records) throws IOException {
    MemoryDisk disk = new MemoryDisk();
    LogWithTrailingGap.write(disk, new TopicIdPartition(Images.id("orders"), "orders", 0), records);

    InspectedLog log = FileLogInspection.of(List.of(disk), List.of(), 0).logs().get(0);

    assertTrue(log.isPrefixOf(log), "a log equals itself");
    assertEquals(records, log.endOffset());
  }

  @ParameterizedTest
  @ValueSource(ints = {RecordBatch.CRC_AT, Long.BYTES - 1, RecordBatch.MAGIC_AT})
  void batchWithADamagedHeaderIsNotCompared(int position) throws IOException {
    MemoryDisk disk = new MemoryDisk();
    var partition = new TopicIdPartition(Images.id("orders"), "orders", 0);
    ClosedSegment.write(disk, partition, Batches.plain(0, "first")).closeFiles();
    FileLogInspection intact = FileLogInspection.of(List.of(disk), List.of(), 0);
    assertEquals(1, intact.firstBatches().size());

    disk.flip(LogFiles.segment("orders-0", 0), position, 0);

    FileLogInspection damaged = FileLogInspection.of(List.of(disk), List.of(), 0);
    assertEquals(intact.logs(), damaged.logs());
    assertEquals(List.of(), damaged.firstBatches());
  }

  @Test
  void logWhoseFolderIsLostComesFromTheJournal() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    TopicIdPartition partition = appendToJournal(disk);
    disk.delete(partition.toString());

    assertRestored(partition, FileLogInspection.of(List.of(disk), List.of(partition), 0));
  }

  @Test
  void logWhoseTopicIdIsLostComesFromTheJournalWithoutAnyMetadata() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    TopicIdPartition partition = appendToJournal(disk);
    disk.put(LogFiles.in(partition.toString(), LogFiles.PARTITION_METADATA), new byte[0]);
    disk.put(LogFiles.segment(partition.toString(), 0), new byte[0]);

    assertRestored(partition, FileLogInspection.of(List.of(disk), List.of(), 0));
  }

  private static TopicIdPartition appendToJournal(MemoryDisk disk) throws IOException {
    var fixture = new ShardFixture(disk);
    fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    TopicIdPartition partition = fixture.create("orders", Map.of("gofka.durability", "fsync"));
    fixture.start();
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, "acknowledged"));
    disk.kill();
    return partition;
  }

  private static void assertRestored(TopicIdPartition partition, FileLogInspection found) {
    assertEquals(List.of(), found.unusableFolders());
    assertEquals(List.of(partition), found.logs().stream().map(InspectedLog::partition).toList());
    assertEquals(1, found.logs().getFirst().endOffset());
  }
}
