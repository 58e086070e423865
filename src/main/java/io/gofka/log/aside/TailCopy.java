package io.gofka.log.aside;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogCut;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.segment.DamagedFile;
import io.gofka.log.segment.LogSlice;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;

/**
 * Copies the end of a log into a {@link SetAsideFolder}, byte for byte. For a worker, while the log
 * doesn't change. An unfinished copy is named like a deleted folder, so a start removes it.
 */
public final class TailCopy {
  /** The disk tasks of other partitions run between two steps. */
  private static final int STEP_BYTES = 8 << 20;

  private static final int WRITE_BYTES = 1 << 20;

  private final Disk disk;
  private final LogCut cut;
  private final SetAsideNote note;
  private final String folder;
  private final String unfinished;
  private final String name;
  private final Deque<Part> parts = new ArrayDeque<>();
  private int copiedBytes;

  private record Part(String source, int position, int length, String target) {}

  public TailCopy(Disk disk, LogCut cut, SetAsideNote note, UUID unique) {
    this.disk = disk;
    this.cut = cut;
    this.note = note;
    this.folder = LogDirectory.folderOf(note.partition());
    this.unfinished = LogDirectory.deleted(folder, unique);
    this.name = note.reason().kind().nameFor(folder, unique);
  }

  public String name() {
    return name;
  }

  /** The folder to delete if the copy is given up. */
  public String unfinished() {
    return unfinished;
  }

  /** How far the copy has come. */
  public enum Progress {
    UNFINISHED,
    /** The disk has no room for the rest. Other writes may have taken the room since the start. */
    NO_ROOM,
    /** The folder is complete and durable. */
    COMPLETE
  }

  public Progress begin() throws IOException {
    for (String file : disk.list(folder)) {
      long baseOffset = LogFiles.offset(file, LogFiles.SEGMENT).orElse(-1);
      if (baseOffset == cut.baseOffset()) {
        add(file, cut.position(), cut.offset());
      } else if (baseOffset > cut.baseOffset()) {
        add(file, 0, baseOffset);
      }
    }
    if (lacksRoom()) {
      return Progress.NO_ROOM;
    }
    disk.createFolder(unfinished);
    return Progress.UNFINISHED;
  }

  private boolean lacksRoom() {
    long restBytes = parts.stream().mapToLong(Part::length).sum() - copiedBytes;
    return disk.refusesWrites(WRITE_BYTES + restBytes);
  }

  private void add(String file, int position, long baseOffset) throws IOException {
    String source = LogFiles.in(folder, file);
    int length = Math.toIntExact(disk.size(source) - position);
    if (length > 0) {
      parts.add(new Part(source, position, length, LogFiles.segment(unfinished, baseOffset)));
    }
  }

  public Progress step() throws IOException {
    if (lacksRoom()) {
      return Progress.NO_ROOM;
    }
    if (!parts.isEmpty()) {
      copySome(parts.element());
    }
    if (!parts.isEmpty()) {
      return Progress.UNFINISHED;
    }
    // This also syncs the names of the segments.
    disk.replace(LogFiles.in(unfinished, SetAsideNote.FILE), note.encode());
    disk.rename(unfinished, name);
    disk.syncFolder(Disk.ROOT);
    return Progress.COMPLETE;
  }

  private void copySome(Part part) throws IOException {
    int end = copiedBytes + Math.min(STEP_BYTES, part.length() - copiedBytes);
    try (DiskFile from = disk.open(part.source());
        DiskFile to = disk.open(part.target())) {
      while (copiedBytes < end) {
        int length = Math.min(WRITE_BYTES, end - copiedBytes);
        ByteBuf bytes = read(from, part.position() + copiedBytes, length);
        try {
          to.write(bytes, 0, length, copiedBytes);
        } finally {
          bytes.release();
        }
        copiedBytes += length;
      }
      to.sync();
    }
    if (copiedBytes == part.length()) {
      parts.remove();
      copiedBytes = 0;
    }
  }

  /**
   * Bad sectors among uncommitted records become zeros. A failure would set the whole log aside,
   * which may have the last good copy of committed records.
   */
  private ByteBuf read(DiskFile file, int position, int length) throws IOException {
    try {
      return LogSlice.read(file, position, length, PooledByteBufAllocator.DEFAULT);
    } catch (UnreadableException badSector) {
      if (note.reason() != SetAsideReason.DIVERGED) {
        throw badSector;
      }
      return new DamagedFile(file).read(position, length);
    }
  }
}
