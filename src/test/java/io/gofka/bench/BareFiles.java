package io.gofka.bench;

import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The limit of first records: one thread creates a folder with one file for each partition. */
final class BareFiles {
  private BareFiles() {}

  static BareCost create(int partitions, int recordBytes) throws IOException {
    Path root = TestFolders.create("bare-files");
    byte[] record = new byte[recordBytes];
    try {
      double cpuBefore = BareCost.cpuSecondsOfThisThread();
      long begin = System.nanoTime();
      for (int i = 0; i < partitions; i++) {
        Files.write(Files.createDirectory(root.resolve("topic-" + i)).resolve("segment"), record);
      }
      return new BareCost(
          (double) partitions * recordBytes / 1e9,
          Figures.sinceMs(begin) / 1e3,
          BareCost.cpuSecondsOfThisThread() - cpuBefore,
          0);
    } finally {
      TestFolders.delete(root);
    }
  }
}
