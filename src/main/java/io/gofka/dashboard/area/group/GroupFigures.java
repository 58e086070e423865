package io.gofka.dashboard.area.group;

import io.gofka.dashboard.area.group.GroupLag.Trend;
import io.gofka.dashboard.report.ReportedGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Figures of groups as views send them, rounded so that what looks the same isn't sent again. */
public final class GroupFigures {
  private static final long TENTHS_BELOW_MS = 10_000;

  private GroupFigures() {}

  /** Below ten seconds with one decimal place. */
  public static double seconds(long ms) {
    return ms < TENTHS_BELOW_MS ? Math.round(ms / 100.0) / 10.0 : Math.round(ms / 1_000.0);
  }

  /** What a list and a page of its own both show. */
  public static JsonObject of(GroupLag group) {
    JsonObject figures =
        new JsonObject()
            .put("level", level(group))
            .put("words", group.trend().word())
            .put("members", group.members())
            .put("behind", seconds(group.behindMs()))
            .put("exact", group.exact())
            .put("records", group.records());
    return withoutUnknown(figures, group, "behind");
  }

  /** Removes {@code records} and the field with the age, as far as they are unknown. */
  public static JsonObject withoutUnknown(JsonObject figures, GroupLag group, String age) {
    if (!group.knowsAge()) {
      figures.remove(age);
    }
    if (!group.knowsRecords()) {
      figures.remove("records");
    }
    return figures;
  }

  /** The same with its type, and in {@code unread} why records don't reach it. */
  static JsonObject of(GroupLag group, ReportedGroup report) {
    JsonObject figures = of(group).put("type", report.type());
    group.trouble().ifPresent(trouble -> figures.put("unread", trouble.kind().words()));
    return figures;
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
  static JsonArray line(long[] history) {
    JsonArray line = new JsonArray();
    for (long ms : history) {
      line.add(ms < 0 ? -1 : Math.round(ms / 1_000.0));
    }
    return line;
  }
}
