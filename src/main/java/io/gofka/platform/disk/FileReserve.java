package io.gofka.platform.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Reserved space for the time when a disk is full: a file whose only purpose is to occupy blocks.
 *
 * <p>On a full disk, a node still has to write a little to start, to serve groups and to delete
 * records, and deleting frees space. Records of producers never get the reserved space. When any
 * other write finds no space, the reserve file is deleted, and from then on no records are accepted
 * until there is space for them and for a new reserve; otherwise producers would use up the space
 * just freed.
 *
 * <p>Used by all threads of a node.
 */
public final class FileReserve {
  private static final int MIB = 1 << 20;
  private static final int SECTOR_BYTES = 4096;

  /** File name of the reserve in its directory. */
  public static final String NAME = ".reserve";

  /** Enough for about a hundred starts, or for deleting some thousand topics. */
  static final long MAX_BYTES = 16L << 20;

  /** On a small disk, the reserve takes 1/32 of its size. */
  private static final int PART_OF_DISK = 32;

  /**
   * Space that must be free in addition to the reserve before records are accepted again: enough
   * for some batches.
   */
  private static final long ROOM_BYTES = MIB;

  /**
   * A disk with less free space is full, whatever the text of an error: that depends on the
   * system's language.
   */
  private static final long FULL_BYTES = 128 * 1024;

  private final Optional<Path> file;

  /** Present with the file. Kept, because each search for it needs a file descriptor. */
  private final Optional<FileStore> store;

  private volatile boolean used;

  /** An operation on the disk; it may be run twice. */
  public interface Work<T> {
    T run() throws IOException;
  }

  private FileReserve(Optional<Path> file, Optional<FileStore> store) {
    this.file = file;
    this.store = store;
  }

  /** No reserve: writes fail when the disk is full. */
  public static FileReserve none() {
    return new FileReserve(Optional.empty(), Optional.empty());
  }

  /**
   * The reserve of a directory, as the previous run has left it. {@link #restore} creates a new
   * one; until then, records are accepted only if there is space for it. Disks that don't report
   * their size have no reserve, because it could not be determined when they have space again.
   */
  public static FileReserve in(Path directory) {
    Optional<FileStore> store = storeWithSize(directory);
    if (store.isEmpty()) {
      return none();
    }
    Path file = directory.resolve(NAME);
    FileReserve reserve = new FileReserve(Optional.of(file), store);
    reserve.used = !reserve.isThere(file) && !reserve.hasRoom();
    return reserve;
  }

  /**
   * In a chroot Java doesn't find the file system, and some in-memory file systems report a size of
   * 0.
   */
  private static Optional<FileStore> storeWithSize(Path directory) {
    try {
      FileStore store = Files.getFileStore(directory);
      return store.getTotalSpace() > 0 ? Optional.of(store) : Optional.empty();
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  private boolean isThere(Path path) {
    try {
      return Files.size(path) >= sizeBytes();
    } catch (IOException missing) {
      return false;
    }
  }

  private boolean hasRoom() {
    try {
      return usableBytes() >= sizeBytes() + ROOM_BYTES;
    } catch (IOException unknown) {
      return true; // The next write will show.
    }
  }

  private long sizeBytes() throws IOException {
    return Math.min(MAX_BYTES, store.orElseThrow().getTotalSpace() / PART_OF_DISK);
  }

  private long usableBytes() throws IOException {
    return store.orElseThrow().getUsableSpace();
  }

  /** For log lines: the state of the disk while the reserve is used. */
  @Override
  public String toString() {
    return file.map(
            path ->
                "The disk of "
                    + path.getParent()
                    + " is full: existing records can be read and deleted; new ones are accepted again"
                    + " when there is space for them and for a new reserve")
        .orElse("no reserve");
  }

  /** Whether the disk is full, so that no records may be written. */
  public boolean isUsed() {
    return used;
  }

  /**
   * Whether there is less free space than this reserve needs. Producers may have filled the disk
   * before any other write needed the reserve. Accesses the disk.
   */
  public boolean isRoomShort() {
    try {
      return used || (file.isPresent() && usableBytes() < sizeBytes());
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * Whether at least half of the reserved space is left. Data that can grow for long, such as group
   * offsets, has to leave the rest to deletions.
   */
  public boolean isHalfLeft() {
    try {
      return file.isPresent() && usableBytes() >= sizeBytes() / 2;
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Runs an operation; if the disk has no space for it, again with the reserved space. */
  public <T> T withRoom(Work<T> work) throws IOException {
    try {
      return work.run();
    } catch (IOException failure) {
      if (!isForLackOfRoom(failure)) {
        throw failure;
      }
      giveUp(file.get());
      return work.run(); // Also when another thread has deleted the reserve file already.
    }
  }

  /** Whether an operation has failed because this disk is full or a quota is exceeded. */
  public boolean isForLackOfRoom(Throwable failure) {
    if (file.isEmpty() || !(failure instanceof IOException)) {
      return false;
    }
    try {
      return saysLackOfRoom(failure) || usableBytes() < FULL_BYTES;
    } catch (IOException unknown) {
      return false;
    }
  }

  /** By its message alone, which the system may have translated. */
  public static boolean saysLackOfRoom(Throwable failure) {
    String text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    return text.contains("no space left")
        || text.contains("not enough space")
        || text.contains("quota exceeded");
  }

  private synchronized void giveUp(Path path) throws IOException {
    used = true; // First, so that no records use the freed space.
    Files.deleteIfExists(path);
  }

  /**
   * Creates the reserve unless it exists; from then on records may be written.
   *
   * @throws IOException when there is no space for it
   */
  public synchronized void restore() throws IOException {
    if (file.isEmpty() || (!used && isThere(file.get()))) {
      return;
    }
    Path path = file.get();
    try {
      if (!isThere(path)) {
        if (!hasRoom()) {
          throw new IOException(
              "No space left on device: records are accepted again when "
                  + ((sizeBytes() + ROOM_BYTES) / MIB + 1)
                  + " MiB are free in "
                  + path.getParent());
        }
        make(path);
      }
      used = false;
    } catch (IOException failure) {
      giveUp(path);
      throw failure;
    }
  }

  /**
   * Random bytes, because some file systems compress data, or store equal blocks once. A new number
   * in each sector makes blocks differ, for a small part of the work of new bytes.
   */
  private void make(Path path) throws IOException {
    byte[] bytes = new byte[MIB];
    SplittableRandom random = new SplittableRandom();
    random.nextBytes(bytes);
    try (FileChannel channel =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      long left = sizeBytes();
      while (left > 0) {
        ByteBuffer part = ByteBuffer.wrap(bytes);
        for (int sector = 0; sector < bytes.length; sector += SECTOR_BYTES) {
          part.putLong(sector, random.nextLong());
        }
        part.limit((int) Math.min(left, bytes.length));
        left -= part.remaining();
        while (part.hasRemaining()) {
          channel.write(part);
        }
      }
    }
  }
}
