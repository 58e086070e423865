package io.gofka.streams.task;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import java.util.List;

/**
 * What an answer to a fetch has brought for one input; also one without records counts.
 *
 * @param records committed ones, in order
 * @param position the offset behind them, and behind the markers and aborted records that follow
 * @param asked when the fetch was sent
 */
public record Fetched(
    TopicPartition partition,
    List<StoredRecord> records,
    long position,
    long lastStableOffset,
    long highWatermark,
    Now asked) {
  private static final long OVERHEAD_BYTES = 64;

  /** About what a record takes on the heap while it waits for its task. */
  public static long sizeOf(StoredRecord record) {
    long size = OVERHEAD_BYTES + length(record.key()) + length(record.value());
    for (Header header : record.headers()) {
      size += OVERHEAD_BYTES + header.name().length() + length(header.value());
    }
    return size;
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
