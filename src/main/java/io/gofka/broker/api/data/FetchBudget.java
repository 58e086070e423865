package io.gofka.broker.api.data;

import io.gofka.common.Payload;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.List;

/**
 * Cuts what several log shards have read for one fetch down to its {@code max_bytes} (KIP-74).
 * Partitions take their bytes in the order of the request. Only the first batch of the response may
 * exceed the maximum of its partition or of the response.
 *
 * <p>Records may be a region of a file, in which only the shard can find the end of a batch. So the
 * first partition that doesn't fit is read again. Later partitions are kept only if they fit whole.
 */
final class FetchBudget {
  /** Reads one partition without waiting; the future doesn't fail. */
  interface Reader {
    Future<ReadResult> read(PartitionRead partition, int maxBytes);
  }

  private final List<PartitionRead> reads;
  private final List<ReadResult> results;
  private final int maxBytes;
  private int usedBytes;
  private int next;
  private boolean hasReadAgain;

  /**
   * @param results of {@code reads}, from shards that each kept to {@code maxBytes}; changed in
   *     place
   */
  FetchBudget(List<PartitionRead> reads, List<ReadResult> results, int maxBytes) {
    this.reads = reads;
    this.results = results;
    this.maxBytes = maxBytes;
  }

  /** Returns the results, and releases the records that were removed from them. */
  Future<List<ReadResult>> fit(Reader reader) {
    for (; next < results.size(); next++) {
      ReadResult result = results.get(next);
      PartitionRead read = reads.get(next);
      int size = result.records().size();
      int leftBytes = maxBytes - usedBytes;
      if (size == 0 || usedBytes == 0 || size <= Math.min(leftBytes, read.maxBytes())) {
        usedBytes += size;
        continue;
      }
      result.records().release();
      boolean isOneLargeBatch = size > Math.min(maxBytes, read.maxBytes());
      if (!hasReadAgain && !isOneLargeBatch && leftBytes >= RecordBatch.HEADER_BYTES) {
        hasReadAgain = true;
        return reader
            .read(read, leftBytes)
            .compose(
                shorter -> {
                  results.set(next, shorter);
                  return fit(reader);
                });
      }
      results.set(next, withoutRecords(result));
    }
    return Future.succeededFuture(results);
  }

  private static ReadResult withoutRecords(ReadResult result) {
    return new ReadResult(
        result.partition(),
        result.error(),
        result.highWatermark(),
        result.lastStableOffset(),
        result.logStartOffset(),
        Payload.of(Unpooled.EMPTY_BUFFER),
        List.of(),
        result.divergingEpoch());
  }
}
