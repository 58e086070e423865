package io.gofka.bench;

import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What a failed benchmark leaves behind: processes, and gigabytes in its nodes' data folders. */
final class Leftovers {
  private Leftovers() {}

  /** The same benchmark, which removes its leftovers when it fails. */
  static Measurement removedAfterFailure(Measurement benchmark) {
    return rounds -> {
      try {
        return benchmark.measure(rounds);
      } catch (Exception | AssertionError failure) {
        removeAfter(failure);
        throw failure;
      }
    };
  }

  /** Kills this JVM's child processes, and deletes the nodes' data. The nodes' logs stay. */
  static void removeAfter(Throwable failure) {
    try {
      // A node that is still stopping would write into its data folder.
      List<ProcessHandle> children = ProcessHandle.current().children().toList();
      children.forEach(ProcessHandle::destroyForcibly);
      children.forEach(child -> child.onExit().join());
      deleteData(TestFolders.root());
    } catch (IOException | RuntimeException notRemoved) {
      failure.addSuppressed(notRemoved);
    }
  }

  static void deleteData(Path root) throws IOException {
    if (Files.isDirectory(root)) {
      try (var folders = Files.list(root)) {
        folders.forEach(folder -> TestFolders.delete(folder.resolve("data")));
      }
    }
  }
}
