package io.gofka.log.partition;

import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes segments: renames them, so that a crash doesn't bring them back, and removes the files
 * after {@code file.delete.delay.ms}.
 */
final class SegmentDeletion implements DiskTask {
  private final Disk disk;
  private final String folder;
  private final List<Long> baseOffsets;
  private final long removalDelayMs;
  private final Optional<DiskTask> storeLogStart;
  private final Runnable renamed;
  private final Consumer<DiskTask> next;
  private boolean diskIsFull;

  /**
   * @param storeLogStart stores the new log start, if that has to wait until the deletion has freed
   *     space; until then, the file name of the last deleted segment shows that the records are
   *     deleted, not lost
   * @param renamed called on the owner's thread when the segments can no longer be opened by name
   * @param next receives the tasks that remove the files
   */
  SegmentDeletion(
      Disk disk,
      String folder,
      List<Long> baseOffsets,
      long removalDelayMs,
      Optional<DiskTask> storeLogStart,
      Runnable renamed,
      Consumer<DiskTask> next) {
    this.disk = disk;
    this.folder = folder;
    this.baseOffsets = List.copyOf(baseOffsets);
    this.removalDelayMs = removalDelayMs;
    this.storeLogStart = storeLogStart;
    this.renamed = renamed;
    this.next = next;
  }

  @Override
  public void run() throws IOException {
    // Before anything is renamed, the name of the last segment must be durable: that segment shows
    // where the log ends.
    disk.syncFolder(folder);
    List<String> names = disk.list(folder);
    for (long baseOffset : baseOffsets) {
      // The index goes first: remaining segments must never be checked against the index of a
      // deleted one.
      disk.delete(LogFiles.index(folder, baseOffset));
      if (names.contains(LogFiles.name(baseOffset, LogFiles.SEGMENT))) {
        String segment = LogFiles.segment(folder, baseOffset);
        disk.rename(segment, deleted(baseOffset));
      }
      if (storeLogStart.isPresent()) {
        disk.syncFolder(folder); // One at a time: no crash may leave a hole.
      }
    }
    diskIsFull = disk.isFull();
  }

  @Override
  public void done() {
    renamed.run();
    next.accept(new Removal());
  }

  private String deleted(long baseOffset) {
    return LogFiles.segment(folder, baseOffset) + LogFiles.DELETED;
  }

  /**
   * Not part of the removal, which has no order: that may still be running when the log has been
   * replaced or deleted, and would store a start over another log's.
   */
  private final class Storing implements DiskTask {
    private final DiskTask store;

    Storing(DiskTask store) {
      this.store = store;
    }

    @Override
    public void run() throws IOException {
      store.run();
      disk.delete(deleted(baseOffsets.get(baseOffsets.size() - 1)));
    }

    @Override
    public void done() {
      store.done();
    }
  }

  private final class Removal implements DiskTask {
    @Override
    public void run() throws IOException {
      List<String> files = new ArrayList<>();
      baseOffsets.forEach(baseOffset -> files.add(deleted(baseOffset)));
      if (storeLogStart.isPresent()) {
        String last = files.remove(files.size() - 1);
        for (String file : files) {
          disk.delete(file);
        }
        DiskFile sign = disk.open(last);
        try {
          sign.truncate(0);
        } finally {
          sign.release();
        }
        return;
      }
      for (String file : files) {
        disk.delete(file);
      }
    }

    @Override
    public void done() {
      storeLogStart.map(Storing::new).ifPresent(next);
    }

    @Override
    public long delayMs() {
      return diskIsFull
          ? 1
          // Greater than 0, so that it is run separately from the tasks that appends wait for.
          : Math.max(1, removalDelayMs);
    }
  }
}
