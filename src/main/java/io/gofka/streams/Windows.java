package io.gofka.streams;

import io.gofka.streams.operator.WindowShape;
import java.time.Duration;
import java.time.ZoneId;

/** Which records are aggregated together. Can't be changed. Durations count in milliseconds. */
public interface Windows {
  /** One after the other, counted from 1970-01-01T00:00Z. */
  static Windows tumbling(Duration size) {
    return WindowShape.hopping(size, size);
  }

  /** The same, but they overlap: one starts {@code every} so often. */
  static Windows hopping(Duration size, Duration every) {
    return WindowShape.hopping(size, every);
  }

  /** The days of the calendar, also those of 23 and 25 hours. */
  static Windows daily(ZoneId zone) {
    return WindowShape.daily(zone);
  }

  /**
   * Each timestamp of a key ends a window that reaches so far back, both ends included. Needs a
   * {@linkplain Aggregate#mergeable mergeable} aggregate.
   *
   * <p>A record that is behind the time ends no window. It counts in the open and later windows
   * that cover it, or else begins a window. It is late if it is more than {@code size} behind.
   */
  static Windows sliding(Duration size) {
    return WindowShape.sliding(size);
  }

  /**
   * Records of a key that are at most {@code gap} apart. Needs a {@linkplain Aggregate#mergeable
   * mergeable} aggregate.
   */
  static Windows session(Duration gap) {
    return WindowShape.session(gap);
  }

  /** Keeps closed windows for queries, so long after their end. Default: not at all. */
  Windows keep(Duration duration);
}
