package io.gofka.log.disk;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Decides whether the disk is fast enough for writes on the event loop. Normally a write to the
 * page cache takes microseconds. But when too much data waits for the disk, the kernel blocks the
 * writer, and with it all connections of the event loop. At the first sign of that, worker threads
 * take over the writes.
 *
 * <p>Confined to the shard's thread, without clock.
 */
public final class DiskPace {
  /** A write to the page cache that takes this long was blocked by the disk. */
  public static final long SLOW_WRITE_MS = 50;

  /** A write with a sync counts as slow after this time. */
  static final long SLOW_SYNC_MS = 500;

  /** Writes return to the event loop this long after the last sign of a slow disk. */
  public static final long CALM_MS = 10_000;

  /** Interval for checking the kernel's write-back while there are writes. */
  public static final long LOOK_EVERY_MS = 200;

  /**
   * Between two checks, an event loop writes at most a quarter of what the kernel accepts before it
   * blocks writers: others write as well, and the limit may be reached before the next check.
   */
  static final int BUDGET_SHARE = 4;

  private static final Logger LOG = Loggers.of(DiskPace.class);

  private final boolean hasDisk;
  private final ArrayDeque<Write> underWay = new ArrayDeque<>();
  private final Map<String, SyncWaits> syncWaits = new HashMap<>();
  private boolean slow;
  private long slowUntilMs;
  private List<WriteBack> writeBack = List.of();
  // Bytes written on the event loop since the last check, and their limit until the next one.
  private long loopBytes;
  private long loopBudgetBytes = Long.MAX_VALUE;

  /**
   * @param hasDisk false if the files are in memory: whatever takes long is then not the disk's
   *     fault
   */
  public DiskPace(boolean hasDisk) {
    this.hasDisk = hasDisk;
  }

  /** A write on a worker. */
  public static final class Write {
    private final long beganMs;
    private final long slowAfterMs;

    private Write(long beganMs, long slowAfterMs) {
      this.beganMs = beganMs;
      this.slowAfterMs = slowAfterMs;
    }

    public long beganMs() {
      return beganMs;
    }

    private boolean isSlow(long nowMs) {
      return nowMs - beganMs >= slowAfterMs;
    }
  }

  /** Whether a worker should do the next write; called before each one. */
  public boolean avoidsLoop(long nowMs) {
    Write oldest = underWay.peek();
    if (oldest != null && oldest.isSlow(nowMs)) {
      markSlow(
          nowMs, "a write or sync has been in progress for " + (nowMs - oldest.beganMs) + " ms");
    } else if (slow && nowMs >= slowUntilMs) {
      slow = false;
      LOG.info("The disk is fast again: writes return to the event loop");
    }
    return slow || loopBytes >= loopBudgetBytes;
  }

  /** Whether the disk is slow at the moment. */
  public boolean isSlow(long nowMs) {
    Write oldest = underWay.peek();
    return hasDisk && ((oldest != null && oldest.isSlow(nowMs)) || (slow && nowMs < slowUntilMs));
  }

  /** For how long the oldest write on a worker has been running; 0 without such a write. */
  public long longestWriteMs(long nowMs) {
    Write oldest = underWay.peek();
    return oldest == null ? 0 : nowMs - oldest.beganMs;
  }

  /** A write on the event loop has ended. */
  public void onLoopWrite(TopicIdPartition partition, int bytes, long beganMs, long endedMs) {
    loopBytes += bytes;
    if (endedMs - beganMs >= SLOW_WRITE_MS) {
      markSlow(endedMs, "a write to " + partition + " took " + (endedMs - beganMs) + " ms");
    }
  }

  /**
   * A write begins on a worker; {@link #end} has to follow.
   *
   * @param syncs whether it includes a sync
   */
  public Write begin(long nowMs, boolean syncs) {
    Write write = new Write(nowMs, syncs ? SLOW_SYNC_MS : SLOW_WRITE_MS);
    underWay.add(write);
    return write;
  }

  public void end(Write write, long nowMs) {
    underWay.remove(write);
    if (write.isSlow(nowMs)) {
      markSlow(nowMs, "a write or sync took " + (nowMs - write.beganMs) + " ms");
    }
  }

  /** The syncs in the log directory of this name. */
  public SyncWaits syncWaits(String directory) {
    return syncWaits.computeIfAbsent(directory, _ -> new SyncWaits());
  }

  /** The result of a check of the kernel's write-back, for each log directory. */
  public void onWriteBack(List<WriteBack> seen, long nowMs) {
    for (int i = 0; i < seen.size(); i++) {
      WriteBack before = i < writeBack.size() ? writeBack.get(i) : WriteBack.UNKNOWN;
      seen.get(i).sign(before).ifPresent(sign -> markSlow(nowMs, sign));
    }
    writeBack = seen;
    loopBytes = 0;
    loopBudgetBytes =
        seen.stream().mapToLong(WriteBack::roomBytes).min().orElse(Long.MAX_VALUE) / BUDGET_SHARE;
  }

  private void markSlow(long nowMs, String sign) {
    if (!hasDisk) {
      return;
    }
    if (!slow) {
      slow = true;
      LOG.warn("The disk is slow ({}): worker threads write until it is fast again", sign);
    }
    slowUntilMs = nowMs + CALM_MS;
  }
}
