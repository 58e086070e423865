package io.gofka.protocol.record.compression;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;

/**
 * Writes one lz4 frame as Kafka's clients do: independent blocks of 64 KiB, without checksums. The
 * library's own stream would allocate 128 KiB for each batch. Source: lz4 frame format 1.6.
 */
final class Lz4FrameWriter extends OutputStream {
  /** Magic, flags, block size, and the checksum of the last two. */
  private static final byte[] HEADER = {0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, (byte) 0x82};

  private static final int END_MARK = 0;

  private final OutputStream out;
  private final int level;
  private byte[] block; // Null when the frame is closed.
  private int filled;

  Lz4FrameWriter(OutputStream out, int level) throws IOException {
    this.out = out;
    this.level = level;
    out.write(HEADER);
    this.block = BlockArrays.take();
  }

  @Override
  public void write(int value) throws IOException {
    makeRoom();
    block[filled++] = (byte) value;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    for (int done = 0; done < length; ) {
      makeRoom();
      int count = Math.min(length - done, BlockArrays.BLOCK_BYTES - filled);
      System.arraycopy(bytes, offset + done, block, filled, count);
      filled += count;
      done += count;
    }
  }

  private void makeRoom() throws IOException {
    if (block == null) {
      throw new IOException("the lz4 frame is closed");
    }
    if (filled == BlockArrays.BLOCK_BYTES) {
      writeBlock();
    }
  }

  private void writeBlock() throws IOException {
    int length = filled;
    filled = 0;
    byte[] compressed = BlockArrays.take();
    try {
      int size = Lz4Library.compress(level, block, length, compressed);
      if (size < length) {
        writeInt(size);
        out.write(compressed, 0, size);
      } else {
        writeInt(length | Lz4Pieces.STORED_BIT);
        out.write(block, 0, length);
      }
    } finally {
      BlockArrays.giveBack(compressed);
    }
  }

  private void writeInt(int value) throws IOException {
    for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
      out.write(value >>> shift);
    }
  }

  @Override
  public void close() throws IOException {
    if (block == null) {
      return;
    }
    try (out) {
      if (filled > 0) {
        writeBlock();
      }
      writeInt(END_MARK);
    } finally {
      BlockArrays.giveBack(block);
      block = null;
    }
  }
}
