package io.gofka.protocol.record;

import static io.gofka.protocol.record.RecordBatch.HEADER_BYTES;
import static io.gofka.protocol.record.RecordBatch.LENGTH_AT;
import static io.gofka.protocol.record.RecordBatch.LOG_OVERHEAD_BYTES;
import static io.gofka.protocol.record.RecordBatch.MAGIC_AT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;

/**
 * Converts the fetched messages of the formats before Kafka 0.11 (magic 0 and 1) into record
 * batches. A log may mix all three formats in any order; batches pass unchanged.
 *
 * <p>Each message becomes one batch, whatever fetch it came in. So a mirror finds its last batch
 * again. The batch keeps the offsets, timestamps and codec, and has no producer and no leader
 * epoch.
 *
 * <p>A message that can't be converted ends the result with a batch that readers refuse, because it
 * keeps the old magic: see {@link #whyUnreadable}.
 */
public final class OldMessages {
  /** {@link #convertFirst} may return this much, however small the answer was. */
  private static final int SMALL_BYTES = 64 * 1024;

  /** Bounds the time that {@link #convertFirst} takes. */
  private static final long USUAL_INFLATED_BYTES = 32L << 20;

  private static final int MAX_REASON_BYTES = 200;

  private OldMessages() {}

  /** Whether the readable bytes have an old message, or its beginning. Reads only headers. */
  public static boolean areIn(ByteBuf records) {
    int at = records.readerIndex();
    while (hasMagic(records, at)) {
      if (isOld(records, at)) {
        return true;
      }
      if (!isWholeBatch(records, at)) {
        return false;
      }
      at += sizeAt(records, at);
    }
    return false;
  }

  /**
   * Converts all messages, which can triple the size of tiny records. Compresses, so it doesn't
   * belong on an event loop. The result is on the heap, and needs no release.
   */
  public static ByteBuf convertAll(ByteBuf records) {
    return convert(records, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /**
   * The same for a reader that fetches the rest again. Stops after the batch with which the result
   * reaches the size of {@code records}, so that the limits of a fetch still bound the memory.
   */
  public static ByteBuf convertFirst(ByteBuf records) {
    return convert(records, Math.max(SMALL_BYTES, records.readableBytes()), USUAL_INFLATED_BYTES);
  }

  private static ByteBuf convert(ByteBuf records, long enoughBytes, long enoughInflatedBytes) {
    ByteBuf out = Unpooled.buffer(records.readableBytes());
    long inflatedBytes = 0;
    int at = records.readerIndex();
    while (hasMagic(records, at) && (isOld(records, at) || isWholeBatch(records, at))) {
      if (out.readableBytes() >= enoughBytes || inflatedBytes >= enoughInflatedBytes) {
        return out;
      }
      if (isCutShort(records, at)) {
        // Without its magic, the message looks like any incomplete batch.
        return out.writeBytes(records, at, MAGIC_AT);
      }
      int start = out.writerIndex();
      if (!isOld(records, at)) {
        out.writeBytes(records, at, sizeAt(records, at));
      } else {
        try {
          inflatedBytes += OldMessageConversion.append(records, at, out);
        } catch (IOException invalid) {
          return appendUnreadable(records, at, invalid, out.writerIndex(start));
        }
      }
      at += sizeAt(records, at);
    }
    return out.writeBytes(records, at, records.writerIndex() - at);
  }

  private static ByteBuf appendUnreadable(ByteBuf records, int at, IOException why, ByteBuf out) {
    int start = out.writerIndex();
    out.writeBytes(Filler.withoutProducer(0, 1));
    out.writeCharSequence(String.valueOf(why.getMessage()), UTF_8);
    return out.setLong(start, records.getLong(at))
        .setInt(start + LENGTH_AT, out.writerIndex() - start - LOG_OVERHEAD_BYTES)
        .setByte(start + MAGIC_AT, records.getByte(at + MAGIC_AT));
  }

  /** For a complete batch among converted records, whose magic isn't 2. */
  public static String whyUnreadable(RecordBatch batch) {
    if (!isOld(batch.bytes(), batch.start())) {
      return "its format, magic " + batch.magic() + ", is unknown";
    }
    int length = Math.min(MAX_REASON_BYTES, batch.sizeInBytes() - HEADER_BYTES);
    return "in the format before Kafka 0.11, "
        + batch.bytes().toString(batch.start() + HEADER_BYTES, length, UTF_8);
  }

  private static boolean hasMagic(ByteBuf records, int at) {
    return records.writerIndex() - at > MAGIC_AT;
  }

  private static boolean isOld(ByteBuf records, int at) {
    byte magic = records.getByte(at + MAGIC_AT);
    return magic == 0 || magic == 1;
  }

  private static boolean isCutShort(ByteBuf records, int at) {
    return records.getInt(at + LENGTH_AT) > records.writerIndex() - at - LOG_OVERHEAD_BYTES;
  }

  private static boolean isWholeBatch(ByteBuf records, int at) {
    return !isCutShort(records, at) && sizeAt(records, at) >= HEADER_BYTES;
  }

  private static int sizeAt(ByteBuf records, int at) {
    return LOG_OVERHEAD_BYTES + records.getInt(at + LENGTH_AT);
  }
}
