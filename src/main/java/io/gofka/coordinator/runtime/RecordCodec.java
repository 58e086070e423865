package io.gofka.coordinator.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;

/**
 * Writes and reads the records of a coordinator's topic. {@link
 * io.gofka.protocol.CoordinatorRecords} has the parts that are the same for all of Kafka's records.
 *
 * @param <R> the records of the topic
 */
public interface RecordCodec<R> {
  /** Encodes the key. The caller releases the buffer. */
  ByteBuf key(ByteBufAllocator allocator, R record);

  /** Encodes the value; empty for a tombstone. The caller releases the buffer. */
  Optional<ByteBuf> value(ByteBufAllocator allocator, R record);

  /**
   * Reads a record; empty for a type of record that this version doesn't know.
   *
   * @param value empty for a tombstone
   * @throws io.gofka.protocol.WireException when the bytes don't have the format of the key's type
   */
  Optional<R> read(ByteBuf key, Optional<ByteBuf> value);
}
