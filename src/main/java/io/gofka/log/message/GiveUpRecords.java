package io.gofka.log.message;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks a partition's leader which damaged offsets have no good copy anywhere, and lets it give
 * these offsets up. A replica that waits unopened at damage answers for its own log.
 *
 * @param confirmed the offsets that may be given up; without any, nothing changes
 */
public record GiveUpRecords(TopicIdPartition partition, List<OffsetRange> confirmed) {
  /** Of one partition. */
  public static final int MAX_RANGES = 10_000;

  /** Whether all these ranges may be given up. */
  public boolean confirms(List<OffsetRange> lost) {
    NavigableMap<Long, Long> endByStart = new TreeMap<>(Map.of(0L, 0L));
    confirmed.forEach(range -> endByStart.put(range.startOffset(), range.endOffset()));
    return lost.stream()
        .allMatch(
            range -> endByStart.floorEntry(range.startOffset()).getValue() >= range.endOffset());
  }

  /**
   * @param ranges ascending
   * @param unfitting those of the ranges that have copies, which may bring deleted keys back
   * @param areMissing whether a waiting log lacks just these offsets, and keeps its other records
   * @param refusal why nothing is given up, in sentences
   */
  public record Lost(
      List<OffsetRange> ranges,
      List<OffsetRange> unfitting,
      boolean areMissing,
      Optional<String> refusal) {
    public Lost(List<OffsetRange> ranges, List<OffsetRange> unfitting, Optional<String> refusal) {
      this(ranges, unfitting, false, refusal);
    }
  }
}
