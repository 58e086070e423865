package io.gofka.log.partition;

import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.segment.OffsetRange;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.List;

/**
 * Verifies the records that a truncation keeps and reads again: the segment that it cuts, and the
 * segments since the last producer snapshot that stays. Damage there can be repaired only while the
 * log is open. The log's owner creates the check, and a worker runs it.
 */
public final class TruncationCheck {
  private final long offset;
  private final long logStartOffset;
  private final List<SegmentCheck> checks;
  private final boolean hasKnownDamage;

  public TruncationCheck(PartitionLog log, long offset) {
    this.offset = offset;
    this.logStartOffset = log.logStartOffset();
    List<Segment> read = segmentsToRead(log, offset);
    this.checks = read.stream().map(log.reader()::check).toList();
    this.hasKnownDamage =
        !read.isEmpty()
            && log.damage().ranges().stream()
                .anyMatch(
                    range ->
                        range.startOffset() < offset
                            && range.endOffset() > read.get(0).baseOffset());
  }

  private static List<Segment> segmentsToRead(PartitionLog log, long offset) {
    List<Segment> kept =
        log.segments().stream().filter(each -> each.baseOffset() < offset).toList();
    if (kept.isEmpty() || offset <= log.logStartOffset() || offset >= log.logEndOffset()) {
      return List.of();
    }
    Segment cut = kept.get(kept.size() - 1);
    long snapshotOffset = log.snapshots().newestUpTo(offset);
    // See AbortedRecovery.findBefore.
    boolean rebuildsAborts =
        snapshotOffset > cut.baseOffset() && offset < cut.endOffset() && cut.abortedCount() > 0;
    long from = rebuildsAborts ? 0 : Math.min(snapshotOffset, cut.baseOffset());
    return kept.stream().filter(each -> each.endOffset() > from && each.sizeBytes() > 0).toList();
  }

  /** Whether the truncation has to wait for a repair that has begun. */
  public boolean hasKnownDamage() {
    return hasKnownDamage;
  }

  /**
   * @throws DamagedRangesException when the truncation has to wait for a repair
   * @throws LogCorruptException when only deleted records are damaged, which get no repair
   */
  public void run() throws IOException {
    for (SegmentCheck check : checks) {
      Segment segment = check.segment();
      try (DiskFile file = segment.openAnother()) {
        var kept = new OffsetRange(segment.baseOffset(), offset);
        List<OffsetRange> damage =
            Span.damageOf(check.run(file, kept, Integer.MAX_VALUE)).stream()
                .filter(range -> range.startOffset() < offset)
                .toList();
        if (damage.stream().anyMatch(range -> range.endOffset() > logStartOffset)) {
          throw new DamagedRangesException(segment, damage);
        }
        if (!damage.isEmpty()) {
          throw new LogCorruptException(
              segment.path() + " can't be truncated behind its damaged " + damage.get(0));
        }
      }
    }
  }
}
