package io.gofka.log.partition;

import io.gofka.log.disk.DiskTask;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.TailRewrite;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Syncs segments, and their folder if they are new, and then runs the tasks that depend on it. Two
 * of them may run at the same time.
 */
final class SegmentSync implements DiskTask {
  private final Disk disk;
  private final String folder;
  private final Optional<TailRewrite> first;
  private final List<Segment> segments;
  private final List<DiskFile> files;
  private final List<Segment> lenders = new ArrayList<>(1);
  private final List<Unopened> toOpen = new ArrayList<>(0);
  private final boolean newName;
  private final List<DiskTask> afterSync;
  private final Runnable done;
  private boolean held = true;

  /** A segment whose file is opened only for the sync. */
  private record Unopened(Segment segment, int sizeBytes) {}

  /**
   * Syncs what is written to {@code segments}; keeps them open until it has run.
   *
   * @param first data that has to be written again before a sync counts
   */
  SegmentSync(
      Disk disk,
      String folder,
      Optional<TailRewrite> first,
      List<Segment> segments,
      List<DiskTask> afterSync,
      Runnable done)
      throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.first = first;
    this.segments = List.copyOf(segments);
    this.files = new ArrayList<>(segments.size());
    this.afterSync = List.copyOf(afterSync);
    this.done = done;
    for (Segment segment : segments) {
      // Only a limited number of waiting tasks may keep files open: the others are opened one at a
      // time.
      if (segment.isOpen() && segment.lend()) {
        files.add(segment.file().retain());
        lenders.add(segment);
      } else {
        toOpen.add(new Unopened(segment, segment.sizeBytes()));
      }
    }
    this.newName = this.segments.stream().anyMatch(segment -> !segment.isNameSynced());
  }

  @Override
  public void run() throws IOException {
    try {
      if (first.isPresent()) {
        first.get().run();
      }
      for (int i = 0; i < files.size(); i++) {
        lenders.get(i).syncs().sync(files.get(i));
      }
      for (Unopened segment : toOpen) {
        sync(segment);
      }
      if (newName) {
        syncNames();
      }
      for (DiskTask task : afterSync) {
        task.run();
      }
    } finally {
      discard();
    }
  }

  /** After a failed sync, repeating it proves nothing: {@link LogRepair} is needed. */
  @Override
  public boolean isRepeatable() {
    return false;
  }

  @Override
  public void discard() {
    if (held) {
      held = false;
      files.forEach(DiskFile::release);
      lenders.forEach(Segment::giveBack);
    }
  }

  private static void sync(Unopened unopened) throws IOException {
    if (!unopened.segment().reaches(unopened.sizeBytes())) {
      return;
    }
    DiskFile file = unopened.segment().openAnother();
    try {
      unopened.segment().syncs().sync(file);
    } finally {
      file.release();
    }
  }

  /**
   * The records also need durable directory entries, and the file that names the partition of the
   * folder.
   */
  private void syncNames() throws IOException {
    PartitionMetadata.sync(disk, folder);
    disk.syncFolder(folder);
    disk.syncFolder(Disk.ROOT);
  }

  @Override
  public void done() {
    segments.forEach(Segment::nameSynced);
    afterSync.forEach(DiskTask::done);
    done.run();
  }
}
