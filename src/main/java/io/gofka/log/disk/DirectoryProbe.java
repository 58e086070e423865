package io.gofka.log.disk;

import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Optional;

/** Tests whether a log directory accepts writes. Blocks on the disk. */
public final class DirectoryProbe {
  /**
   * Size of the test file: there must be space for some batches before a directory counts as usable
   * again.
   */
  static final int PROBE_BYTES = 1 << 20;

  private DirectoryProbe() {}

  /**
   * The result of a test.
   *
   * @param failure empty when the directory accepts writes
   * @param broken whether the disk has failed, instead of being full or read-only
   * @param takesSmallFiles whether there is enough space for reading and deleting records
   */
  public record Verdict(Optional<IOException> failure, boolean broken, boolean takesSmallFiles) {}

  /** Empty if the process has too many open files to test the directory. */
  public static Optional<Verdict> verdict(Disk disk, String name) {
    try {
      run(disk, name);
      return Optional.of(new Verdict(Optional.empty(), false, true));
    } catch (IOException failure) {
      if (disk.lacksFileDescriptors()) {
        return Optional.empty();
      }
      boolean broken = !disk.refusesWrites(PROBE_BYTES);
      return Optional.of(
          new Verdict(Optional.of(failure), broken, !broken && takesSmallFiles(disk, name)));
    }
  }

  private static boolean takesSmallFiles(Disk disk, String name) {
    try {
      disk.write(name, new byte[1]);
      disk.delete(name);
      disk.syncFolder(Disk.ROOT);
      return true;
    } catch (IOException failure) {
      return false;
    }
  }

  /**
   * @param name of the test file, unique to the caller
   * @throws IOException when the directory can't be read, or a file can't be created, synced or
   *     removed
   */
  static void run(Disk disk, String name) throws IOException {
    disk.list(Disk.ROOT);
    disk.restoreReserve();
    ByteBuf zeros = Unpooled.wrappedBuffer(new byte[PROBE_BYTES]);
    try {
      DiskFile file = disk.open(name);
      try {
        file.write(zeros, 0, PROBE_BYTES, 0);
        file.sync();
      } finally {
        file.release();
      }
      disk.syncFolder(Disk.ROOT);
    } finally {
      disk.delete(name);
    }
  }
}
