package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileDisk;
import io.gofka.platform.disk.FileReserve;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A backup in a folder. It uses streams, because a channel would keep a direct buffer of a pack's
 * size for each thread.
 */
public final class FileStorage implements Storage {
  private static final Pattern HALF_WRITTEN =
      Pattern.compile("(.+)\\.[0-9a-f-]{36}" + Pattern.quote(Disk.TEMPORARY));

  private final Path root;
  private final FolderSync folderSync;

  /** The folders whose names this command has made durable. */
  private final Set<Path> durable = new HashSet<>();

  /** Makes the names in a folder durable. */
  interface FolderSync {
    void sync(Path folder) throws IOException;
  }

  public FileStorage(Path root) {
    this(root, folder -> new FileDisk(folder).syncFolder(Disk.ROOT));
  }

  FileStorage(Path root, FolderSync folderSync) {
    this.root = root.toAbsolutePath();
    this.folderSync = folderSync;
  }

  /** The key that a half-written file was to get; empty for another file. */
  static Optional<String> finalKeyOf(String key) {
    return Optional.of(HALF_WRITTEN.matcher(key)).filter(Matcher::matches).map(it -> it.group(1));
  }

  @Override
  public void put(String key, byte[] bytes) {
    Path file = root.resolve(key);
    // Two commands that forget topics write the same points.
    Path part = root.resolve(key + "." + UUID.randomUUID() + Disk.TEMPORARY);
    boolean isMoved = false;
    try {
      createDurably(file.getParent());
      try (var out = new FileOutputStream(part.toFile())) {
        out.write(bytes);
        out.getFD().sync();
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
      isMoved = true;
      folderSync.sync(file.getParent());
    } catch (IOException failure) {
      boolean isFull = !isMoved && isForLackOfRoom(failure, bytes.length);
      var _ = part.toFile().delete(); // It may fill the disk.
      BackupException failed = failed("written", key, failure);
      throw isFull ? new DiskFullException(failed.getMessage()) : failed;
    }
  }

  private boolean isForLackOfRoom(IOException failure, long neededBytes) {
    try {
      return FileReserve.saysLackOfRoom(failure)
          || (Files.isWritable(root) && Files.getFileStore(root).getUsableSpace() < neededBytes);
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * An existing folder is synced, too: the command that created it may have been killed. One thread
   * at a time, so that none writes into a folder whose name isn't durable yet.
   */
  private synchronized void createDurably(Path folder) throws IOException {
    Path parent = folder.getParent();
    if (parent == null || (durable.contains(folder) && Files.isDirectory(folder))) {
      return;
    }
    createDurably(parent);
    boolean isNew = !Files.isDirectory(folder);
    if (isNew) {
      Files.createDirectories(folder);
    }
    try {
      folderSync.sync(parent);
    } catch (IOException failure) {
      // A folder above the backup may be unreadable, or on a file system without syncs.
      if (isNew || parent.startsWith(root)) {
        throw failure;
      }
    }
    durable.add(folder);
  }

  @Override
  public Optional<byte[]> get(Bucket.Entry object) {
    var _ = Storage.checkedSize(object);
    Path file = root.resolve(object.key());
    try (var in = new FileInputStream(file.toFile())) {
      return Optional.of(in.readAllBytes());
    } catch (IOException failure) {
      if (Files.notExists(file)) {
        return Optional.empty();
      }
      throw failed("read", object.key(), failure);
    }
  }

  @Override
  public List<Bucket.Entry> objects(String folder) {
    List<Bucket.Entry> objects = new ArrayList<>();
    list(
        folder,
        (key, file) -> {
          if (file.isRegularFile()) {
            objects.add(new Bucket.Entry(key, file.size(), file.lastModifiedTime().toMillis()));
          }
        });
    return objects;
  }

  @Override
  public List<String> folders(String folder) {
    List<String> folders = new ArrayList<>();
    list(
        folder,
        (key, file) -> {
          if (file.isDirectory()) {
            folders.add(key + "/");
          }
        });
    return folders;
  }

  private void list(String folder, BiConsumer<String, BasicFileAttributes> onFile) {
    if (Files.notExists(root.resolve(folder))) {
      return;
    }
    try (var files = Files.newDirectoryStream(root.resolve(folder))) {
      for (Path file : files) {
        attributes(file).ifPresent(found -> onFile.accept(folder + file.getFileName(), found));
      }
    } catch (IOException failure) {
      throw failed("listed", folder, failure);
    } catch (DirectoryIteratorException failure) {
      throw failed("listed", folder, failure.getCause());
    }
  }

  /** Another run may have renamed or deleted the file meanwhile. */
  private static Optional<BasicFileAttributes> attributes(Path file) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (NoSuchFileException gone) {
      return Optional.empty();
    }
  }

  @Override
  public void delete(String key) {
    try {
      Path file = root.resolve(key);
      if (Files.deleteIfExists(file)) {
        folderSync.sync(file.getParent());
      }
    } catch (IOException failure) {
      throw failed("deleted", key, failure);
    }
  }

  private BackupException failed(String action, String key, IOException failure) {
    return new BackupException(
        BackupException.Kind.BACKUP_UNAVAILABLE,
        "%s can't be %s: %s".formatted(root.resolve(key), action, failure));
  }
}
