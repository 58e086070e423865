package io.gofka.schema;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/** How a record names its schema: a zero byte and the id, or the byte 1 and the GUID. */
public sealed interface SchemaId {
  /** With the magic byte. */
  byte[] bytes();

  /** The number that a registry has given to a schema. */
  record Id(int id) implements SchemaId {
    @Override
    public byte[] bytes() {
      return WireFormat.write(id, new byte[0]);
    }

    @Override
    public String toString() {
      return Integer.toString(id);
    }
  }

  /** See {@link Schema#guid}. */
  record Guid(UUID guid) implements SchemaId {
    private static final byte MAGIC = 1;

    @Override
    public byte[] bytes() {
      return ByteBuffer.allocate(1 + Guids.BYTES).put(MAGIC).put(Guids.bytes(guid)).array();
    }

    @Override
    public String toString() {
      return guid.toString();
    }
  }

  /** Moves the position behind the id. Empty if the bytes don't begin with an id. */
  static Optional<SchemaId> read(ByteBuffer bytes) {
    int magic = bytes.hasRemaining() ? bytes.get() : -1;
    if (magic == 0 && bytes.remaining() >= Integer.BYTES) {
      int id = bytes.getInt();
      return id < 0 ? Optional.empty() : Optional.of(new Id(id));
    }
    return magic == Guid.MAGIC && bytes.remaining() >= Guids.BYTES
        ? Optional.of(new Guid(Guids.read(bytes)))
        : Optional.empty();
  }
}
