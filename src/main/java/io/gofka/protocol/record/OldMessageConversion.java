package io.gofka.protocol.record;

import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalLong;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/**
 * Turns one message of magic 0 or 1 into one record batch. Keys and values pass through a small
 * buffer, so a compressed message needs no memory for its inflated size.
 *
 * <pre>
 *  0 offset      int64
 *  8 size        int32   bytes after this field
 * 12 crc         uint32  CRC-32 of everything that follows
 * 16 magic       int8    0 or 1
 * 17 attributes  int8    0–2 codec; with magic 1, 3 log append time
 * 18 timestamp   int64   only with magic 1
 *    key, value  int32 length, negative for null; then the bytes
 * </pre>
 *
 * <p>A compressed message is a wrapper. Its value has the inner messages, and its offset is that of
 * the last inner message. Inner offsets are absolute with magic 0, and relative with magic 1.
 * Compaction leaves gaps between them. A wrapper's log append time applies to all inner messages.
 *
 * <p>Source: the public description of Kafka's old message format, KIP-31 and KIP-32.
 */
final class OldMessageConversion {
  private static final int ATTRIBUTES_AT = 17;
  private static final int TIMESTAMP_AT = 18;

  /** The size of a message of magic 0 without key and value. */
  private static final int MIN_SIZE_BYTES = 14;

  private static final String WRONG_CHECKSUM = "the checksum of a message is wrong";

  /** The outer message, from its offset to its end. */
  private final ByteBuf message;

  private final Codec codec;
  private final OptionalLong logAppendTimeMs;
  private final CRC32 crc = new CRC32();
  private final ByteBuf varints = Unpooled.buffer(0);
  private int count;

  /** As the inner messages have them. */
  private long firstOffset;

  private long lastOffset;
  private long firstTimestampMs;
  private long maxTimestampMs = Long.MIN_VALUE;

  private OldMessageConversion(ByteBuf message) throws IOException {
    this.message = message;
    int attributes = message.getByte(ATTRIBUTES_AT);
    int codecId = attributes & RecordBatch.CODEC_MASK;
    codec =
        Codec.ofId(codecId)
            .filter(known -> known != Codec.ZSTD)
            .orElseThrow(() -> new IOException("there is no codec " + codecId));
    logAppendTimeMs =
        hasTimestamp() && (attributes & RecordBatch.LOG_APPEND_TIME_BIT) != 0
            ? OptionalLong.of(message.getLong(TIMESTAMP_AT))
            : OptionalLong.empty();
  }

  /**
   * Appends the batch to {@code out}.
   *
   * @param at index of a message whose size doesn't exceed {@code records}
   * @return the size of the messages without compression
   * @throws IOException when the message is invalid; {@code out} may have a part of the batch
   */
  static long append(ByteBuf records, int at, ByteBuf out) throws IOException {
    int size = records.getInt(at + RecordBatch.LENGTH_AT);
    int timestampBytes = records.getByte(at + RecordBatch.MAGIC_AT) == 1 ? Long.BYTES : 0;
    require(size >= MIN_SIZE_BYTES + timestampBytes, "a message has an impossible size");
    ByteBuf message = records.slice(at, RecordBatch.LOG_OVERHEAD_BYTES + size);
    return new OldMessageConversion(message).appendTo(out);
  }

  private boolean hasTimestamp() {
    return message.getByte(RecordBatch.MAGIC_AT) == 1;
  }

  private long appendTo(ByteBuf out) throws IOException {
    int start = out.writerIndex();
    out.writeBytes(Filler.withoutProducer(0, 1));
    long inflatedBytes;
    try (RecordBytes in = codec == Codec.NONE ? RecordBytes.of(message) : innerMessages();
        OutputStream records = deflating(out)) {
      while (!in.isAtEnd()) {
        convertRecord(in, records);
      }
      inflatedBytes = in.position();
    }
    writeHeader(out, start);
    return inflatedBytes;
  }

  private OutputStream deflating(ByteBuf out) throws IOException {
    OutputStream plain = new ByteBufOutputStream(out);
    return codec == Codec.NONE
        ? plain
        : new BufferedOutputStream(Compression.of(codec).deflating(plain));
  }

  private RecordBytes innerMessages() throws IOException {
    int end = message.writerIndex();
    crc.update(message.nioBuffer(RecordBatch.MAGIC_AT, end - RecordBatch.MAGIC_AT));
    require(
        crc.getValue() == message.getUnsignedInt(RecordBatch.LOG_OVERHEAD_BYTES), WRONG_CHECKSUM);
    int keyAt = TIMESTAMP_AT + (hasTimestamp() ? Long.BYTES : 0) + Integer.BYTES;
    long valueAt =
        (long) keyAt + Math.max(0, message.getInt(keyAt - Integer.BYTES)) + Integer.BYTES;
    require(
        valueAt <= end && message.getInt((int) valueAt - Integer.BYTES) == end - valueAt,
        "a compressed message has no value of its size");
    return RecordBytes.ofOldMessage(codec, message.nioBuffer((int) valueAt, end - (int) valueAt));
  }

  private void convertRecord(RecordBytes in, OutputStream out) throws IOException {
    long offset = read(in, Long.BYTES);
    int size = (int) read(in, Integer.BYTES);
    long end = in.position() + size;
    long expectedCrc = read(in, Integer.BYTES);
    crc.reset();
    long magic = read(in, Byte.BYTES);
    long attributes = read(in, Byte.BYTES);
    require(magic <= 1, "an inner message has an unknown format");
    require((attributes & RecordBatch.CODEC_MASK) == 0, "an inner message is compressed");
    long ownTimestampMs = magic == 0 ? RecordBatch.NO_TIMESTAMP : read(in, Long.BYTES);
    long timestampMs = logAppendTimeMs.orElse(ownTimestampMs);
    onRecord(offset, timestampMs);

    int keyLength = Math.max(-1, (int) read(in, Integer.BYTES));
    int keyBytes = Math.max(0, keyLength);
    long valueBytes = end - in.position() - keyBytes - Integer.BYTES;
    require(valueBytes >= 0, "a message is shorter than its fields");
    long timestampDelta = timestampMs - firstTimestampMs;
    long offsetDelta = offset - firstOffset;
    // The attributes and the number of headers take a byte each. Lengths 0 and -1 have one size.
    long recordBytes =
        2
            + valueBytes
            + keyBytes
            + Varints.size(timestampDelta)
            + Varints.size(offsetDelta)
            + Varints.size(keyLength)
            + Varints.size(valueBytes);
    writeVarints(out, recordBytes, 0, timestampDelta, offsetDelta, keyLength);
    OutputStream checked = new CheckedOutputStream(out, crc);
    in.copyTo(checked, keyBytes);
    int valueLength = Math.max(-1, (int) read(in, Integer.BYTES));
    require(Math.max(0, valueLength) == valueBytes, "a message has no value of its size");
    writeVarints(out, valueLength);
    in.copyTo(checked, valueBytes);
    writeVarints(out, 0);
    require(in.position() == end, "an inner message is incomplete");
    require(crc.getValue() == expectedCrc, WRONG_CHECKSUM);
  }

  private void onRecord(long offset, long timestampMs) throws IOException {
    if (count == 0) {
      firstOffset = offset;
      firstTimestampMs = timestampMs;
    }
    require(count == 0 ? offset >= 0 : offset > lastOffset, "offsets are out of order");
    count++;
    lastOffset = offset;
    maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
  }

  /** An unsigned number in network order, which also goes into the checksum. */
  private long read(RecordBytes in, int bytes) throws IOException {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      int next = in.read();
      crc.update(next);
      value = value << Byte.SIZE | next;
    }
    return value;
  }

  private void writeVarints(OutputStream out, long... values) throws IOException {
    varints.clear();
    for (long value : values) {
      Varints.write(varints, value);
    }
    varints.readBytes(out, varints.readableBytes());
  }

  private void writeHeader(ByteBuf out, int start) throws IOException {
    require(count > 0, "a compressed message is empty");
    long outerOffset = message.getLong(RecordBatch.BASE_OFFSET_AT);
    require(lastOffset <= outerOffset, "an inner message lies beyond the offset of its wrapper");
    long baseOffset = firstOffset + (hasTimestamp() ? outerOffset - lastOffset : 0);
    require(outerOffset - baseOffset <= Integer.MAX_VALUE, "inner offsets are too far apart");
    int timeFlag = logAppendTimeMs.isPresent() ? RecordBatch.LOG_APPEND_TIME_BIT : 0;
    out.setLong(start + RecordBatch.BASE_OFFSET_AT, baseOffset)
        .setInt(
            start + RecordBatch.LENGTH_AT,
            out.writerIndex() - start - RecordBatch.LOG_OVERHEAD_BYTES)
        .setShort(start + RecordBatch.ATTRIBUTES_AT, codec.id() | timeFlag)
        .setInt(start + RecordBatch.LAST_OFFSET_DELTA_AT, (int) (outerOffset - baseOffset))
        .setLong(start + RecordBatch.BASE_TIMESTAMP_AT, firstTimestampMs)
        .setLong(start + RecordBatch.MAX_TIMESTAMP_AT, maxTimestampMs)
        .setInt(start + RecordBatch.RECORDS_COUNT_AT, count);
    new RecordBatch(out, start).updateCrc();
  }

  private static void require(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException(otherwise);
    }
  }
}
