package io.gofka.coordinator.share.partition;

import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadResult;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One partition's log. A replaced leader can still read what it had, so only the share state fences
 * it.
 */
final class MemoryLog {
  static final int VALUE_BYTES = 100;
  private static final int DOWNLOAD_MS = 200;
  private static final int CACHED_MS = 10_000;

  final List<ReadResult.AbortedTransaction> aborted = new ArrayList<>();
  final Map<Integer, Long> epochEnds = new HashMap<>();
  long startOffset;
  long endOffset;
  long firstUnstableOffset = Long.MAX_VALUE;
  ErrorCode error = ErrorCode.NONE;
  int reads;

  /** Earlier records are in a bucket: a read gets them only for a while after a download. */
  long firstLocalOffset;

  private long cachedUntilMs;

  private final VirtualTime time;
  private final List<RecordBatch> batches = new ArrayList<>();
  private final Map<Long, Runnable> parked = new LinkedHashMap<>();
  private final List<ByteBuf> handedOut = new ArrayList<>();

  MemoryLog(VirtualTime time) {
    this.time = time;
  }

  void append(int records) {
    append(records, batch -> batch);
  }

  void append(int records, UnaryOperator<RecordBatchBuilder> kind) {
    var builder = kind.apply(new RecordBatchBuilder(new UnpooledByteBufAllocator(false, true)));
    for (int i = 0; i < records; i++) {
      builder.add(time.timestampMs(), null, new byte[VALUE_BYTES]);
    }
    RecordBatch batch = new RecordBatch(builder.build(), 0);
    batch.assign(endOffset, 0);
    append(batch);
  }

  /** The batch begins at the end offset. */
  void append(RecordBatch batch) {
    batches.add(batch);
    endOffset = batch.nextOffset();
    List.copyOf(parked.keySet()).forEach(this::complete);
  }

  /** Compaction has left this of a batch. */
  void replace(long baseOffset, List<RecordBatch> rest) {
    batches.removeIf(batch -> batch.baseOffset() == baseOffset);
    batches.addAll(rest);
    batches.sort(Comparator.comparingLong(RecordBatch::baseOffset));
  }

  void appendInTransaction(long producerId, int records) {
    append(records, batch -> batch.producer(producerId, (short) 0, 0).transactional());
  }

  void appendMarker(long producerId) {
    append(1, batch -> batch.producer(producerId, (short) 0, 0).transactional().control());
  }

  void truncate(long offset) {
    batches.removeIf(batch -> batch.baseOffset() >= offset);
    endOffset = offset;
  }

  long unreleasedBuffers() {
    return handedOut.stream().filter(bytes -> bytes.refCnt() > 0).count();
  }

  Future<List<ReadResult>> read(ReadRecords request) {
    reads++;
    ReadResult now = result(request);
    if (request.maxWaitMs() == 0 || now.records().size() > 0 || now.error() != ErrorCode.NONE) {
      return Future.succeededFuture(List.of(now));
    }
    Promise<List<ReadResult>> later = Promise.promise();
    parked.put(request.readId(), () -> later.complete(List.of(result(request))));
    time.after(request.maxWaitMs(), () -> complete(request.readId()));
    if (needsDownload(request.partitions().get(0))) {
      time.after(
          DOWNLOAD_MS,
          () -> {
            cachedUntilMs = time.nowMs() + CACHED_MS;
            complete(request.readId());
          });
    }
    return later.future();
  }

  private boolean needsDownload(ReadRecords.PartitionRead read) {
    return read.fetchOffset() < firstLocalOffset && time.nowMs() >= cachedUntilMs;
  }

  void complete(long readId) {
    Optional.ofNullable(parked.remove(readId)).ifPresent(Runnable::run);
  }

  private ReadResult result(ReadRecords request) {
    ReadRecords.PartitionRead read = request.partitions().get(0);
    boolean committed = request.isolationLevel() == IsolationLevel.READ_COMMITTED;
    long stable = Math.min(endOffset, firstUnstableOffset);
    boolean inRange = read.fetchOffset() >= startOffset && read.fetchOffset() <= endOffset;
    ErrorCode code = inRange ? error : ErrorCode.OFFSET_OUT_OF_RANGE;
    ByteBuf bytes =
        code == ErrorCode.NONE && !needsDownload(read)
            ? bytes(read, committed ? stable : endOffset)
            : Unpooled.EMPTY_BUFFER;
    return new ReadResult(
        read.partition(),
        code,
        endOffset,
        stable,
        startOffset,
        Payload.of(bytes),
        committed ? aborted : List.of(),
        Optional.empty());
  }

  private ByteBuf bytes(ReadRecords.PartitionRead read, long visibleEnd) {
    ByteBuf bytes = Unpooled.buffer();
    long end = Math.min(visibleEnd, epochEnds.getOrDefault(read.currentLeaderEpoch(), visibleEnd));
    for (RecordBatch batch : batches) {
      if (batch.nextOffset() > read.fetchOffset() && batch.baseOffset() < end) {
        if (bytes.isReadable() && bytes.readableBytes() + batch.sizeInBytes() > read.maxBytes()) {
          break;
        }
        bytes.writeBytes(batch.bytes(), 0, batch.sizeInBytes());
      }
    }
    if (!bytes.isReadable()) {
      return Unpooled.EMPTY_BUFFER;
    }
    handedOut.add(bytes);
    return bytes;
  }

  long offsetAt(long timestamp) {
    if (timestamp < 0) {
      return timestamp == FindOffsets.EARLIEST ? startOffset : endOffset;
    }
    return batches.stream()
        .filter(batch -> batch.maxTimestamp() >= timestamp)
        .mapToLong(RecordBatch::baseOffset)
        .findFirst()
        .orElse(-1);
  }
}
