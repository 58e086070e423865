package io.gofka.log.segment;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.UnreadableException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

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
  private volatile Optional<Damage> damage = Optional.empty();

  /** What the disk has damaged in the tail. */
  public record Damage(Segment segment, List<OffsetRange> ranges) {}

  public TailRewrite(SegmentCheck check, SegmentTail tail) {
    this.segment = check.segment();
    this.check = check;
    this.tail = tail;
  }

  /** On any thread. */
  public Optional<Damage> damage() {
    return damage;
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
    } catch (LogCorruptException | UnreadableException damaged) {
      rewriteIntactBatches(file);
    } finally {
      file.release();
    }
    isRewritten = true;
  }

  /** The repair of the other batches waits for this sync. */
  private void rewriteIntactBatches(DiskFile file) throws IOException {
    long durableOffset = Math.max(tail.durableOffset(), tail.nextOffset());
    List<Span> spans = check.runFrom(file, tail.from());
    damage = Optional.of(new Damage(segment, Span.damageOf(spans)));
    for (Span span : spans) {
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
