package io.gofka.common.internals;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.internal.PlatformDependent;
import io.netty.util.internal.ThreadExecutorMap;
import java.util.Optional;
import java.util.Queue;

/** Netty's utilities for memory and threads. */
public final class NettyPlatform {
  private NettyPlatform() {}

  /** The limit that Netty applies to its direct buffers, in bytes. */
  public static long maxDirectMemory() {
    return PlatformDependent.maxDirectMemory();
  }

  /** An unbounded queue for many writers and one reader, without an allocation per element. */
  public static <T> Queue<T> newMpscQueue() {
    return PlatformDependent.newMpscQueue();
  }

  /** The event loop of this thread, also outside a context of Vert.x. */
  public static Optional<EventExecutor> currentLoop() {
    return Optional.ofNullable(ThreadExecutorMap.currentExecutor());
  }
}
