package io.gofka.log.aside;

import io.gofka.log.aside.FolderPage.Cursor;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.CleanerCheckpoint;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.segment.IndexFile;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads batches for a repair from a log that is set aside. Blocks on the disk.
 *
 * <p>Only the CRCs are checked here. A copy from a log without gaps has consecutive offsets and one
 * leader epoch, so the asking replica can prove its headers. Any other copy names no epoch, and is
 * taken only if it matches the asking replica's index.
 */
public final class FolderCopy {
  private final Disk disk;
  private final SetAsideFolder folder;
  private final CopyBatches request;

  private FolderCopy(Disk disk, SetAsideFolder folder, CopyBatches request) {
    this.disk = disk;
    this.folder = folder;
    this.request = request;
  }

  /** The copy from the newest folder that has one. */
  public static Optional<Copy> find(List<Disk> logDirectories, CopyBatches request) {
    List<FolderCopy> candidates = new ArrayList<>();
    for (Disk disk : logDirectories) {
      try {
        SetAsideFolder.list(disk, request.partition())
            .forEach(folder -> candidates.add(new FolderCopy(disk, folder, request)));
      } catch (IOException unreadable) {
        // Another directory may have the batches.
      }
    }
    return candidates.stream()
        .sorted(Comparator.comparingLong(each -> -each.folder.note().timestampMs()))
        .flatMap(each -> each.tryRead().stream())
        .findFirst();
  }

  private Optional<Copy> tryRead() {
    try {
      List<String> names = disk.list(folder.name());
      Optional<Long> baseOffset =
          names.stream()
              .flatMap(name -> LogFiles.offset(name, LogFiles.SEGMENT).stream().boxed())
              .filter(offset -> offset <= request.startOffset())
              .max(Long::compare);
      // The end of a log is set aside because the leader has other records there.
      return baseOffset.isPresent() && names.contains(LogFiles.PARTITION_METADATA)
          ? copyOf(batches(baseOffset.get()), baseOffset.get())
          : Optional.empty();
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /** The segment's batches within the request that have the right CRC. */
  private List<RecordBatch> batches(long baseOffset) throws IOException {
    String name = LogFiles.name(baseOffset, LogFiles.SEGMENT);
    List<RecordBatch> found = new ArrayList<>();
    long foundBytes = 0;
    var cursor = Optional.of(new Cursor(name, startPosition(baseOffset), baseOffset));
    while (cursor.isPresent() && foundBytes < CopyBatches.USUAL_BYTES) {
      FolderPage page = FolderReader.read(disk, folder, cursor.get());
      for (int at = 0; at < page.batches().writerIndex(); ) {
        var batch = new RecordBatch(page.batches(), at);
        at += batch.sizeInBytes();
        if (batch.baseOffset() >= request.startOffset()
            && batch.nextOffset() <= request.endOffset()
            && foundBytes + batch.sizeInBytes() <= CopyBatches.MAX_BYTES) {
          found.add(batch);
          foundBytes += batch.sizeInBytes();
        }
      }
      cursor =
          page.next()
              .filter(next -> next.file().equals(name) && next.offset() < request.endOffset());
    }
    return found;
  }

  private int startPosition(long baseOffset) throws IOException {
    return DerivedFiles.read(
            disk, LogFiles.index(folder.name(), baseOffset), LogFiles.MAX_SIDE_FILE_BYTES)
        .flatMap(file -> IndexFile.decode(file, request.partition(), baseOffset))
        .map(indexed -> indexed.index().positionForOffset(request.startOffset() - baseOffset))
        .orElse(0);
  }

  private Optional<Copy> copyOf(List<RecordBatch> batches, long baseOffset) throws IOException {
    if (batches.isEmpty()) {
      return Optional.empty();
    }
    if (request.emptiesAborted()
        || CleanerCheckpoint.read(disk, folder.name(), request.partition()).gapsEndOffset()
            > baseOffset) {
      return Optional.of(copyOf(batches, request.endOffset(), LeaderEpochs.NONE));
    }
    int epoch = batches.get(0).partitionLeaderEpoch();
    long offset = request.startOffset();
    int count = 0;
    while (count < batches.size()
        && batches.get(count).baseOffset() == offset
        && batches.get(count).partitionLeaderEpoch() == epoch) {
      offset = batches.get(count++).nextOffset();
    }
    return count == 0
        ? Optional.empty()
        : Optional.of(copyOf(batches.subList(0, count), offset, epoch));
  }

  private Copy copyOf(List<RecordBatch> batches, long endOffset, int leaderEpoch) {
    ByteBuf bytes = Unpooled.buffer();
    batches.forEach(batch -> bytes.writeBytes(batch.bytes(), batch.start(), batch.sizeInBytes()));
    return new Copy(request.startOffset(), endOffset, bytes, leaderEpoch, Source.UNCOMPACTED);
  }
}
