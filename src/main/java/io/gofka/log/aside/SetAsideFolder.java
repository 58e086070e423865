package io.gofka.log.aside;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogDirectory;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A folder {@code <topic>-<partition>.<32 hex digits><suffix>} in a log directory, with records
 * that are not served. It has Kafka's segments and a {@link SetAsideNote}. A folder that was a
 * whole log also has that log's other files, and its segments may be damaged.
 *
 * <p>A folder gets its name only when it is complete, and its segments never change. All methods
 * with a {@link Disk} block.
 *
 * @param note as stored, or else as the files show it, with {@link SetAsideReason#UNKNOWN}
 * @param segments their paths on the disk, in the order of their offsets
 * @param sizeBytes of all files
 */
public record SetAsideFolder(
    String name, Kind kind, SetAsideNote note, List<String> segments, long sizeBytes) {
  public static final long EXPIRY_MS = Duration.ofDays(7).toMillis();

  /** How long a folder stays. */
  public enum Kind {
    /**
     * May have the last copy of committed records, and raises an alert. Only a person or the
     * topic's time retention deletes it.
     */
    KEPT(LogDirectory.STRAY_SUFFIX),
    /** A precaution without an alert, which the broker deletes. */
    EXPIRING(LogDirectory.ASIDE_SUFFIX);

    private final String suffix;

    Kind(String suffix) {
      this.suffix = suffix;
    }

    /** Empty if this is not the name of a set-aside folder. */
    public static Optional<Kind> of(String name) {
      return Arrays.stream(values()).filter(kind -> name.endsWith(kind.suffix)).findFirst();
    }

    /**
     * @param folder {@code topic-N}
     */
    public String nameFor(String folder, UUID unique) {
      return LogDirectory.renamed(folder, unique, suffix);
    }
  }

  public SetAsideFolder {
    segments = List.copyOf(segments);
  }

  /** All set-aside folders of a log directory, sorted by name. */
  public static List<SetAsideFolder> list(Disk disk) throws IOException {
    List<SetAsideFolder> folders = new ArrayList<>();
    for (String name : disk.list(Disk.ROOT)) {
      read(disk, name).ifPresent(folders::add);
    }
    return folders;
  }

  /** The set-aside folders of one partition in a log directory. */
  static List<SetAsideFolder> list(Disk disk, TopicIdPartition partition) throws IOException {
    List<SetAsideFolder> folders = new ArrayList<>();
    for (String name : disk.list(Disk.ROOT)) {
      // A long name is shortened.
      if (Kind.of(name).isPresent()
          && LogDirectory.folderOf(partition).startsWith(original(name))) {
        read(disk, name)
            .filter(it -> it.note.partition().equals(partition))
            .ifPresent(folders::add);
      }
    }
    return folders;
  }

  /**
   * Empty if there is no such set-aside folder, also if it is deleted meanwhile.
   *
   * @param name from the listing of the directory
   */
  public static Optional<SetAsideFolder> read(Disk disk, String name) throws IOException {
    Optional<Kind> kind = Kind.of(name);
    if (kind.isEmpty() || !disk.isFolder(name)) {
      return Optional.empty();
    }
    try {
      List<String> segments = new ArrayList<>();
      long sizeBytes = 0;
      for (String file : disk.list(name)) {
        sizeBytes += disk.size(LogFiles.in(name, file));
        if (LogFiles.offset(file, LogFiles.SEGMENT).isPresent()) {
          segments.add(LogFiles.in(name, file));
        }
      }
      return Optional.of(
          new SetAsideFolder(name, kind.get(), noteOf(disk, name), segments, sizeBytes));
    } catch (NoSuchFileException deleted) {
      return Optional.empty();
    }
  }

  private static SetAsideNote noteOf(Disk disk, String name) throws IOException {
    Optional<SetAsideNote> stored =
        disk.readStart(LogFiles.in(name, SetAsideNote.FILE), SetAsideNote.MAX_BYTES)
            .flatMap(SetAsideNote::decode);
    if (stored.isPresent()) {
      return stored.get();
    }
    return FolderSurvey.of(disk, name, original(name));
  }

  private static String original(String name) {
    return name.replaceFirst("(\\.\\p{XDigit}{32})?-[a-z]+$", "");
  }

  /** What the name tells of a folder for which {@link #read} fails. Its offsets are -1. */
  static SetAsideFolder unreadable(String name) {
    var partition = FolderSurvey.partitionOf(Uuids.ZERO, original(name));
    var note = new SetAsideNote(partition, -1, -1, -1, SetAsideReason.UNREADABLE, 0);
    return new SetAsideFolder(name, Kind.of(name).orElseThrow(), note, List.of(), 0);
  }

  /**
   * Wall clock; empty for a kept folder. The folder may go earlier. A whole log stays while its
   * replica is out of sync.
   */
  public OptionalLong expiresAtMs() {
    return kind == Kind.KEPT
        ? OptionalLong.empty()
        : OptionalLong.of(note.timestampMs() + EXPIRY_MS);
  }

  /** After a crash, the folder is whole, or the next start removes the rest. */
  public void delete(Disk disk, UUID unique) throws IOException {
    String deleted = LogDirectory.deleted(name, unique);
    disk.rename(name, deleted);
    disk.syncFolder(Disk.ROOT);
    disk.delete(deleted);
  }
}
