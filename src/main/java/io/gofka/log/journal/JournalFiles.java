package io.gofka.log.journal;

import static io.gofka.log.journal.JournalFormat.FILES;
import static io.gofka.log.journal.JournalFormat.PAGE_BYTES;

import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Arrays;

/** Writes the two files of a journal. All methods block; one worker at a time. */
final class JournalFiles {
  /** A file grows by up to so many zeros, since each growth takes a commit of the file system. */
  private static final int MAX_GROWTH_BYTES = 1 << 20;

  /** A file takes at most this share of the free space. */
  private static final int SHARE_OF_SPACE = 32;

  /** Otherwise the block that ends a checkpoint would fill the file, and begin the next. */
  private static final int MIN_BYTES = 4 * PAGE_BYTES;

  private final Disk disk;
  private final DiskFile[] open = new DiskFile[FILES];
  private final int[] sizes = new int[FILES];
  private final int limitBytes;
  private int growthBytes;
  private boolean areNew;
  private long salt;
  private volatile long sizeBytes;

  JournalFiles(Disk disk, int limitBytes) {
    this.disk = disk;
    this.limitBytes = limitBytes;
  }

  /**
   * After a crash in between, the files have different salts, and count as empty.
   *
   * @throws IOException also if the new files have no room to grow
   */
  void create(long newSalt) throws IOException {
    if (!areNew) {
      replace(newSalt);
      areNew = true;
    }
    if (disk.refusesWrites(MAX_GROWTH_BYTES)) {
      throw new IOException("the disk is full or read-only");
    }
  }

  private void replace(long newSalt) throws IOException {
    close();
    salt = newSalt;
    for (int file = 0; file < FILES; file++) {
      disk.replace(JournalFormat.name(file), JournalFormat.header(salt));
      resized(file, PAGE_BYTES);
    }
    disk.open(LogFiles.JOURNAL_IN_USE).release();
    disk.syncFolder(Disk.ROOT);
  }

  /** Fits the files to the free space, and returns the size from which a file is full. */
  int chooseMaxBytes() {
    int bytes = limitBytes;
    while (bytes > MIN_BYTES && disk.refusesWrites((long) bytes * SHARE_OF_SPACE)) {
      bytes /= 2;
    }
    growthBytes = Math.min(MAX_GROWTH_BYTES, JournalFormat.padded(bytes / 8));
    return bytes;
  }

  /** Makes the block durable. */
  void write(ByteBuf block, JournalRules.Place place) throws IOException {
    areNew = false;
    JournalFormat.seal(block, salt, place.sequence(), place.firstNeeded());
    DiskFile file = opened(place.file());
    file.write(block, 0, block.writerIndex(), place.position());
    int end = place.position() + block.writerIndex();
    if (end > sizes[place.file()]) {
      file.write(Unpooled.wrappedBuffer(new byte[growthBytes]), 0, growthBytes, end);
      resized(place.file(), end + growthBytes);
    }
    file.sync();
  }

  void cut(int file, int sizeBytes) throws IOException {
    opened(file).truncate(sizeBytes);
    resized(file, sizeBytes);
  }

  private void resized(int file, int bytes) {
    sizes[file] = bytes;
    sizeBytes = Arrays.stream(sizes).asLongStream().sum();
  }

  /** Of both files, or 0 before they are created. For any thread, without blocking. */
  long sizeBytes() {
    return sizeBytes;
  }

  private DiskFile opened(int file) throws IOException {
    if (open[file] == null) {
      open[file] = disk.openToWrite(JournalFormat.name(file));
      open[file].syncOnlyData();
    }
    return open[file];
  }

  void close() {
    for (int file = 0; file < FILES; file++) {
      if (open[file] != null) {
        open[file].release();
        open[file] = null;
      }
    }
  }

  /** After a crash in between, the files have different salts, or only the first one is left. */
  void delete() throws IOException {
    disk.delete(LogFiles.JOURNAL_IN_USE);
    disk.syncFolder(Disk.ROOT);
    if (sizes[0] > 0) {
      try (DiskFile first = disk.openToWrite(JournalFormat.name(0))) {
        first.write(Unpooled.wrappedBuffer(JournalFormat.header(salt + 1)), 0, PAGE_BYTES, 0);
        first.sync();
      }
    }
    for (int file = FILES - 1; file >= 0; file--) {
      disk.delete(JournalFormat.name(file));
      disk.syncFolder(Disk.ROOT);
    }
  }
}
