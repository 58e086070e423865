package io.gofka.log.segment;

import io.gofka.common.FileDescriptors;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the number of segment files that a shard keeps open: when another one is opened, one that
 * was not used recently is closed. A file that is retained by a response being sent or by a worker
 * stays open. One thread, unless stated otherwise.
 *
 * <p>Uses the clock algorithm: a file that was used since the last pass gets a second chance. So
 * using a file costs only one memory write.
 */
public final class OpenFiles {
  /** For all shards of a node together; the rest of the usual limit of 4,096 is for connections. */
  static final int MAX_PER_NODE = 2_048;

  /**
   * Additional files per shard that may be open for writes that wait for a worker, or that a worker
   * has opened and the log has not taken over yet.
   */
  static final int MAX_LENT = 128;

  private final AtomicInteger lent = new AtomicInteger();
  private final int limit;
  private final ArrayDeque<Segment> clock = new ArrayDeque<>();

  OpenFiles(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("a shard needs at least one open file, not " + limit);
    }
    this.limit = limit;
  }

  /** The share of one of {@code shards} shards. */
  public static OpenFiles ofShard(int shards) {
    int perNode = Math.min(MAX_PER_NODE, FileDescriptors.ofProcess().limit() / 2);
    return new OpenFiles(Math.max(1, perNode / shards));
  }

  /** The segment has opened its file, which is not counted here yet. */
  void add(Segment segment) {
    while (clock.size() >= limit) {
      Segment next = clock.remove();
      if (!next.giveUpFile()) {
        clock.add(next);
      }
    }
    clock.add(segment);
  }

  /**
   * Reserves one additional open file; false when there are too many. Any thread. On true, {@link
   * #giveBack} has to follow.
   */
  boolean lend() {
    if (lent.incrementAndGet() <= MAX_LENT) {
      return true;
    }
    lent.decrementAndGet();
    return false;
  }

  void giveBack() {
    lent.decrementAndGet();
  }

  int count() {
    return clock.size();
  }
}
