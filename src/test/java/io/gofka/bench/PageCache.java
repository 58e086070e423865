package io.gofka.bench;

import io.gofka.system.process.SegmentFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The pages of files that the machine keeps in memory. Each pass begins with an empty cache, for
 * every broker alike, so that the pass fits into the {@link HostMemory} and waits for no disk.
 */
final class PageCache {
  private static final Path DROP = Path.of("/proc/sys/vm/drop_caches");

  private PageCache() {}

  /** Writes out and forgets what is cached; does nothing where only root may. */
  static void empty() {
    if (!Files.isWritable(DROP) || Comparison.variable("GOFKA_BENCH_KEEP_CACHE").isPresent()) {
      return;
    }
    try {
      new ProcessBuilder("sync").inheritIO().start().waitFor();
      Files.writeString(DROP, "3");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the machine wrote out its files", e);
    }
  }

  /** Writes out these files and forgets their pages. Needs GNU's {@code dd}, and no root. */
  static void evict(List<Path> files) throws IOException {
    for (Path file : files) {
      try (var channel = FileChannel.open(file)) {
        channel.force(false); // The kernel keeps pages that aren't written yet.
      }
      SegmentFiles.dropFromPageCache(file);
    }
  }
}
