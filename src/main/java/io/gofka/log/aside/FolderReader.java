package io.gofka.log.aside;

import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.log.aside.FolderPage.Cursor;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.CleanerCheckpoint;
import io.gofka.log.segment.BatchScanner;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads one page of a set-aside folder, without an index. After damage, it searches for the next
 * whole batch. Blocks on the disk.
 */
final class FolderReader {
  /** A page ends with the batch that reaches this size. */
  static final int PAGE_BYTES = 1 << 20;

  /** The next page continues a longer search. */
  private static final int SEARCH_BYTES = 4 << 20;

  /** Also how much is left out after a read error. */
  private static final int CHUNK_BYTES = 16 * 1024;

  /** Random bytes hardly ever give an offset this near, so few checksums are computed in vain. */
  private static final long MAX_OFFSET_JUMP = 1L << 40;

  private final Disk disk;
  private final SetAsideFolder folder;
  private final List<String> names;
  private final ByteBuf batches = Unpooled.buffer();
  private String name;
  private int position;
  private long offset;

  private FolderReader(Disk disk, SetAsideFolder folder, Cursor from) throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.names = disk.list(folder.name());
    this.name = from.file();
    this.position = from.position();
    this.offset = from.offset();
  }

  /**
   * @throws ApiException INVALID_REQUEST if the cursor is not in a file with records
   */
  static FolderPage read(Disk disk, SetAsideFolder folder, Cursor from) throws IOException {
    return new FolderReader(disk, folder, from).page();
  }

  private FolderPage page() throws IOException {
    if (name.isEmpty()) {
      Optional<String> first = nextFile();
      if (first.isEmpty()) {
        return endOfFile(gap());
      }
      name = first.get();
    }
    if (!names.contains(name) || !hasRecords(name) || position < 0) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "%s has no segment '%s' with the position %s"
              .formatted(folder.name(), ClientName.shown(name), position));
    }
    OptionalLong baseOffset = LogFiles.offset(name, LogFiles.SEGMENT);
    if (baseOffset.isEmpty()) {
      return endOfFile(
          Optional.of(name + " is left from a recovery or a compaction, and isn't read."));
    }
    offset = Math.max(offset, baseOffset.getAsLong());
    try (DiskFile file = disk.open(LogFiles.in(folder.name(), name))) {
      return pageOf(file, (int) Math.min(file.size(), Integer.MAX_VALUE));
    } catch (IOException failure) {
      return endOfFile(Optional.of("%s can't be read: %s.".formatted(name, failure)));
    }
  }

  private FolderPage pageOf(DiskFile file, int size) throws IOException {
    try {
      copyBatches(file, size);
      if (position < size && batches.readableBytes() < PAGE_BYTES) {
        return isBatch(file, position, size)
            ? outOfOrder()
            : skipTo(nextBatch(file, size), size, "are damaged");
      }
    } catch (IOException failure) {
      return skipTo(
          position + Math.min(CHUNK_BYTES, size - position), size, "can't be read: " + failure);
    }
    return position < size ? withinFile(Optional.empty()) : endOfFile(gap());
  }

  private void copyBatches(DiskFile file, int size) throws IOException {
    try (var scanner = new BatchScanner(file, position, size, offset, CHUNK_BYTES)) {
      // The checksum comes first, because a damaged length may be larger than the heap.
      while (batches.readableBytes() < PAGE_BYTES && scanner.next() && scanner.crcMatches()) {
        int length = scanner.nextPosition() - position;
        Optional<RecordBatch> loaded = scanner.whole();
        if (loaded.isPresent()) {
          batches.writeBytes(loaded.get().bytes(), loaded.get().start(), length);
        } else {
          append(file, position, length, batches);
        }
        position += length;
        offset = scanner.header().nextOffset();
      }
    }
  }

  private static void append(DiskFile file, int from, int length, ByteBuf target)
      throws IOException {
    target.ensureWritable(length);
    for (int done = 0; done < length; done += CHUNK_BYTES) {
      file.read(
          target.nioBuffer(target.writerIndex() + done, Math.min(CHUNK_BYTES, length - done)),
          (long) from + done);
    }
    target.writerIndex(target.writerIndex() + length);
  }

  /** The position of the next whole batch, or else the end of the search. */
  private int nextBatch(DiskFile file, int size) throws IOException {
    // The stated length comes before the search, because a record's value may look like a batch.
    try (var scanner = new BatchScanner(file, position, size, 0, CHUNK_BYTES)) {
      if (scanner.next()
          && (scanner.nextPosition() == size || isBatch(file, scanner.nextPosition(), size))) {
        return scanner.nextPosition();
      }
    }
    int end = position + Math.min(SEARCH_BYTES, size - position);
    ByteBuf chunk = Unpooled.buffer();
    for (int from = position; from < end; from += Math.min(CHUNK_BYTES, end - from)) {
      append(
          file, from, Math.min(CHUNK_BYTES + RecordBatch.HEADER_BYTES, size - from), chunk.clear());
      for (int at = 0; at + RecordBatch.HEADER_BYTES <= chunk.writerIndex(); at++) {
        if (mayFollow(new RecordBatch(chunk, at)) && isBatch(file, from + at, size)) {
          return from + at;
        }
      }
    }
    return end;
  }

  private boolean mayFollow(RecordBatch header) {
    return header.magic() == RecordBatch.MAGIC
        && header.baseOffset() >= offset
        && header.baseOffset() - offset < MAX_OFFSET_JUMP
        && header.recordsCount() >= 0
        && header.recordsCount() - 1 <= header.lastOffsetDelta();
  }

  private boolean isBatch(DiskFile file, int at, int size) throws IOException {
    long baseOffset = LogFiles.offset(name, LogFiles.SEGMENT).orElseThrow();
    try (var scanner = new BatchScanner(file, at, size, baseOffset, CHUNK_BYTES)) {
      return scanner.next() && scanner.crcMatches();
    }
  }

  /** No checksum covers offsets. The next page accepts the batch, since its records are whole. */
  private FolderPage outOfOrder() {
    offset = 0;
    return withinFile(
        Optional.of("The offsets at byte %s of %s are out of order.".formatted(position, name)));
  }

  private FolderPage skipTo(int next, int size, String what) {
    String damage =
        "From offset %s on, the bytes %s to %s of %s %s."
            .formatted(offset, position, next - 1, name, what);
    position = next;
    return next < size ? withinFile(Optional.of(damage)) : endOfFile(Optional.of(damage));
  }

  /** The offsets that are missing after the present file. */
  private Optional<String> gap() throws IOException {
    long from = Math.max(offset, folder.note().startOffset());
    Optional<String> next = nextFile();
    long end =
        next.isEmpty()
            ? folder.note().endOffset()
            : LogFiles.offset(next.get(), LogFiles.SEGMENT).orElse(from);
    return from >= end || mayBeCompacted()
        ? Optional.empty()
        : Optional.of("The offsets %s to %s are missing.".formatted(from, end - 1));
  }

  private boolean mayBeCompacted() throws IOException {
    // Only a folder that was a whole log says what was compacted.
    return !names.contains(LogFiles.PARTITION_METADATA)
        || LogFiles.offset(name, LogFiles.SEGMENT).orElse(0)
            < CleanerCheckpoint.read(disk, folder.name(), folder.note().partition())
                .gapsEndOffset();
  }

  private FolderPage withinFile(Optional<String> damage) {
    return new FolderPage(batches, damage, Optional.of(new Cursor(name, position, offset)));
  }

  private FolderPage endOfFile(Optional<String> damage) {
    return new FolderPage(batches, damage, nextFile().map(next -> new Cursor(next, 0, offset)));
  }

  private Optional<String> nextFile() {
    return names.stream().filter(it -> it.compareTo(name) > 0 && hasRecords(it)).findFirst();
  }

  /** A compacted segment counts once it has begun to replace its originals. */
  private boolean hasRecords(String file) {
    OptionalLong cleaned = LogFiles.offset(file, LogFiles.SEGMENT + LogFiles.CLEANED);
    return LogFiles.offset(file, LogFiles.SEGMENT).isPresent()
        || (file.contains(LogFiles.SEGMENT) && file.endsWith(LogFiles.DAMAGED))
        || (cleaned.isPresent()
            && names.contains(LogFiles.name(cleaned.getAsLong(), LogFiles.SWAP)));
  }
}
