package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.segment.IndexFile;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the records that a truncation keeps and reads again: the segment that it cuts, and the
 * segments since the last producer snapshot that stays. Damage there can be repaired only while the
 * log is open. The log's owner creates the check, and a worker runs it.
 */
public final class TruncationCheck {
  private final PartitionLog log;
  private final long offset;
  private final long logStartOffset;
  private final long snapshotOffset;
  private final boolean maySnapshotBeOutdated;
  private final long fromOffset;
  private final List<SegmentCheck> checks;

  public TruncationCheck(PartitionLog log, long offset) {
    this.log = log;
    this.offset = offset;
    this.logStartOffset = log.logStartOffset();
    this.snapshotOffset = log.snapshots().newestUpTo(offset);
    this.maySnapshotBeOutdated = snapshotOffset < log.compaction().removals().continuableFrom();
    List<Segment> kept =
        offset <= logStartOffset || offset >= log.logEndOffset()
            ? List.of()
            : log.segments().stream().filter(each -> each.baseOffset() < offset).toList();
    this.checks =
        kept.stream().filter(each -> each.sizeBytes() > 0).map(log.reader()::check).toList();
    this.fromOffset =
        kept.isEmpty() ? Long.MAX_VALUE : firstOffsetToRead(kept.get(kept.size() - 1));
  }

  private long firstOffsetToRead(Segment cut) {
    // See AbortedRecovery.findBefore.
    boolean rebuildsAborts =
        snapshotOffset > cut.baseOffset() && offset < cut.endOffset() && cut.abortedCount() > 0;
    return rebuildsAborts || log.damage().hasDamagedDerivedFile()
        ? 0
        : Math.min(snapshotOffset, cut.baseOffset());
  }

  /** Whether the truncation has to wait for a repair that has begun; for the log's owner. */
  public boolean hasKnownDamage() {
    return log.damage().ranges().stream()
        .anyMatch(range -> range.startOffset() < offset && range.endOffset() > fromOffset);
  }

  /**
   * @throws DamagedRangesException when the truncation has to wait for a repair
   * @throws LogCorruptException when only deleted records are damaged, which get no repair
   */
  public void run() throws IOException {
    List<SegmentCheck> earlier =
        checks.stream().filter(check -> check.summary().endOffset() <= fromOffset).toList();
    if (earlier.isEmpty() || (areDerivedFilesIntact(earlier) && !readsEarlierTransactions())) {
      requireIntact(checks.subList(earlier.size(), checks.size()));
    } else {
      log.damage().onDamagedDerivedFile();
      requireIntact(checks);
    }
  }

  /** Otherwise recovery rebuilds them from the earlier segments. */
  private boolean areDerivedFilesIntact(List<SegmentCheck> earlier) throws IOException {
    for (SegmentCheck check : earlier) {
      long baseOffset = check.segment().baseOffset();
      if (read(LogFiles.name(baseOffset, LogFiles.INDEX), IndexFile.HEADER_BYTES)
          .flatMap(header -> IndexFile.decodeSummary(header, log.partition(), baseOffset))
          .isEmpty()) {
        return false;
      }
    }
    return log.snapshots().readsAsComplete(snapshotOffset)
        && read(LogFiles.LEADER_EPOCHS, LogFiles.MAX_SIDE_FILE_BYTES)
            .flatMap(file -> Stamp.fromText(log.partition(), LogFiles.LEADER_EPOCHS, file))
            .isPresent();
  }

  /** See {@link OutdatedTransactions}. */
  private boolean readsEarlierTransactions() throws IOException {
    return maySnapshotBeOutdated
        && log.snapshots().producersAt(snapshotOffset).orElse(List.of()).stream()
            .mapToLong(ActiveProducer::transactionFirstOffset)
            .anyMatch(firstOffset -> 0 <= firstOffset && firstOffset < fromOffset);
  }

  private Optional<byte[]> read(String name, int maxBytes) throws IOException {
    return DerivedFiles.read(log.disk(), LogFiles.in(log.folder(), name), maxBytes);
  }

  private void requireIntact(List<SegmentCheck> needed) throws IOException {
    for (SegmentCheck check : needed) {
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
