package io.gofka.mirror.plan;

import io.gofka.platform.config.NamePattern;
import java.util.List;
import java.util.function.Predicate;

/**
 * Topics in which a cluster's brokers and their monitoring report on that cluster. They are written
 * to as long as the source runs, so a planned promotion would wait for ever. Vendors' topics with
 * the state of applications, such as ksqlDB's, are not among them.
 */
public final class MetricsTopics {
  private static final List<String> PREFIXES =
      List.of(
          "_confluent-metrics",
          "_confluent-telemetry-metrics",
          "_confluent-monitoring",
          "_confluent-controlcenter",
          "_confluent_balancer_",
          "__confluent.support.metrics",
          "__CruiseControlMetrics",
          "__KafkaCruiseControl",
          "strimzi.cruisecontrol.",
          "__strimzi_canary",
          "__amazon_msk_canary");

  private MetricsTopics() {}

  static boolean contains(String topic) {
    return PREFIXES.stream().anyMatch(topic::startsWith);
  }

  /** The topics of a planned promotion. The default pattern leaves the metrics topics out. */
  public static Predicate<String> promotedBy(String pattern) {
    return pattern.equals(".*")
        ? topic -> !contains(topic)
        : new NamePattern(pattern, "topics")::matches;
  }
}
