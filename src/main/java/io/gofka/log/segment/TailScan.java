package io.gofka.log.segment;

import io.gofka.common.OffsetRange;
import io.gofka.log.segment.IndexFile.Indexed;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.LongToIntFunction;

/**
 * Scans the batches that no index covers, as long as each is complete and continues the batch
 * before it: valid CRC, next offset, no lower leader epoch. For a worker.
 *
 * <p>A single flipped bit doesn't end the scan, see {@link FlipSearch}.
 */
public final class TailScan {
  /** Each correction repeats the scan, and a bad disk may not keep the corrected byte. */
  private static final int MAX_CORRECTIONS = 16;

  private final DiskFile file;
  private final Bounds bounds;
  private final int indexIntervalBytes;
  private LongPredicate hasCopy = _ -> false;
  private final List<OffsetRange> damage = new ArrayList<>();
  private final List<Integer> correctedPositions = new ArrayList<>();
  private Optional<UnreadableException> unreadable = Optional.empty();

  /**
   * What is known of a segment without reading it.
   *
   * @param mayHaveGaps whether compaction may have removed batches
   * @param minEpoch leader epoch of the last record before the segment
   * @param syncedOffset up to where other files prove that the log was durable
   * @param nextBaseOffset of the following segment
   * @param laterEpoch leader epoch of the first batch after the segment; negative without such a
   *     batch, and {@code Integer.MAX_VALUE} if its header is damaged
   * @param mayHaveEpoch false for a leader epoch that hasn't begun
   * @param notedEpoch the leader epoch at an offset according to another file; negative if unknown
   */
  public record Bounds(
      long baseOffset,
      int fileBytes,
      boolean mayHaveGaps,
      int minEpoch,
      long syncedOffset,
      Optional<Long> nextBaseOffset,
      int laterEpoch,
      IntPredicate mayHaveEpoch,
      LongToIntFunction notedEpoch) {
    boolean continues(RecordBatch batch, long endOffset, int lastEpoch) {
      return (mayHaveGaps ? batch.baseOffset() >= endOffset : batch.baseOffset() == endOffset)
          && batch.partitionLeaderEpoch() >= Math.max(minEpoch, lastEpoch)
          && batch.lastOffset() - baseOffset <= Integer.MAX_VALUE;
    }
  }

  public TailScan(DiskFile file, Bounds bounds, int indexIntervalBytes) {
    this.file = file;
    this.bounds = bounds;
    this.indexIntervalBytes = indexIntervalBytes;
  }

  /** The scan ends at a damaged batch at one of these offsets, because a good copy exists. */
  public TailScan replacing(LongPredicate offsets) {
    hasCopy = offsets;
    return this;
  }

  /** The batches that stay in the segment although their records are damaged. */
  public List<OffsetRange> damage() {
    return damage;
  }

  /** The bytes of the file that the scan has changed. */
  public List<Integer> correctedPositions() {
    return correctedPositions;
  }

  /** Present if a bad sector has ended the scan, up to a chunk before that sector. */
  public Optional<UnreadableException> unreadable() {
    return unreadable;
  }

  /**
   * @param known the part that is proven already; the scan begins after it
   * @return the valid part of the segment
   */
  public Indexed run(Indexed known) throws IOException {
    var indexer = new SegmentIndexer(bounds.baseOffset(), known.summary(), known.index());
    try {
      return run(known, indexer);
    } catch (UnreadableException badSector) {
      unreadable = Optional.of(badSector);
      return new Indexed(indexer.summary(), indexer.index());
    }
  }

  private Indexed run(Indexed known, SegmentIndexer indexer) throws IOException {
    // Set while the last batch raises the leader epoch or follows a gap, which no CRC confirms.
    Optional<SegmentSummary> beforeLeap = Optional.empty();
    OptionalLong flippedBit = OptionalLong.empty();
    try (BatchScanner scanner = scanner(indexer.sizeBytes(), indexer.endOffset())) {
      var flips = new FlipSearch(scanner, bounds);
      while (scanner.next()
          && bounds.continues(scanner.header(), indexer.endOffset(), indexer.lastEpoch())) {
        RecordBatch batch = scanner.header();
        if (scanner.crcMatches()) {
          flippedBit = flips.bitAgainstNotedEpoch();
          if (flippedBit.isPresent()) {
            break;
          }
        } else if (!hasCopy.test(indexer.endOffset()) && flips.isInRecords()) {
          damage.add(new OffsetRange(batch.baseOffset(), batch.nextOffset()));
        } else {
          break;
        }
        boolean leaps =
            batch.baseOffset() > indexer.endOffset()
                || batch.partitionLeaderEpoch() > Math.max(bounds.minEpoch(), indexer.lastEpoch());
        beforeLeap = leaps ? Optional.of(indexer.summary()) : Optional.empty();
        indexer.add(batch, indexIntervalBytes);
      }
      if (flippedBit.isEmpty()) {
        flippedBit = flips.correctableBit(indexer.summary(), beforeLeap);
      }
      if (flippedBit.isEmpty() && hasFalseEpoch(beforeLeap, indexer)) {
        flippedBit = flips.bitInLastEpoch(beforeLeap.get());
      }
    }
    if (flippedBit.isPresent() && correctedPositions.size() < MAX_CORRECTIONS) {
      correct(flippedBit.getAsLong());
      known.index().truncate(known.summary().sizeBytes());
      damage.clear();
      return run(known);
    }
    if (hasFalseEpoch(beforeLeap, indexer)
        || (beforeLeap.isPresent()
            && indexer.sizeBytes() < bounds.fileBytes()
            && refutesLeap(beforeLeap.get(), indexer))) {
      indexer.index().truncate(beforeLeap.get().sizeBytes());
      return new Indexed(beforeLeap.get(), indexer.index());
    }
    return new Indexed(indexer.summary(), indexer.index());
  }

  /**
   * Whether only the segment's last batch has a leader epoch that hasn't begun. With more such
   * batches, the metadata is older than the log.
   */
  private boolean hasFalseEpoch(Optional<SegmentSummary> beforeLeap, SegmentIndexer scanned) {
    return beforeLeap.isPresent()
        && !bounds.mayHaveEpoch().test(scanned.lastEpoch())
        && bounds.mayHaveEpoch().test(Math.max(bounds.minEpoch(), beforeLeap.get().lastEpoch()));
  }

  /** Syncs at once: the batch may count as durable, and then get an index without another sync. */
  private void correct(long bit) throws IOException {
    int position = (int) (bit / Byte.SIZE);
    byte[] content = new byte[1];
    file.read(ByteBuffer.wrap(content), position);
    content[0] ^= (byte) (1 << (int) (bit % Byte.SIZE));
    file.write(Unpooled.wrappedBuffer(content), 0, 1, position);
    file.sync();
    correctedPositions.add(position);
  }

  /**
   * Whether the batch that has ended the scan would be valid without the leap of the batch before
   * it. Then either batch may be the damaged one, and a false leader epoch could win an election.
   */
  private boolean refutesLeap(SegmentSummary beforeLeap, SegmentIndexer scanned)
      throws IOException {
    long leastOffset = bounds.mayHaveGaps() ? beforeLeap.endOffset() + 1 : scanned.endOffset();
    try (BatchScanner next = scanner(scanned.sizeBytes(), leastOffset)) {
      return next.next()
          && (bounds.mayHaveGaps() || next.header().baseOffset() == leastOffset)
          && next.header().partitionLeaderEpoch() >= beforeLeap.lastEpoch()
          && next.crcMatches();
    }
  }

  private BatchScanner scanner(int position, long nextOffset) {
    return new BatchScanner(
        file, position, bounds.fileBytes(), nextOffset, BatchScanner.SCAN_CHUNK_BYTES);
  }
}
