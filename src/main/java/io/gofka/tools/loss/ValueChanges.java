package io.gofka.tools.loss;

import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.client.Setting.Source;
import io.gofka.client.admin.DescribedSetting;
import io.gofka.client.admin.DescribedSetting.Synonym;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.value.NamedResource;
import io.gofka.common.TopicRisk;
import io.gofka.common.TopicRisks;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the values that topics have before and after a change of their own settings or of brokers'
 * defaults. A topic's synonyms (KIP-226) are all values that could apply, in order of precedence.
 */
record ValueChanges(NamedResource resource, Map<String, String> set, Set<String> removed) {
  private static final int TOPICS_PER_REQUEST = 500;

  private static final String RETENTION_MS = TopicRisk.SHORTER_RETENTION.setting();

  /** In order of precedence. */
  private static final List<String> BROKER_RETENTIONS =
      List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");

  /**
   * @param before empty if the topic's settings can't be read
   * @param after without the values that are unknown
   */
  record Values(String topic, Map<String, String> before, Map<String, String> after) {}

  boolean isOfTopic() {
    return resource.kind() == NamedResource.Kind.TOPIC;
  }

  /** The id, if the change is for a single broker. */
  Optional<Integer> broker() {
    return isOfTopic() || resource.name().isEmpty()
        ? Optional.empty()
        : Optional.of(Integer.parseInt(resource.name()));
  }

  /** Whether the change touches a setting that can have a risk. */
  boolean matters() {
    return resource.kind() != NamedResource.Kind.GROUP
        && TopicRisks.SETTINGS.stream()
            .map(this::changedName)
            .anyMatch(name -> set.containsKey(name) || removed.contains(name));
  }

  private String changedName(String setting) {
    return isOfTopic() ? setting : TopicRisks.nameAtBrokers(setting);
  }

  Uni<List<Values>> read(Tools tools, Collection<String> topics) {
    return Multi.createFrom()
        .iterable(topics)
        .group()
        .intoLists()
        .of(TOPICS_PER_REQUEST)
        .onItem()
        .transformToUniAndConcatenate(
            some -> tools.settings().ofTopics(some, TopicRisks.SETTINGS, broker()))
        .onItem()
        .transformToIterable(answers -> answers)
        .map(this::values)
        .onItem()
        .transformToUniAndConcatenate(values -> withBrokersRetention(tools, values))
        .collect()
        .asList();
  }

  private Values values(TopicSettings topic) {
    var values = new Values(topic.topic(), new HashMap<>(), new HashMap<>());
    topic.settings().forEach((setting, described) -> add(setting, described, values));
    return values;
  }

  private void add(String setting, DescribedSetting described, Values values) {
    if (described.setting().value().isEmpty()) {
      return;
    }
    Source source =
        isOfTopic() ? Source.OWN : broker().isPresent() ? Source.BROKER : Source.ALL_BROKERS;
    // The own values of the broker that answers don't hold for the other brokers.
    List<Synonym> layers =
        described.synonyms().stream()
            .filter(it -> it.value().isPresent())
            .filter(it -> source != Source.ALL_BROKERS || it.source() != Source.BROKER)
            .toList();
    String name = changedName(setting);
    String now = first(layers.stream()).or(described.setting()::value).orElseThrow();
    values.before().put(setting, now);
    Optional<String> next = Optional.of(now);
    if (layers.stream().noneMatch(it -> it.source().compareTo(source) < 0)) {
      if (removed.contains(name) && layers.stream().anyMatch(it -> it.source() == source)) {
        next = first(layers.stream().filter(it -> it.source() != source));
      } else if (set.containsKey(name)) {
        next = Optional.of(set.get(name));
      }
    }
    next.ifPresent(value -> values.after().put(setting, value));
  }

  private static Optional<String> first(Stream<Synonym> layers) {
    return layers.findFirst().map(it -> inMs(it.name(), it.value().orElseThrow()));
  }

  private static String inMs(String name, String value) {
    long unitMs = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
    return unitMs == 1
        ? value
        : Long.toString(Math.max(-1, Long.parseLong(value.strip()) * unitMs));
  }

  /** Apache Kafka leaves a retention in hours or minutes out of a topic's synonyms. */
  private Uni<Values> withBrokersRetention(Tools tools, Values values) {
    if (!isOfTopic() || values.before().isEmpty() || values.after().containsKey(RETENTION_MS)) {
      return Uni.createFrom().item(values);
    }
    return tools
        .admin()
        .brokers()
        .chain(all -> tools.admin().settings(ConfigResource.broker(all.get(0).id())))
        .invoke(
            settings ->
                BROKER_RETENTIONS.stream()
                    .flatMap(
                        name ->
                            Optional.ofNullable(settings.get(name))
                                .flatMap(Setting::value)
                                .map(value -> inMs(name, value))
                                .stream())
                    .findFirst()
                    .ifPresent(value -> values.after().put(RETENTION_MS, value)))
        .replaceWith(values)
        .onFailure()
        .recoverWithItem(values);
  }
}
