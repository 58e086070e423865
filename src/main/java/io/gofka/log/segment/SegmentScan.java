package io.gofka.log.segment;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Optional;

/**
 * Scans the batches of a segment as long as each is complete and continues the one before: valid
 * CRC, next offset, no lower leader epoch. For a worker.
 */
public final class SegmentScan {
  private SegmentScan() {}

  /**
   * @param known the part that is proven already; the scan begins after it
   * @param size of the file
   * @param gaps whether compaction may have removed batches
   * @param minEpoch leader epoch of the last record before the segment
   * @return the valid part of the segment
   */
  public static Indexed run(
      DiskFile file,
      long baseOffset,
      Indexed known,
      int size,
      boolean gaps,
      int minEpoch,
      int indexIntervalBytes)
      throws IOException {
    SegmentIndexer indexer = new SegmentIndexer(baseOffset, known.summary(), known.index());
    // Set while the last batch raises the leader epoch or follows a gap, which no CRC confirms.
    Optional<SegmentSummary> beforeLeap = Optional.empty();
    try (BatchScanner scanner =
        new BatchScanner(
            file, indexer.sizeBytes(), size, indexer.endOffset(), BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()
          && continues(scanner.header(), indexer, baseOffset, gaps)
          && scanner.header().partitionLeaderEpoch() >= minEpoch
          && scanner.crcMatches()) {
        RecordBatch batch = scanner.header();
        boolean leaps =
            batch.baseOffset() > indexer.endOffset()
                || batch.partitionLeaderEpoch() > Math.max(minEpoch, indexer.lastEpoch());
        beforeLeap = leaps ? Optional.of(indexer.summary()) : Optional.empty();
        indexer.add(batch, indexIntervalBytes);
      }
    }
    if (beforeLeap.isPresent()
        && indexer.sizeBytes() < size
        && refutesLeap(file, size, beforeLeap.get(), indexer, gaps)) {
      indexer.index().truncate(beforeLeap.get().sizeBytes());
      return new Indexed(beforeLeap.get(), indexer.index());
    }
    return new Indexed(indexer.summary(), indexer.index());
  }

  /**
   * Whether the batch that has ended the scan would be valid without the leap of the batch before
   * it. Then either batch may be the damaged one, and a false leader epoch could win an election.
   */
  private static boolean refutesLeap(
      DiskFile file, int size, SegmentSummary beforeLeap, SegmentIndexer scanned, boolean gaps)
      throws IOException {
    long leastOffset = gaps ? beforeLeap.endOffset() + 1 : scanned.endOffset();
    try (var next =
        new BatchScanner(
            file, scanned.sizeBytes(), size, leastOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      return next.next()
          && (gaps || next.header().baseOffset() == leastOffset)
          && next.header().partitionLeaderEpoch() >= beforeLeap.lastEpoch()
          && next.crcMatches();
    }
  }

  private static boolean continues(
      RecordBatch batch, SegmentIndexer before, long baseOffset, boolean gaps) {
    return (gaps || batch.baseOffset() == before.endOffset())
        && batch.partitionLeaderEpoch() >= before.lastEpoch()
        && batch.lastOffset() - baseOffset <= Integer.MAX_VALUE;
  }

  /** A part of a segment between two index entries. */
  public record Part(int from, int to) {}

  /** The smallest such part that contains everything from {@code from} to {@code to}. */
  public static Part around(Indexed known, int from, int to) {
    SparseIndex index = known.index();
    int after = index.entryAtOrBefore(to - 1) + 1;
    return new Part(
        index.batchStartAtOrBefore(from),
        after < index.count() ? index.position(after) : known.summary().sizeBytes());
  }

  /**
   * Reads a part and compares it with the index: the CRC of each batch, and the hash of the header
   * fields outside the CRC.
   *
   * @throws LogCorruptException when the file has changed
   */
  public static void verify(
      DiskFile file, TopicIdPartition partition, long baseOffset, Indexed known, Part part)
      throws IOException {
    SparseIndex index = known.index();
    int hash = hashAt(known, part.from());
    int end = part.from();
    try (BatchScanner scanner =
        new BatchScanner(file, part.from(), part.to(), baseOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next() && scanner.crcMatches()) {
        hash = HeaderHash.next(hash, scanner.header());
        end = scanner.nextPosition();
      }
    }
    if (end != part.to() || hash != hashAt(known, part.to())) {
      throw new LogCorruptException(
          partition
              + ": the segment at "
              + baseOffset
              + " is damaged between positions "
              + part.from()
              + " and "
              + part.to()
              + (end == part.to() ? " in the headers" : " at " + end)
              + ", "
              + index.count()
              + " index entries");
    }
  }

  static int hashAt(Indexed known, int position) {
    if (position == 0) {
      return HeaderHash.INITIAL;
    }
    if (position == known.summary().sizeBytes()) {
      return known.summary().headerHash();
    }
    return known.index().headerHash(known.index().entryAtOrBefore(position));
  }
}
