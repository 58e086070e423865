package io.gofka.metadata.raft.storage;

import io.gofka.common.Loggers;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Renames the files of a metadata log whose names have digits other than 0 to 9. Builds before
 * 0.1.0 wrote such names where the machine's language has digits of its own (Persian, for example),
 * and did not find the files again at the next start.
 *
 * <p>Files are renamed one by one. If a start is interrupted, the next one renames the rest.
 */
final class LocalizedNames {
  /**
   * For a file that a build before 0.1.0 didn't find, and whose entries it then replaced by others.
   */
  static final String SUPERSEDED_SUFFIX = ".superseded";

  private static final Logger LOG = Loggers.of(LocalizedNames.class);
  private static final Pattern NAME = Pattern.compile("(\\p{Nd}{20})(\\.entries|\\.snapshot)");

  private record LocalizedFile(String name, long index) {}

  private final Disk disk;

  /** The segments with regular names, by the index of the first entry. */
  private final SortedMap<Long, String> segments = new TreeMap<>();

  private LocalizedNames(Disk disk) {
    this.disk = disk;
  }

  /** Returns when all files have their regular names, and the renames are synced. */
  static void rename(Disk disk) throws IOException {
    new LocalizedNames(disk).renameAll();
  }

  private void renameAll() throws IOException {
    List<LocalizedFile> localized = new ArrayList<>();
    for (String name : disk.list(Disk.ROOT)) {
      Matcher matcher = NAME.matcher(name);
      if (matcher.matches()) {
        long index = Long.parseLong(matcher.group(1)); // Accepts the digits of all languages.
        if (!name.equals(usualName(name, index))) {
          localized.add(new LocalizedFile(name, index));
        } else if (isSegment(name)) {
          segments.put(index, name);
        }
      }
    }
    if (localized.isEmpty()) {
      return;
    }
    localized.sort(Comparator.comparingLong(LocalizedFile::index));
    for (LocalizedFile file : localized) {
      rename(file);
    }
    disk.syncFolder(Disk.ROOT);
    LOG.info(
        "{}: renamed {} files that had digits of another language",
        disk.description(),
        localized.size());
  }

  private static boolean isSegment(String name) {
    return name.endsWith(EntrySegments.SUFFIX);
  }

  private static String usualName(String name, long index) {
    return isSegment(name) ? EntrySegments.name(index) : SnapshotFiles.name(index);
  }

  private void rename(LocalizedFile file) throws IOException {
    String usual = usualName(file.name, file.index);
    if (!isSegment(file.name)) {
      disk.rename(file.name, usual); // Another snapshot of this name holds the same state.
    } else if (isWithoutEntries(file.name)) {
      disk.delete(file.name); // The node was killed when it had just made the file.
    } else if (continuesLog(file.index)) {
      disk.rename(file.name, usual);
      segments.put(file.index, usual);
    } else {
      String kept = usual + SUPERSEDED_SUFFIX;
      LOG.warn(
          "{}: {} is kept as {}, since other entries have replaced its content",
          disk.description(),
          file.name,
          kept);
      disk.rename(file.name, kept);
    }
  }

  private boolean isWithoutEntries(String name) throws IOException {
    try (DiskFile file = disk.openToWrite(name)) {
      return file.size() <= EntryFormat.VERSION_2.magicBytes();
    }
  }

  /**
   * Whether a file continues the log. A build before 0.1.0 could open a log without its last file
   * if no entry in that was known to be on disk. It then wrote other entries with the same indexes,
   * and those are the valid ones.
   */
  private boolean continuesLog(long index) throws IOException {
    SortedMap<Long, String> before = segments.headMap(index);
    return !segments.containsKey(index) && (before.isEmpty() || end(before.lastKey()) <= index);
  }

  /** The index after the last entry of a segment. */
  private long end(long base) throws IOException {
    String name = segments.get(base);
    try (DiskFile file = disk.openToWrite(name)) {
      SegmentReader reader = new SegmentReader(disk.description() + "/" + name, file, base, 0);
      boolean more = reader.format().isPresent();
      while (more) {
        more = reader.next().isPresent();
      }
      return reader.nextIndex();
    }
  }
}
