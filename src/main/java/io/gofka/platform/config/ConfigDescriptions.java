package io.gofka.platform.config;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.config.BrokerConfig.Layer;
import io.gofka.platform.config.ConfigEntry.Synonym;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reply to DescribeConfigs for one resource (KIP-226). Synonyms are sorted by precedence.
 *
 * <p>Unlike Kafka, a topic's setting has a source and synonyms also when only an older name is set
 * on the broker, such as {@code log.retention.hours} for {@code retention.ms}.
 */
public final class ConfigDescriptions {
  private ConfigDescriptions() {}

  /**
   * All settings of a resource; for {@link ConfigResource#ALL_BROKERS} only those that are set.
   *
   * @param overrides of the resource; ignored for brokers, whose overrides are in {@code broker}
   * @throws ApiException INVALID_REQUEST for a resource without settings
   */
  public static List<ConfigEntry> describe(
      ConfigResource resource, Map<String, String> overrides, BrokerConfig broker) {
    return switch (resource.type()) {
      case TOPIC ->
          describe(TopicConfigs.KEYS, ConfigSource.DYNAMIC_TOPIC_CONFIG, overrides, broker);
      case GROUP -> group(resource.name(), overrides, broker);
      case CLIENT_METRICS ->
          describe(
              ClientMetricsConfigs.KEYS,
              ConfigSource.DYNAMIC_CLIENT_METRICS_CONFIG,
              overrides,
              broker);
      case BROKER -> resource.name().isEmpty() ? clusterDefaults(broker) : broker(broker);
      default ->
          throw new ApiException(
              ErrorCode.INVALID_REQUEST,
              "resources of type " + resource.type() + " have no configurations to describe");
    };
  }

  /** The defaults for dead letters depend on the group and the broker. */
  private static List<ConfigEntry> group(
      String groupId, Map<String, String> overrides, BrokerConfig broker) {
    Map<String, String> defaults =
        Map.of(
            GroupConfigs.ERRORS_DEADLETTERQUEUE_TOPIC_NAME.name(),
            DeadLetterNames.ofGroup(groupId, broker),
            GroupConfigs.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE.name(),
            Boolean.toString(new GroupConfig(overrides, broker).copiesDeadLetters()));
    return describe(GroupConfigs.KEYS, ConfigSource.DYNAMIC_GROUP_CONFIG, overrides, broker)
        .stream()
        .map(
            entry ->
                entry.source() == ConfigSource.DEFAULT_CONFIG && defaults.containsKey(entry.name())
                    ? withDefault(GroupConfigs.KEYS.get(entry.name()), defaults.get(entry.name()))
                    : entry)
        .toList();
  }

  private static ConfigEntry withDefault(ConfigKey<?> key, String text) {
    Synonym only = synonym(key, key.name(), text, ConfigSource.DEFAULT_CONFIG);
    return entry(key, Optional.of(text), List.of(only), false);
  }

  private static List<ConfigEntry> describe(
      ConfigSet keys, ConfigSource source, Map<String, String> overrides, BrokerConfig broker) {
    Predicate<String> isSetForAllGroups =
        name ->
            source == ConfigSource.DYNAMIC_GROUP_CONFIG
                && keys.get(name).inherited().stream()
                    .anyMatch(from -> broker.setText(from.name()).isPresent());
    return shown(keys, isSetForAllGroups.or(overrides::containsKey))
        .map(key -> entry(key, source, overrides, broker))
        .toList();
  }

  private static ConfigEntry entry(
      ConfigKey<?> key, ConfigSource source, Map<String, String> overrides, BrokerConfig broker) {
    List<Synonym> synonyms = new ArrayList<>();
    Optional<String> override = Optional.ofNullable(overrides.get(key.name())).filter(key::allows);
    override.ifPresent(
        text -> synonyms.add(synonym(key, key.name(), canonical(key, text), source)));
    List<String> names = key.inherited().stream().map(ConfigKey.Inherited::name).toList();
    synonyms.addAll(synonyms(key, names, broker));
    if (names.isEmpty()) {
      key.defaultText()
          .filter(text -> source == ConfigSource.DYNAMIC_GROUP_CONFIG)
          .ifPresent(
              text -> synonyms.add(synonym(key, key.name(), text, ConfigSource.DEFAULT_CONFIG)));
    }
    Optional<String> value = override.isPresent() ? override : broker.inheritedText(key);
    if (value.isPresent() && StoredMinIsr.isDefault(key.name(), value.get())) {
      // Tools that manage topics would take any other source for a change that they must undo.
      synonyms.clear();
      synonyms.add(synonym(key, key.name(), value.get(), ConfigSource.DEFAULT_CONFIG));
    }
    return entry(key, value, synonyms, false);
  }

  private static List<ConfigEntry> broker(BrokerConfig broker) {
    SortedMap<String, ConfigKey<?>> shown = new TreeMap<>();
    BrokerConfigs.KEYS.keys().stream()
        .filter(key -> !key.internal())
        .forEach(key -> shown.put(key.name(), key));
    for (Layer layer : broker.layers()) {
      for (String name : layer.values().keySet()) {
        shown.computeIfAbsent(name, BrokerConfigs::definition);
      }
    }
    return shown.values().stream().map(key -> entry(key, broker)).toList();
  }

  private static ConfigEntry entry(ConfigKey<?> key, BrokerConfig broker) {
    List<Synonym> synonyms = new ArrayList<>(synonyms(key, namesFor(key), broker));
    // Older names appear only in lower layers; otherwise a default would look like the configured
    // value.
    while (!synonyms.isEmpty() && !synonyms.get(0).name().equals(key.name())) {
      synonyms.remove(0);
    }
    boolean readOnly = key.updateMode() == UpdateMode.READ_ONLY;
    return entry(key, broker.text(key.name()), synonyms, readOnly);
  }

  private static List<ConfigEntry> clusterDefaults(BrokerConfig broker) {
    List<ConfigEntry> entries = new ArrayList<>();
    for (Layer layer : broker.layers()) {
      if (layer.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) {
        layer
            .values()
            .forEach(
                (name, text) -> {
                  ConfigKey<?> key = BrokerConfigs.definition(name);
                  Synonym only = synonym(key, name, text, layer.source());
                  boolean readOnly = key.updateMode() == UpdateMode.READ_ONLY;
                  entries.add(entry(key, Optional.of(text), List.of(only), readOnly));
                });
      }
    }
    return entries;
  }

  private static ConfigEntry entry(
      ConfigKey<?> key, Optional<String> text, List<Synonym> synonyms, boolean readOnly) {
    return new ConfigEntry(
        key.name(),
        text.filter(shown -> !key.sensitive()).map(shown -> canonical(key, shown)),
        synonyms.isEmpty() ? ConfigSource.DEFAULT_CONFIG : synonyms.get(0).source(),
        key.type(),
        readOnly,
        key.sensitive(),
        synonyms,
        documentation(key));
  }

  /** The broker's values for these names, the defaults last. */
  private static List<Synonym> synonyms(ConfigKey<?> key, List<String> names, BrokerConfig broker) {
    List<Synonym> synonyms = new ArrayList<>();
    for (Layer layer : broker.layers()) {
      for (String name : names) {
        String text = layer.values().get(name);
        if (text != null) {
          synonyms.add(synonym(key, name, text, layer.source()));
        }
      }
    }
    for (String name : names) {
      BrokerConfigs.definition(name)
          .defaultText()
          .ifPresent(text -> synonyms.add(synonym(key, name, text, ConfigSource.DEFAULT_CONFIG)));
    }
    return synonyms;
  }

  private static Synonym synonym(ConfigKey<?> key, String name, String text, ConfigSource source) {
    boolean isMinIsr = name.equals(TopicConfigs.MIN_INSYNC_REPLICAS.name());
    String value = isMinIsr ? canonical(key, text) : text; // See StoredMinIsr.
    return new Synonym(name, Optional.of(value).filter(shown -> !key.sensitive()), source);
  }

  /** All names for the same setting, in order of precedence. */
  private static List<String> namesFor(ConfigKey<?> key) {
    return TopicConfigs.KEYS.keys().stream()
        .map(heir -> heir.inherited().stream().map(ConfigKey.Inherited::name).toList())
        .filter(names -> names.size() > 1 && names.contains(key.name()))
        .findFirst()
        .orElse(List.of(key.name()));
  }

  private static String canonical(ConfigKey<?> key, String text) {
    return key.type().format(key.type().parse(text));
  }

  private static String documentation(ConfigKey<?> key) {
    return key.noEffect()
        .map(reason -> key.documentation() + " It has no effect in this release: " + reason + ".")
        .orElse(key.documentation());
  }

  /** Internal settings are included only if they are set. */
  private static Stream<ConfigKey<?>> shown(ConfigSet keys, Predicate<String> isSet) {
    return keys.keys().stream().filter(key -> !key.internal() || isSet.test(key.name()));
  }
}
