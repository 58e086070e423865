package io.gofka.node.directory;

import io.gofka.common.Loggers;
import io.gofka.log.disk.CaseSensitiveDisk;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.LogDirs;
import io.gofka.node.StartException;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileReserve;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * The log directories of a node, each locked for one process.
 *
 * <p>Each directory has an id in a file of its own, and the node's data directory has a list of
 * them: {@code log-directories}, with a line {@code <id> <path>} for each. So the node notices when
 * a disk is not mounted, instead of taking the empty folder for a log directory without partitions.
 * To remove a log directory for good, delete its line.
 */
public final class FileLogDirs implements AutoCloseable {
  private static final Logger LOG = Loggers.of(FileLogDirs.class);
  static final String ID_FILE = LogFiles.DIRECTORY_ID;
  public static final String LIST_FILE = "log-directories";
  private static final int MAX_LIST_BYTES = 1 << 20;

  private final LogDirs dirs;
  private final List<UUID> ids;
  private final List<FileDataDirectory> locks;

  private FileLogDirs(LogDirs dirs, List<UUID> ids, List<FileDataDirectory> locks) {
    this.dirs = dirs;
    this.ids = List.copyOf(ids);
    this.locks = List.copyOf(locks);
  }

  /**
   * Locks all directories that can be used; for each other one it logs an error.
   *
   * @param own the node's data directory, which is locked already
   * @param paths as configured
   * @throws StartException when another process has locked one of them, or none can be used
   */
  public static FileLogDirs open(FileDataDirectory own, List<Path> paths) {
    Opening opening = new Opening(own);
    try {
      paths.forEach(path -> opening.add(path.toAbsolutePath().normalize()));
      return opening.finish();
    } catch (IOException failure) {
      opening.locks.forEach(FileDataDirectory::close);
      throw new StartException(
          "The data directory "
              + own.path()
              + " "
              + FileDataDirectory.reason(own.path(), failure)
              + ".");
    } catch (StartException refused) {
      opening.locks.forEach(FileDataDirectory::close);
      throw refused;
    }
  }

  /** The first of these directories that has partitions; none that can't be read. */
  public static Optional<Path> withPartitions(Disks disks, List<Path> paths) {
    for (Path path : paths) {
      Path logs = path.toAbsolutePath().normalize().resolve(LogDirs.FOLDER);
      try {
        Disk disk = CaseSensitiveDisk.of(disks.disk(logs.toString(), FileReserve.none()));
        if (disk.list(Disk.ROOT).stream().anyMatch(name -> name.matches(".+-\\d+"))) {
          return Optional.of(logs);
        }
      } catch (IOException unreadable) {
        // Reported when it is opened.
      }
    }
    return Optional.empty();
  }

  public LogDirs dirs() {
    return dirs;
  }

  /**
   * The ids of all listed directories, also of those that can't be used now. A directory that was
   * emptied or removed is not among them.
   */
  public List<UUID> ids() {
    return ids;
  }

  @Override
  public void close() {
    locks.forEach(FileDataDirectory::close);
  }

  private static final class Opening {
    private final Path own;
    private final FileReserve ownReserve;
    private final Map<String, FileReserve> reserves = new HashMap<>();
    private final Disks disks;
    private final Disk list;
    private final List<FileDataDirectory> locks = new ArrayList<>();
    private final List<String> usable = new ArrayList<>();
    private final SortedMap<String, String> offline = new TreeMap<>();
    private final Map<String, String> found = new LinkedHashMap<>();
    private Optional<Map<String, String>> known = Optional.empty();

    Opening(FileDataDirectory own) {
      this.own = own.path();
      this.ownReserve = own.reserve();
      this.disks = own.disks();
      this.list = own.disk();
      reserves.put(this.own.toString(), ownReserve);
    }

    /** The list: paths by id. */
    private Map<String, String> known() throws IOException {
      if (known.isEmpty()) {
        Map<String, String> lines = new LinkedHashMap<>();
        String text =
            list.read(LIST_FILE, MAX_LIST_BYTES)
                .map(content -> new String(content, StandardCharsets.UTF_8))
                .orElse("");
        for (String line : text.lines().toList()) {
          int space = line.indexOf(' ');
          if (space > 0) {
            lines.put(line.substring(0, space), line.substring(space + 1));
          }
        }
        known = Optional.of(lines);
      }
      return known.get();
    }

    void add(Path path) {
      try {
        if (!path.equals(own)) {
          FileDataDirectory taken = FileDataDirectory.lock(disks, path);
          locks.add(taken);
          // One reserve for each disk, so that space freed in one directory isn't used up by
          // another.
          boolean shared = disks.areOnOneDisk(path.toString(), own.toString());
          reserves.put(path.toString(), shared ? ownReserve : taken.reserve());
        }
        Disk disk =
            disks.disk(path.resolve(LogDirs.FOLDER).toString(), reserves.get(path.toString()));
        Optional<String> id = id(disk);
        if (id.isEmpty() && known().containsValue(path.toString())) {
          throw new IOException("it had data before and is empty now. Is its disk mounted?");
        }
        found.put(id.isPresent() ? id.get() : begin(disk), path.toString());
        usable.add(path.toString());
      } catch (IOException failure) {
        String why = FileDataDirectory.reason(path, failure);
        LOG.error("The log directory {} can't be used: {} {}", path, path, why);
        offline.put(path.toString(), why);
      }
    }

    private static Optional<String> id(Disk disk) throws IOException {
      return disk.read(ID_FILE, MAX_LIST_BYTES)
          .map(content -> new String(content, StandardCharsets.UTF_8).trim())
          .filter(id -> !id.isEmpty() && id.indexOf(' ') < 0);
    }

    private static String begin(Disk disk) throws IOException {
      String id = UUID.randomUUID().toString();
      disk.create();
      disk.replace(ID_FILE, id.getBytes(StandardCharsets.UTF_8));
      return id;
    }

    FileLogDirs finish() throws IOException {
      if (usable.isEmpty()) {
        throw new StartException("No log directory can be used: " + offline + ".");
      }
      Map<String, String> all = new LinkedHashMap<>(known());
      known()
          .forEach(
              (id, path) -> {
                if (!found.containsKey(id) && !offline.containsKey(path)) {
                  LOG.error(
                      "The log directory {} was removed from log.dirs; its partitions are not"
                          + " served. If that is intended, remove its line from {}",
                      path,
                      own.resolve(LIST_FILE));
                  offline.put(path, "was removed from log.dirs");
                }
              });
      all.putAll(found);
      if (!all.equals(known())) {
        StringBuilder lines = new StringBuilder();
        all.forEach((id, path) -> lines.append(id).append(' ').append(path).append('\n'));
        list.replace(LIST_FILE, lines.toString().getBytes(StandardCharsets.UTF_8));
      }
      List<UUID> ids = all.keySet().stream().flatMap(id -> asUuid(id).stream()).sorted().toList();
      return new FileLogDirs(new LogDirs(disks, usable, offline, reserves), ids, locks);
    }

    /** Users may edit the files. */
    private static Optional<UUID> asUuid(String id) {
      try {
        return Optional.of(UUID.fromString(id));
      } catch (IllegalArgumentException another) {
        return Optional.empty();
      }
    }
  }
}
