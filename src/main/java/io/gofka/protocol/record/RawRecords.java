package io.gofka.protocol.record;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Iterates over the records of one batch as bytes, for compaction, which copies records without
 * decoding them. Memory is bounded by the largest record actually present.
 *
 * <p>{@link #next} throws {@link ApiException} with INVALID_RECORD when the bytes are invalid.
 */
public final class RawRecords implements AutoCloseable {
  private static final int FIRST_BUFFER_BYTES = 1024;

  /** A batch that inflates to more counts as unreadable here, so that it can't fill the heap. */
  private static final long MAX_INFLATED_BYTES = 64L << 20;

  private final RecordBytes in;
  private final int count;
  private final long baseOffset;
  private byte[] body = new byte[FIRST_BUFFER_BYTES];
  private int length;
  private int at;
  private int index = -1;
  private long timestampDelta;
  private int timestampEnd;
  private int offsetEnd;
  private int offsetDelta = -1;
  private int previousDelta;
  private int keyAt;
  private int keyLength;
  private boolean hasValue;

  /** Reads a batch whose CRC has been checked. */
  public RawRecords(RecordBatch batch) {
    this(open(batch), batch.recordsCount(), batch.baseOffset());
  }

  /** Reads {@code count} records from {@code in}, which is closed with this. */
  RawRecords(RecordBytes in, int count, long baseOffset) {
    this.in = in;
    this.count = count;
    this.baseOffset = baseOffset;
  }

  private static RecordBytes open(RecordBatch batch) {
    try {
      long maxBytes =
          Math.max(MAX_INFLATED_BYTES, (long) batch.sizeInBytes() * RecordBytes.MAX_RATIO);
      return RecordBytes.of(batch, maxBytes);
    } catch (IOException broken) {
      throw invalid(broken.getMessage());
    }
  }

  /**
   * Whether consumers can read every record of a stored batch, each at its own offset. Batches
   * appended before records were checked may not meet this.
   */
  public static boolean areReadable(RecordBatch batch) {
    try (RawRecords records = new RawRecords(batch)) {
      while (records.next()) {
        if (!records.isInOrder(batch)) {
          return false;
        }
      }
      return true;
    } catch (ApiException unreadable) {
      return false;
    }
  }

  /** Moves to the next record; false after the last. */
  public boolean next() {
    try {
      if (index + 1 >= count) {
        if (!in.isAtEnd()) {
          throw invalid("bytes follow the last of " + count + " records");
        }
        return false;
      }
      previousDelta = offsetDelta;
      index++;
      length = in.readVarint();
      if (length < 0) {
        throw invalid("record " + index + " can't have " + length + " bytes");
      }
      body = in.read(body, length);
      parse();
      return true;
    } catch (IOException broken) {
      throw invalid("record " + index + " of " + count + ": " + broken.getMessage());
    }
  }

  /** Whether the record's offset is after that of the one before, and within the batch. */
  boolean isInOrder(RecordBatch batch) {
    return offsetDelta > previousDelta && offsetDelta <= batch.lastOffsetDelta();
  }

  public long offset() {
    return baseOffset + offsetDelta;
  }

  /** Timestamp relative to the batch's base timestamp, in ms. */
  public long timestampDelta() {
    return timestampDelta;
  }

  /** Of the record, uncompressed and without its length field. */
  public int sizeInBytes() {
    return length;
  }

  public boolean hasKey() {
    return keyLength >= 0;
  }

  /** False for a tombstone. */
  public boolean hasValue() {
    return hasValue;
  }

  /**
   * The bytes that contain the key: {@link #keyLength} bytes from {@link #keyAt}; valid until the
   * next move.
   */
  public byte[] bytes() {
    return body;
  }

  public int keyAt() {
    return keyAt;
  }

  /** -1 when there is no key. */
  public int keyLength() {
    return keyLength;
  }

  /** Copies of the key, the value, and each header's name and value in turn; null where absent. */
  public List<byte[]> fields() {
    List<byte[]> fields = new ArrayList<>();
    at = keyAt;
    fields.add(copyOf(keyLength));
    fields.add(copyOf(field()));
    for (int headers = varint(); headers > 0; headers--) {
      fields.add(copyOf(field()));
      fields.add(copyOf(field()));
    }
    return fields;
  }

  private byte[] copyOf(int size) {
    at += Math.max(size, 0);
    return size < 0 ? null : Arrays.copyOfRange(body, at - size, at);
  }

  /** Appends the record as it is. */
  void copyTo(ByteBuf out) {
    Varints.write(out, length);
    out.writeBytes(body, 0, length);
  }

  /** Appends the record with another timestamp delta. */
  void copyTo(ByteBuf out, long otherTimestampDelta) {
    Varints.write(out, length - (timestampEnd - 1) + Varints.size(otherTimestampDelta));
    out.writeByte(body[0]);
    Varints.write(out, otherTimestampDelta);
    out.writeBytes(body, timestampEnd, length - timestampEnd);
  }

  /** Appends the record for a batch that begins at another offset. */
  void copyForBaseOffset(ByteBuf out, long otherBaseOffset) {
    long otherDelta = offset() - otherBaseOffset;
    Varints.write(out, length - (offsetEnd - timestampEnd) + Varints.size(otherDelta));
    out.writeBytes(body, 0, timestampEnd);
    Varints.write(out, otherDelta);
    out.writeBytes(body, offsetEnd, length - offsetEnd);
  }

  @Override
  public void close() {
    in.close();
  }

  private void parse() {
    at = 1; // The attributes, which are unused.
    timestampDelta = varlong(Varints.MAX_LONG_BYTES);
    timestampEnd = at;
    offsetDelta = varint();
    offsetEnd = at;
    keyLength = field();
    keyAt = at;
    at += Math.max(keyLength, 0);
    int valueLength = field();
    hasValue = valueLength >= 0;
    at += Math.max(valueLength, 0);
    skipHeaders();
    if (at != length) {
      throw invalid("record " + index + " has " + length + " bytes, its fields end at " + at);
    }
  }

  private void skipHeaders() {
    int headers = varint();
    if (headers < 0) {
      throw invalid("record " + index + " can't have " + headers + " headers");
    }
    for (int i = 0; i < headers; i++) {
      int nameLength = field();
      if (nameLength < 0) {
        throw invalid("a header of record " + index + " has no name");
      }
      at += nameLength;
      int headerLength = field();
      at += Math.max(headerLength, 0);
    }
  }

  /** The length of a field that fits into the rest of the record; -1 for null. */
  private int field() {
    int size = varint();
    if (size < -1 || size > length - at) {
      throw invalid("record " + index + " claims a field of " + size + " bytes");
    }
    return size;
  }

  private int varint() {
    long value = varlong(Varints.MAX_INT_BYTES);
    if (value != (int) value) {
      throw invalid("record " + index + " has an integer out of range");
    }
    return (int) value;
  }

  private long varlong(int maxBytes) {
    long zigzag = 0;
    for (int i = 0; i < maxBytes; i++) {
      if (at >= length) {
        throw invalid("record " + index + " is incomplete");
      }
      int next = body[at++];
      zigzag |= (long) (next & 0x7f) << (7 * i);
      if ((next & 0x80) == 0) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
      }
    }
    throw invalid("record " + index + " has an integer of more than " + maxBytes + " bytes");
  }

  private static ApiException invalid(String message) {
    return new ApiException(ErrorCode.INVALID_RECORD, message);
  }
}
