package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendResult;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Records without a timestamp are as old as their segment's last write, over any restart. */
class TimelessRecordsTest {
  private static final int RETENTION_MS = 10_000;
  private static final int ACKS_LEADER = 1;

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();
  private TopicIdPartition partition;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    partition =
        fixture.create(
            "topic",
            Map.of("retention.ms", Integer.toString(RETENTION_MS), "segment.ms", "1000000"));
  }

  private void append() {
    var records = Batches.plain(RecordBatch.NO_TIMESTAMP, "value");
    List<AppendResult> answer = fixture.append(partition, records, Origin.CLIENT, ACKS_LEADER);
    host.runAll();
    assertEquals(ErrorCode.NONE, answer.get(0).error());
  }

  private int recordsAfter(long durationMs) {
    host.elapse(durationMs);
    host.runAll();
    fixture.shard().tidy();
    host.runAll();
    return fixture.records(partition).size();
  }

  @Test
  void segmentStaysAsLongAsItsLastRecordMay() {
    append();
    host.elapse(RETENTION_MS - 1_000);
    append();
    assertEquals(2, recordsAfter(RETENTION_MS - 1_000), "the first one is as old as the last");
    assertEquals(0, recordsAfter(2_000));
  }

  @Test
  void restartMakesRecordsNoYounger() throws IOException {
    append();
    disk.noteWritten(disk.files(LogFiles.SEGMENT).get(0), host.timestampMs());
    host.elapse(RETENTION_MS - 1_000);
    disk.kill();
    fixture.start();
    assertEquals(1, recordsAfter(0));
    assertEquals(0, recordsAfter(2_000));
  }

  /** What the process before has written may have to be written once more to be believed. */
  @Test
  void recoveryMakesRecordsNoYounger() throws IOException {
    append();
    String segment = disk.files(LogFiles.SEGMENT).get(0);
    long writtenMs = host.timestampMs() - 5_000;
    disk.put(segment, torn(disk.content(segment)));
    disk.noteWritten(segment, writtenMs);
    disk.kill();
    fixture.start();
    assertEquals(1, fixture.records(partition).size());
    assertEquals(writtenMs, disk.lastWrittenMs(segment));
  }

  private static byte[] torn(byte[] whole) {
    return Arrays.copyOf(whole, whole.length + 10);
  }
}
