package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells a single flipped bit from a torn write, where a {@link TailScan} meets an invalid batch.
 * Unlike a {@link HeaderCorrection}, it has no index: the CRC and the neighbouring batches decide.
 *
 * <p>Only headers and markers are corrected. Among the many bits of records, some bit could explain
 * other damage by chance.
 */
final class FlipSearch {
  private static final int HEADER_BITS = RecordBatch.HEADER_BYTES * Byte.SIZE;

  /** A transaction marker has 78 bytes. */
  private static final int MAX_MARKER_BYTES = 128;

  private final BatchScanner scanner;
  private final TailScan.Bounds bounds;

  FlipSearch(BatchScanner scanner, TailScan.Bounds bounds) {
    this.scanner = scanner;
    this.bounds = bounds;
  }

  /** Whether the scanner's batch was completely written, and a bit of its records has flipped. */
  boolean isInRecords() throws IOException {
    RecordBatch batch = scanner.header();
    return !batch.isControl()
        && scanner.crcConfirmsHeader()
        && (batch.nextOffset() <= bounds.syncedOffset() || isEndProven(scanner.position(), batch));
  }

  /**
   * The only bit whose flip explains why the scan has ended, counted from the start of the file.
   *
   * @param valid the batches that the scan has accepted
   * @param beforeLeap the same without the last batch, if that batch may have a false leader epoch
   */
  OptionalLong correctableBit(SegmentSummary valid, Optional<SegmentSummary> beforeLeap)
      throws IOException {
    int position = valid.sizeBytes();
    Optional<RecordBatch> header = scanner.headerAt(position);
    if (header.isEmpty()) {
      return OptionalLong.empty();
    }
    RecordBatch batch = header.get();
    List<Long> bits;
    if (!isIntact(position, batch)) {
      bits = bitsByCrc(valid, batch);
    } else if (batch.partitionLeaderEpoch() < lastEpoch(valid)) {
      bits = bitsInEpochs(valid, batch, beforeLeap);
    } else {
      bits = bitsInBaseOffset(valid, batch);
    }
    return onlyOf(bits);
  }

  /** The same for the scanner's batch, if another file knows its leader epoch. */
  OptionalLong bitAgainstNotedEpoch() throws IOException {
    RecordBatch batch = scanner.header();
    int noted = bounds.notedEpoch().applyAsInt(batch.baseOffset());
    if (noted < 0 || noted == batch.partitionLeaderEpoch()) {
      return OptionalLong.empty();
    }
    return onlyOf(
        explainingBits(
            scanner.position(),
            scanner.headerAt(scanner.position()).orElseThrow(),
            RecordBatch.PARTITION_LEADER_EPOCH_AT,
            Integer.BYTES,
            original -> original.partitionLeaderEpoch() == noted));
  }

  /** The same for a last batch whose leader epoch hasn't begun. */
  OptionalLong bitInLastEpoch(SegmentSummary before) throws IOException {
    RecordBatch last = scanner.headerAt(before.sizeBytes()).orElseThrow();
    int maxEpoch = bounds.laterEpoch() < 0 ? last.partitionLeaderEpoch() : bounds.laterEpoch();
    return onlyOf(bitsInEpoch(before, last, maxEpoch));
  }

  private static OptionalLong onlyOf(List<Long> bits) {
    return bits.size() == 1 ? OptionalLong.of(bits.get(0)) : OptionalLong.empty();
  }

  private List<Long> bitsByCrc(SegmentSummary valid, RecordBatch batch) throws IOException {
    int position = valid.sizeBytes();
    List<Long> bits = bitsInFraming(valid, batch);
    OptionalLong byCrc =
        scanner.fits(position, batch) ? scanner.flippedBit(position, batch) : OptionalLong.empty();
    if (byCrc.isPresent()) {
      long bit = byCrc.getAsLong();
      boolean isInHeader = bit < HEADER_BITS;
      boolean isMarker = batch.isControl() && batch.sizeInBytes() <= MAX_MARKER_BYTES;
      if ((isInHeader || isMarker)
          && continues(valid, isInHeader ? flipped(batch, (int) bit) : batch)) {
        bits.add(inFile(position, bit));
      }
    }
    return bits;
  }

  /** The CRC doesn't cover the length and the magic byte. */
  private List<Long> bitsInFraming(SegmentSummary valid, RecordBatch batch) throws IOException {
    boolean hasMagic = batch.magic() == RecordBatch.MAGIC;
    int from = hasMagic ? RecordBatch.LENGTH_AT : RecordBatch.MAGIC_AT;
    return explainingBits(
        valid.sizeBytes(),
        batch,
        from,
        hasMagic ? Integer.BYTES : Byte.BYTES,
        original -> continues(valid, original) && isIntact(valid.sizeBytes(), original));
  }

  /** Both ends have to fit: a misplaced batch often differs by one bit from the next offset. */
  private List<Long> bitsInBaseOffset(SegmentSummary valid, RecordBatch batch) throws IOException {
    if (bounds.mayHaveGaps()) {
      return List.of();
    }
    return explainingBits(
        valid.sizeBytes(),
        batch,
        RecordBatch.BASE_OFFSET_AT,
        Long.BYTES,
        original -> continues(valid, original) && isEndProven(valid.sizeBytes(), original));
  }

  /** The batch's leader epoch is too low, or the epoch of the batch before it is too high. */
  private List<Long> bitsInEpochs(
      SegmentSummary valid, RecordBatch batch, Optional<SegmentSummary> beforeLeap)
      throws IOException {
    int epoch = batch.partitionLeaderEpoch();
    Optional<RecordBatch> successor = successor(valid.sizeBytes(), batch);
    if (successor.isEmpty() && epoch >= 0) {
      return List.of(); // Nothing limits how high the epoch was.
    }
    int maxEpoch = successor.map(RecordBatch::partitionLeaderEpoch).orElse(Integer.MAX_VALUE);
    List<Long> bits = bitsInEpoch(valid, batch, maxEpoch);
    if (beforeLeap.isPresent() && bounds.continues(batch, valid.endOffset(), epoch)) {
      RecordBatch leaping = scanner.headerAt(beforeLeap.get().sizeBytes()).orElseThrow();
      bits.addAll(bitsInEpoch(beforeLeap.get(), leaping, epoch));
    }
    return bits;
  }

  private List<Long> bitsInEpoch(SegmentSummary before, RecordBatch batch, int maxEpoch)
      throws IOException {
    return explainingBits(
        before.sizeBytes(),
        batch,
        RecordBatch.PARTITION_LEADER_EPOCH_AT,
        Integer.BYTES,
        original ->
            continues(before, original)
                && original.partitionLeaderEpoch() <= maxEpoch
                && bounds.mayHaveEpoch().test(original.partitionLeaderEpoch()));
  }

  private interface HeaderCheck {
    boolean accepts(RecordBatch header) throws IOException;
  }

  /** Tries each bit of a header field. */
  private static List<Long> explainingBits(
      int position, RecordBatch batch, int fieldAt, int fieldBytes, HeaderCheck check)
      throws IOException {
    List<Long> bits = new ArrayList<>();
    for (int bit = fieldAt * Byte.SIZE; bit < (fieldAt + fieldBytes) * Byte.SIZE; bit++) {
      if (check.accepts(flipped(batch, bit))) {
        bits.add(inFile(position, bit));
      }
    }
    return bits;
  }

  private static RecordBatch flipped(RecordBatch header, int bit) {
    ByteBuf bytes = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(header.bytes()));
    HeaderCorrection.flip(bytes, bit);
    return new RecordBatch(bytes, 0);
  }

  private static long inFile(int position, long bitOfBatch) {
    return (long) position * Byte.SIZE + bitOfBatch;
  }

  private int lastEpoch(SegmentSummary valid) {
    return Math.max(bounds.minEpoch(), valid.lastEpoch());
  }

  private boolean continues(SegmentSummary before, RecordBatch batch) {
    return bounds.continues(batch, before.endOffset(), before.lastEpoch());
  }

  private boolean isIntact(int position, RecordBatch batch) throws IOException {
    return scanner.fits(position, batch) && scanner.crcMatches(position, batch);
  }

  /** Whether a sync has ended behind the batch, or a batch or a segment continues it. */
  private boolean isEndProven(int position, RecordBatch batch) throws IOException {
    return batch.nextOffset() == bounds.syncedOffset()
        || bounds.nextBaseOffset().equals(Optional.of(batch.nextOffset()))
        || successor(position, batch).isPresent();
  }

  private Optional<RecordBatch> successor(int position, RecordBatch batch) throws IOException {
    int end = position + batch.sizeInBytes();
    Optional<RecordBatch> next =
        scanner
            .headerAt(end)
            .filter(
                found -> bounds.continues(found, batch.nextOffset(), batch.partitionLeaderEpoch()));
    return next.isPresent() && isIntact(end, next.get()) ? next : Optional.empty();
  }
}
