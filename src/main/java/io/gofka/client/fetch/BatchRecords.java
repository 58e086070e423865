package io.gofka.client.fetch;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.TimestampType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Decodes the records of one batch, one after the other. Key, value and headers are copied, so that
 * a record doesn't keep the batch in memory.
 *
 * <pre>
 * length          varint   bytes after this field
 * attributes      int8     unused
 * timestampDelta  varlong
 * offsetDelta     varint
 * key, value      varint length, -1 for null; then the bytes
 * headers         varint count; each has a name and a value, as above
 * </pre>
 *
 * <p>Every length is compared with the record that contains it. All methods throw an {@link
 * IOException} when the bytes are invalid.
 */
public final class BatchRecords implements AutoCloseable {
  private final TopicPartition partition;
  private final RecordWindow in;
  private final long baseOffset;
  private final int lastOffsetDelta;
  private final boolean isStamped;
  private final long baseTimestampMs;
  private final long maxTimestampMs;
  private final int count;
  private int index;
  private int previousDelta = -1;

  /** Reads a batch whose CRC has been checked. */
  public BatchRecords(TopicPartition partition, RecordBatch batch) throws IOException {
    this.partition = partition;
    this.baseOffset = batch.baseOffset();
    this.lastOffsetDelta = batch.lastOffsetDelta();
    this.isStamped = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
    this.baseTimestampMs = batch.baseTimestamp();
    this.maxTimestampMs = batch.maxTimestamp();
    this.count = batch.recordsCount();
    this.in = RecordWindow.of(batch);
  }

  /** Whether all records have been read or passed over. */
  boolean isAtEnd() {
    return index >= count;
  }

  /** The next record from an offset on; null when the batch has no more. */
  public StoredRecord next(long fromOffset) throws IOException {
    while (index < count) {
      in.enterRecord();
      index++;
      in.skip(1); // The attributes.
      long timestampDelta = in.varlong();
      int offsetDelta = in.varint();
      if (offsetDelta <= previousDelta || offsetDelta > lastOffsetDelta) {
        throw new IOException(
            "offset delta " + offsetDelta + " after " + previousDelta + " of " + lastOffsetDelta);
      }
      previousDelta = offsetDelta;
      if (baseOffset + offsetDelta >= fromOffset) {
        byte[] key = in.field();
        byte[] value = in.field();
        List<Header> headers = headers();
        in.leaveRecord();
        return new StoredRecord(
            partition.topic(),
            partition.partition(),
            baseOffset + offsetDelta,
            isStamped ? maxTimestampMs : baseTimestampMs + timestampDelta,
            key,
            value,
            headers);
      }
      in.skipRecord();
    }
    return null;
  }

  private List<Header> headers() throws IOException {
    int number = in.varint();
    if (number == 0) {
      return List.of();
    }
    if (number < 0) {
      throw new IOException(number + " headers");
    }
    List<Header> headers = new ArrayList<>(Math.min(number, 8));
    for (int i = 0; i < number; i++) {
      headers.add(new Header(in.text(), in.field()));
    }
    return Collections.unmodifiableList(headers);
  }

  @Override
  public void close() {
    in.close();
  }
}
