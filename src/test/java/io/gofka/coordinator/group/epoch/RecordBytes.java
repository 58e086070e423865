package io.gofka.coordinator.group.epoch;

import io.gofka.protocol.CoordinatorRecords;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;

/** A record as it is stored in {@code __consumer_offsets}. */
public final class RecordBytes {
  private static final GroupCoordinatorRecordSerde KAFKA = new GroupCoordinatorRecordSerde();

  private final byte[] key;

  /** Null for a tombstone. */
  private final byte[] value;

  private RecordBytes(byte[] key, byte[] value) {
    this.key = key;
    this.value = value;
  }

  public static RecordBytes of(EpochRecordFormat format, EpochRecord record) {
    var allocator = UnpooledByteBufAllocator.DEFAULT;
    return new RecordBytes(
        bytes(format.key(allocator, record)),
        record.value().isEmpty()
            ? null
            : bytes(CoordinatorRecords.writeValue(allocator, format.value(record), (short) 0)));
  }

  public static RecordBytes ofKafka(CoordinatorRecord record) {
    return new RecordBytes(KAFKA.serializeKey(record), KAFKA.serializeValue(record));
  }

  public EpochRecord read(EpochRecordFormat format) {
    ByteBuf in = Unpooled.wrappedBuffer(key);
    return format
        .read(
            CoordinatorRecords.readKeyType(in),
            in,
            Optional.ofNullable(value).map(Unpooled::wrappedBuffer))
        .orElseThrow();
  }

  public CoordinatorRecord readByKafka() {
    return KAFKA.deserialize(ByteBuffer.wrap(key), value == null ? null : ByteBuffer.wrap(value));
  }

  /** The key, a space and the value. */
  public String hex() {
    return ByteBufUtil.hexDump(key) + " " + (value == null ? "null" : ByteBufUtil.hexDump(value));
  }

  private static byte[] bytes(ByteBuf buffer) {
    try {
      return ByteBufUtil.getBytes(buffer);
    } finally {
      buffer.release();
    }
  }
}
