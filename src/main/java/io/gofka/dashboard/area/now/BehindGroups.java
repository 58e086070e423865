package io.gofka.dashboard.area.now;

import io.gofka.dashboard.area.group.GroupFigures;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLag.Trend;
import io.gofka.dashboard.area.now.Health.Laggard;
import io.gofka.dashboard.cluster.RecordJson;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The groups that are furthest behind, the worst first. Idle ones are left out. */
record BehindGroups(List<GroupLag> groups) {
  private static final int MOST = 3;

  /** A group is worth a word in the health sentence from here on. */
  private static final long MENTIONED_MS = 5_000;

  private static final long MINUTE_SECONDS = 60;
  private static final long HOUR_SECONDS = 3_600;

  /**
   * @param worstFirst all groups
   */
  static BehindGroups of(List<GroupLag> worstFirst) {
    return new BehindGroups(
        worstFirst.stream()
            .filter(group -> group.members() > 0 || group.leavesRecordsUnread())
            .limit(MOST)
            .toList());
  }

  Optional<Laggard> first() {
    return groups.stream()
        .max(Comparator.comparingLong(GroupLag::steadyMs))
        .filter(group -> group.steadyMs() >= MENTIONED_MS)
        .map(
            group ->
                new Laggard(
                    group.group(),
                    span(group.steadyMs() / 1_000),
                    group.trend() == Trend.FALLING_BEHIND));
  }

  private static String span(long seconds) {
    return seconds < MINUTE_SECONDS
        ? seconds + "\u00a0s"
        : seconds < 2 * HOUR_SECONDS
            ? seconds / MINUTE_SECONDS + "\u00a0min"
            : seconds / HOUR_SECONDS + "\u00a0h";
  }

  /** {@code {place: {group, behindMs, records, level, word}}}; the place counts from 0. */
  JsonObject show() {
    JsonObject shown = new JsonObject();
    for (GroupLag group : groups) {
      var row =
          new Row(
              group.group(),
              GroupFigures.age(group, group.steadyMs()),
              GroupFigures.records(group, group.records()),
              group.trouble().isPresent() ? "warn" : GroupFigures.level(group),
              group.trouble().map(trouble -> trouble.kind().words()).orElse(group.trend().word()));
      shown.put(Integer.toString(shown.size()), RecordJson.of(row));
    }
    return shown;
  }

  private record Row(
      String group, Optional<Long> behindMs, Optional<Long> records, String level, String word) {}
}
