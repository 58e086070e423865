package io.gofka.node.metrics;

import io.gofka.broker.api.TopicTraffic.Api;
import io.gofka.broker.api.TopicTraffic.Counted;
import io.gofka.broker.api.TopicTraffic.Totals;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.ApiKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Traffic and errors of each topic at this broker. Topics beyond the limit are left out and not
 * added up: a sum over changing topics would fall, which Prometheus takes for a restart.
 */
final class TopicMetrics {
  /** Topics that get series. */
  static final int MAX_TOPICS = 2_000;

  private static final String PRODUCE = ApiKey.PRODUCE.apiName();
  private static final String FETCH = ApiKey.FETCH.apiName();

  private static final Comparator<Totals> BY_BYTES =
      Comparator.comparingLong(totals -> totals.producedBytes() + totals.fetchedBytes());

  private final MetricsText text = new MetricsText();
  private final Map<String, Totals> kept = new TreeMap<>();

  private TopicMetrics() {}

  static String text(List<Counted> loops, ClusterImage image) {
    Map<String, Totals> all = new HashMap<>();
    for (Counted loop : loops) {
      loop.topics()
          .forEach(
              (id, totals) ->
                  image
                      .topic(id)
                      .ifPresent(topic -> all.merge(topic.name(), totals, Totals::plus)));
    }
    TopicMetrics metrics = new TopicMetrics();
    metrics.ofTopics(all);
    metrics.ofErrors(loops);
    return metrics.text.toString();
  }

  private void ofTopics(Map<String, Totals> all) {
    if (all.size() <= MAX_TOPICS) {
      kept.putAll(all);
    } else {
      all.entrySet().stream()
          .sorted(Map.Entry.comparingByValue(BY_BYTES.reversed()))
          .limit(MAX_TOPICS)
          .forEach(topic -> kept.put(topic.getKey(), topic.getValue()));
    }
    text.counter(
        "gofka_topic_produced_records_total",
        "Records that this broker has accepted from producers since the start.");
    byTopic(Totals::producedRecords);
    text.counter("gofka_topic_produced_bytes_total", "Bytes of their record batches.");
    byTopic(Totals::producedBytes);
    text.counter(
        "gofka_topic_fetched_bytes_total", "Bytes of record batches in responses to Fetch.");
    byTopic(Totals::fetchedBytes);
    text.counter(
        "gofka_topic_errors_total",
        "Partitions in Produce and Fetch requests that were answered with an error.");
    kept.forEach(
        (topic, totals) ->
            text.sample("topic", topic, "api", PRODUCE, (double) totals.produceErrors())
                .sample("topic", topic, "api", FETCH, (double) totals.fetchErrors()));
    text.gauge("gofka_metrics_omitted_topics", "Topics that were left out by a limit.");
    text.sample(all.size() - kept.size());
  }

  private void byTopic(ToLongFunction<Totals> figure) {
    kept.forEach(
        (topic, totals) -> text.sample("topic", topic, (double) figure.applyAsLong(totals)));
  }

  private void ofErrors(List<Counted> loops) {
    text.counter(
        "gofka_partition_errors_total",
        "The errors of all topics by their codes, with those of topics that don't exist.");
    for (Api api : Api.values()) {
      Map<String, Long> sums = new TreeMap<>();
      for (Counted loop : loops) {
        loop.errors().get(api).forEach((code, count) -> sums.merge(code.name(), count, Long::sum));
      }
      String name = api == Api.PRODUCE ? PRODUCE : FETCH;
      sums.forEach((code, sum) -> text.sample("api", name, "error", code, (double) sum));
    }
  }
}
