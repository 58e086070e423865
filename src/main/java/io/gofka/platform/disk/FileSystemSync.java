package io.gofka.platform.disk;

import io.gofka.common.Loggers;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Syncs whole file systems with Linux's {@code syncfs}. Java lacks that call, so the program {@code
 * sync -f} makes it.
 */
final class FileSystemSync {
  private static final Logger LOG = Loggers.of(FileSystemSync.class);

  /**
   * On these file systems, {@code syncfs} waits for the disk. On FUSE and on some network file
   * systems, it returns before the data is durable.
   *
   * <p>Their journals also keep names in order, so the mark of a clean stop is never durable before
   * a log's synced offset. With that offset, recovery reports a {@code partition.metadata} whose
   * write has failed unnoticed; without it, recovery would set the folder aside.
   */
  private static final Set<String> TYPES = Set.of("ext4", "xfs");

  /**
   * The call also waits for what other programs have written. So it gets only about the time that
   * syncing the folders one by one would take.
   */
  private static final long WAIT_MS_PER_FOLDER = 2;

  private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

  static final FileSystemSync LOCAL = new FileSystemSync(Path.of("/bin/sync"), TYPES, 1_000);

  private final Path program;
  private final Set<String> types;
  private final long minWaitMs;
  private volatile boolean hasFailed;

  FileSystemSync(Path program, Set<String> types, long minWaitMs) {
    this.program = program;
    this.types = types;
    this.minWaitMs = minWaitMs;
  }

  /** Syncs the file systems of all folders; false when that is impossible, late or has failed. */
  boolean sync(List<Path> folders) {
    if (!Files.isExecutable(program)) {
      return false;
    }
    try {
      List<String> command = new ArrayList<>(List.of(program.toString(), "-f"));
      Set<Object> devices = new HashSet<>();
      for (Path folder : folders) {
        // A folder may be a mount point, or a link to another file system.
        if (devices.add(Files.getAttribute(folder, "unix:dev"))) {
          if (!types.contains(Files.getFileStore(folder).type())) {
            return false;
          }
          command.add(folder.toString());
        }
      }
      return run(command, minWaitMs + WAIT_MS_PER_FOLDER * folders.size());
    } catch (IOException | UnsupportedOperationException failure) {
      hasFailed = true;
      LOG.info("Partitions are synced one by one: {}", failure.toString());
      return false;
    } catch (InterruptedException interrupted) {
      hasFailed = true;
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Whether a write error makes {@link #sync} fail, as it does from Linux 5.8 on. After a failure,
   * later calls succeed without the lost data.
   *
   * @param kernel its release, such as {@code 6.1.0-13-amd64}
   */
  boolean reportsErrors(String kernel) {
    Matcher release = RELEASE.matcher(kernel);
    if (hasFailed || !release.lookingAt()) {
      return false;
    }
    int major = Integer.parseInt(release.group(1));
    return major > 5 || (major == 5 && Integer.parseInt(release.group(2)) >= 8);
  }

  private static boolean run(List<String> command, long waitMs)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.DISCARD)
            .start();
    try {
      if (!process.waitFor(waitMs, TimeUnit.MILLISECONDS)) {
        throw new IOException(String.join(" ", command) + " takes more than " + waitMs + " ms");
      }
      if (process.exitValue() != 0) {
        throw new IOException(String.join(" ", command) + " has exit code " + process.exitValue());
      }
      return true;
    } finally {
      process.destroy();
    }
  }
}
