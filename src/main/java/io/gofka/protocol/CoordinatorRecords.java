package io.gofka.protocol;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * Reads and writes keys and values of the records in {@code __consumer_offsets} and {@code
 * __transaction_state}. A key begins with its type (int16), a value with its version (int16). The
 * types are defined for each topic: both have a type 0.
 */
public final class CoordinatorRecords {
  private static final short KEY_VERSION = 0;

  private CoordinatorRecords() {}

  /** The bytes of a key; the caller owns the buffer. */
  public static ByteBuf writeKey(ByteBufAllocator allocator, ApiMessage key) {
    return writeKey(allocator, key.apiKey(), key);
  }

  /** The same for a key of another type that has the same fields. */
  public static ByteBuf writeKey(ByteBufAllocator allocator, short type, ApiMessage fields) {
    return write(allocator, type, fields, KEY_VERSION);
  }

  /** The bytes of a value in this version; the caller owns the buffer. */
  public static ByteBuf writeValue(ByteBufAllocator allocator, ApiMessage value, short version) {
    return write(allocator, version, value, version);
  }

  /**
   * Reads the type at the beginning of a key: the {@code apiKey} of its class.
   *
   * @throws WireException when there are fewer than two bytes
   */
  public static short readKeyType(ByteBuf in) {
    return readInt16(in, "the type of a coordinator's key");
  }

  /**
   * Reads the rest of a key, after its type.
   *
   * @throws WireException when the bytes are not such a key
   */
  public static <T extends ApiMessage> T readKey(ByteBuf in, MessageReader<T> reader) {
    return Wire.readFully(in, KEY_VERSION, reader);
  }

  /**
   * Reads a value with its version.
   *
   * @throws WireException when the bytes are not such a value
   */
  public static <T extends ApiMessage> T readValue(ByteBuf in, MessageReader<T> reader) {
    return Wire.readFully(in, readInt16(in, "the version of a coordinator's value"), reader);
  }

  private static short readInt16(ByteBuf in, String what) {
    if (in.readableBytes() < Short.BYTES) {
      throw new WireException(what + ": 2 bytes needed, " + in.readableBytes() + " left");
    }
    return in.readShort();
  }

  private static ByteBuf write(
      ByteBufAllocator allocator, short prefix, ApiMessage message, short version) {
    WireWriter out = WireWriter.allocate(allocator, Short.BYTES + message.size(version));
    try {
      out.int16(prefix);
      message.write(out, version);
    } catch (RuntimeException e) {
      out.release();
      throw e;
    }
    return out.toByteBuf();
  }
}
