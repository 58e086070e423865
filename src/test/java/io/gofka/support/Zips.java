package io.gofka.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Folders as zip files, with their empty folders and the times of their files. */
public final class Zips {
  private Zips() {}

  public static void pack(Path folder, Path archive) throws IOException {
    try (var paths = Files.walk(folder);
        var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Path path : paths.sorted().skip(1).toList()) {
        var entry = new ZipEntry(folder.relativize(path) + (Files.isDirectory(path) ? "/" : ""));
        zip.putNextEntry(entry.setLastModifiedTime(Files.getLastModifiedTime(path)));
        if (!entry.isDirectory()) {
          Files.copy(path, zip);
        }
      }
    }
  }

  public static void unpack(Path archive, Path folder) throws IOException {
    try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path path = folder.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(path);
        } else {
          Files.createDirectories(path.getParent());
          Files.copy(zip, path);
          Files.setLastModifiedTime(path, entry.getLastModifiedTime());
        }
      }
    }
  }
}
