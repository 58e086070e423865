package io.gofka.streams.operator;

import io.gofka.client.value.OwnTypes;
import io.gofka.streams.Windows;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;

/**
 * {@link Windows}.
 *
 * @param sizeMs of a session, the gap; of a day, the longest that there can be
 * @param everyMs from the start of one window to that of the next, for {@link Type#HOPPING}
 * @param zone for {@link Type#DAILY}
 */
public record WindowShape(Type type, long sizeMs, long everyMs, Optional<ZoneId> zone, long keepMs)
    implements Windows {
  /** Each record is added to so many windows at most, all in one step. */
  private static final int MAX_OVERLAP = 100_000;

  private static final long LONGEST_DAY_MS = Duration.ofHours(49).toMillis();

  public enum Type {
    /** Also tumbling ones, which hop by their size. */
    HOPPING,
    DAILY,
    SLIDING,
    SESSION
  }

  public static WindowShape of(Windows windows) {
    if (Objects.requireNonNull(windows, "windows") instanceof WindowShape ours) {
      return ours;
    }
    throw OwnTypes.refuse("Windows", "its methods, such as Windows.tumbling");
  }

  public static WindowShape hopping(Duration size, Duration every) {
    long sizeMs = Times.of(size, 1, "the size of a window");
    long everyMs = Times.of(every, 1, "the step of hopping windows");
    if (everyMs > sizeMs) {
      throw new IllegalArgumentException(
          "windows of %s that start every %s would leave records out: the size comes first, and is at least the step"
              .formatted(Times.text(sizeMs), Times.text(everyMs)));
    }
    if (sizeMs / everyMs > MAX_OVERLAP) {
      throw new IllegalArgumentException(
          "each record would be in %s windows, and %s is the limit: take a larger step, or sliding windows"
              .formatted(sizeMs / everyMs, MAX_OVERLAP));
    }
    return new WindowShape(Type.HOPPING, sizeMs, everyMs, Optional.empty(), 0);
  }

  public static WindowShape daily(ZoneId zone) {
    return new WindowShape(
        Type.DAILY, LONGEST_DAY_MS, 0, Optional.of(Objects.requireNonNull(zone, "zone")), 0);
  }

  public static WindowShape sliding(Duration size) {
    return new WindowShape(
        Type.SLIDING, Times.of(size, 1, "the size of a window"), 0, Optional.empty(), 0);
  }

  public static WindowShape session(Duration gap) {
    return new WindowShape(
        Type.SESSION, Times.of(gap, 1, "the gap of a session"), 0, Optional.empty(), 0);
  }

  @Override
  public Windows keep(Duration duration) {
    return new WindowShape(
        type, sizeMs, everyMs, zone, Times.of(duration, 0, "the time to keep a window"));
  }

  /** Whether aggregates are merged, and a window ends with its last record. */
  public boolean followsRecords() {
    return type == Type.SLIDING || type == Type.SESSION;
  }

  /** The last millisecond of the first window that a record with this timestamp can be in. */
  public long onTimeUntilMs(long timestampMs) {
    return switch (type) {
      case HOPPING -> firstStartMs(timestampMs) + sizeMs - 1;
      case DAILY -> startOfDay(timestampMs, 1) - 1;
      case SLIDING, SESSION -> timestampMs;
    };
  }

  /** Of the first hopping window with this timestamp. */
  long firstStartMs(long timestampMs) {
    return (Math.floorDiv(timestampMs - sizeMs, everyMs) + 1) * everyMs;
  }

  long startOfDay(long timestampMs, int daysLater) {
    LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(timestampMs), zone.orElseThrow());
    return day.plusDays(daysLater).atStartOfDay(zone.orElseThrow()).toInstant().toEpochMilli();
  }

  /** Without {@link #keep}, which may change while the state stays. */
  @Override
  public String toString() {
    return switch (type) {
      case HOPPING ->
          sizeMs == everyMs
              ? "tumbling " + Times.text(sizeMs)
              : "hopping " + Times.text(sizeMs) + " every " + Times.text(everyMs);
      case DAILY -> "daily " + zone.orElseThrow().normalized();
      case SLIDING -> "sliding " + Times.text(sizeMs);
      case SESSION -> "session " + Times.text(sizeMs);
    };
  }
}
