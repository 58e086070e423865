package io.gofka.chaos.demo;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The folder of a demo, with a folder for each node. The process of the demo holds a lock on a file
 * in it, which the system releases when the process ends, however it ends: so the next demo knows
 * which folders nobody needs any more.
 */
public final class FileDemoFolder implements AutoCloseable {
  private static final String PREFIX = "gofka-demo-";
  private static final String LOCK = "demo.lock";

  private final Path path;
  private final boolean kept;
  private final FileChannel lock;

  private FileDemoFolder(Path path, boolean kept, FileChannel lock) {
    this.path = path;
    this.kept = kept;
    this.lock = lock;
  }

  /** A new folder, which {@link #close} deletes. */
  public static FileDemoFolder temporary(Path parent) throws IOException {
    Path path = Files.createTempDirectory(parent, PREFIX);
    // Another demo that starts now must not find the file before it is locked.
    Path early = path.resolve(LOCK + ".new");
    FileChannel channel = lock(early);
    Files.move(early, path.resolve(LOCK), StandardCopyOption.ATOMIC_MOVE);
    return new FileDemoFolder(path, false, channel);
  }

  /**
   * A folder that stays, new or from an earlier demo.
   *
   * @throws IOException with a message for the user when another demo uses it, or when it contains
   *     something else
   */
  public static FileDemoFolder kept(Path path) throws IOException {
    Files.createDirectories(path);
    if (!Files.exists(path.resolve(LOCK)) && !isEmpty(path)) {
      throw new IOException(
          path + " contains something else than the data of a demo. Choose a new folder.");
    }
    FileChannel channel = lock(path.resolve(LOCK));
    if (channel == null) {
      throw new IOException("Another demo uses " + path + ". Stop it, or choose another folder.");
    }
    return new FileDemoFolder(path.toAbsolutePath(), true, channel);
  }

  /** Deletes the temporary folders of demos that were killed. */
  public static void deleteAbandoned(Path parent) throws IOException {
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, PREFIX + "*")) {
      for (Path folder : folders) {
        if (Files.isRegularFile(folder.resolve(LOCK))) {
          deleteIfAbandoned(folder);
        }
      }
    }
  }

  private static void deleteIfAbandoned(Path folder) {
    try (FileChannel channel = lock(folder.resolve(LOCK))) {
      if (channel != null) {
        delete(folder, channel);
      }
    } catch (IOException inUse) {
      // It belongs to another user, or a node of it is just ending: then the next demo deletes it.
    }
  }

  /** The open file with its lock, or null when another process has that. */
  private static FileChannel lock(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException ownProcess) {
      // The same answer as for another process.
    }
    channel.close();
    return null;
  }

  private static boolean isEmpty(Path folder) throws IOException {
    try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
      return !content.iterator().hasNext();
    }
  }

  public Path path() {
    return path;
  }

  /** Whether the data stays after the end. */
  public boolean isKept() {
    return kept;
  }

  /** Call it when all nodes have ended. */
  @Override
  public void close() throws IOException {
    try (lock) {
      if (!kept) {
        delete(path, lock);
      }
    }
  }

  /** Follows no links. The lock's file is the last one: a deletion that breaks off is repeated. */
  private static void delete(Path folder, FileChannel locked) throws IOException {
    Path lock = folder.resolve(LOCK);
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (!file.equals(lock)) {
              Files.deleteIfExists(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure)
              throws IOException {
            if (failure instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw failure;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path visited, IOException failure)
              throws IOException {
            if (visited.equals(folder)) {
              locked.close(); // Windows can keep the name of an open file, and so its folder.
              Files.deleteIfExists(lock);
            }
            Files.deleteIfExists(visited);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
