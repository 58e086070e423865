package io.gofka.platform.disk;

import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Keeps the promises of {@link Disk} on Windows, where an open file can't be replaced, keeps its
 * name after its deletion, and prevents the renaming of its folder.
 *
 * <ul>
 *   <li>Files are closed while they or their folder are renamed; their users don't notice.
 *   <li>An open file that is deleted is renamed to {@code <id>.held} in the directory itself, and
 *       deleted when it is closed.
 *   <li>An open file that is replaced is first copied to such a name, so that its own name always
 *       exists, also after a crash.
 * </ul>
 *
 * <p>Listings don't show held files. Those that a crash has left are deleted by the next listing.
 */
final class FileWindowsDisk extends ForwardingDisk {
  private static final String HELD = ".held";
  private static final Pattern HELD_NAME = Pattern.compile("[0-9a-f-]{36}" + Pattern.quote(HELD));

  /** Virus scanners, indexers and our own short reads keep files open for a moment. */
  private static final int MAX_ATTEMPTS = 40;

  private static final long RETRY_PAUSE_MS = 25;

  private final String directory;

  /** Also the lock for all changes of names. It is taken before that of a file. */
  private final Set<FileWindowsHandle> open;

  /**
   * @param directory identifies it among those of {@code open}
   * @param open shared by all disks of a process, because a directory can have several
   */
  FileWindowsDisk(Disk disk, String directory, Set<FileWindowsHandle> open) {
    super(disk);
    this.directory = directory;
    this.open = open;
  }

  // ---- open files

  @Override
  public DiskFile open(String file) throws IOException {
    synchronized (open) {
      return track(file, disk.open(file));
    }
  }

  @Override
  public DiskFile openToWrite(String file) throws IOException {
    synchronized (open) {
      return track(file, disk.openToWrite(file));
    }
  }

  /** Reads through the cache, since a rename closes the file and opens it again. */
  @Override
  public DiskFile openUncached(String file) throws IOException {
    synchronized (open) {
      return track(file, reopen(file));
    }
  }

  private DiskFile track(String name, DiskFile opened) {
    FileWindowsHandle file = new FileWindowsHandle(this, name, opened);
    open.add(file);
    return file;
  }

  DiskFile reopen(String file) throws IOException {
    disk.size(file); // Fails for a missing file, which opening would create.
    return disk.open(file);
  }

  /** The last reference to the file was released. */
  void close(FileWindowsHandle file) {
    synchronized (open) {
      open.remove(file);
      file.suspend();
      file.resume(file.name());
      if (isHeld(file.name())) {
        deleteIfUnused(file.name());
      }
    }
  }

  /** The open files that have this name, or are in this folder. */
  private List<FileWindowsHandle> openAt(String path) {
    String folder = path + '/';
    return open.stream()
        .filter(file -> file.disk().directory.equals(directory))
        .filter(file -> file.name().equals(path) || file.name().startsWith(folder))
        .toList();
  }

  // ---- names

  @Override
  public List<String> list(String folder) throws IOException {
    List<String> names = new ArrayList<>();
    for (String name : disk.list(folder)) {
      if (folder.equals(ROOT) && isHeld(name)) {
        deleteIfUnused(name);
      } else {
        names.add(name);
      }
    }
    return names;
  }

  @Override
  public void rename(String from, String to) throws IOException {
    retry(() -> renameOnce(from, to));
  }

  private void renameOnce(String from, String to) throws IOException {
    synchronized (open) {
      if (!openAt(to).isEmpty()) {
        String held = newHeldName();
        whileClosed(to, held, () -> copy(to, held));
      }
      whileClosed(from, to, () -> disk.rename(from, to));
    }
  }

  @Override
  public void delete(String path) throws IOException {
    retry(() -> deleteOnce(path));
  }

  private void deleteOnce(String path) throws IOException {
    synchronized (open) {
      for (String name : openAt(path).stream().map(FileWindowsHandle::name).distinct().toList()) {
        renameOnce(name, newHeldName());
      }
      if (!disk.isFolder(path)) {
        disk.delete(path);
        return;
      }
    }
    disk.delete(path); // Without the lock, because a folder may take long.
  }

  @Override
  public void replace(String file, byte[] content) throws IOException {
    replaceEventually(file, content);
    syncFolder(file.substring(0, Math.max(0, file.lastIndexOf('/'))));
  }

  @Override
  public void replaceEventually(String file, byte[] content) throws IOException {
    try (DiskFile temporary = disk.openToWrite(file + TEMPORARY)) {
      temporary.truncate(0);
      temporary.write(Unpooled.wrappedBuffer(content), 0, content.length, 0);
      temporary.sync();
    }
    rename(file + TEMPORARY, file);
  }

  private interface Change {
    void run() throws IOException;
  }

  private static void retry(Change change) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        change.run();
        return;
      } catch (FileSystemException failure) {
        if (failure instanceof NoSuchFileException || attempt == MAX_ATTEMPTS) {
          throw failure;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_PAUSE_MS));
      }
    }
  }

  /** The files at {@code from} are closed during the change, and are at {@code to} after it. */
  private void whileClosed(String from, String to, Change change) throws IOException {
    List<FileWindowsHandle> files = openAt(from);
    String now = from;
    files.forEach(FileWindowsHandle::suspend);
    try {
      change.run();
      now = to;
    } finally {
      for (FileWindowsHandle file : files) {
        file.resume(now + file.name().substring(from.length()));
      }
    }
  }

  // ---- held files

  private static String newHeldName() {
    return UUID.randomUUID() + HELD;
  }

  private static boolean isHeld(String name) {
    return HELD_NAME.matcher(name).matches();
  }

  private void copy(String from, String held) throws IOException {
    ByteBuffer part = ByteBuffer.allocate(FileHandle.HEAP_SLICE_BYTES);
    try (DiskFile source = reopen(from);
        DiskFile target = disk.openToWrite(held)) {
      for (long at = 0; at < source.size(); at += part.capacity()) {
        source.read(part.clear(), at);
        target.write(Unpooled.wrappedBuffer(part.array()), 0, part.position(), at);
      }
    } catch (IOException failure) {
      deleteIfUnused(held);
      throw failure;
    }
  }

  private void deleteIfUnused(String held) {
    synchronized (open) {
      try {
        if (openAt(held).isEmpty()) {
          disk.delete(held);
        }
      } catch (IOException inUse) {
        // The next listing tries again.
      }
    }
  }
}
