package io.gofka.log.segment;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;

/** Compares the batches of a segment with its index. For a worker. */
public final class SegmentScan {
  private SegmentScan() {}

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
