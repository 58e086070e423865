package io.gofka.log.tier;

import io.gofka.log.tier.TieredPartition.Rules;
import io.gofka.log.tier.TieredPartition.Waiting;
import java.util.List;
import java.util.TreeMap;

/** How long a leader's records have waited for their upload. Part of {@link TieredPartition}. */
final class Backlog {
  private static final long NEVER = Long.MAX_VALUE;

  /** Since when the records from an offset on have waited, at the longest. */
  private final TreeMap<Long, Long> waitingSinceMs = new TreeMap<>();

  private boolean isNew = true;
  private long sizeBytes;
  private long dueSinceMs = NEVER;

  /**
   * @param segments from {@code nextOffset} to the log's end
   */
  void update(List<Waiting> segments, long nextOffset, Rules rules, long nowMs, long timestampMs) {
    if (segments.isEmpty()) {
      waitingSinceMs.clear();
    } else if (waitingSinceMs.isEmpty()) {
      // Only timestamps tell how long records have waited under earlier leaders.
      long ageMs = isNew ? Math.max(0, timestampMs - segments.get(0).newestMs()) : 0;
      waitingSinceMs.put(0L, nowMs - ageMs);
    } else {
      waitingSinceMs.headMap(waitingSinceMs.floorKey(nextOffset)).clear();
    }
    isNew = false;
    sizeBytes = bytesOf(segments);
    dueSinceMs = isDue(segments, rules, nowMs) ? Math.min(dueSinceMs, nowMs) : NEVER;
  }

  /** The records from this offset on came after the upload had begun. */
  void onPiecePut(long stableOffset, long nowMs) {
    if (!waitingSinceMs.isEmpty()) {
      waitingSinceMs.putIfAbsent(stableOffset, nowMs);
    }
  }

  boolean isDue(List<Waiting> segments, Rules rules, long nowMs) {
    return !rules.isCopyDisabled()
        && !segments.isEmpty()
        && (segments.get(0).isComplete()
            || bytesOf(segments) >= rules.pieceBytes()
            || oldestWaitingMs(nowMs) >= rules.uploadMs());
  }

  long sizeBytes() {
    return sizeBytes;
  }

  long oldestWaitingMs(long nowMs) {
    return waitingSinceMs.isEmpty() ? 0 : nowMs - waitingSinceMs.firstEntry().getValue();
  }

  long overdueMs(long nowMs) {
    return Math.min(nowMs - Math.min(dueSinceMs, nowMs), oldestWaitingMs(nowMs));
  }

  static long bytesOf(List<Waiting> segments) {
    return segments.stream().mapToLong(Waiting::sizeBytes).sum();
  }
}
