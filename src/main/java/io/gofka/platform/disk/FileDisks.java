package io.gofka.platform.disk;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The local file system. A directory is locked by the operating system, so that the lock ends with
 * the process in any case; the file {@code .lock} also contains the process id.
 */
public final class FileDisks implements Disks {
  /** There is only one. */
  public static final FileDisks LOCAL = new FileDisks();

  static final boolean WINDOWS = File.separatorChar == '\\';

  private static final String LOCK_FILE = ".lock";
  private static final int MAX_PID_LENGTH = 20;

  private final Set<FileWindowsHandle> openOnWindows = new HashSet<>();

  private FileDisks() {}

  @Override
  public Disk disk(
      String directory,
      String description,
      FileReserve reserve,
      Function<String, ReserveUse> reserveUse) {
    Disk disk = new FileDisk(Path.of(directory), description, reserve, reserveUse);
    return WINDOWS ? new FileWindowsDisk(disk, directory, openOnWindows) : disk;
  }

  @Override
  public Disk privateDisk(String directory, FileReserve reserve) {
    return WINDOWS
        ? disk(directory, reserve)
        : new FileDisk(
            Path.of(directory),
            directory,
            reserve,
            file -> ReserveUse.ALL,
            FileAccess.OWNER_AND_GROUP);
  }

  @Override
  public FileReserve reserve(String directory) {
    return FileReserve.in(Path.of(directory));
  }

  @Override
  public boolean areOnOneDisk(String one, String other) {
    try {
      return Files.getFileStore(Path.of(one)).equals(Files.getFileStore(Path.of(other)));
    } catch (IOException unknown) {
      return false;
    }
  }

  @Override
  public Space space(String directory) throws IOException {
    FileStore store = Files.getFileStore(Path.of(directory));
    return new Space(store.getTotalSpace(), store.getUsableSpace());
  }

  // ---- locks

  /** Closing the lock leaves the file: another process may already be waiting for it. */
  @Override
  public Closeable lock(String directory) throws IOException {
    Path path = Path.of(directory);
    Files.createDirectories(path);
    FileChannel file =
        FileChannel.open(
            path.resolve(LOCK_FILE),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    boolean taken = false;
    try {
      take(file);
      taken = true;
      return file;
    } finally {
      if (!taken) {
        file.close();
      }
    }
  }

  private static void take(FileChannel file) throws IOException {
    FileLock lock;
    try {
      // On Windows, other processes can't read locked bytes, so the process id is left out.
      long from = WINDOWS ? MAX_PID_LENGTH : 0;
      lock = file.tryLock(from, Long.MAX_VALUE - from, false);
    } catch (OverlappingFileLockException sameProcess) {
      throw LockedException.byThisProcess();
    }
    if (lock == null) {
      throw new LockedException("is used by another Gofka process" + holder(file));
    }
    writeHolder(file);
  }

  /**
   * For error messages only, so a failure is ignored. Writes in place, because the disk may be
   * full.
   */
  private static void writeHolder(FileChannel file) {
    byte[] pid = Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII);
    try {
      file.write(ByteBuffer.wrap(pid), 0);
      file.truncate(pid.length);
    } catch (IOException unimportant) {
      // The lock doesn't depend on it.
    }
  }

  private static String holder(FileChannel file) throws IOException {
    ByteBuffer pid = ByteBuffer.allocate(MAX_PID_LENGTH);
    file.read(pid, 0);
    String text = new String(pid.array(), 0, pid.position(), StandardCharsets.US_ASCII).trim();
    return text.matches("\\d+") ? " (pid " + text + ")" : "";
  }

  @Override
  public Optional<String> bootId() {
    return Kernel.BOOT_ID;
  }

  /** Read at the first use. Only Linux tells its boot id. */
  private static final class Kernel {
    static final Optional<String> BOOT_ID = readBootId();

    private static Optional<String> readBootId() {
      try {
        return Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")).stream()
            .filter(id -> id.matches("[0-9a-f-]{36}"))
            .findFirst();
      } catch (IOException unknown) {
        return Optional.empty();
      }
    }
  }
}
