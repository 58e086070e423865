package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.support.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file system that a test can fill. It is a tmpfs, which only root can mount; otherwise the test
 * is skipped.
 */
public record SmallDisk(Path root) implements AutoCloseable {
  public static SmallDisk mount(Path root, long sizeBytes) throws IOException {
    Files.createDirectories(root);
    Need.MOUNTS.require();
    require("mount", "-t", "tmpfs", "-o", "size=" + sizeBytes, "tmpfs", root.toString());
    return new SmallDisk(root);
  }

  public void resize(long sizeBytes) {
    require("mount", "-o", "remount,size=" + sizeBytes, root.toString());
  }

  /** Fails while a file on it is open. */
  @Override
  public void close() {
    require("umount", root.toString());
  }

  private static void require(String... command) {
    if (!run(command)) {
      throw new AssertionError("failed: " + List.of(command));
    }
  }

  private static boolean run(String... command) {
    return ForkedProcess.run(List.of(command), LIMIT).exitCode() == 0;
  }
}
