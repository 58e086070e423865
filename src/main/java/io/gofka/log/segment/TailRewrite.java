package io.gofka.log.segment;

import io.gofka.platform.disk.DiskFile;
import java.io.IOException;

/**
 * Writes the end of a log again that recovery has read, before its first sync: an earlier process
 * may have had a failed sync, after which the data is only in the page cache. For a worker; may run
 * repeatedly.
 */
public final class TailRewrite {
  private final Segment segment;
  private final SegmentTail tail;

  public TailRewrite(Segment segment, SegmentTail tail) {
    this.segment = segment;
    this.tail = tail;
  }

  public void run() throws IOException {
    if (!segment.reaches(tail.to())) {
      return;
    }
    DiskFile file = segment.openAnother();
    try {
      tail.rewrite(file, segment.path());
    } finally {
      file.release();
    }
  }
}
