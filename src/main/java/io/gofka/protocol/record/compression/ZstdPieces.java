package io.gofka.protocol.record.compression;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Inflates zstd frames. The library refuses frames with a window of more than 128 MiB, which the
 * highest compression level uses, and so do Kafka's own clients.
 */
final class ZstdPieces implements InflatedPieces {
  // No reference to close: older versions, which the jar for tests may find, declare that method in
  // a class that isn't public.
  private static final IdlePool<ZstdDecompressCtx> CONTEXTS =
      new IdlePool<>(ZstdDecompressCtx::new, context -> context.close());

  /** The maximum inflated size of a block. */
  private static final int PIECE_BYTES = 128 * 1024;

  /**
   * A context that has inflated more is not reused: it keeps a window that may occupy as much
   * memory.
   */
  private static final long MAX_KEPT_BYTES = 8L << 20;

  private final PieceBuffer copy = new PieceBuffer();
  private final PieceBuffer buffer = new PieceBuffer();
  private final ByteBuffer in;
  private final ZstdDecompressCtx context;
  private boolean frameEnded;
  private long inflatedBytes;

  /** Reads from position to limit; takes over the buffer's position. */
  ZstdPieces(ByteBuffer compressed) {
    in = copy.direct(compressed);
    context = CONTEXTS.take();
  }

  @Override
  public ByteBuffer next() throws IOException {
    ByteBuffer out = buffer.room(PIECE_BYTES);
    while (out.position() == 0 && !(frameEnded && !in.hasRemaining())) {
      boolean hadInput = in.hasRemaining();
      frameEnded = false; // Set before the call, which may fail.
      try {
        frameEnded = context.decompressDirectByteBufferStream(out, in);
      } catch (ZstdException broken) {
        throw new IOException("invalid zstd frame: " + broken.getMessage(), broken);
      }
      if (!frameEnded && out.position() == 0 && !hadInput) {
        throw new EOFException("the zstd frame is incomplete");
      }
    }
    inflatedBytes += out.position();
    return out.flip();
  }

  @Override
  public void close() {
    buffer.close();
    copy.close();
    if (inflatedBytes > MAX_KEPT_BYTES) {
      context.close();
      return;
    }
    if (!frameEnded) { // After a complete frame no reset is needed, which saves most of its cost.
      context.reset();
    }
    CONTEXTS.giveBack(context);
  }
}
