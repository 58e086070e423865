package io.gofka.node.metrics;

import io.gofka.dashboard.area.group.TopicLag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The lag of the groups that this broker coordinates. */
final class LagMetrics {
  /** Pairs of a group and a topic that get series. */
  static final int MAX_PAIRS = 5_000;

  /** Of the names in all these pairs: the name of one group may have 32,767 characters. */
  static final int MAX_NAME_CHARS = 1_000_000;

  private static final Comparator<TopicLag> WORST_FIRST =
      Comparator.comparingLong(TopicLag::behindMs).thenComparingLong(TopicLag::records).reversed();

  private LagMetrics() {}

  static String text(List<TopicLag> all) {
    List<TopicLag> kept = worst(all);
    MetricsText text = new MetricsText();
    text.gauge("gofka_group_lag_records", "Records after the group's committed offsets.");
    kept.forEach(
        lag -> text.sample("group", lag.group(), "topic", lag.topic(), (double) lag.records()));
    text.gauge("gofka_group_lag_seconds", "Age of the oldest of these; 0 without any.");
    kept.forEach(
        lag -> text.sample("group", lag.group(), "topic", lag.topic(), lag.behindMs() / 1e3));
    Map<String, Integer> members = new TreeMap<>();
    kept.forEach(lag -> members.put(lag.group(), lag.members()));
    text.gauge("gofka_group_members", "Members of each of these groups.");
    members.forEach((group, count) -> text.sample("group", group, count));
    text.gauge(
        "gofka_metrics_omitted_lags", "Pairs of group and topic that were left out by a limit.");
    return text.sample(all.size() - kept.size()).toString();
  }

  private static List<TopicLag> worst(List<TopicLag> all) {
    List<TopicLag> kept = new ArrayList<>();
    int chars = 0;
    for (TopicLag lag : all.stream().sorted(WORST_FIRST).toList()) {
      int more = lag.group().length() + lag.topic().length();
      if (kept.size() < MAX_PAIRS && chars + more <= MAX_NAME_CHARS) {
        kept.add(lag);
        chars += more;
      }
    }
    return kept;
  }
}
