package io.gofka.dashboard.area.group;

import io.gofka.dashboard.area.group.GroupLag.Trend;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * What each view shows of a group, rounded so that what looks the same isn't sent again. A figure
 * is empty while it is unknown.
 *
 * @param behind the lag in seconds
 * @param exact false if {@code behind} is an estimate
 */
public record GroupFigures(
    String level,
    String words,
    int members,
    Optional<Double> behind,
    boolean exact,
    Optional<Long> records) {
  private static final long TENTHS_BELOW_MS = 10_000;

  /** Below ten seconds with one decimal place. */
  public static double seconds(long ms) {
    return ms < TENTHS_BELOW_MS ? Math.round(ms / 100.0) / 10.0 : Math.round(ms / 1_000.0);
  }

  public static GroupFigures of(GroupLag group) {
    return new GroupFigures(
        level(group),
        group.trend().word(),
        group.members(),
        age(group, seconds(group.behindMs())),
        group.exact(),
        records(group, group.records()));
  }

  /** An age of the group's lag, if such ages are known. */
  public static <T> Optional<T> age(GroupLag group, T age) {
    return group.knowsAge() ? Optional.of(age) : Optional.empty();
  }

  /** A number of records that the group lags, if such numbers are known. */
  public static Optional<Long> records(GroupLag group, long records) {
    return group.knowsRecords() ? Optional.of(records) : Optional.empty();
  }

  /** Why records don't reach the group. */
  static Optional<String> unread(GroupLag group) {
    return group.trouble().map(trouble -> trouble.kind().words());
  }

  /** {@code ok}, {@code info} or {@code warn}. */
  public static String level(GroupLag group) {
    if (group.trend() == Trend.NO_MEMBERS && group.trouble().isPresent()) {
      return "warn";
    }
    return switch (group.trend()) {
      case KEEPING_UP -> "ok";
      case FALLING_BEHIND, BEHIND -> "warn";
      case NO_MEMBERS, REBALANCING, CATCHING_UP, UNKNOWN -> "info";
    };
  }

  /** Seconds behind, the oldest first, -1 for times at which nobody looked. */
  static List<Long> line(long[] history) {
    return LongStream.of(history).mapToObj(ms -> ms < 0 ? -1 : Math.round(ms / 1_000.0)).toList();
  }
}
