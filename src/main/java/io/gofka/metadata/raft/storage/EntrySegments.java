package io.gofka.metadata.raft.storage;

import io.gofka.common.Loggers;
import io.gofka.metadata.raft.LogDamagedException;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Stores the entries of a replica's log in files (segments), each named after the index of its
 * first entry. All methods block, and must be called by one thread at a time.
 *
 * <p>A file begins with eight bytes for the format and its version; entries follow without gaps
 * ({@link EntryFormat}). A file is synced before the next one is created, so only the last one can
 * have an incomplete end. Each entry, and {@link FlushMark}, records up to which index the log was
 * known to be on disk. This distinguishes two kinds of damage: entries that were being written
 * during a crash were never acknowledged, and are cut off; if acknowledged entries are damaged or
 * missing, the log is not opened.
 */
final class EntrySegments implements Closeable {
  private static final Logger LOG = Loggers.of(EntrySegments.class);
  static final String SUFFIX = ".entries";
  private static final Pattern NAME = Pattern.compile("([0-9]{20})\\.entries");

  private final Disk disk;
  private final long segmentBytes;
  private final FlushMark mark;

  /** File names by the index of the first entry; new entries go to the last file. */
  private final SortedMap<Long, String> names = new TreeMap<>();

  private DiskFile active;
  private EntryFormat activeFormat;
  private long endPosition;
  private long endIndex;
  private boolean foundVotedFor;

  private EntrySegments(Disk disk, long segmentBytes, FlushMark mark) {
    this.disk = disk;
    this.segmentBytes = segmentBytes;
    this.mark = mark;
  }

  /**
   * Opens the segments on a disk and reads them.
   *
   * @param segmentBytes size from which on a new file is started
   * @param snapshotIndex last index in the snapshot, -1 for none; entries up to it may be missing
   * @param entries receives the entries, in order and without gaps
   * @throws LogDamagedException when an entry that was on disk is damaged or missing
   */
  static EntrySegments open(
      Disk disk, long segmentBytes, long snapshotIndex, List<LogEntry> entries) throws IOException {
    FlushMark mark = FlushMark.open(disk);
    EntrySegments segments = new EntrySegments(disk, segmentBytes, mark);
    try {
      segments.recover(snapshotIndex, entries);
      return segments;
    } catch (IOException | RuntimeException failed) {
      segments.close();
      throw failed;
    }
  }

  /** The name of the segment whose first entry has this index. */
  static String name(long index) {
    return String.format(Locale.ROOT, "%020d", index) + SUFFIX;
  }

  /** Whether a file of version 2 was found. Releases that write it also write the vote file. */
  boolean foundVotedFor() {
    return foundVotedFor;
  }

  /** The index after the last entry. */
  long endIndex() {
    return endIndex;
  }

  /**
   * Appends entries and returns when they are on disk. The first entry must have the index {@link
   * #endIndex}, unless the log is empty.
   */
  void append(List<LogEntry> entries) throws IOException {
    if (names.isEmpty()) {
      endIndex = entries.get(0).index();
    }
    if (entries.get(0).index() != endIndex) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT, "entry %d is appended at index %d", entries.get(0).index(), endIndex));
    }
    if (active == null || activeFormat != EntryFormat.VERSION_2 || endPosition >= segmentBytes) {
      beginSegment();
    }
    int size = write(EntryFormat.encode(entries, endIndex - 1), endPosition);
    active.sync();
    endPosition += size;
    endIndex = entries.get(entries.size() - 1).index() + 1;
    mark.raise(endIndex - 1);
  }

  /** Removes this entry and all after it; returns when that is on disk. */
  void truncateFrom(long index) throws IOException {
    if (index >= endIndex) {
      if (!names.isEmpty() && names.firstKey() >= index) {
        reset(index); // The file is empty, so its name must not determine the next index.
      }
      return;
    }
    mark.lower(index - 1);
    // From the last file backwards, each deletion synced before the next one, so that a crash never
    // leaves a gap.
    while (!names.isEmpty() && names.lastKey() > index) {
      removeLast();
    }
    if (names.isEmpty() || names.firstKey() == index) {
      reset(index); // After a snapshot, the next entry may have any index.
      return;
    }
    openLast();
    SegmentReader reader = reader(names.lastKey(), 0);
    activeFormat = reader.format().orElseThrow(() -> shorter(names.get(names.lastKey())));
    while (reader.nextIndex() < index) {
      if (reader.next().isEmpty()) {
        throw shorter(names.get(names.lastKey()));
      }
    }
    active.truncate(reader.position());
    // Otherwise remains of the removed entries could follow new ones after a crash.
    active.sync();
    endPosition = reader.position();
    endIndex = index;
  }

  /** Removes all entries, since a snapshot replaces them; the next entry gets this index. */
  void reset(long index) throws IOException {
    mark.lower(-1);
    while (!names.isEmpty()) {
      removeLast();
    }
    endIndex = index;
  }

  /** Deletes the files that only have entries before this index. */
  void dropBefore(long index) throws IOException {
    boolean dropped = false;
    while (names.size() > 1) {
      long first = names.firstKey();
      if (names.tailMap(first + 1).firstKey() > index) {
        break;
      }
      disk.delete(names.remove(first));
      dropped = true;
    }
    if (dropped) {
      disk.syncFolder(Disk.ROOT);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      closeActive();
    } finally {
      mark.close();
    }
  }

  private void recover(long snapshotIndex, List<LogEntry> entries) throws IOException {
    for (String name : disk.list(Disk.ROOT)) {
      Matcher matcher = NAME.matcher(name);
      if (matcher.matches()) {
        names.put(Long.parseLong(matcher.group(1)), name);
      }
    }
    endIndex = snapshotIndex + 1;
    for (Map.Entry<Long, String> segment : List.copyOf(names.entrySet())) {
      recoverSegment(segment.getKey(), snapshotIndex, entries);
    }
    if (mark.index() >= endIndex) {
      throw new LogDamagedException(
          String.format(
              Locale.ROOT,
              "%s ends before entry %d, but was on disk up to entry %d",
              disk.description(),
              endIndex,
              mark.index()));
    }
    // From here on, all remaining entries are on disk.
    mark.raise(endIndex - 1);
  }

  private void recoverSegment(long base, long snapshotIndex, List<LogEntry> entries)
      throws IOException {
    boolean continues = entries.isEmpty() ? base <= snapshotIndex + 1 : base == endIndex;
    if (!continues && base > snapshotIndex + 1) {
      throw new LogDamagedException(
          String.format(
              Locale.ROOT,
              "%s has entry %d where entry %d belongs; the files between them are missing",
              disk.description(),
              base,
              endIndex));
    }
    if (!continues) {
      // A snapshot that includes the missing entries was installed.
      dropBefore(base);
      entries.clear();
    }
    boolean last = base == names.lastKey();
    closeActive();
    active = disk.openToWrite(names.get(base));
    long lastTerm = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).term();
    SegmentReader reader = reader(base, lastTerm);
    Optional<EntryFormat> format = reader.format();
    if (format.isEmpty()) {
      endIndex = base;
      if (!last || mark.index() >= base) {
        throw shorter(names.get(base));
      }
      beginFile();
      resetBehindSnapshot(snapshotIndex, entries);
      return;
    }
    activeFormat = format.get();
    for (Optional<LogEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
      entries.add(entry.get());
    }
    endIndex = reader.nextIndex();
    endPosition = reader.position();
    foundVotedFor |= activeFormat == EntryFormat.VERSION_2 && endIndex > base;
    if (reader.remaining() > 0 && !last) {
      throw shorter(names.get(base));
    }
    if (last) {
      recoverTail(reader, snapshotIndex, entries);
    }
  }

  private void recoverTail(SegmentReader reader, long snapshotIndex, List<LogEntry> entries)
      throws IOException {
    if (reader.remaining() > 0 && mark.index() < endIndex) {
      LOG.warn(
          "{}/{}: removed {} incomplete bytes at position {} that were being written when the node"
              + " stopped",
          disk.description(),
          names.get(names.lastKey()),
          reader.remaining(),
          endPosition);
      active.truncate(endPosition);
    }
    // Also when nothing was cut off: the last run may have crashed between write and fsync, and
    // entries that are delivered now must not be lost later.
    active.sync();
    resetBehindSnapshot(snapshotIndex, entries);
  }

  /**
   * Completes the installation of a snapshot beyond the end of the log, which a stop of the node
   * interrupted.
   */
  private void resetBehindSnapshot(long snapshotIndex, List<LogEntry> entries) throws IOException {
    if (endIndex <= snapshotIndex) {
      reset(snapshotIndex + 1);
      entries.clear();
    }
  }

  /** Starts a new file. All earlier entries must be synced. */
  private void beginSegment() throws IOException {
    closeActive();
    String name = name(endIndex);
    names.put(endIndex, name);
    active = disk.openToWrite(name);
    beginFile();
  }

  private void beginFile() throws IOException {
    active.truncate(0);
    write(EntryFormat.VERSION_2.magic(), 0);
    active.sync();
    disk.syncFolder(Disk.ROOT);
    activeFormat = EntryFormat.VERSION_2;
    endPosition = EntryFormat.VERSION_2.magicBytes();
  }

  private int write(ByteBuffer bytes, long position) throws IOException {
    active.write(Unpooled.wrappedBuffer(bytes), 0, bytes.remaining(), position);
    return bytes.remaining();
  }

  private SegmentReader reader(long base, long lastTerm) throws IOException {
    return new SegmentReader(disk.description() + "/" + names.get(base), active, base, lastTerm);
  }

  private void openLast() throws IOException {
    closeActive();
    active = disk.openToWrite(names.get(names.lastKey()));
  }

  private void removeLast() throws IOException {
    closeActive();
    disk.delete(names.remove(names.lastKey()));
    disk.syncFolder(Disk.ROOT);
  }

  private void closeActive() throws IOException {
    if (active != null) {
      DiskFile closing = active;
      active = null;
      closing.close();
    }
  }

  private LogDamagedException shorter(String name) {
    return new LogDamagedException(
        String.format(
            Locale.ROOT,
            "%s/%s ends at entry %d; acknowledged entries after it are missing",
            disk.description(),
            name,
            endIndex));
  }
}
