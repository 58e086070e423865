package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.segment.Segment;
import java.io.IOException;
import java.util.List;

/** Work on a log has changed nothing, because it needs records that are damaged. */
public final class DamagedRangesException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Segment segment;
  private final transient List<OffsetRange> ranges;

  DamagedRangesException(Segment segment, List<OffsetRange> ranges) {
    super(segment.path() + " is damaged at " + ranges.get(0));
    this.segment = segment;
    this.ranges = ranges;
  }

  public Segment segment() {
    return segment;
  }

  public List<OffsetRange> ranges() {
    return ranges;
  }
}
