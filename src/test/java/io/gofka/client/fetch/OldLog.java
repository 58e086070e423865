package io.gofka.client.fetch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.function.LongFunction;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;

/** A log in any of Kafka's formats, written by Kafka's library. */
final class OldLog {
  private static final long TIMESTAMP_MS = 1_400_000_000_000L;

  private final ByteBuf bytes = Unpooled.buffer();
  private byte magic;
  private CompressionType codec;
  private TimestampType timestampType = TimestampType.CREATE_TIME;
  private LongFunction<byte[]> values = OldLog::usualValue;

  OldLog(int magic, CompressionType codec) {
    format(magic, codec);
  }

  /** Some values are missing, and some are empty. */
  private static byte[] usualValue(long offset) {
    return offset % 5 == 4 ? null : ("v" + offset).repeat((int) (offset % 5) * 30).getBytes(UTF_8);
  }

  /** For the following records. */
  OldLog format(int nextMagic, CompressionType nextCodec) {
    magic = (byte) nextMagic;
    codec = nextCodec;
    return this;
  }

  OldLog stamped() {
    timestampType = TimestampType.LOG_APPEND_TIME;
    return this;
  }

  OldLog values(LongFunction<byte[]> byOffset) {
    values = byOffset;
    return this;
  }

  /** With a codec, these records share a wrapper. */
  OldLog add(long... offsets) {
    return addRelativeTo(offsets[0], offsets);
  }

  /** With magic 1, the inner offsets count from the base offset. */
  OldLog addRelativeTo(long baseOffset, long... offsets) {
    MemoryRecordsBuilder builder =
        MemoryRecords.builder(
            ByteBuffer.allocate(1024),
            magic,
            Compression.of(codec).build(),
            timestampType,
            baseOffset,
            timestampType == TimestampType.LOG_APPEND_TIME ? TIMESTAMP_MS + 777 : -1);
    for (long offset : offsets) {
      byte[] key = offset % 3 == 0 ? null : "key".repeat((int) (offset % 3) - 1).getBytes(UTF_8);
      long timestampMs = offset % 7 == 6 ? -1 : TIMESTAMP_MS + offset * 37 % 100;
      builder.appendWithOffset(offset, timestampMs, key, values.apply(offset));
    }
    bytes.writeBytes(builder.build().buffer());
    return this;
  }

  ByteBuf bytes() {
    return bytes.copy();
  }
}
