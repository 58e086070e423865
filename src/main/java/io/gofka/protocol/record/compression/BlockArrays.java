package io.gofka.protocol.record.compression;

/**
 * Reused arrays for one lz4 block, compressed or not. Clearing new arrays would cost more than
 * compressing a small batch. Any thread.
 */
final class BlockArrays {
  /** The block size that Kafka's clients write. */
  static final int BLOCK_BYTES = 64 * 1024;

  /** Compression can make a block larger, by one byte in 255 and a few more. */
  static final int ARRAY_BYTES = BLOCK_BYTES + 512;

  private static final IdlePool<byte[]> IDLE =
      new IdlePool<>(() -> new byte[ARRAY_BYTES], surplus -> {});

  private BlockArrays() {}

  /** An array that still has the bytes of its last use. */
  static byte[] take() {
    return IDLE.take();
  }

  static void giveBack(byte[] array) {
    IDLE.giveBack(array);
  }
}
