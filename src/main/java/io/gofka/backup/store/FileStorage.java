package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileDisk;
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
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A backup in a folder. It uses streams, because a channel would keep a direct buffer of a pack's
 * size for each thread.
 */
public final class FileStorage implements Storage {
  private final Path root;
  private final Disk disk;

  public FileStorage(Path root) {
    this.root = root;
    this.disk = new FileDisk(root);
  }

  @Override
  public void put(String key, byte[] bytes) {
    String folder = key.substring(0, key.lastIndexOf('/'));
    Path part = root.resolve(key + Disk.TEMPORARY);
    try {
      createDurably(folder);
      try (var out = new FileOutputStream(part.toFile())) {
        out.write(bytes);
        out.getFD().sync();
      }
      Files.move(part, root.resolve(key), StandardCopyOption.ATOMIC_MOVE);
      disk.syncFolder(folder);
    } catch (IOException failure) {
      var unused = part.toFile().delete(); // It may fill the disk.
      throw failed("written", key, failure);
    }
  }

  /** One thread at a time, so that none writes into a folder whose name isn't durable yet. */
  private synchronized void createDurably(String folder) throws IOException {
    if (!disk.isFolder(folder)) {
      disk.create();
      Files.createDirectories(root.resolve(folder));
      disk.syncFolder(folder.substring(0, Math.max(0, folder.lastIndexOf('/'))));
      disk.syncFolder(Disk.ROOT);
    }
  }

  @Override
  public Optional<byte[]> get(Bucket.Entry object) {
    var unused = Storage.checkedSize(object);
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
      Files.deleteIfExists(root.resolve(key));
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
