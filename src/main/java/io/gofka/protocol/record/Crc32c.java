package io.gofka.protocol.record;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The checksum of record batches (CRC-32C, Castagnoli), over buffers of any kind without a copy.
 */
public final class Crc32c {
  private Crc32c() {}

  /** Checksum of {@code length} bytes from {@code index}, as an unsigned 32 bit value. */
  public static long of(ByteBuf bytes, int index, int length) {
    CRC32C crc = new CRC32C();
    if (bytes.nioBufferCount() == 1) {
      // Not internalNioBuffer: slices of one frame share it, and several event loops read them at
      // once.
      crc.update(bytes.nioBuffer(index, length));
    } else {
      for (ByteBuffer part : bytes.nioBuffers(index, length)) {
        crc.update(part);
      }
    }
    return crc.getValue();
  }
}
