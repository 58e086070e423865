package io.gofka.node.metrics;

import io.gofka.coordinator.share.partition.message.MeasureShares.Event;
import io.gofka.coordinator.share.partition.message.MeasureShares.Measures;
import io.gofka.coordinator.share.partition.message.MeasureShares.Stopped;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The metrics of share groups in the partitions that this broker leads.
 *
 * @param shards each has other groups
 */
record ShareMetrics(List<Measures> shards) {
  String text() {
    MetricsText text = new MetricsText();
    for (Event event : Event.values()) {
      begin(text, event)
          .sample(
              (double)
                  shards.stream().mapToLong(one -> one.records().getOrDefault(event, 0L)).sum());
    }
    ofWaiting(text);
    ofStopped(text);
    return text.toString();
  }

  private static MetricsText begin(MetricsText text, Event event) {
    return switch (event) {
      case DELIVERED ->
          text.counter(
              "gofka_share_delivered_records_total",
              "Records sent to members of share groups since the start; each delivery counts.");
      case ACCEPTED ->
          text.counter("gofka_share_accepted_records_total", "Records that members have accepted.");
      case RELEASED ->
          text.counter(
              "gofka_share_released_records_total",
              "Records that members have released, or held when they closed or disconnected.");
      case REJECTED ->
          text.counter("gofka_share_rejected_records_total", "Records that members have rejected.");
      case LOCK_EXPIRED ->
          text.counter("gofka_share_expired_locks_total", "Records whose lock has expired.");
      case GIVEN_UP ->
          text.counter(
              "gofka_share_given_up_records_total",
              "Records given up at the delivery limit, with or without a dead-letter topic.");
      case DEAD_LETTER_WRITTEN ->
          text.counter(
              "gofka_share_dead_letters_written_total",
              "Dead letters written for rejected and given-up records.");
    };
  }

  private void ofWaiting(MetricsText text) {
    List<Map.Entry<String, Long>> groups =
        shards.stream().flatMap(one -> one.waitingDeadLetters().entrySet().stream()).toList();
    text.gauge("gofka_share_dead_letters_waiting", "Dead letters that are not written yet.");
    text.sample((double) groups.stream().mapToLong(Map.Entry::getValue).sum());
    text.gauge(
        "gofka_share_group_dead_letters_waiting",
        "These dead letters; the 20 groups with the most.");
    sampleLargest(text, groups);
  }

  private void ofStopped(MetricsText text) {
    List<Stopped> stopped = shards.stream().flatMap(one -> one.stopped().stream()).toList();
    text.gauge(
        "gofka_share_stopped_partitions",
        "Partitions that deliver no further keys, because too many records wait for their key.");
    text.sample((double) stopped.size());
    text.gauge(
        "gofka_share_group_stopped_partitions", "These partitions; the 20 groups with the most.");
    sampleLargest(
        text,
        stopped.stream()
            .collect(Collectors.groupingBy(Stopped::groupId, Collectors.counting()))
            .entrySet());
  }

  private static void sampleLargest(MetricsText text, Collection<Map.Entry<String, Long>> groups) {
    groups.stream()
        .sorted(
            Map.Entry.<String, Long>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry.comparingByKey()))
        .limit(GroupMetrics.MOST_NAMED)
        .forEach(group -> text.sample("group", group.getKey(), (double) group.getValue()));
  }
}
