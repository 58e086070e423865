package io.gofka.coordinator.group.epoch;

import io.gofka.protocol.ApiMessage;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/** The records of one kind of group as Kafka's keys and values, all of which have version 0. */
public interface EpochRecordFormat {
  ApiMessage key(EpochRecord record);

  /** Not called for a tombstone. */
  ApiMessage value(EpochRecord record);

  /**
   * Empty if the type of the key isn't one of this kind; nothing has been read then.
   *
   * @param key after its type
   * @param value empty for a tombstone
   */
  Optional<EpochRecord> read(short keyType, ByteBuf key, Optional<ByteBuf> value);
}
