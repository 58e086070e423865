package io.gofka.protocol.record;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Optional;

/**
 * Iterates over the records of one batch and inflates them on the way, so that memory stays bounded
 * whatever the batch states. Checks every length against the record that contains it, and that each
 * record ends where its length says.
 *
 * <p>All public methods throw {@link ApiException} with INVALID_RECORD when the bytes are invalid.
 */
public final class RecordReader implements AutoCloseable {
  /** The next field of the current record. */
  private enum Part {
    KEY,
    VALUE,
    HEADERS,
    END
  }

  private final RecordBytes bytes;
  private final int maxRecordBytes;
  private final int count;
  private final long baseOffset;
  private final long baseTimestampMs;
  private final boolean isStamped;
  private final long maxTimestampMs;
  private int index = -1;
  private Part unread = Part.END;
  private long endPosition;
  private long timestampDelta;
  private int offsetDelta;
  private int keyLength;

  /** Reads a batch whose header has been checked. */
  public RecordReader(RecordBatch batch) {
    this(batch, open(batch));
  }

  /** Reads a batch from {@code bytes}, which are closed with this reader. */
  RecordReader(RecordBatch batch, RecordBytes bytes) {
    this(batch, bytes, Integer.MAX_VALUE);
  }

  /** The same, but a record that states a larger size is invalid, and isn't decompressed. */
  RecordReader(RecordBatch batch, RecordBytes bytes, int maxRecordBytes) {
    this.maxRecordBytes = maxRecordBytes;
    this.bytes = bytes;
    this.count = batch.recordsCount();
    this.baseOffset = batch.baseOffset();
    this.baseTimestampMs = batch.baseTimestamp();
    this.isStamped = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
    this.maxTimestampMs = batch.maxTimestamp();
  }

  private static RecordBytes open(RecordBatch batch) {
    try {
      return RecordBytes.of(batch);
    } catch (IOException broken) {
      throw invalid(broken.getMessage());
    }
  }

  /** Moves to the next record; false after the last. */
  public boolean next() {
    try {
      return advance();
    } catch (IOException broken) {
      throw invalid("record " + index + " of " + count + ": " + broken.getMessage());
    }
  }

  /**
   * The same as {@link #next}.
   *
   * @throws IOException when the bytes are invalid; {@link #index} is the record's index then
   */
  boolean advance() throws IOException {
    if (unread != Part.END) {
      finish();
    }
    if (index + 1 == count) {
      if (!bytes.isAtEnd()) {
        throw new IOException("bytes follow the last record");
      }
      return false;
    }
    index++;
    begin();
    return true;
  }

  private void begin() throws IOException {
    int length = bytes.readVarint();
    if (length < 0) {
      throw new IOException("it can't have " + length + " bytes");
    }
    if (length > maxRecordBytes) {
      throw new IOException(
          "its size of "
              + length
              + " bytes exceeds the configured maximum record size of "
              + maxRecordBytes
              + ", the topic's max.decompressed.message.bytes");
    }
    endPosition = bytes.position() + length;
    bytes.skip(1); // The attributes, which are unused.
    timestampDelta = bytes.readVarlong();
    offsetDelta = bytes.readVarint();
    keyLength = readLength();
    unread = Part.KEY;
  }

  /** Checks the remaining fields, which the caller has not read. */
  private void finish() throws IOException {
    if (unread == Part.KEY) {
      skip(keyLength);
      unread = Part.VALUE;
    }
    if (unread == Part.VALUE) {
      skip(readLength());
    }
    for (int left = readHeaderCount(); left > 0; left--) {
      skip(readNameLength());
      skip(readLength());
    }
    checkEnd();
  }

  /** Reads the current record; can be called once for each. */
  public void readInto(RecordContent content) {
    requireUnread();
    try {
      fill(content);
    } catch (IOException broken) {
      throw invalid("record " + index + " of " + count + ": " + broken.getMessage());
    }
  }

  /** The same as {@link #readInto}, with the exception of {@link #advance}. */
  void fill(RecordContent content) throws IOException {
    RecordContent.Part key = content.key();
    RecordContent.Part value = content.value();
    key.data().read(bytes, keyLength);
    value.data().read(bytes, readLength());
    key.header().clear();
    value.header().clear();
    for (int left = readHeaderCount(); left > 0; left--) {
      int nameLength = readNameLength();
      RecordContent.Part part = nameLength == key.nameLength() ? key : value;
      if (nameLength != part.nameLength()) {
        skip(nameLength);
        skip(readLength());
      } else if (part.readName(bytes)) {
        part.header().read(bytes, readLength());
      } else {
        skip(readLength());
      }
    }
    checkEnd();
  }

  private int readHeaderCount() throws IOException {
    unread = Part.END;
    int headers = bytes.readVarint();
    if (headers < 0) {
      throw new IOException("it can't have " + headers + " headers");
    }
    return headers;
  }

  private int readNameLength() throws IOException {
    int length = readLength();
    if (length < 0) {
      throw new IOException("a header has no name");
    }
    return length;
  }

  private void checkEnd() throws IOException {
    if (bytes.position() != endPosition) {
      throw new IOException(
          "it is " + (bytes.position() - endPosition) + " bytes longer than its length says");
    }
  }

  /** A length that fits into the rest of the record; -1 for null. */
  private int readLength() throws IOException {
    int length = bytes.readVarint();
    long left = endPosition - bytes.position();
    if (length < -1 || length > left) {
      throw new IOException("a field of " + length + " bytes where " + left + " are left");
    }
    return length;
  }

  private void skip(int length) throws IOException {
    if (length > 0) {
      bytes.skip(length);
    }
  }

  /** Index of the current record within its batch. */
  public int index() {
    return index;
  }

  public long offset() {
    return baseOffset + offsetDelta;
  }

  /** Offset relative to that of the batch. */
  int offsetDelta() {
    return offsetDelta;
  }

  public long timestampMs() {
    return isStamped ? maxTimestampMs : baseTimestampMs + timestampDelta;
  }

  public boolean hasKey() {
    return keyLength >= 0;
  }

  /**
   * Whether another record may begin within the first bytes of the records, so that it can be read
   * without inflating more than that.
   */
  public boolean hasNextWithin(int maxBytes) {
    return index + 1 < count && endPosition < maxBytes;
  }

  /**
   * Reads only the key of the current record, or its first bytes; can be called once for each.
   * Empty when the record has no key.
   */
  public Optional<byte[]> keyStart(int maxBytes) {
    requireUnread();
    try {
      int length = Math.min(keyLength, maxBytes);
      Optional<byte[]> key = read(length);
      skip(keyLength - Math.max(0, length));
      unread = Part.VALUE;
      return key;
    } catch (IOException broken) {
      throw invalid("record " + index + " of " + count + ": " + broken.getMessage());
    }
  }

  private void requireUnread() {
    if (unread != Part.KEY) {
      throw new IllegalStateException("record " + index + " has been read");
    }
  }

  /** Reads key and value of the current record; can be called once for each. */
  public LogRecord record() {
    requireUnread();
    try {
      Optional<byte[]> key = read(keyLength);
      unread = Part.VALUE;
      Optional<byte[]> value = read(readLength());
      unread = Part.HEADERS;
      return new LogRecord(
          offset(),
          timestampMs(),
          key.map(Unpooled::wrappedBuffer),
          value.map(Unpooled::wrappedBuffer));
    } catch (IOException broken) {
      throw invalid("record " + index + " of " + count + ": " + broken.getMessage());
    }
  }

  private Optional<byte[]> read(int length) throws IOException {
    return length < 0 ? Optional.empty() : Optional.of(bytes.read(new byte[0], length));
  }

  @Override
  public void close() {
    bytes.close();
  }

  private static ApiException invalid(String message) {
    return new ApiException(ErrorCode.INVALID_RECORD, message);
  }
}
