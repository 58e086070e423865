package io.gofka.log.disk;

import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.List;

/** Deletes files that have been renamed for deletion, after a delay. */
public final class FileRemoval implements DiskTask {
  private final Disk disk;
  private final List<String> files;
  private final long delayMs;

  public FileRemoval(Disk disk, List<String> files, long delayMs) {
    this.disk = disk;
    this.files = List.copyOf(files);
    // Greater than 0, so that it is run separately from the tasks that appends wait for.
    this.delayMs = Math.max(1, delayMs);
  }

  @Override
  public void run() throws IOException {
    for (String file : files) {
      disk.delete(file);
    }
  }

  @Override
  public long delayMs() {
    return delayMs;
  }
}
