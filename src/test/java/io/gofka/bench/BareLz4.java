package io.gofka.bench;

import java.nio.ByteBuffer;
import java.util.Arrays;
import net.jpountz.lz4.LZ4Factory;

/**
 * The limit of a client with lz4: the native codec alone, in blocks of the default batch size. Both
 * values are processor seconds for each GB before compression.
 */
record BareLz4(double compressPerGb, double decompressPerGb) {
  private static final int BLOCK_BYTES = 16_384;
  private static final int BLOCKS = 60;
  private static final int PASSES = Scale.of(100);

  static BareLz4 of(byte[][] values) {
    LZ4Factory lz4 = LZ4Factory.nativeInstance();
    byte[] restored = new byte[BLOCK_BYTES];
    byte[] packed = new byte[lz4.fastCompressor().maxCompressedLength(BLOCK_BYTES)];
    double compress = 0;
    double decompress = 0;
    byte[][] blocks = blocks(values);
    for (int i = 0; i < PASSES * BLOCKS; i++) {
      byte[] block = blocks[i % BLOCKS];
      double begin = BareCost.cpuSecondsOfThisThread();
      int size = lz4.fastCompressor().compress(block, packed);
      double between = BareCost.cpuSecondsOfThisThread();
      lz4.safeDecompressor().decompress(packed, 0, size, restored, 0);
      decompress += BareCost.cpuSecondsOfThisThread() - between;
      compress += between - begin;
      if (!Arrays.equals(block, restored)) {
        throw new AssertionError("lz4 has changed block " + i);
      }
    }
    double gigabytes = (double) PASSES * BLOCKS * BLOCK_BYTES / 1e9;
    return new BareLz4(compress / gigabytes, decompress / gigabytes);
  }

  private static byte[][] blocks(byte[][] values) {
    byte[][] blocks = new byte[BLOCKS][BLOCK_BYTES];
    int next = 0;
    for (byte[] block : blocks) {
      for (ByteBuffer rest = ByteBuffer.wrap(block); rest.hasRemaining(); ) {
        byte[] value = values[next++ % values.length];
        rest.put(value, 0, Math.min(value.length, rest.remaining()));
      }
    }
    return blocks;
  }
}
