package io.gofka.log.segment;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.SyncFailedException;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.List;

/**
 * Runs the syncs of a segment one at a time, and remembers a failure until the repair. The kernel
 * reports a write error only once, so a sync through another handle of the file would succeed
 * without the lost data. For workers only: every method waits for a running sync.
 */
public final class SegmentSyncs {
  private boolean hasFailed;
  private List<OffsetRange> recoveredDamage = List.of();

  /** Recovery has kept these damaged batches, so a rewrite doesn't blame a failed sync for them. */
  public synchronized void onRecoveredWith(List<OffsetRange> damage) {
    recoveredDamage = List.copyOf(damage);
  }

  /**
   * @param file any handle of the segment's file
   * @throws SyncFailedException also if an earlier sync has failed
   */
  public synchronized void sync(DiskFile file) throws SyncFailedException {
    if (hasFailed) {
      throw new SyncFailedException(new IOException("an earlier sync has failed"));
    }
    syncTruncation(file);
  }

  /** Syncs even after a failure: that makes the file's size durable, but proves no records. */
  public synchronized void syncTruncation(DiskFile file) throws SyncFailedException {
    try {
      SyncFailedException.sync(file);
    } catch (SyncFailedException failure) {
      hasFailed = true;
      throw failure;
    }
  }

  public synchronized boolean hasFailed() {
    return hasFailed;
  }

  /**
   * Writes the records again that are not durable. Afterwards, syncs count again.
   *
   * @param path of the segment, for errors
   * @throws LogCorruptException when a failed sync has lost some of the records
   */
  public synchronized void rewrite(SegmentTail tail, DiskFile file, String path)
      throws IOException {
    tail.rewrite(file, path, recoveredDamage);
    file.trustSyncsAgain();
    hasFailed = false;
  }
}
