package io.gofka.common;

import io.gofka.common.internals.NettyPlatform;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.NettyRuntime;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Direct buffers for large messages, which an event loop uses again once they are released.
 *
 * <p>Netty's pool frees a chunk of 4 MB as soon as it is empty. With buffers of a megabyte that
 * happens every few messages, and each new chunk is zeroed. So a loop keeps a reference to a few
 * such buffers, for at most {@link #KEPT_MS}.
 */
public final class LargeBuffers {
  static final long KEPT_MS = 1_000;

  /** Smaller buffers seldom empty a chunk. */
  private static final int MIN_BYTES = 128 * 1024;

  /** Of one loop. All loops together keep at most a 16th of the direct memory. */
  static final long MAX_KEPT_BYTES =
      Math.min(8 << 20, NettyPlatform.maxDirectMemory() / 16 / NettyRuntime.availableProcessors());

  private static final FastThreadLocal<LargeBuffers> OF_LOOP =
      new FastThreadLocal<>() {
        @Override
        protected LargeBuffers initialValue() {
          return new LargeBuffers();
        }

        @Override
        protected void onRemoval(LargeBuffers ofEndedLoop) {
          ofEndedLoop.releaseAll();
        }
      };

  private final List<ByteBuf> kept = new ArrayList<>();
  private long keptBytes;

  private LargeBuffers() {}

  /** An empty buffer of this capacity, which the caller must release and must not enlarge. */
  public static ByteBuf direct(int bytes) {
    EventExecutor loop = bytes < MIN_BYTES ? null : NettyPlatform.currentLoop().orElse(null);
    return loop == null
        ? PooledByteBufAllocator.DEFAULT.directBuffer(bytes)
        : OF_LOOP.get().take(bytes, loop);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Releasing doesn't fail, and is never cancelled.
  private ByteBuf take(int bytes, EventExecutor loop) {
    for (ByteBuf buffer : kept) {
      if (buffer.refCnt() == 1 && fits(buffer.clear().maxFastWritableBytes(), bytes)) {
        return buffer.capacity(bytes).retain();
      }
    }
    ByteBuf buffer = PooledByteBufAllocator.DEFAULT.directBuffer(bytes);
    if (keptBytes + buffer.maxFastWritableBytes() <= MAX_KEPT_BYTES) {
      if (kept.isEmpty()) {
        loop.schedule(this::releaseAll, KEPT_MS, TimeUnit.MILLISECONDS);
      }
      keptBytes += buffer.maxFastWritableBytes();
      kept.add(buffer.retain());
    }
    return buffer;
  }

  /** The pool wastes up to a quarter, too. */
  private static boolean fits(int memoryBytes, int bytes) {
    return bytes <= memoryBytes && memoryBytes - bytes <= bytes / 4;
  }

  private void releaseAll() {
    kept.forEach(ByteBuf::release);
    kept.clear();
    keptBytes = 0;
  }
}
