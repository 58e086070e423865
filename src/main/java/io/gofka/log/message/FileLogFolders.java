package io.gofka.log.message;

import io.gofka.log.disk.CaseSensitiveDisk;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the part of a log directory that has the partitions' folders. */
public final class FileLogFolders {
  private FileLogFolders() {}

  /** Without faults on purpose. Blocks on the disk. */
  public static Disk open(LogDirs all, String directory) throws IOException {
    String path = Path.of(directory, LogDirs.FOLDER).toString();
    return CaseSensitiveDisk.of(
        all.disks().disk(path, directory, all.reserve(directory), LogFiles::reserveUse));
  }
}
