package io.gofka.platform.disk.memory;

import io.gofka.common.Clock;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.ReserveUse;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Directories in the heap. Who keeps this object keeps the files, whatever happened to the node
 * that has written them.
 */
public final class MemoryDisks implements Disks {
  private final Clock clock;
  private final MemorySpace space;
  private final Folder root = new Folder();
  private final Set<String> locked = new HashSet<>();

  /**
   * @param maxBytes that all files together may have; beyond that, writes fail as on a full disk
   * @param clock for the times of the files
   */
  public MemoryDisks(long maxBytes, Clock clock) {
    this.space = new MemorySpace(maxBytes);
    this.clock = clock;
  }

  @Override
  public Disk disk(
      String directory,
      String description,
      FileReserve reserve,
      Function<String, ReserveUse> reserveUse) {
    return new MemoryDirectory(this, path(directory), description, reserveUse);
  }

  @Override
  public synchronized Closeable lock(String directory) throws IOException {
    String path = path(directory);
    createFolder(path);
    if (!locked.add(path)) {
      throw LockedException.byThisProcess();
    }
    return () -> unlock(path);
  }

  /** Absolute paths have other separators on Windows. */
  private static String path(String directory) {
    return directory.replace('\\', '/');
  }

  private synchronized void unlock(String directory) {
    locked.remove(directory);
  }

  /** {@link MemorySpace} has one of its own. */
  @Override
  public FileReserve reserve(String directory) {
    return FileReserve.none();
  }

  @Override
  public boolean areOnOneDisk(String one, String other) {
    return true;
  }

  @Override
  public boolean areInMemory() {
    return true;
  }

  @Override
  public Space space(String directory) {
    return new Space(space.maxBytes(), space.freeBytes());
  }

  MemorySpace space() {
    return space;
  }

  long timestampMs() {
    return clock.timestampMs();
  }

  /**
   * As after a power failure: all files and names are as they were when they were last synced. No
   * node may be running.
   */
  public synchronized void losePower() {
    root.losePower();
  }

  /** Forgets all files, so that their memory is free although somebody still has this object. */
  public synchronized void clear() {
    root.delete();
    root.names().forEach(root::remove);
    root.sync();
  }

  // ---- names, by absolute path

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  private static String leaf(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private Optional<Entry> entry(String path) {
    Optional<Entry> found = Optional.of(root);
    int from = 0;
    while (from < path.length() && found.isPresent()) {
      int slash = path.indexOf('/', from);
      int end = slash < 0 ? path.length() : slash;
      if (end > from) {
        String name = path.substring(from, end);
        found = found.get() instanceof Folder folder ? folder.get(name) : Optional.empty();
      }
      from = end + 1;
    }
    return found;
  }

  private Folder folder(String path) throws IOException {
    if (entry(path).orElse(null) instanceof Folder folder) {
      return folder;
    }
    throw new NoSuchFileException(path);
  }

  synchronized boolean isFolder(String path) {
    return entry(path).orElse(null) instanceof Folder;
  }

  synchronized List<String> list(String path) {
    return entry(path).orElse(null) instanceof Folder folder ? folder.names() : List.of();
  }

  synchronized Optional<Content> find(String path) {
    return entry(path).orElse(null) instanceof Content content
        ? Optional.of(content)
        : Optional.empty();
  }

  /** The file of this name; a new one if there is none. */
  synchronized Content findOrCreate(String path) throws IOException {
    Folder folder = folder(parent(path));
    Optional<Entry> there = folder.get(leaf(path));
    if (there.isEmpty()) {
      Content created = new Content(space, timestampMs());
      folder.put(leaf(path), created);
      return created;
    }
    if (there.get() instanceof Content content) {
      return content;
    }
    throw new IOException(path + " is a folder");
  }

  synchronized void createFolder(String path) throws IOException {
    if (entry(path).isEmpty()) {
      createFolder(parent(path));
      folder(parent(path)).putFolder(leaf(path));
    }
    folder(path);
  }

  /** A file or folder gets another name; a file that has it is replaced. */
  @SuppressWarnings("ReferenceEquality") // A rename may put an entry in its own place.
  synchronized void rename(String from, String to) throws IOException {
    Folder source = folder(parent(from));
    Folder target = folder(parent(to));
    Entry entry = source.get(leaf(from)).orElseThrow(() -> new NoSuchFileException(from));
    if (target.get(leaf(to)).orElse(null) instanceof Folder folder && !folder.names().isEmpty()) {
      throw new IOException(to + " is a folder that is not empty");
    }
    source.remove(leaf(from));
    target.put(leaf(to), entry).filter(replaced -> replaced != entry).ifPresent(Entry::delete);
  }

  synchronized void delete(String path) {
    if (entry(parent(path)).orElse(null) instanceof Folder folder) {
      folder.remove(leaf(path)).ifPresent(Entry::delete);
    }
  }

  synchronized void syncFolder(String path) throws IOException {
    folder(path).sync();
  }

  /** Files in memory lose no writes while they exist. */
  @Override
  public Optional<String> bootId() {
    return Optional.of("memory");
  }
}
