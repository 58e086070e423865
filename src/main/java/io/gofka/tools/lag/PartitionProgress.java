package io.gofka.tools.lag;

import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.GroupSample.Offsets;
import java.util.Optional;

/**
 * How a group's offset has moved in one partition. A commit counts only if it changes the offset.
 * Rates are by the real time, and all other times by {@link LagWatch#watchedMs}.
 */
final class PartitionProgress {
  private static final long NEVER = -1;
  private static final long MIN_RATE_WINDOW_MS = 10_000;
  private static final long RATE_WINDOW_MS = 60_000;

  /** A consumer keeps up if its commit leaves no more than what arrives in this time. */
  private static final int KEEPS_UP_SECONDS = 5;

  private record Point(long nowMs, long offset, long end) {}

  private final TopicPartition partition;
  private final long firstEnd;
  private Offsets offsets;
  private Point latest;
  private long watchedMs;

  private long standsSinceMs;
  private long lastPauseMs;
  private long committedMs = NEVER;
  private long committedBeforeMs = NEVER;
  private long lagAfterCommit;

  /** The log still ended at {@code pendingEnd} at {@code pendingEndMs}. */
  private long pendingEnd;

  private long pendingEndMs;

  /** The group has committed a record that arrived after this time. */
  private long readArrivalMs = NEVER;

  private Point windowStart;
  private Point windowEnd;
  private Optional<Point> nextWindowStart = Optional.empty();
  private boolean windowStartsAtCommit;

  PartitionProgress(TopicPartition partition, Offsets first, long nowMs, long watchedMs) {
    this.partition = partition;
    this.watchedMs = watchedMs;
    offsets = first;
    firstEnd = first.highWatermark();
    latest = point(nowMs);
    windowStart = latest;
    windowEnd = latest;
    standsSinceMs = watchedMs;
    lagAfterCommit = lag();
    pendingEnd = firstEnd;
    pendingEndMs = watchedMs;
  }

  /** Without a commit, the consumer may have begun at the end: only new records surely wait. */
  private Point point(long nowMs) {
    return new Point(nowMs, hasOffset() ? offsets.committed() : firstEnd, offsets.highWatermark());
  }

  /** Returns whether the offset has moved. */
  boolean onSample(Offsets sample, long nowMs, long newWatchedMs) {
    boolean moved = sample.committed() != offsets.committed();
    boolean hadOffset = hasOffset();
    boolean hadLag = lag() > 0;
    offsets = sample;
    latest = point(nowMs);
    watchedMs = newWatchedMs;
    if (moved) {
      lastPauseMs = standsMs();
      committedBeforeMs = committedMs;
      committedMs = watchedMs;
    }
    if (moved && !hadOffset) {
      windowStart = latest;
      nextWindowStart = Optional.empty();
    }
    if (moved || lag() == 0) {
      lagAfterCommit = lag();
    }
    if (moved || !hadLag || lag() == 0) {
      standsSinceMs = watchedMs;
    }
    if (moved && latest.offset > pendingEnd) {
      readArrivalMs = pendingEndMs;
      pendingEnd = latest.end;
    }
    if (latest.end == pendingEnd) {
      pendingEndMs = watchedMs;
    }
    return moved;
  }

  /** A rate is measured from commit to commit, or it would count a commit too many or too few. */
  void onCommitOfGroup() {
    windowEnd = latest;
    Point next = nextWindowStart.orElse(latest);
    if (latest.nowMs - next.nowMs >= (windowStartsAtCommit ? RATE_WINDOW_MS : MIN_RATE_WINDOW_MS)) {
      windowStart = next;
      windowStartsAtCommit = true;
      next = latest;
    }
    nextWindowStart = Optional.of(next);
  }

  TopicPartition partition() {
    return partition;
  }

  String owner() {
    return offsets.owner();
  }

  long committed() {
    return offsets.committed();
  }

  boolean hasOffset() {
    return offsets.committed() != GroupSample.NOT_COMMITTED;
  }

  boolean hasUnknownLag() {
    return !hasOffset() && firstEnd > offsets.logStartOffset();
  }

  long nextOffset() {
    return Math.max(offsets.committed(), offsets.logStartOffset());
  }

  long lag() {
    return Math.max(0, latest.end - Math.max(latest.offset, offsets.logStartOffset()));
  }

  /** How long the offset has stayed the same while there was lag. */
  long standsMs() {
    return watchedMs - standsSinceMs;
  }

  /** How long the offset had stood before the last commit. */
  long lastPauseMs() {
    return lastPauseMs;
  }

  long committedMs() {
    return committedMs;
  }

  boolean hasMoved() {
    return committedMs != NEVER;
  }

  boolean isBehind() {
    return lagAfterCommit > Math.ceil(KEEPS_UP_SECONDS * arrivalsPerSecond());
  }

  /**
   * Whether this partition had two commits while the other partition stood still, with a record
   * that arrived in that time. A single commit may come from a member whose interval ended earlier.
   * Older records prove nothing, because a consumer works off one partition's fetch at a time.
   */
  boolean hasOvertaken(PartitionProgress other) {
    return overtakesBeforeMs() > other.standsSinceMs;
  }

  long overtakesBeforeMs() {
    return Math.min(committedBeforeMs, readArrivalMs);
  }

  double arrivalsPerSecond() {
    return perSecond(latest.end - windowStart.end, latest);
  }

  double readsPerSecond() {
    return perSecond(
        windowEnd.offset - windowStart.offset, windowStartsAtCommit ? windowEnd : latest);
  }

  private double perSecond(long count, Point until) {
    return count <= 0 || until.nowMs <= windowStart.nowMs
        ? 0
        : 1_000.0 * count / (until.nowMs - windowStart.nowMs);
  }
}
