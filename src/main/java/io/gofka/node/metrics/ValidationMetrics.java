package io.gofka.node.metrics;

import io.gofka.broker.validation.ValidationCounts.OfTopic;
import io.gofka.metadata.image.ClusterImage;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What schema validation has found on this broker. A topic has series from its first finding on.
 */
final class ValidationMetrics {
  private ValidationMetrics() {}

  static String text(Map<UUID, OfTopic> counts, ClusterImage image) {
    Map<String, OfTopic> topics = new TreeMap<>();
    counts.forEach((id, found) -> image.topic(id).ifPresent(it -> topics.put(it.name(), found)));
    MetricsText text = new MetricsText();
    text.counter(
        "gofka_validation_invalid_records_total",
        "Records that failed schema validation, and were refused or stored.");
    topics.forEach(
        (topic, found) ->
            text.sample("topic", topic, "outcome", "refused", (double) found.refused())
                .sample("topic", topic, "outcome", "stored", (double) found.stored()));
    text.counter(
        "gofka_validation_unchecked_records_total",
        "Records that could not be validated when they arrived.");
    topics.forEach((topic, found) -> text.sample("topic", topic, (double) found.unchecked()));
    return text.toString();
  }
}
