package io.gofka.log.shard.opening;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.partition.DamagedPlace;
import io.gofka.log.segment.DamagedFile;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Lays other replicas' batches over a {@link DamagedPlace}, and writes them once they are proven to
 * be the lost batches. For one worker at a time.
 *
 * <p>The proof is a later batch that the file has at the very position where the copies put it: two
 * logs with the same offset in the same leader epoch are equal up to there (KIP-101). So nothing
 * here searches for the end of the damage, and a value that looks like a batch misleads nobody.
 *
 * <p>No later batch exists if the damage reaches the log's end. The copies must then fill the file
 * exactly, and share the log's history: each copy begins in the same leader epoch, or with a header
 * that the file has. They must also come from replicas that had all committed records, unless no
 * later leader can have written other batches there.
 */
final class UnopenedPatch {
  private static final int MAX_BYTES = 32 << 20;

  /** Offset, length, leader epoch and CRC. */
  private static final int IDENTITY_BYTES = RecordBatch.ATTRIBUTES_AT;

  /** What {@link #add} has made of a copy. */
  enum Progress {
    /** The copy has no batch that continues the patch. */
    NONE,
    NEEDS_MORE,
    WRITTEN,
    /** The batches so far are not those of this log. */
    UNFITTING
  }

  private final Disk disk;
  private final DamagedPlace place;
  private final OptionalInt lastLeadersEpoch;
  // From the first batch that the file lacks.
  private final ByteBuf lacking = Unpooled.buffer();
  private int position;
  private long nextOffset;
  private int lastEpoch;
  // Whether the file has the header of the last batch.
  private boolean isProven = true;
  private boolean mayEndLog = true;

  UnopenedPatch(Disk disk, DamagedPlace place, OptionalInt lastLeadersEpoch) {
    this.disk = disk;
    this.place = place;
    this.lastLeadersEpoch = lastLeadersEpoch;
    this.position = place.cut().position();
    this.nextOffset = place.cut().offset();
    this.lastEpoch = place.lastEpoch();
  }

  /** Where the next copy has to begin. */
  long nextOffset() {
    return nextOffset;
  }

  /**
   * @param hadAllRecords whether the copy's replica had all committed records
   */
  Progress add(Copy copy, boolean hadAllRecords) throws IOException {
    List<RecordBatch> batches =
        copy.verifiedBatches().orElse(List.of()).stream()
            .filter(batch -> batch.baseOffset() >= nextOffset)
            .toList();
    // Two copies are from the same history if they meet within a leader epoch.
    if (batches.isEmpty() || !(isProven || batches.get(0).partitionLeaderEpoch() == lastEpoch)) {
      return Progress.NONE;
    }
    Progress progress = Progress.NONE;
    try (DiskFile opened = disk.open(place.path())) {
      var file = new DamagedFile(opened);
      for (RecordBatch batch : batches) {
        if (!continues(batch)) {
          break;
        }
        boolean isSameEpoch = batch.partitionLeaderEpoch() == lastEpoch;
        boolean mayHaveDiverged = batch == batches.get(0) && nextOffset > 0 && !isSameEpoch;
        boolean isOfLastLeader = isSameEpoch && lastLeadersEpoch.equals(OptionalInt.of(lastEpoch));
        progress = add(batch, isOfLastLeader || (hadAllRecords && !mayHaveDiverged), file);
        if (progress != Progress.NEEDS_MORE) {
          break;
        }
      }
    }
    return progress;
  }

  /** Compaction may leave different records of equal size, so only untouched batches count. */
  private boolean continues(RecordBatch batch) {
    return batch.baseOffset() == nextOffset
        && batch.partitionLeaderEpoch() >= lastEpoch
        && batch.recordsCount() == batch.lastOffsetDelta() + 1;
  }

  /**
   * @param isTrusted whether the batch needs no proof at the log's end
   */
  private Progress add(RecordBatch batch, boolean isTrusted, DamagedFile file) throws IOException {
    ByteBuf bytes = batch.bytes().slice(batch.start(), batch.sizeInBytes());
    ByteBuf identity = bytes.slice(0, IDENTITY_BYTES);
    if (position == file.size()) {
      return writeIf(beginsNextSegment(identity), file);
    }
    boolean hasHeader = file.has(identity, position);
    if (batch.sizeInBytes() > file.size() - position) {
      return writeIf(hasHeader, file); // The log ends with an unfinished write.
    }
    boolean hasBatch = hasHeader && file.has(bytes, position);
    if (hasBatch && lacking.isReadable()) {
      return writeIf(true, file);
    }
    if (!hasBatch) {
      lacking.writeBytes(bytes, 0, batch.sizeInBytes());
    }
    mayEndLog = hasHeader || (mayEndLog && isTrusted);
    isProven = hasHeader;
    position += batch.sizeInBytes();
    nextOffset = batch.nextOffset();
    lastEpoch = batch.partitionLeaderEpoch();
    if (position == file.size() && (isProven || nextSegment().isEmpty())) {
      return writeIf(isProven || (mayEndLog && !coversIntactBatch(file)), file);
    }
    return position - place.cut().position() > MAX_BYTES ? Progress.UNFITTING : Progress.NEEDS_MORE;
  }

  /**
   * Such a batch is from another history, unless only its offset differs from the patch, which no
   * CRC protects. The first batch may only have a false leader epoch.
   */
  private boolean coversIntactBatch(DamagedFile file) throws IOException {
    int start = position - lacking.readableBytes();
    Predicate<RecordBatch> isLater = header -> header.baseOffset() > place.cut().offset();
    for (int at = file.find(start + 1, isLater);
        at < file.size();
        at = file.find(at + 1, isLater)) {
      int afterOffset = at + RecordBatch.LENGTH_AT;
      ByteBuf patched = lacking.slice(afterOffset - start, IDENTITY_BYTES - RecordBatch.LENGTH_AT);
      if (!file.has(patched, afterOffset)) {
        return true;
      }
    }
    return false;
  }

  /** The base offset of the next segment that has bytes. */
  private OptionalLong nextSegment() throws IOException {
    for (String name : disk.list(place.folder())) {
      OptionalLong baseOffset = LogFiles.offset(name, LogFiles.SEGMENT);
      if (baseOffset.orElse(-1) > place.cut().baseOffset()
          && disk.size(LogFiles.in(place.folder(), name)) > 0) {
        return baseOffset;
      }
    }
    return OptionalLong.empty();
  }

  private boolean beginsNextSegment(ByteBuf identity) throws IOException {
    if (!nextSegment().equals(OptionalLong.of(nextOffset))) {
      return false;
    }
    try (DiskFile next = disk.open(LogFiles.segment(place.folder(), nextOffset))) {
      return new DamagedFile(next).has(identity, 0);
    }
  }

  private Progress writeIf(boolean fits, DamagedFile file) throws IOException {
    if (!fits || !lacking.isReadable()) {
      return Progress.UNFITTING;
    }
    file.overwrite(lacking, position - lacking.readableBytes());
    return Progress.WRITTEN;
  }
}
