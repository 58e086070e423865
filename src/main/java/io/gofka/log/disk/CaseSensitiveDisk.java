package io.gofka.log.disk;

import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.ForwardingDisk;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A log directory on a file system that ignores case, as those of macOS and Windows do. Its users
 * see every partition's folder under its own name, also {@code orders-0} next to {@code Orders-0}.
 *
 * <p>A new folder whose name the file system takes for that of another is put into the first of the
 * subfolders {@code +1}, {@code +2}, … in which the name is free. So is a name that Windows takes
 * for a device, such as {@code aux.x-0}, with {@code +} for its first dot. No topic has a {@code +}
 * in its name, and no name gets longer. All other folders, and all files, keep their place.
 *
 * <p>Each shard has an instance of its own, which knows the folders that existed at its start and
 * those that it has created.
 */
public final class CaseSensitiveDisk extends ForwardingDisk {
  private static final Pattern SUBFOLDER = Pattern.compile("\\+[1-9]\\d*");
  private static final Pattern DEVICE = Pattern.compile("(?i)(con|prn|aux|nul|com\\d|lpt\\d)\\..*");

  /** Never exists. A folder that is missing must not be confused with one in another case. */
  private static final String MISSING = "+0";

  /** Held from the search for a free name until it is taken, since shards share directories. */
  private static final Object NAMING = new Object();

  private final Map<String, String> paths = new ConcurrentHashMap<>();
  private final Set<String> subfolders = ConcurrentHashMap.newKeySet();

  private CaseSensitiveDisk(Disk disk) throws IOException {
    super(disk);
    paths.putAll(readPaths());
  }

  /**
   * The disk itself where the file system tells cases apart, unless the directory comes from one
   * that doesn't. Blocks on the disk.
   */
  public static Disk of(Disk disk) throws IOException {
    boolean ignoresCase =
        disk.readStart(LogFiles.DIRECTORY_ID.toUpperCase(Locale.ROOT), 0).isPresent();
    return ignoresCase || disk.isFolder("+1") ? new CaseSensitiveDisk(disk) : disk;
  }

  private SortedMap<String, String> readPaths() throws IOException {
    SortedMap<String, String> found = new TreeMap<>();
    for (String name : disk.list(ROOT)) {
      if (SUBFOLDER.matcher(name).matches()) {
        subfolders.add(name);
        for (String inner : disk.list(name)) {
          found.putIfAbsent(inner.replace('+', '.'), name + '/' + inner);
        }
      } else {
        found.put(name, name);
      }
    }
    return found;
  }

  /** Where a partition's folder is. */
  private String folder(String name) {
    return name.equals(ROOT) ? ROOT : paths.getOrDefault(name, MISSING);
  }

  private String file(String name) {
    int slash = name.indexOf('/');
    return slash < 0 ? name : folder(name.substring(0, slash)) + name.substring(slash);
  }

  /** Where a new folder can be created; only with the lock. */
  private String freePath(String name) throws IOException {
    boolean device = DEVICE.matcher(name).matches();
    if (!device && !disk.isFolder(name)) {
      return name;
    }
    String leaf = device ? name.replaceFirst("\\.", "+") : name;
    for (int number = 1; ; number++) {
      String subfolder = "+" + number;
      if (!disk.isFolder(subfolder + '/' + leaf)) {
        disk.createFolder(subfolder);
        subfolders.add(subfolder);
        return subfolder + '/' + leaf;
      }
    }
  }

  // ---- folders

  @Override
  public List<String> list(String folder) throws IOException {
    return folder.equals(ROOT) ? List.copyOf(readPaths().keySet()) : disk.list(folder(folder));
  }

  @Override
  public boolean isFolder(String path) {
    return disk.isFolder(path.contains("/") ? file(path) : folder(path));
  }

  @Override
  public void createFolder(String folder) throws IOException {
    synchronized (NAMING) {
      if (!isFolder(folder)) {
        String path = folder.equals(ROOT) ? ROOT : freePath(folder);
        disk.createFolder(path);
        paths.put(folder, path);
      }
    }
  }

  /** Renames a partition's folder, a file in one, or a file of the journal. */
  @Override
  public void rename(String from, String to) throws IOException {
    if (from.contains("/") || to.equals(LogFiles.SAVED_ENTRIES)) {
      disk.rename(file(from), file(to));
      return;
    }
    synchronized (NAMING) {
      String path = isFolder(to) ? folder(to) : freePath(to);
      disk.rename(folder(from), path);
      paths.put(to, path);
      paths.remove(from);
    }
    syncFolder(ROOT); // A crash must not bring the old name back next to a new folder of that name.
  }

  @Override
  public void delete(String path) throws IOException {
    if (path.contains("/")) {
      disk.delete(file(path));
    } else if (isFolder(path)) {
      disk.delete(folder(path));
      paths.remove(path);
    } else {
      synchronized (NAMING) {
        // A file, unless the name reaches a device or the folder of another partition.
        if (!DEVICE.matcher(path).matches() && !disk.isFolder(path)) {
          disk.delete(path);
        }
      }
    }
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    if (folder.equals(ROOT)) {
      for (String subfolder : subfolders) {
        disk.syncFolder(subfolder);
      }
    }
    disk.syncFolder(folder(folder));
  }

  @Override
  public boolean syncTogether(List<String> folders) {
    return disk.syncTogether(
        Stream.concat(subfolders.stream(), folders.stream().map(this::folder)).toList());
  }

  // ---- files

  @Override
  public DiskFile open(String file) throws IOException {
    return disk.open(file(file));
  }

  @Override
  public DiskFile openToWrite(String file) throws IOException {
    return disk.openToWrite(file(file));
  }

  @Override
  public DiskFile openUncached(String file) throws IOException {
    return disk.openUncached(file(file));
  }

  @Override
  public long size(String file) throws IOException {
    return disk.size(file(file));
  }

  @Override
  public long lastWrittenMs(String file) throws IOException {
    return disk.lastWrittenMs(file(file));
  }

  @Override
  public void noteWritten(String file, long timestampMs) {
    disk.noteWritten(file(file), timestampMs);
  }

  @Override
  public Optional<byte[]> read(String file, int maxBytes) throws IOException {
    return disk.read(file(file), maxBytes);
  }

  @Override
  public Optional<byte[]> readStart(String file, int maxBytes) throws IOException {
    return disk.readStart(file(file), maxBytes);
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    disk.write(file(file), content);
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    disk.replace(file(file), content);
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    disk.replaceEventually(file(file), content);
  }
}
