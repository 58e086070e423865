package io.gofka.schema;

import java.nio.ByteBuffer;

/** A key or value that has a schema: a zero byte, the id in four bytes, and the payload. */
public final class WireFormat {
  public static final int PAYLOAD_OFFSET = 5;

  public static final int NO_ID = -1;

  private WireFormat() {}

  /**
   * The id that the bytes begin with, or {@link #NO_ID}. Other data can begin like this too.
   *
   * @param bytes may be null
   */
  public static int id(byte[] bytes) {
    return bytes == null || bytes.length < PAYLOAD_OFFSET || bytes[0] != 0
        ? NO_ID
        : Math.max(NO_ID, ByteBuffer.wrap(bytes).getInt(1));
  }

  public static byte[] write(int id, byte[] payload) {
    return ByteBuffer.allocate(PAYLOAD_OFFSET + payload.length)
        .put((byte) 0)
        .putInt(id)
        .put(payload)
        .array();
  }
}
