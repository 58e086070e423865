package io.gofka.node.metrics;

import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.MeasureGroups.Measured;
import io.gofka.coordinator.group.story.MeasureGroups.Measures;
import io.gofka.coordinator.group.story.StoryStore.Totals;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/**
 * The metrics of the groups that this broker coordinates.
 *
 * @param timestampMs wall clock
 */
record GroupMetrics(Measures measures, long timestampMs) {
  /** Groups that are named in labels. Each one is a new time series. */
  static final int MOST_NAMED = 20;

  String text() {
    MetricsText text = new MetricsText();
    ofStates(text);
    ofRebalances(text);
    ofUnowned(text);
    return text.toString();
  }

  private void ofStates(MetricsText text) {
    Map<String, Map<String, Integer>> counts = new TreeMap<>();
    for (Measured group : measures.groups()) {
      counts
          .computeIfAbsent(group.type(), first -> new TreeMap<>())
          .merge(group.state(), 1, Integer::sum);
    }
    text.gauge("gofka_groups", "Groups that this broker coordinates.");
    counts.forEach(
        (type, states) ->
            states.forEach((state, count) -> text.sample("type", type, "state", state, count)));
  }

  private void ofRebalances(MetricsText text) {
    text.counter(
        "gofka_group_rebalances_total",
        "Rebalances that have ended since the start, by what began them.");
    // Also with 0: Prometheus doesn't count the increase with which a series begins.
    measures
        .totals()
        .forEach(
            (type, totals) -> {
              for (Cause.Kind kind : Cause.Kind.values()) {
                text.sample(
                    "type",
                    type.toString(),
                    "cause",
                    kind.label(),
                    (double) totals.byCause().getOrDefault(kind, 0L));
              }
            });
    text.counter("gofka_group_rebalance_seconds_total", "Sum of their durations.");
    byType(text, totals -> totals.durationMs() / 1_000.0);
    text.counter(
        "gofka_group_moved_partitions_total",
        "Partitions or tasks that they have moved from one member to another.");
    byType(text, totals -> (double) totals.moved());
    long oldestMs =
        measures.groups().stream()
            .flatMapToLong(group -> group.rebalancingSinceTimestampMs().stream())
            .min()
            .orElse(timestampMs);
    text.gauge(
        "gofka_group_oldest_rebalance_seconds",
        "Age of the oldest rebalance that is under way; 0 without any.");
    text.sample(Math.max(0, timestampMs - oldestMs) / 1_000.0);
  }

  private void byType(MetricsText text, ToDoubleFunction<Totals> figure) {
    measures
        .totals()
        .forEach(
            (type, totals) -> text.sample("type", type.toString(), figure.applyAsDouble(totals)));
  }

  private void ofUnowned(MetricsText text) {
    text.gauge(
        "gofka_groups_with_unowned_partitions",
        "Groups that subscribe to a partition that none of their members owns.");
    text.sample(
        (double) measures.groups().stream().filter(group -> group.unowned().count() > 0).count());
    text.gauge(
        "gofka_group_unowned_partitions",
        "These partitions, or tasks; the 20 groups with the most.");
    worst(text, group -> group.unowned().count());
    text.gauge(
        "gofka_group_missing_topics",
        "Subscribed topics that don't exist, and patterns that match none; the 20 groups with the most.");
    worst(
        text, group -> group.unowned().numMissingTopics() + group.unowned().numUnmatchedPatterns());
  }

  private void worst(MetricsText text, ToIntFunction<Measured> figure) {
    measures.groups().stream()
        .filter(group -> figure.applyAsInt(group) > 0)
        .sorted(Comparator.comparingInt(figure).reversed().thenComparing(Measured::groupId))
        .limit(MOST_NAMED)
        .forEach(group -> text.sample("group", group.groupId(), figure.applyAsInt(group)));
  }
}
