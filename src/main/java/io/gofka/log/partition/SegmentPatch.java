package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.segment.HeaderHash;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentCheck;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Overwrites damaged batches with the very same batches from a good copy. For a segment whose
 * {@link SegmentRewrite} lacks a copy of other batches: their bytes may be the last copy, and may
 * become readable again, so the file has to stay.
 *
 * <p>Only damaged bytes are written, so after a crash the range is repaired or still damaged. The
 * log's owner creates the patch, and one worker at a time uses it.
 */
public final class SegmentPatch {
  private final Disk disk;
  private final SegmentCheck check;
  private final DiskFile file;
  private final boolean isCompacted;
  // Also by a gap that was given up, or by copying from a compacted log.
  private final boolean mayHaveChanged;
  private final long givenUpEndOffset;
  private final OptionalLong writtenMs;

  SegmentPatch(PartitionLog log, Disk disk, SegmentCheck check, DiskFile file) {
    this.disk = disk;
    this.check = check;
    this.file = file;
    this.isCompacted = log.config().compact() || log.compaction().firstDirtyOffset() > 0;
    this.mayHaveChanged = log.compaction().mayHaveChanged(check.segment());
    this.givenUpEndOffset = log.compaction().removals().givenUpEndOffset();
    this.writtenMs = check.segment().writtenMs();
  }

  /** Whether the copy has the very batches of a damaged range. */
  public boolean fits(OffsetRange damaged, Copy copy) throws IOException {
    return spanFor(damaged, copy).isPresent();
  }

  /**
   * Writes a copy that {@link #fits}.
   *
   * @return whether the range is intact and durable now. It may have been intact before: a crash
   *     can come between a patch and its note in {@link LogDamage}.
   */
  public boolean write(OffsetRange damaged, Copy copy) throws IOException {
    Optional<Span> span = spanFor(damaged, copy);
    Segment segment = check.segment();
    if (span.isPresent()) {
      ByteBuf batches = copy.batches();
      file.write(batches, batches.readerIndex(), batches.readableBytes(), span.get().from());
      writtenMs.ifPresent(timestampMs -> disk.noteWritten(segment.path(), timestampMs));
    } else if (!isIntact(file, damaged)) {
      return false;
    }
    file.sync();
    try (DiskFile onDisk = segment.openUncached()) {
      return isIntact(onDisk, damaged);
    }
  }

  private Optional<Span> spanFor(OffsetRange damaged, Copy copy) throws IOException {
    return spans(file, damaged).stream()
        .filter(span -> !span.isIntact() && span.offsets().equals(damaged) && isSame(span, copy))
        .findFirst();
  }

  private boolean isIntact(DiskFile from, OffsetRange offsets) throws IOException {
    return spans(from, offsets).stream()
        .filter(Span::isIntact)
        .map(Span::offsets)
        .anyMatch(it -> it.contains(offsets.startOffset()) && it.contains(offsets.endOffset() - 1));
  }

  private List<Span> spans(DiskFile from, OffsetRange offsets) throws IOException {
    return check.run(from, offsets, CopyBatches.MAX_BYTES);
  }

  /**
   * The index proves the headers. In a compacted log it can't prove the records, since compaction
   * may leave different records of equal size. Neither can it prove a marker where records were
   * given up: another producer's marker may have been restored at its offset. But of each damaged
   * batch, either the CRC or the rest is usually intact.
   */
  boolean isSame(Span span, Copy copy) {
    int length = span.to() - span.from();
    List<RecordBatch> batches = copy.verifiedBatches().orElse(List.of());
    int hash = span.hashBefore();
    for (RecordBatch batch : batches) {
      hash = HeaderHash.next(hash, batch);
    }
    if (batches.isEmpty()
        || copy.endOffset() != span.offsets().endOffset()
        || copy.batches().readableBytes() != length
        || hash != span.hashAfter()) {
      return false;
    }
    if (!isCompacted
        && !(mayHaveChanged && batches.stream().anyMatch(SegmentPatch::isThinned))
        && !mayHaveOtherMarkers(copy, batches)) {
      return true;
    }
    ByteBuf damaged;
    try {
      damaged = LogSlice.read(file, span.from(), length, PooledByteBufAllocator.DEFAULT);
    } catch (IOException unreadable) {
      return false;
    }
    try {
      int start = copy.batches().readerIndex();
      return batches.stream().allMatch(batch -> matches(batch, damaged, batch.start() - start));
    } finally {
      damaged.release();
    }
  }

  private boolean mayHaveOtherMarkers(Copy copy, List<RecordBatch> batches) {
    long endOffset = Math.max(givenUpEndOffset, copy.source().givenUpEndOffset());
    return batches.stream().anyMatch(batch -> batch.isControl() && batch.baseOffset() < endOffset);
  }

  private static boolean isThinned(RecordBatch batch) {
    return batch.recordsCount() > 0
        && batch.recordsCount() < batch.nextOffset() - batch.baseOffset();
  }

  private static boolean matches(RecordBatch good, ByteBuf damaged, int position) {
    int covered = good.sizeInBytes() - RecordBatch.ATTRIBUTES_AT;
    return new RecordBatch(damaged, position).crc() == good.crc()
        || damaged
            .slice(position + RecordBatch.ATTRIBUTES_AT, covered)
            .equals(good.bytes().slice(good.start() + RecordBatch.ATTRIBUTES_AT, covered));
  }
}
