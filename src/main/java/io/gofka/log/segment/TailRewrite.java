package io.gofka.log.segment;

import io.gofka.platform.disk.DiskFile;
import java.io.IOException;

/**
 * Writes the end of a log again that recovery has read, before its first sync: an earlier process
 * may have had a failed sync, after which the data is only in the page cache. For workers.
 *
 * <p>Only the first successful run writes, and no run after a repair. A later run could follow a
 * sync, and would leave records that count as durable with an unsynced write.
 */
public final class TailRewrite {
  private final Segment segment;
  private final SegmentTail tail;
  private boolean isRewritten;

  public TailRewrite(Segment segment, SegmentTail tail) {
    this.segment = segment;
    this.tail = tail;
  }

  /** A repair has written the tail again and synced it. */
  public synchronized void onRepaired() {
    isRewritten = true;
  }

  public synchronized void run() throws IOException {
    if (isRewritten || !segment.reaches(tail.to())) {
      return;
    }
    DiskFile file = segment.openAnother();
    try {
      tail.rewrite(file, segment.path());
      isRewritten = true;
    } finally {
      file.release();
    }
  }
}
