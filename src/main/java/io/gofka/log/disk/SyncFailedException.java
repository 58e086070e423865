package io.gofka.log.disk;

import io.gofka.platform.disk.DiskFile;
import java.io.IOException;

/**
 * A file could not be synced. The kernel may have marked its pages as written nevertheless; then
 * the next sync succeeds without writing anything. So no later sync of that file proves anything
 * until the data that is not durable was verified and written again, see {@code LogRepair}.
 */
public final class SyncFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  public SyncFailedException(IOException cause) {
    super("sync: " + cause.getMessage(), cause);
  }

  /** Syncs a file of records. */
  public static void sync(DiskFile file) throws SyncFailedException {
    try {
      file.sync();
    } catch (IOException failure) {
      throw new SyncFailedException(failure);
    }
  }
}
