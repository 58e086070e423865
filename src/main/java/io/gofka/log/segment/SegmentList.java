package io.gofka.log.segment;

import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The segments of one log, by base offset; never empty, and the last one is active. */
public final class SegmentList {
  private final List<Segment> segments;
  private Optional<OpenFiles> openFiles = Optional.empty();
  // For the segments before the last, which don't change: cumulative sizes, and the highest
  // timestamp up to each segment. Computed when needed.
  private long[] latestUpTo = {};
  private long sealedBytes;
  private boolean current;

  public SegmentList(List<Segment> segments) {
    this.segments = new ArrayList<>(segments);
    if (segments.isEmpty()) {
      throw new IllegalArgumentException("a log has at least one segment");
    }
  }

  public List<Segment> all() {
    return Collections.unmodifiableList(segments);
  }

  public int count() {
    return segments.size();
  }

  public Segment get(int index) {
    return segments.get(index);
  }

  public Segment first() {
    return segments.get(0);
  }

  public Segment last() {
    return segments.get(segments.size() - 1);
  }

  /** Where the last batch ends, even if empty segments follow; 0 when there is none. */
  public long lastBatchEnd() {
    for (int i = segments.size() - 1; i >= 0; i--) {
      if (segments.get(i).sizeBytes() > 0) {
        return segments.get(i).endOffset();
      }
    }
    return 0;
  }

  public void add(Segment next) {
    current = false;
    segments.add(next);
    openFiles.ifPresent(next::track);
  }

  /** From now on, the open files of all segments count towards the limit of {@code files}. */
  public void track(OpenFiles files) {
    openFiles = Optional.of(files);
    segments.forEach(segment -> segment.track(files));
  }

  /** Removes and returns the first {@code count} segments; at least one must stay. */
  public List<Segment> removeFirst(int count) {
    current = false;
    List<Segment> first = segments.subList(0, count);
    List<Segment> removed = List.copyOf(first);
    first.clear();
    removed.forEach(Segment::remove);
    return removed;
  }

  /** Replaces adjacent segments by one that begins at the same offset as the first of them. */
  public void replace(List<Segment> old, Segment replacement) {
    int from = segments.indexOf(old.get(0));
    int to = from + old.size();
    if (from < 0
        || to >= segments.size()
        || !segments.subList(from, to).equals(old)
        || old.get(0).baseOffset() != replacement.baseOffset()) {
      throw new IllegalStateException("the segments to replace are not those of the log");
    }
    current = false;
    old.forEach(Segment::remove);
    segments.subList(from, to).clear();
    segments.add(from, replacement);
    openFiles.ifPresent(replacement::track);
  }

  public long sizeBytes() {
    summarize();
    return sealedBytes + last().sizeBytes();
  }

  private void summarize() {
    if (current) {
      return;
    }
    current = true;
    latestUpTo = new long[segments.size() - 1];
    sealedBytes = 0;
    long latest = RecordBatch.NO_TIMESTAMP;
    for (int i = 0; i < latestUpTo.length; i++) {
      sealedBytes += segments.get(i).sizeBytes();
      latest = Math.max(latest, segments.get(i).maxTimestampMs());
      latestUpTo[i] = latest;
    }
  }

  /** The segments from the one in which a read at {@code offset} begins. */
  public List<Segment> from(long offset) {
    return segments.subList(indexOf(offset), segments.size());
  }

  /** The segments up to and including {@code segment}. */
  public List<Segment> upTo(Segment segment) {
    return segments.subList(0, segments.indexOf(segment) + 1);
  }

  /** The segments with records at or after {@code offset}, and always the last one. */
  public List<Segment> notBefore(long offset) {
    int from = segments.size() - 1;
    while (from > 0 && segments.get(from - 1).endOffset() > offset) {
      from--;
    }
    return List.copyOf(segments.subList(from, segments.size()));
  }

  /** The segment in which a read at {@code offset} begins. */
  public Segment containing(long offset) {
    return segments.get(indexOf(offset));
  }

  private int indexOf(long offset) {
    int low = 0;
    int high = segments.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (segments.get(middle).baseOffset() <= offset) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    while (low < segments.size() - 1
        && (offset >= segments.get(low).endOffset() || hasNothingLeft(low))) {
      low++; // The offset is after the last batch that compaction has left in that segment.
    }
    return low;
  }

  /**
   * The first segment with a record of at least {@code timestampMs}, among those that end after
   * {@code fromOffset}.
   */
  public Optional<Segment> firstWithTimestamp(long timestampMs, long fromOffset) {
    summarize();
    int first = firstEndingAfter(fromOffset);
    if (first == 0 || latestUpTo[first - 1] < timestampMs) {
      first = Math.max(first, firstAtLeast(timestampMs));
    }
    for (int i = first; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      if (segment.sizeBytes() > 0
          && segment.endOffset() > fromOffset
          && segment.maxTimestampMs() >= timestampMs) {
        return Optional.of(segment);
      }
    }
    return Optional.empty();
  }

  private int firstEndingAfter(long offset) {
    int low = 0;
    int high = segments.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (segments.get(middle).endOffset() > offset) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private int firstAtLeast(long timestampMs) {
    int low = 0;
    int high = latestUpTo.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (latestUpTo[middle] >= timestampMs) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  public long maxTimestampMs(long logStartOffset) {
    long max = RecordBatch.NO_TIMESTAMP;
    for (Segment segment : segments) {
      if (segment.endOffset() > logStartOffset) {
        max = Math.max(max, segment.maxTimestampMs());
      }
    }
    return max;
  }

  /** Number of segments at the beginning that lie completely below the log start; never all. */
  public int countBelow(long logStartOffset) {
    int count = 0;
    while (count + 1 < segments.size() && segments.get(count + 1).baseOffset() <= logStartOffset) {
      count++;
    }
    return count;
  }

  /**
   * Number of segments at the beginning that are committed and have no record newer than {@code
   * timestampMs} (wall clock).
   *
   * @param newestMs the time of a segment's newest record
   */
  public int countOlderThan(
      long timestampMs, long highWatermark, ToLongFunction<Segment> newestMs) {
    int count = 0;
    while (count < segments.size()
        && (hasNothingLeft(count) || newestMs.applyAsLong(segments.get(count)) < timestampMs)
        && (segments.get(count).sizeBytes() > 0 || hasNothingLeft(count))
        && segments.get(count).endOffset() <= highWatermark) {
      count++;
    }
    return count;
  }

  /** Whether compaction has removed all records; the last segment is only new. */
  private boolean hasNothingLeft(int index) {
    return segments.get(index).sizeBytes() == 0 && index < segments.size() - 1;
  }

  /**
   * Number of segments at the beginning that can be deleted so that at least {@code keptBytes}
   * remain.
   */
  public int countBeyond(long keptBytes, long highWatermark) {
    long excess = sizeBytes() - keptBytes;
    int count = 0;
    while (count < segments.size()
        && (segments.get(count).sizeBytes() > 0 || hasNothingLeft(count))
        && excess >= segments.get(count).sizeBytes()
        && segments.get(count).endOffset() <= highWatermark) {
      excess -= segments.get(count).sizeBytes();
      count++;
    }
    return count;
  }
}
