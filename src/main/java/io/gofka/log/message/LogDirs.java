package io.gofka.log.message;

import io.gofka.log.journal.Journal;
import io.gofka.log.journal.Journals;
import io.gofka.platform.disk.DiskFaults;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileDisks;
import io.gofka.platform.disk.FileReserve;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The log directories of a node, as found at its start.
 *
 * @param disks where they are
 * @param usable absolute paths; each has the partitions' folders in a subfolder {@link #FOLDER}
 * @param offline why each of the others can't be used, by path
 * @param reserves space for necessary writes on a full disk, by path
 * @param faults what is broken on purpose in their disks; empty when nothing may be
 * @param journals shared by all shards
 */
public record LogDirs(
    Disks disks,
    List<String> usable,
    SortedMap<String, String> offline,
    Map<String, FileReserve> reserves,
    Optional<DiskFaults> faults,
    Journals journals) {
  /** The subfolder of a log directory that contains the partitions' folders. */
  public static final String FOLDER = "logs";

  public LogDirs {
    usable = List.copyOf(usable);
    offline = Collections.unmodifiableSortedMap(new TreeMap<>(offline));
    reserves = Map.copyOf(reserves);
  }

  /** Log directories without faults on purpose. */
  public LogDirs(
      Disks disks,
      List<String> usable,
      SortedMap<String, String> offline,
      Map<String, FileReserve> reserves) {
    this(disks, usable, offline, reserves, Optional.empty(), new Journals(Journal.MAX_FILE_BYTES));
  }

  /** Log directories on the local file system, without a reserve. */
  public LogDirs(List<String> usable, SortedMap<String, String> offline) {
    this(FileDisks.LOCAL, usable, offline, Map.of());
  }

  /** The same directories, with disks that can be broken on purpose. */
  public LogDirs with(DiskFaults diskFaults) {
    return new LogDirs(disks, usable, offline, reserves, Optional.of(diskFaults), journals);
  }

  /** The reserve of a directory. */
  public FileReserve reserve(String directory) {
    return reserves.getOrDefault(directory, FileReserve.none());
  }

  /** A single usable directory. */
  public static LogDirs of(String directory) {
    return new LogDirs(List.of(directory), new TreeMap<>());
  }
}
