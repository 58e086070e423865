package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A file system on a device that can be made to answer nothing for a while: its image lies in a
 * FUSE mount, whose process is stopped. It takes root, loop devices and bindfs.
 */
public final class StallingDisk implements AutoCloseable {
  private static final long SIZE_BYTES = 1L << 30;

  /** A wait that depends on the device fails before the stall ends. */
  private static final long LONGEST_STALL_S = 2 * LIMIT.toSeconds();

  private final Path folder;
  private final Deque<List<String>> undo = new ArrayDeque<>();
  private String bindfs;

  private StallingDisk(Path folder) {
    this.folder = folder;
  }

  public static StallingDisk mount() throws IOException {
    var disk = new StallingDisk(TestFolders.create("stalling"));
    try {
      disk.mountLayers();
    } catch (IOException | RuntimeException failure) {
      disk.close();
      throw failure;
    }
    return disk;
  }

  private void mountLayers() throws IOException {
    Path source = Files.createDirectories(folder.resolve("source"));
    Path through = Files.createDirectories(folder.resolve("through"));
    // In memory: a sync must wait for the stall, and not for all that other tests have written.
    require("mount", "-t", "tmpfs", "-o", "size=" + SIZE_BYTES, "tmpfs", source.toString());
    // Lazy: another test's mount namespace may have a copy of the mount of the device, which keeps
    // the lower layers busy. Deleting the mount point removes that copy.
    undo.push(List.of("umount", "-l", source.toString()));
    Path image = source.resolve("disk.img");
    try (var file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(SIZE_BYTES);
    }
    require("mkfs.ext4", "-q", "-m", "0", image.toString());
    require("bindfs", source.toString(), through.toString());
    undo.push(List.of("umount", "-l", through.toString()));
    bindfs = require("pgrep", "-f", "bindfs " + source + " ").strip();
    String device =
        require("losetup", "-f", "--show", through.resolve("disk.img").toString()).strip();
    undo.push(List.of("losetup", "-d", device));
    require("mount", device, Files.createDirectories(root()).toString());
    undo.push(List.of("umount", root().toString()));
  }

  /** Where the file system is. */
  public Path root() {
    return folder.resolve("disk");
  }

  /**
   * From now on the device answers nothing: until {@link #resume}, and for some minutes at most,
   * whatever becomes of this JVM. A device that stalls for good can't be unmounted, and whoever
   * touches it can't even be killed.
   */
  public void stall() {
    String resume = "sleep " + LONGEST_STALL_S + "; kill -CONT " + bindfs;
    if (!run("sh", "-c", "(" + resume + ") & kill -STOP " + bindfs)) {
      throw new IllegalStateException("process " + bindfs + " can't be stopped");
    }
  }

  /** It answers again. */
  public void resume() {
    if (!run("kill", "-CONT", bindfs)) {
      throw new IllegalStateException("process " + bindfs + " has gone");
    }
  }

  /** Unmounts it, also when the test was interrupted because it took too long. */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    try {
      if (bindfs != null && !bindfs.isEmpty()) {
        resume();
      }
      while (!undo.isEmpty()) {
        List<String> command = undo.pop();
        Await.until(String.join(" ", command), () -> run(command.toArray(String[]::new)));
      }
      TestFolders.delete(folder);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean run(String... command) {
    try {
      return ForkedProcess.run(List.of(command), LIMIT).exitCode() == 0;
    } catch (RuntimeException missing) {
      return false;
    }
  }

  /** The output of a command that has to succeed. */
  private static String require(String... command) {
    var result = ForkedProcess.run(List.of(command), LIMIT);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(String.join(" ", command) + ": " + result.all());
    }
    return result.out();
  }
}
