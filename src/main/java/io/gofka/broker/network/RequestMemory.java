package io.gofka.broker.network;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the request bytes that the connections of one data loop keep in memory: frames that are
 * unfinished, that wait, or that are being handled ({@code queued.max.request.bytes}, divided among
 * the loops).
 *
 * <p>Above the limit, reading pauses on every connection that asks for more memory, except the one
 * whose unfinished frame is the oldest: if no frame could be finished, no memory would ever be
 * given back. Memory for bytes that haven't arrived yet is taken only below the limit ({@link
 * #roomBytes}). So the limit can be exceeded by one frame, by an eighth for frames that grow, and
 * by one small read of each connection.
 *
 * <p>Confined to the loop.
 */
final class RequestMemory {
  /** A connection, which is paused and resumed. */
  interface Reader {
    void pauseForMemory();

    void resumeFromMemory();

    /** Whether a frame has begun and not ended. */
    boolean midFrame();
  }

  private final long limitBytes;
  private final Set<Reader> unfinished = new LinkedHashSet<>();
  private final Set<Reader> paused = new LinkedHashSet<>();
  private long usedBytes;

  RequestMemory(long limitBytes) {
    if (limitBytes < 1) {
      throw new IllegalArgumentException(
          "with a limit of " + limitBytes + " bytes no request could be read");
    }
    this.limitBytes = limitBytes;
  }

  long usedBytes() {
    return usedBytes;
  }

  boolean exhausted() {
    return usedBytes > limitBytes;
  }

  /**
   * How many bytes {@code reader} may take for what has not arrived yet. The one connection that
   * may continue above the limit has no limit of its own.
   */
  long roomBytes(Reader reader) {
    return mayContinue(reader) ? Long.MAX_VALUE : Math.max(0, limitBytes - usedBytes);
  }

  /** {@code reader} holds {@code bytes} more, or less when negative. */
  void changed(Reader reader, long bytes) {
    usedBytes += bytes;
    if (usedBytes < 0) {
      throw new IllegalStateException("more request bytes were given back than taken");
    }
    if (reader.midFrame()) {
      unfinished.add(reader);
    } else {
      unfinished.remove(reader);
    }
    if (exhausted()) {
      if (bytes > 0 && !mayContinue(reader) && paused.add(reader)) {
        reader.pauseForMemory();
      }
      resumeOldest();
    } else {
      resumeAll();
    }
  }

  /** The connection is closed, and has given back what it held through {@link #changed}. */
  void forget(Reader reader) {
    unfinished.remove(reader);
    paused.remove(reader);
    if (exhausted()) {
      resumeOldest();
    } else {
      resumeAll();
    }
  }

  @SuppressWarnings("ReferenceEquality") // The very reader.
  private boolean mayContinue(Reader reader) {
    return !unfinished.isEmpty() && unfinished.iterator().next() == reader;
  }

  private void resumeOldest() {
    if (!unfinished.isEmpty()) {
      Reader oldest = unfinished.iterator().next();
      if (paused.remove(oldest)) {
        oldest.resumeFromMemory();
      }
    }
  }

  private void resumeAll() {
    if (!paused.isEmpty()) {
      Set<Reader> waiting = new LinkedHashSet<>(paused);
      paused.clear();
      waiting.forEach(Reader::resumeFromMemory);
    }
  }
}
