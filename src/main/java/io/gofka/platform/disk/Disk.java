package io.gofka.platform.disk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A directory with its files and folders, with the guarantees of a file system: data is durable
 * only after the file was synced, and a created, renamed or removed name only after its folder was.
 * Everything that must survive a crash goes through this interface, so that tests can simulate
 * unsynced data that is lost, incomplete writes and failures.
 *
 * <p>Names are relative to the directory, with {@code /} as separator. All methods may block and
 * may be called on any thread; the caller has to order calls on the same file.
 */
public interface Disk {
  /** The directory itself. */
  String ROOT = "";

  /**
   * Suffix of a file while it is written, before it replaces another. A file with this suffix at a
   * start is incomplete.
   */
  String TEMPORARY = ".tmp";

  /** The directory, for messages and log lines. */
  String description();

  /**
   * Opens a file for reading and writing; creates it when it is missing. On a read-only disk, an
   * existing file can still be read, and writes to it fail.
   */
  DiskFile open(String file) throws IOException;

  /** The same, but fails at once on a read-only disk. */
  default DiskFile openToWrite(String file) throws IOException {
    return open(file);
  }

  /**
   * Opens an existing file for reads that bypass the page cache, if the file system allows that.
   *
   * @throws java.nio.file.NoSuchFileException when the file is missing
   */
  default DiskFile openUncached(String file) throws IOException {
    size(file); // Fails for a missing file, which opening would create.
    return open(file);
  }

  /** Names in a folder, sorted; empty when the folder doesn't exist. */
  List<String> list(String folder) throws IOException;

  boolean isFolder(String path);

  /** Size of a file in bytes. */
  long size(String file) throws IOException;

  /** Wall clock time of the last write to a file. */
  long lastWrittenMs(String file) throws IOException;

  /**
   * Sets the time of a file's last write, after its content was copied. Errors are ignored: the
   * file then counts as newer.
   */
  void noteWritten(String file, long timestampMs);

  /**
   * The content of a small file; empty when it is missing.
   *
   * @throws IOException also when it has more than {@code maxBytes}
   */
  Optional<byte[]> read(String file, int maxBytes) throws IOException;

  /** The first {@code maxBytes} of a file, or all of it; empty when it is missing. */
  Optional<byte[]> readStart(String file, int maxBytes) throws IOException;

  /**
   * Writes a whole file. After a crash it may be missing or incomplete, which its content must
   * reveal.
   */
  void write(String file, byte[] content) throws IOException;

  /** Replaces a file atomically: after a crash it has either the old or the new content. */
  void replace(String file, byte[] content) throws IOException;

  /**
   * The same with one sync less: until the folder is synced, a crash may leave either of the two
   * contents.
   */
  default void replaceEventually(String file, byte[] content) throws IOException {
    replace(file, content);
  }

  /** Creates a folder and its parents; does nothing when it exists. */
  void createFolder(String folder) throws IOException;

  /** Creates the directory itself, durably, unless it exists. */
  default void create() throws IOException {
    createFolder(ROOT);
  }

  /**
   * Renames a file or folder; open files stay open. An existing file with the new name is replaced
   * atomically.
   */
  void rename(String from, String to) throws IOException;

  /** Removes a file, or a folder with its content; does nothing when it is missing. */
  void delete(String path) throws IOException;

  /** Makes the names in a folder durable. */
  void syncFolder(String folder) throws IOException;

  /**
   * Makes the files in these folders durable, with their names and the folders' names, faster than
   * a sync of each could. A file's write error may remain unreported until that file is synced.
   *
   * @return false when the disk can't do that, or has failed: nothing is known to be durable then
   */
  default boolean syncTogether(List<String> folders) {
    return false;
  }

  /**
   * Whether {@link #syncTogether} fails after a write error of any file. The kernel reports an
   * error only once, so the call misses an error that another program's sync of the whole file
   * system has got. Doesn't block.
   */
  default boolean reportsErrorsTogether() {
    return false;
  }

  // ---- state of the disk

  /**
   * Whether any Disk of this directory is syncing a single file or folder. A write may have to wait
   * for the sync, because the file system's journal is locked for all files.
   */
  default boolean isSyncing() {
    return false;
  }

  /**
   * Whether there is no space for so many bytes, or the disk is read-only. A failed write then
   * doesn't mean that the disk is broken.
   */
  default boolean refusesWrites(long bytes) {
    return false;
  }

  /** Whether the process has too many open files. A failure then says nothing about the disk. */
  default boolean lacksFileDescriptors() {
    return false;
  }

  /**
   * Whether the disk is full or nearly full, so that deleted files should be removed at once.
   * Accesses the disk, so it must not be called on an event loop.
   */
  default boolean isFull() {
    return false;
  }

  /**
   * Checks that a file may grow, before other files are created for its new content.
   *
   * @throws IOException when the disk is full
   */
  default void requireRoom(String file) throws IOException {}

  /**
   * After the disk was full, creates the reserve for necessary writes again. From then on all files
   * may grow.
   *
   * @throws IOException when there is not enough space yet
   */
  default void restoreReserve() throws IOException {}
}
