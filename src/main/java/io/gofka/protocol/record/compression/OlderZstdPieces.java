package io.gofka.protocol.record.compression;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdDirectBufferDecompressingStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Inflates zstd frames with versions of zstd-jni before 1.5.5, which Kafka's clients up to 3.4
 * bring to a node inside a test. Slower than {@link ZstdPieces}.
 */
final class OlderZstdPieces implements InflatedPieces {
  /** The maximum inflated size of a block. */
  private static final int PIECE_BYTES = 128 * 1024;

  private final PieceBuffer copy = new PieceBuffer();
  private final PieceBuffer buffer = new PieceBuffer();
  private final ByteBuffer in;
  private final ZstdDirectBufferDecompressingStream stream;

  /** Reads from position to limit; takes over the buffer's position. */
  OlderZstdPieces(ByteBuffer compressed) {
    in = copy.direct(compressed);
    stream = new ZstdDirectBufferDecompressingStream(in);
  }

  /** Whether the library lacks what {@link ZstdPieces} needs. */
  static boolean areNeeded() {
    return Library.IS_OLD;
  }

  @Override
  public ByteBuffer next() throws IOException {
    ByteBuffer out = buffer.room(PIECE_BYTES);
    while (out.position() == 0 && stream.hasRemaining()) {
      boolean hadInput = in.hasRemaining();
      stream.read(out);
      if (out.position() == 0 && !hadInput) {
        throw new EOFException("the zstd frame is incomplete");
      }
    }
    return out.flip();
  }

  @Override
  public void close() {
    try {
      stream.close();
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible); // Only memory is released.
    } finally {
      buffer.close();
      copy.close();
    }
  }

  /** Looked up with the first frame. */
  private static final class Library {
    static final boolean IS_OLD = isOld();

    private static boolean isOld() {
      try {
        ZstdDecompressCtx.class.getMethod(
            "decompressDirectByteBufferStream", ByteBuffer.class, ByteBuffer.class);
        return false;
      } catch (NoSuchMethodException missing) {
        return true;
      }
    }
  }
}
