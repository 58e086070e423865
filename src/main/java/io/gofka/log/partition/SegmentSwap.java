package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Replaces segments by the one that compaction has made of them, so that a crash or power failure
 * at any moment leaves either all old segments or the new one:
 *
 * <ol>
 *   <li>The new segment and its index are durable as {@code *.log.cleaned} and {@code
 *       *.gidx.cleaned}. Without the next step, the next start removes them.
 *   <li>{@code <base offset>.swap}, which lists the old segments, is written atomically and
 *       durably. From now on the replacement is final: a start that finds this file completes the
 *       remaining steps.
 *   <li>The indexes of the old segments are removed, and the segments renamed to {@code
 *       *.log.replaced.deleted}; then the new index and the new segment get their final names.
 *   <li>The names are made durable, and the {@code .swap} file is removed.
 * </ol>
 *
 * <p>While {@code *.log.cleaned} exists, the third step can be repeated from its beginning; when it
 * doesn't, the new segment has its final name. Readers keep the old segments open.
 *
 * <p>After a failure before the second step is complete, the replacement is given up: on a full
 * disk, the old segments may have to be deleted to free space.
 */
final class SegmentSwap implements DiskTask {
  private static final int MAX_BYTES = 64 * 1024;

  private final Disk disk;
  private final String folder;
  private final TopicIdPartition partition;
  private final List<Long> old;
  private final Runnable swapped;
  private final Runnable givenUp;
  // Whether the .swap file may exist, and whether it is durable. Used by one thread at a time.
  private boolean counts;
  private boolean stored;

  /**
   * @param old base offsets of the old segments; the new one gets the first of them
   * @param swapped called on the owner's thread when the new segment has its final name
   * @param givenUp called instead when the old segments stay
   */
  SegmentSwap(
      Disk disk,
      String folder,
      TopicIdPartition partition,
      List<Long> old,
      Runnable swapped,
      Runnable givenUp) {
    this.disk = disk;
    this.folder = folder;
    this.partition = partition;
    this.old = List.copyOf(old);
    this.swapped = swapped;
    this.givenUp = givenUp;
  }

  @Override
  public void run() throws IOException {
    if (!stored) {
      store();
    }
    perform(disk, folder, old);
  }

  private void store() throws IOException {
    String name = LogFiles.name(old.get(0), LogFiles.SWAP);
    try {
      disk.replace(LogFiles.in(folder, name), Stamp.binary(partition, name, encode(old)));
      stored = true;
    } finally {
      counts = counts || stored || mayBeThere(name);
    }
  }

  private boolean mayBeThere(String name) {
    try {
      return disk.list(folder).contains(name);
    } catch (IOException unknown) {
      return true;
    }
  }

  @Override
  public boolean isRepeatable() {
    return counts;
  }

  @Override
  public void discard() {
    if (!counts) {
      givenUp.run();
    }
  }

  @Override
  public void done() {
    swapped.run();
  }

  /** File names of the old segments after the replacement. */
  static List<String> deleted(String folder, List<Long> old) {
    return old.stream()
        .map(baseOffset -> LogFiles.segment(folder, baseOffset) + LogFiles.REPLACED)
        .toList();
  }

  private static void perform(Disk disk, String folder, List<Long> old) throws IOException {
    long baseOffset = old.get(0);
    String segment = LogFiles.segment(folder, baseOffset);
    String index = LogFiles.index(folder, baseOffset);
    List<String> names = disk.list(folder);
    if (names.contains(LogFiles.name(baseOffset, LogFiles.SEGMENT) + LogFiles.CLEANED)) {
      boolean newIndexIsThere =
          names.contains(LogFiles.name(baseOffset, LogFiles.INDEX) + LogFiles.CLEANED);
      for (long gone : old) {
        if (gone != baseOffset || newIndexIsThere) {
          disk.delete(LogFiles.index(folder, gone));
        }
        if (names.contains(LogFiles.name(gone, LogFiles.SEGMENT))) {
          String path = LogFiles.segment(folder, gone);
          disk.rename(path, path + LogFiles.REPLACED);
        }
      }
      if (newIndexIsThere) {
        disk.rename(index + LogFiles.CLEANED, index);
      }
      disk.syncFolder(folder); // The new segment must never exist together with one of the old.
      disk.rename(segment + LogFiles.CLEANED, segment);
    }
    disk.syncFolder(folder);
    disk.delete(LogFiles.in(folder, LogFiles.name(baseOffset, LogFiles.SWAP)));
    // Otherwise a crash could bring it back together with the files of the next cleaning.
    disk.syncFolder(folder);
  }

  /** Whether these file names require {@link #recover}. */
  static boolean isInterrupted(List<String> names) {
    return names.stream()
        .anyMatch(name -> name.endsWith(LogFiles.CLEANED) || name.endsWith(LogFiles.SWAP));
  }

  /**
   * Completes or undoes what a crash has interrupted: a final replacement is completed, other new
   * segments are removed.
   *
   * @throws LogCorruptException when it can't be determined which segments belong to the log
   */
  static void recover(Disk disk, String folder, TopicIdPartition partition) throws IOException {
    List<String> names = disk.list(folder);
    for (String name : names) {
      OptionalLong baseOffset = LogFiles.offset(name, LogFiles.SWAP);
      if (baseOffset.isPresent()) {
        String path = LogFiles.in(folder, name);
        Optional<List<Long>> old =
            disk.readStart(path, MAX_BYTES)
                .flatMap(content -> Stamp.fromBinary(partition, name, content))
                .flatMap(SegmentSwap::decode);
        if (old.isEmpty()) {
          // The file is written atomically, so it was damaged later. That does no harm before a
          // segment was renamed.
          requireSegment(names, baseOffset.getAsLong(), path);
          disk.delete(path);
        } else {
          perform(disk, folder, old.get());
        }
      }
    }
    for (String name : disk.list(folder)) {
      if (name.endsWith(LogFiles.CLEANED)) {
        disk.delete(LogFiles.in(folder, name));
      }
    }
    // Another crash must not bring back a .swap file without the files that it refers to.
    disk.syncFolder(folder);
  }

  private static void requireSegment(List<String> names, long baseOffset, String path)
      throws LogCorruptException {
    if (!names.contains(LogFiles.name(baseOffset, LogFiles.SEGMENT))) {
      throw new LogCorruptException(
          path + " is damaged: the segments that compaction was replacing are unknown");
    }
  }

  private static byte[] encode(List<Long> offsets) {
    ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + offsets.size() * Long.BYTES);
    out.putInt(offsets.size());
    offsets.forEach(out::putLong);
    return out.array();
  }

  private static Optional<List<Long>> decode(byte[] content) {
    if (content.length < Integer.BYTES + Long.BYTES) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(content);
    int count = in.getInt();
    if (count < 1 || in.remaining() != (long) count * Long.BYTES) {
      return Optional.empty();
    }
    List<Long> offsets = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      offsets.add(in.getLong());
    }
    return Optional.of(offsets);
  }
}
