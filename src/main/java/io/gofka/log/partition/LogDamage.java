package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * The damaged ranges of a log that wait for a repair, and how far its scrub is. Part of {@link
 * PartitionLog}, on its thread. Reads don't rely on these ranges, since they verify what they
 * return. So a lost or outdated file only delays a repair, or causes a needless repair.
 *
 * <p>{@code scrub-state} has {@link #scrubbedAtMs}, {@link #scrubOffset}, and then the start and
 * end offset of each range: 8 bytes each, with a stamp.
 */
public final class LogDamage {
  /** Beyond this number, the last two ranges are joined. */
  static final int MAX_RANGES = 1_000;

  private static final int PAIR_BYTES = 2 * Long.BYTES;
  private static final int MAX_FILE_BYTES = (MAX_RANGES + 2) * PAIR_BYTES;

  private final PartitionLog log;
  private final Disk disk;
  // Ascending, and not adjacent.
  private List<OffsetRange> stored = List.of();
  private long scrubbedAtMs;
  private long scrubOffset;
  private volatile boolean hasDamagedDerivedFile;

  LogDamage(PartitionLog log, Disk disk) {
    this.log = log;
    this.disk = disk;
  }

  /** Reads the file, before the log is used; for a worker. */
  void restore() throws IOException {
    Optional<ByteBuffer> content =
        DerivedFiles.read(disk, LogFiles.in(log.folder(), LogFiles.SCRUB_STATE), MAX_FILE_BYTES)
            .flatMap(file -> Stamp.fromBinary(log.partition(), LogFiles.SCRUB_STATE, file))
            .filter(bytes -> bytes.length >= PAIR_BYTES && bytes.length % PAIR_BYTES == 0)
            .map(ByteBuffer::wrap);
    if (content.isEmpty()) {
      return;
    }
    ByteBuffer in = content.get();
    scrubbedAtMs = in.getLong();
    scrubOffset = in.getLong();
    stored = new ArrayList<>();
    while (in.hasRemaining()) {
      stored.add(new OffsetRange(in.getLong(), in.getLong()));
    }
    stored = ranges(); // Later records may get the offsets of records that were truncated.
  }

  private void store() {
    ByteBuffer out = ByteBuffer.allocate((stored.size() + 1) * PAIR_BYTES);
    out.putLong(scrubbedAtMs).putLong(scrubOffset);
    stored.forEach(range -> out.putLong(range.startOffset()).putLong(range.endOffset()));
    byte[] file = Stamp.binary(log.partition(), LogFiles.SCRUB_STATE, out.array());
    log.addDiskTask(() -> disk.replace(LogFiles.in(log.folder(), LogFiles.SCRUB_STATE), file));
  }

  // ---- damaged ranges

  /** Ascending, without records that were deleted since. */
  public List<OffsetRange> ranges() {
    return stored.isEmpty() ? List.of() : within(log.logStartOffset(), log.batchesEndOffset());
  }

  public boolean isEmpty() {
    return ranges().isEmpty();
  }

  public boolean existsBefore(long offset) {
    return !within(log.logStartOffset(), offset).isEmpty();
  }

  private List<OffsetRange> within(long startOffset, long endOffset) {
    List<OffsetRange> found = new ArrayList<>();
    for (OffsetRange range : stored) {
      long start = Math.max(range.startOffset(), startOffset);
      long end = Math.min(range.endOffset(), endOffset);
      if (start < end) {
        found.add(new OffsetRange(start, end));
      }
    }
    return found;
  }

  /**
   * Notes damage, and issues the disk task that stores it.
   *
   * @return the ranges that were not known yet
   */
  public List<OffsetRange> add(List<OffsetRange> found) {
    List<OffsetRange> added = new ArrayList<>();
    for (OffsetRange range : found) {
      if (range.endOffset() > log.logStartOffset() && !isKnown(range)) {
        insert(range);
        added.add(range);
      }
    }
    if (!added.isEmpty()) {
      store();
    }
    return added;
  }

  public boolean isKnown(OffsetRange range) {
    long start = Math.max(range.startOffset(), log.logStartOffset());
    return stored.stream()
        .anyMatch(each -> each.startOffset() <= start && range.endOffset() <= each.endOffset());
  }

  private void insert(OffsetRange range) {
    long start = range.startOffset();
    long end = range.endOffset();
    for (OffsetRange each : stored) {
      if (each.startOffset() <= range.endOffset() && range.startOffset() <= each.endOffset()) {
        start = Math.min(start, each.startOffset());
        end = Math.max(end, each.endOffset());
      }
    }
    replace(start, end, List.of(new OffsetRange(start, end)));
  }

  private void replace(long startOffset, long endOffset, List<OffsetRange> between) {
    List<OffsetRange> next = within(log.logStartOffset(), startOffset);
    next.addAll(between);
    next.addAll(within(endOffset, Long.MAX_VALUE));
    if (next.size() > MAX_RANGES) {
      long lastEnd = next.remove(MAX_RANGES).endOffset();
      next.set(MAX_RANGES - 1, new OffsetRange(next.get(MAX_RANGES - 1).startOffset(), lastEnd));
    }
    stored = next;
  }

  /**
   * These offsets were written anew. Issues the disk task that stores that.
   *
   * @return the ranges that are repaired by that
   */
  public List<OffsetRange> remove(OffsetRange repaired) {
    List<OffsetRange> removed = within(repaired.startOffset(), repaired.endOffset());
    replace(repaired.startOffset(), repaired.endOffset(), List.of());
    store();
    return removed;
  }

  /**
   * Loads what the log knows of its transactions now. For the worker that runs disk tasks in order.
   */
  public Callable<RestoredMarkers> restoredMarkers() {
    return RestoredMarkers.load(log, disk);
  }

  /** A {@link TruncationCheck} has found that an opening would read the whole log; any thread. */
  void onDamagedDerivedFile() {
    hasDamagedDerivedFile = true;
  }

  boolean hasDamagedDerivedFile() {
    return hasDamagedDerivedFile;
  }

  // ---- the scrub

  /** When the last complete scrub ended, by the wall clock; 0 for never. */
  public long scrubbedAtMs() {
    return scrubbedAtMs;
  }

  /** Where an interrupted scrub continues; 0 if there is none. */
  public long scrubOffset() {
    return scrubOffset;
  }

  /** Issues the disk task that stores the progress. */
  public void onScrubbedUpTo(long offset) {
    scrubOffset = offset;
    store();
  }

  /** The same for the end of a scrub. */
  public void onScrubbed(long timestampMs) {
    scrubbedAtMs = timestampMs;
    onScrubbedUpTo(0);
  }
}
