package io.gofka.system.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Folders below {@code target/it} (system property {@code gofka.it}), one for each who asks. */
public final class TestFolders {
  private static final AtomicInteger NEXT = new AtomicInteger();
  private static final Path ROOT =
      Path.of(System.getProperty("gofka.it", "target/it"))
          .toAbsolutePath()
          .resolve(Long.toString(ProcessHandle.current().pid()));

  private TestFolders() {}

  /** The parent of all folders that this process creates. */
  public static Path root() {
    return ROOT;
  }

  /** A new folder whose name starts with {@code name}. */
  public static Path create(String name) {
    try {
      return Files.createDirectories(ROOT.resolve(name + "-" + NEXT.incrementAndGet()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The folder for what is kept from one run to the next. */
  public static Path cache() {
    String chosen = System.getProperty("gofka.cache", "");
    if (!chosen.isEmpty()) {
      return Path.of(chosen).toAbsolutePath();
    }
    String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path root =
        caches.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(caches);
    return root.toAbsolutePath().resolve("gofka");
  }

  /** Removes a folder and all below it. */
  public static void delete(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (var paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Copies all that is in a folder, with the times of its files. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
  }
}
