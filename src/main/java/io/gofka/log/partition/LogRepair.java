package io.gofka.log.partition;

import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.SegmentSyncs;
import io.gofka.log.segment.SegmentTail;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Makes the files of a log match its state in memory after a failed write or sync, and makes them
 * durable. Can be run again after a failure of its own.
 *
 * <p>A failed write may have left bytes after the committed end: they are truncated. After a failed
 * sync, data that was not durable may be missing in the page cache, or be there but never reach the
 * disk, because the kernel considers it written. So it is read, verified by its CRC and the hash of
 * its headers, written again to the same position, and synced. A crash at any step leaves either
 * the same bytes or a state that recovery expects after a crash.
 */
public final class LogRepair implements DiskTask {
  /**
   * A file created and removed so that the sync of the folder has something to write, and so shows
   * whether it works.
   */
  private static final String TRIAL = "repair" + LogFiles.TEMPORARY;

  private final Disk disk;
  private final String folder;
  private final List<Tail> tails;
  private final boolean rewrite;
  private final Runnable done;
  private boolean released;

  /**
   * The part of a segment that may not be durable.
   *
   * @param held its file, if that was open; otherwise it is opened or created only after everything
   *     before it is durable
   * @param active nothing may remain after its end
   * @param writtenMs see {@link Segment#writtenMs}
   */
  private record Tail(
      Segment segment,
      Optional<DiskFile> held,
      SegmentTail part,
      boolean active,
      OptionalLong writtenMs) {
    DiskFile file() throws IOException {
      return held.isPresent() ? held.get().retain() : segment.openAnother();
    }
  }

  /**
   * Keeps open files open until it is done or discarded.
   *
   * @param unflushed the segments that may not be completely durable, the active one last
   * @param flushedOffset everything below is durable
   * @param rewrite whether a sync has failed
   */
  LogRepair(
      Disk disk,
      String folder,
      List<Segment> unflushed,
      long flushedOffset,
      boolean rewrite,
      Runnable done)
      throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.rewrite = rewrite;
    this.done = done;
    this.tails = new ArrayList<>(unflushed.size());
    try {
      for (int i = 0; i < unflushed.size(); i++) {
        Segment segment = unflushed.get(i);
        SegmentTail part = SegmentTail.of(segment, flushedOffset);
        Optional<DiskFile> held =
            segment.isOpen() ? Optional.of(segment.file().retain()) : Optional.empty();
        tails.add(new Tail(segment, held, part, i == unflushed.size() - 1, segment.writtenMs()));
      }
    } catch (IOException failure) {
      release();
      throw failure;
    }
  }

  @Override
  public void run() throws IOException {
    for (Tail tail : tails) {
      DiskFile file = tail.file();
      try {
        repair(tail, file);
      } finally {
        file.release();
      }
    }
    PartitionMetadata.sync(disk, folder);
    String trial = LogFiles.in(folder, TRIAL);
    disk.write(trial, new byte[1]);
    disk.delete(trial);
    disk.syncFolder(folder);
    disk.syncFolder(Disk.ROOT);
  }

  private void repair(Tail tail, DiskFile file) throws IOException {
    int end = tail.part().to();
    long size = file.size();
    if (size < end) {
      throw new LogCorruptException(tail.segment().path() + " has " + size + " bytes, not " + end);
    }
    if (tail.active() && size > end) {
      file.truncate(end);
    }
    SegmentSyncs syncs = tail.segment().syncs();
    if (rewrite || syncs.hasFailed()) {
      syncs.rewrite(tail.part(), file, tail.segment().path());
    }
    tail.writtenMs().ifPresent(writtenMs -> disk.noteWritten(tail.segment().path(), writtenMs));
    syncs.sync(file);
  }

  @Override
  public void done() {
    release();
    done.run();
  }

  @Override
  public void discard() {
    release();
  }

  private void release() {
    if (!released) {
      released = true;
      tails.forEach(tail -> tail.held().ifPresent(DiskFile::release));
    }
  }
}
