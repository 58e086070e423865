package io.gofka.log.partition;

import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * {@link Disk#replaceEventually} in two steps, so that the files of many logs can share the sync in
 * between. Recovery removes a staged file that is left. One thread at a time.
 */
final class StagedFiles {
  /** Differs from the name that {@link Disk#replace} uses, which other tasks may call meanwhile. */
  private static final String STAGED = ".staged" + LogFiles.TEMPORARY;

  private final Disk disk;
  private final Set<String> staged = new HashSet<>();
  private boolean synced;

  StagedFiles(Disk disk) {
    this.disk = disk;
  }

  /**
   * Writes the next content of a file under another name, without a sync. A failure, such as a full
   * disk, must not prevent the sync of the log's records, so the file just stays unstaged.
   */
  void stage(String file, byte[] content) {
    try {
      disk.write(file + STAGED, content);
      staged.add(file);
    } catch (IOException failure) {
      // replaceEventually writes the file again, and reports a lasting failure.
    }
  }

  /** All staged files are durable. */
  void onSynced() {
    synced = true;
  }

  /**
   * @param content equal to the staged content, if the file is staged
   */
  void replaceEventually(String file, byte[] content) throws IOException {
    if (!staged.remove(file)) {
      disk.replaceEventually(file, content);
      return;
    }
    if (!synced) {
      DiskFile opened = disk.open(file + STAGED);
      try {
        opened.sync();
      } finally {
        opened.release();
      }
    }
    disk.rename(file + STAGED, file);
  }
}
