package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.OddBatches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.AppendResult.RecordError;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What clients get wrong in their batches, and what becomes of it on the way into a log. */
class ProducedRecordsTest {
  private static final int HOUR_MS = 3_600_000;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final ManualShardHost host = fixture.host();

  @BeforeEach
  void start() throws IOException {
    fixture.start();
  }

  private AppendResult produce(TopicIdPartition partition, ByteBuf records) {
    List<AppendResult> answer = fixture.append(partition, records, Origin.CLIENT, 1);
    host.runAll();
    return answer.get(0);
  }

  // ---- times

  @Test
  void freshRecordsStayThoughTheHeaderLeavesTheirTimeOut() throws IOException {
    TopicIdPartition partition = fixture.create("topic", Map.of("retention.ms", "10000"));
    host.elapse(HOUR_MS);
    ByteBuf batch = Batches.plain(host.timestampMs(), "a");
    OddBatches.setMaxTimestamp(batch, RecordBatch.NO_TIMESTAMP);
    assertEquals(ErrorCode.NONE, produce(partition, batch).error());
    fixture.log(partition).enforceRetention(host.timestampMs() + 5_000);
    assertEquals(List.of("0=a"), fixture.records(partition));
    assertEquals(host.timestampMs(), fixture.log(partition).reader().maxTimestampMs(0));
    fixture.log(partition).enforceRetention(host.timestampMs() + 10_001);
    assertEquals(List.of(), fixture.records(partition));
  }

  @Test
  void recordsWithoutAnyTimeAreAsOldAsTheLastWrite() throws IOException {
    TopicIdPartition partition = fixture.create("topic", Map.of("retention.ms", "10000"));
    produce(partition, Batches.plain(RecordBatch.NO_TIMESTAMP, "a"));
    host.elapse(HOUR_MS);
    produce(partition, Batches.plain(RecordBatch.NO_TIMESTAMP, "b"));
    fixture.log(partition).enforceRetention(host.timestampMs() + 5_000);
    assertEquals(List.of("0=a", "1=b"), fixture.records(partition));
    fixture.log(partition).enforceRetention(host.timestampMs() + 10_001);
    assertEquals(List.of(), fixture.records(partition));
  }

  @ParameterizedTest
  @EnumSource
  void recordsWithImpossibleTimesAreNamed(Codec codec) {
    TopicIdPartition partition = fixture.create("topic", Map.of());
    long tooLate = host.timestampMs() + 2 * HOUR_MS;
    ByteBuf batch = OddBatches.at(codec, host.timestampMs(), tooLate, host.timestampMs(), tooLate);
    AppendResult refused = produce(partition, batch);
    assertEquals(ErrorCode.INVALID_TIMESTAMP, refused.error());
    assertEquals(
        List.of(1, 3), refused.recordErrors().stream().map(RecordError::batchIndex).toList());
  }

  // ---- offsets

  @ParameterizedTest
  @EnumSource
  void recordsThatAllClaimTheSameOffsetGetTheirOwn(Codec codec) {
    TopicIdPartition partition = fixture.create("topic", Map.of());
    fixture.append(partition, "before");
    AppendResult result =
        produce(partition, OddBatches.sameOffsets(codec, host.timestampMs(), "a", "b", "c"));
    assertEquals(ErrorCode.NONE, result.error());
    assertEquals(
        List.of("0=before", "1=a", "2=b", "3=c"), fixture.records(partition), "each can be read");
  }

  // ---- unreadable records

  @ParameterizedTest
  @EnumSource
  void cutOffRecordIsRefusedAndNamedAndTheNextBatchIsTaken(Codec codec) {
    TopicIdPartition partition = fixture.create("topic", Map.of());
    AppendResult refused =
        produce(partition, OddBatches.cutOff(codec, host.timestampMs(), "a", "b", "c"));
    assertEquals(ErrorCode.INVALID_RECORD, refused.error());
    assertEquals(List.of(2), refused.recordErrors().stream().map(RecordError::batchIndex).toList());
    fixture.append(partition, "next");
    assertEquals(List.of("0=next"), fixture.records(partition));
  }

  @Test
  void followerTakesWhatAnEarlierReleaseHasStoredForItsLeader() {
    ByteBuf batch = OddBatches.cutOff(Codec.ZSTD, host.timestampMs(), "a", "b");
    assertEquals(1, BatchesWithOffsets.check(batch, 0, -1, 0).size());
    batch.release();
  }

  @Test
  void searchByTimeEndsWhereAStoredBatchCanNotBeRead() {
    TopicIdPartition partition = fixture.create("topic", Map.of());
    long timeMs = host.timestampMs();
    fixture.append(partition, "a");
    ByteBuf odd = OddBatches.cutOff(Codec.GZIP, timeMs + 10, "b", "c");
    fixture.append(partition, odd, Origin.COORDINATOR, 1); // These are not checked.
    produce(partition, Batches.plain(timeMs + 20, "d"));
    assertEquals(0, offsetAt(partition, timeMs));
    assertEquals(1, offsetAt(partition, timeMs + 1));
    assertEquals(3, offsetAt(partition, timeMs + 11));
  }

  private long offsetAt(TopicIdPartition partition, long timestampMs) {
    List<FindOffsets.Found> found = new ArrayList<>();
    FindOffsets.Query query = new FindOffsets.Query(partition, -1, timestampMs);
    FindOffsets queries = new FindOffsets(List.of(query), IsolationLevel.READ_UNCOMMITTED);
    fixture.shard().queries().findOffsets(queries, found::addAll);
    host.runAll();
    return found.get(0).offset();
  }

  // ---- where they are checked

  @Test
  void workersCheckWhatComesInATurnThatTakesLong() {
    TopicIdPartition partition = fixture.create("topic", Map.of());
    fixture.append(partition, "a");
    assertFalse(host.hasWorkBeside());
    host.pauseBeforeEachLook(3);
    String notSmall = "b".repeat(AppendChecks.SMALL_BYTES);
    fixture.append(partition, notSmall);
    assertTrue(host.hasWorkBeside());
    host.pauseBeforeEachLook(0);
    host.runAll();
    assertEquals(List.of("0=a", "1=" + notSmall), fixture.records(partition));
  }

  @Test
  void recordsThatCanNotBeCheckedDoNotHoldUpTheNext() {
    TopicIdPartition partition = fixture.create("topic", Map.of());
    ByteBuf batch = Batches.plain(host.timestampMs(), "a");
    List<AppendResult> answer = new ArrayList<>();
    PartitionAppend append = new PartitionAppend(partition, new UncheckableRecords(batch));
    fixture
        .shard()
        .appends()
        .append(new AppendRecords(List.of(append), Origin.CLIENT, (short) 1, 1000), answer::addAll);
    fixture.append(partition, "next");
    host.runAll();
    assertEquals(List.of("0=next"), fixture.records(partition));
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(0).error());
    append.records().release();
  }

  /** Where the library that is needed for its records can not be loaded. */
  private static final class UncheckableRecords extends UnpooledHeapByteBuf {
    UncheckableRecords(ByteBuf batch) {
      super(UnpooledByteBufAllocator.DEFAULT, batch.readableBytes(), batch.readableBytes());
      writeBytes(batch);
      batch.release();
    }

    @Override
    public ByteBuffer nioBuffer(int index, int length) {
      if (index == RecordBatch.HEADER_BYTES) {
        throw new UnsatisfiedLinkError("there is no such library");
      }
      return super.nioBuffer(index, length);
    }
  }
}
