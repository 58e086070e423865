package io.gofka.log.segment;

import io.gofka.log.disk.LogCorruptException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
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
  private final SegmentCheck check;
  private final SegmentTail tail;
  private boolean isRewritten;

  public TailRewrite(SegmentCheck check, SegmentTail tail) {
    this.segment = check.segment();
    this.check = check;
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
    } catch (LogCorruptException | UnreadableException damagedSinceRecovery) {
      rewriteIntactBatches(file);
    } finally {
      file.release();
    }
    isRewritten = true;
  }

  /** A read or a scrub finds the other batches. Their repair waits for this sync. */
  private void rewriteIntactBatches(DiskFile file) throws IOException {
    long durableOffset = Math.max(tail.durableOffset(), tail.nextOffset());
    for (Span span : check.runFrom(file, tail.from())) {
      if (span.isIntact()) {
        new SegmentTail(
                span.from(),
                span.offsets().startOffset(),
                span.hashBefore(),
                span.to(),
                span.hashAfter(),
                durableOffset)
            .rewrite(file, segment.path());
      }
    }
  }
}
