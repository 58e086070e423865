package io.gofka.coordinator.runtime;

import io.gofka.protocol.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The value of a counter; nothing: there is no such counter any more.
 *
 * @param name also its key
 */
record CounterRecord(String name, Optional<Long> value) {
  static CounterRecord of(String name, long value) {
    return new CounterRecord(name, Optional.of(value));
  }

  static CounterRecord tombstone(String name) {
    return new CounterRecord(name, Optional.empty());
  }

  static final class Codec implements RecordCodec<CounterRecord> {
    @Override
    public ByteBuf key(ByteBufAllocator allocator, CounterRecord record) {
      return allocator.buffer().writeBytes(record.name.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<ByteBuf> value(ByteBufAllocator allocator, CounterRecord record) {
      return record.value.map(value -> allocator.buffer().writeLong(value));
    }

    @Override
    public Optional<CounterRecord> read(ByteBuf key, Optional<ByteBuf> value) {
      if (value.isPresent() && value.get().readableBytes() != Long.BYTES) {
        throw new WireException("a counter has 8 bytes, not " + value.get().readableBytes());
      }
      return Optional.of(
          new CounterRecord(key.toString(StandardCharsets.UTF_8), value.map(ByteBuf::readLong)));
    }
  }
}
