package io.gofka.platform.disk;

import io.gofka.common.FileDescriptors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** A directory of the local file system. */
public final class FileDisk implements Disk {
  private static final FileTime NEVER_LATER = FileTime.from(Instant.parse("2037-01-01T00:00:00Z"));

  /**
   * The number of syncs in progress, for each root that has any. Every log shard has its own
   * FileDisk for a log directory, and a sync of one shard can block the writes of all shards.
   */
  private static final Map<Path, Integer> SYNCS = new ConcurrentHashMap<>();

  private final Path root;
  private final String description;
  private final FileReserve reserve;
  private final Function<String, ReserveUse> reserveUse;
  private final FileAccess access;
  private volatile int blockBytes;
  // Counts changes of names in the directory itself, and up to which of them all are durable: at a
  // stop, thousands of partitions request the same sync.
  private final AtomicLong rootChanges = new AtomicLong(1);
  private final AtomicLong rootSynced = new AtomicLong();

  /** A directory without a reserve. */
  public FileDisk(Path root) {
    this(root, root.toAbsolutePath().toString(), FileReserve.none());
  }

  /** A directory whose files may all use the reserve. */
  public FileDisk(Path root, String description, FileReserve reserve) {
    this(root, description, reserve, file -> ReserveUse.ALL);
  }

  /**
   * @param description for messages and logs
   * @param reserve space on the same file system
   * @param reserveUse by the name of a file
   */
  public FileDisk(
      Path root, String description, FileReserve reserve, Function<String, ReserveUse> reserveUse) {
    this(root, description, reserve, reserveUse, FileAccess.UMASK);
  }

  FileDisk(
      Path root,
      String description,
      FileReserve reserve,
      Function<String, ReserveUse> reserveUse,
      FileAccess access) {
    this.access = access;
    this.root = root.toAbsolutePath();
    this.description = description;
    this.reserve = reserve;
    this.reserveUse = reserveUse;
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public String toString() {
    return description;
  }

  FileReserve reserve() {
    return reserve;
  }

  // ---- names

  /**
   * Where a file is. When the locale's charset lacks characters of a name, the path can't be built
   * from the name, but the folder's listing contains it.
   */
  private Path path(String name) throws IOException {
    if (isAscii(name)) {
      return root.resolve(name);
    }
    Path folder = path(folder(name));
    String leaf = name.substring(name.lastIndexOf('/') + 1);
    try (Stream<Path> files = Files.list(folder)) {
      Optional<Path> listed = files.filter(file -> name(file).equals(leaf)).findFirst();
      return listed.isPresent() ? listed.get() : folder.resolve(leaf);
    }
  }

  /** The name read as UTF-8: a path's text may lack characters, its URI has all bytes. */
  private static String name(Path file) {
    String name = file.getFileName().toString();
    if (isAscii(name)) {
      return name;
    }
    String path = file.toUri().getPath();
    String withoutSlash = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    return withoutSlash.substring(withoutSlash.lastIndexOf('/') + 1);
  }

  private static boolean isAscii(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) >= 128) {
        return false;
      }
    }
    return true;
  }

  private static String folder(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('/')));
  }

  @Override
  public List<String> list(String folder) throws IOException {
    try (Stream<Path> names = Files.list(path(folder))) {
      return names.map(FileDisk::name).sorted().toList();
    } catch (NoSuchFileException | NotDirectoryException noFolder) {
      return List.of();
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }

  @Override
  public boolean isFolder(String name) {
    try {
      return Files.isDirectory(path(name));
    } catch (IOException failure) {
      return false;
    }
  }

  @Override
  public void createFolder(String folder) throws IOException {
    Path path = path(folder);
    try {
      reserve.withRoom(() -> Files.createDirectories(path));
    } finally {
      changed(folder);
    }
  }

  @Override
  public void create() throws IOException {
    if (!Files.isDirectory(root)) {
      createFolder(ROOT);
      Path parent = root.getParent();
      if (parent != null) {
        forceFolder(parent);
      }
    }
    access.applyTo(root);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    Path source = path(from);
    Path target = path(to);
    try {
      reserve.withRoom(() -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
    } finally {
      changed(from);
      changed(to);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    Path path = path(name);
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (String child : list(name)) {
        delete(name + '/' + child);
      }
    }
    try {
      Files.deleteIfExists(path);
    } finally {
      changed(name);
    }
  }

  /** To be called after the change: a sync that began earlier may not include it. */
  private void changed(String name) {
    if (name.indexOf('/') < 0) {
      rootChanges.incrementAndGet();
    }
  }

  @Override
  public void syncFolder(String folder) throws IOException {
    if (!folder.equals(ROOT)) {
      forceFolder(path(folder));
      return;
    }
    long changes = rootChanges.get();
    if (rootSynced.get() < changes) {
      forceFolder(root);
      rootSynced.accumulateAndGet(changes, Math::max);
    }
  }

  @Override
  public boolean syncTogether(List<String> folders) {
    List<Path> paths = new ArrayList<>(List.of(root));
    try {
      for (String folder : folders) {
        paths.add(path(folder));
      }
    } catch (IOException unlisted) {
      return false;
    }
    return FileSystemSync.LOCAL.sync(paths);
  }

  @Override
  public boolean reportsErrorsTogether() {
    return FileSystemSync.LOCAL.reportsErrors(System.getProperty("os.version"));
  }

  private void forceFolder(Path folder) throws IOException {
    if (FileDisks.WINDOWS) {
      // Java can't open a folder there. NTFS writes changes of names to its journal, in order.
      return;
    }
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      force(channel, folder, 0);
    }
  }

  // ---- files

  @Override
  public DiskFile open(String file) throws IOException {
    Path path = path(file);
    try {
      return reserve.withRoom(() -> open(file, path));
    } finally {
      changed(file); // The file may have been created.
    }
  }

  private DiskFile open(String file, Path path) throws IOException {
    try {
      FileChannel channel = openChannel(path);
      if (channel.size() == 0) {
        noteNoAccess(path);
      }
      return new FileHandle(this, path, reserveUse.apply(file), channel, channel);
    } catch (IOException failure) {
      try {
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
        return new FileHandle(this, path, reserveUse.apply(file), channel, null);
      } catch (IOException unreadable) {
        failure.addSuppressed(unreadable);
        throw failure;
      }
    }
  }

  @Override
  public DiskFile openToWrite(String file) throws IOException {
    Path path = path(file);
    try {
      FileChannel channel = reserve.withRoom(() -> openChannel(path));
      return new FileHandle(this, path, reserveUse.apply(file), channel, channel);
    } finally {
      changed(file); // The file may have been created.
    }
  }

  @Override
  public DiskFile openUncached(String file) throws IOException {
    Path path = path(file);
    Function<FileChannel, DiskFile> handle =
        channel -> new FileHandle(this, path, reserveUse.apply(file), channel, null);
    Optional<DiskFile> uncached = FileUncachedHandle.open(path, blockBytes(path), handle);
    return uncached.isPresent()
        ? uncached.get()
        : handle.apply(FileChannel.open(path, StandardOpenOption.READ));
  }

  /** 0 if it is unknown. */
  private int blockBytes(Path path) {
    if (blockBytes == 0) {
      try {
        blockBytes = Math.toIntExact(Files.getFileStore(path).getBlockSize());
      } catch (IOException | UnsupportedOperationException unknown) {
        return 0;
      }
    }
    return blockBytes;
  }

  private FileChannel openChannel(Path path) throws IOException {
    return access.open(
        path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /**
   * Sets the access time of a new file to the far future. Otherwise Linux updates it on the first
   * read after a write (relatime), and for that the read waits for the file system's journal, even
   * if the data is in memory.
   */
  private static void noteNoAccess(Path path) {
    try {
      var times = Files.getFileAttributeView(path, BasicFileAttributeView.class);
      if (times.readAttributes().lastAccessTime().compareTo(NEVER_LATER) < 0) {
        times.setTimes(null, NEVER_LATER, null);
      }
    } catch (IOException notOurs) {
      // Reads may have to wait then.
    }
  }

  @Override
  public long size(String file) throws IOException {
    return Files.size(path(file));
  }

  @Override
  public long lastWrittenMs(String file) throws IOException {
    return Files.getLastModifiedTime(path(file)).toMillis();
  }

  @Override
  public void noteWritten(String file, long timestampMs) {
    try {
      Files.setLastModifiedTime(path(file), FileTime.fromMillis(timestampMs));
    } catch (IOException notOurs) {
      // The file counts as newer, and is deleted later than it could be.
    }
  }

  @Override
  public Optional<byte[]> read(String file, int maxBytes) throws IOException {
    Optional<byte[]> start = readStart(file, maxBytes);
    if (start.isPresent() && start.get().length == maxBytes && size(file) > maxBytes) {
      throw new IOException(file + " has more than the allowed " + maxBytes + " bytes");
    }
    return start;
  }

  @Override
  public Optional<byte[]> readStart(String file, int maxBytes) throws IOException {
    try (FileChannel channel = FileChannel.open(path(file), StandardOpenOption.READ)) {
      byte[] bytes = new byte[(int) Math.min(channel.size(), maxBytes)];
      ByteBuffer content = ByteBuffer.wrap(bytes);
      FileHandle.read(channel, content, 0);
      return Optional.of(content.hasRemaining() ? Arrays.copyOf(bytes, content.position()) : bytes);
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    }
  }

  @Override
  public void write(String file, byte[] content) throws IOException {
    Path path = path(file);
    try {
      reserve.withRoom(() -> access.write(path, content));
    } finally {
      changed(file);
    }
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    replaceEventually(file, content);
    syncFolder(folder(file));
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    String temporary = file + TEMPORARY;
    Path path = path(temporary);
    reserve.withRoom(() -> writeDurably(path, content));
    rename(temporary, file);
  }

  /** Syncs the content before the rename: the final name must never refer to missing content. */
  private Path writeDurably(Path path, byte[] content) throws IOException {
    try (FileChannel channel =
        access.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      FileHandle.write(channel, ByteBuffer.wrap(content), 0);
      force(channel, path, content.length);
    }
    return path;
  }

  void force(FileChannel channel, Path path, long unsyncedBytes) throws IOException {
    try (FileCalls sync = FileCalls.ofSync(path, unsyncedBytes)) {
      sync.begin();
      runAsSync(() -> channel.force(true));
    }
  }

  /** A system call that waits for the device. */
  interface Sync {
    void run() throws IOException;
  }

  void runAsSync(Sync sync) throws IOException {
    SYNCS.merge(root, 1, Integer::sum);
    try {
      sync.run();
    } finally {
      SYNCS.computeIfPresent(root, (directory, count) -> count == 1 ? null : count - 1);
    }
  }

  // ---- state of the disk

  @Override
  public boolean isSyncing() {
    return SYNCS.containsKey(root);
  }

  @Override
  public boolean refusesWrites(long bytes) {
    try {
      FileStore store = Files.getFileStore(root);
      return reserve.isUsed() || store.isReadOnly() || store.getUsableSpace() < bytes;
    } catch (IOException unknown) {
      return false; // The disk doesn't answer this either.
    }
  }

  @Override
  public boolean lacksFileDescriptors() {
    return FileDescriptors.areUsedUp();
  }

  @Override
  public boolean isFull() {
    return reserve.isRoomShort();
  }

  @Override
  public void restoreReserve() throws IOException {
    reserve.restore();
  }

  @Override
  public void requireRoom(String file) throws IOException {
    requireRoom(reserveUse.apply(file).inForce());
  }

  void requireRoom(ReserveUse use) throws IOException {
    boolean mayGrow =
        use == ReserveUse.ALL
            || !reserve.isUsed()
            || (use == ReserveUse.HALF && reserve.isHalfLeft());
    if (!mayGrow) {
      throw new IOException(
          "No space left on device: the free space in "
              + description
              + " is reserved for deleting records");
    }
  }
}
