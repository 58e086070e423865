package io.gofka.backup.format;

import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A partition in a point.
 *
 * @param completeAtMs wall clock: when the copy began, or last had all records; -1 if the copy may
 *     lack deletions
 * @param lastBatch what the next round compares with the cluster's log
 * @param marks ascending. Pieces in packs before the first mark don't belong to the partition.
 */
public record SavedPartition(
    long startOffset,
    long endOffset,
    long completeAtMs,
    Optional<BatchHeader> lastBatch,
    List<Mark> marks) {
  /**
   * With fewer marks, points are smaller, and packs stay longer after their records are deleted.
   */
  static final int MAX_MARKS = 12;

  private static final long DOUBTED = -1;

  /** The batches from {@code offset} on are in the pack with this number, and in later packs. */
  public record Mark(long number, long offset) {}

  public static SavedPartition empty(long offset, long timestampMs) {
    return new SavedPartition(offset, offset, timestampMs, Optional.empty(), List.of());
  }

  /** The number of the first pack that the partition needs; the maximum if it needs none. */
  public long firstNumber() {
    return marks.isEmpty() ? Long.MAX_VALUE : marks.get(0).number;
  }

  /** Without the records before an offset, which is capped at the end. */
  public SavedPartition from(long offset) {
    long start = Math.min(endOffset, Math.max(startOffset, offset));
    int first = start == endOffset ? marks.size() : 0;
    while (first + 1 < marks.size() && marks.get(first + 1).offset <= start) {
      first++;
    }
    return new SavedPartition(
        start, endOffset, completeAtMs, lastBatch, List.copyOf(marks.subList(first, marks.size())));
  }

  public SavedPartition endingWith(BatchHeader batch) {
    return new SavedPartition(
        startOffset, batch.lastOffset() + 1, completeAtMs, Optional.of(batch), marks);
  }

  /** For an incomplete point. No round continues such a copy. */
  public SavedPartition doubted() {
    return completeAt(DOUBTED);
  }

  public boolean mayLackDeletions() {
    return completeAtMs == DOUBTED;
  }

  public SavedPartition completeAt(long timestampMs) {
    return new SavedPartition(startOffset, endOffset, timestampMs, lastBatch, marks);
  }

  /**
   * Beyond the limit, the mark between the closest neighbours goes, so marks stay evenly spread.
   */
  public SavedPartition with(Mark next) {
    List<Mark> all = new ArrayList<>(marks);
    all.add(next);
    if (all.size() > MAX_MARKS) {
      all.remove(
          (int)
              IntStream.range(1, MAX_MARKS)
                  .boxed()
                  .min(Comparator.comparingLong(i -> all.get(i + 1).number - all.get(i - 1).number))
                  .orElseThrow());
    }
    return new SavedPartition(startOffset, endOffset, completeAtMs, lastBatch, all);
  }
}
