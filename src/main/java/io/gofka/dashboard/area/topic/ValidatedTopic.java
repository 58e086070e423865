package io.gofka.dashboard.area.topic;

import io.gofka.broker.validation.ValidationAddresses;
import io.gofka.broker.validation.ValidationCounts;
import io.gofka.broker.validation.ValidationCounts.OfTopic;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.SchemaValidation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A topic's schema validation as its page shows it, with the findings of all brokers. The numbers
 * are missing until all leaders have reported: a zero would say that all is valid.
 */
record ValidatedTopic(
    String key,
    String value,
    String mode,
    Optional<Long> refused,
    Optional<Long> stored,
    Optional<Long> unchecked) {
  /** By topic id. */
  static final Section<Map<String, OfTopic>> SECTION = new Section<>("validation") {};

  static ReportSource<Map<String, OfTopic>> source(Bus bus) {
    return ReportSource.of(
        SECTION,
        ViewType.SLOW_MS,
        () ->
            bus.request(
                    ValidationAddresses.VALIDATION_COUNT, new ValidationAddresses.CountFindings())
                .map(ValidatedTopic::withTextKeys));
  }

  private static Map<String, OfTopic> withTextKeys(Map<UUID, OfTopic> counts) {
    return counts.entrySet().stream()
        .collect(Collectors.toMap(topic -> topic.getKey().toString(), Map.Entry::getValue));
  }

  /** The reasons may quote records, so they have a view that needs the right to read records. */
  record LastReasons(List<ValidationCounts.Reason> reasons) {
    static LastReasons of(Cluster cluster, String topic) {
      return new LastReasons(
          cluster
              .image()
              .topic(topic)
              .map(found -> sum(cluster, found).reasons())
              .orElse(List.of()));
    }
  }

  static ValidatedTopic of(Cluster cluster, TopicImage topic, SchemaValidation settings) {
    boolean isReported =
        topic.partitions().stream()
            .map(PartitionImage::leader)
            .distinct()
            .flatMap(leader -> cluster.image().broker(leader).stream())
            .map(leader -> cluster.nodes().get(leader.nodeId()))
            .allMatch(node -> node != null && node.find(SECTION).isPresent());
    Optional<OfTopic> sum = isReported ? Optional.of(sum(cluster, topic)) : Optional.empty();
    return new ValidatedTopic(
        text(settings.key().level()),
        text(settings.value().level()),
        text(settings.mode()),
        sum.map(OfTopic::refused),
        sum.map(OfTopic::stored),
        sum.map(OfTopic::unchecked));
  }

  private static OfTopic sum(Cluster cluster, TopicImage topic) {
    return cluster.nodes().values().stream()
        .flatMap(node -> node.find(SECTION).map(all -> all.get(topic.id().toString())).stream())
        .reduce(OfTopic.NOTHING, OfTopic::plus);
  }

  private static String text(Enum<?> setting) {
    return setting.name().toLowerCase(Locale.ROOT);
  }
}
