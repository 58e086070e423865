package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a broker, with the names and limits of Kafka 4.3. Where a default differs from
 * Kafka's, the documentation of the setting says so.
 */
public final class BrokerConfigs {
  /** Why settings for logins between Kafka's brokers have no effect. */
  public static final String OTHER_LOGINS =
      "nodes connect to each other by gRPC, protected by server.cluster.secret or certificates";

  public static final ConfigSet KEYS =
      new ConfigSet("broker", definitions(), BrokerConfigs::ofListener);

  private BrokerConfigs() {}

  /** The definition of a setting for a single listener; empty for any other name. */
  private static Optional<ConfigKey> ofListener(String name) {
    return BrokerNetworkKeys.ofListener(name).or(() -> ListenerKey.definition(name, KEYS));
  }

  /**
   * All mistakes in the settings of one broker, including conflicts between them; empty when there
   * are none.
   */
  public static List<ConfigError> validate(Map<String, String> values) {
    List<ConfigError> errors = new ArrayList<>();
    for (Map.Entry<String, String> entry : new TreeMap<>(values).entrySet()) {
      check(entry.getKey(), entry.getValue()).ifPresent(errors::add);
    }
    if (errors.isEmpty()) {
      BrokerConfig config = BrokerConfig.of(values);
      errors.addAll(BrokerRules.check(config));
      errors.addAll(BrokerAclKeys.mistakes(config));
    }
    return errors;
  }

  /** Conflicts between the listener settings of a broker; empty when there are none. */
  public static List<ConfigError> listenerMistakes(BrokerConfig config) {
    return BrokerRules.checkListeners(config);
  }

  /**
   * Checks one static setting; empty when it is allowed. Names that neither this release nor Kafka
   * has are refused, because most are spelling mistakes.
   */
  public static Optional<ConfigError> check(String name, String value) {
    Optional<ConfigKey> key = KEYS.find(name);
    if (key.isPresent()) {
      return key.get().check(value);
    }
    Optional<ConfigKey> absent = UnsupportedKeys.find(name);
    if (absent.isPresent()) {
      return UnsupportedKeys.error(absent.get(), value);
    }
    if (TopicConfigs.KEYS.find(name).isPresent() || RefusedKeys.isIgnored(name)) {
      return Optional.empty(); // Without effect, as in Kafka.
    }
    if (ForeignKeys.noEffect(name).isPresent()) {
      return ForeignKeys.error(name, value);
    }
    return RefusedKeys.error(name, value).or(() -> Optional.of(KEYS.unknown(name, value)));
  }

  /**
   * The definition of a setting that a user has made; for an unknown name, one that says that it
   * has no effect.
   */
  static ConfigKey definition(String name) {
    return KEYS.find(name).or(() -> UnsupportedKeys.find(name)).orElseGet(() -> unknown(name));
  }

  private static ConfigKey unknown(String name) {
    String reason =
        TopicConfigs.KEYS
            .find(name)
            .filter(key -> !key.inherited().isEmpty())
            .map(key -> key.inherited().get(0).brokerKey())
            .map(
                brokerKey ->
                    "it is a setting of topics; the default for all topics is " + brokerKey)
            .or(() -> ForeignKeys.noEffect(name))
            .orElse(
                RefusedKeys.isIgnored(name) ? RefusedKeys.GONE : "brokers have no such setting");
    return ConfigKey.of(ConfigType.UNKNOWN, name, null, "Unknown to brokers.")
        .withoutEffect(reason);
  }

  /** Whether neither this release nor Kafka has a setting with this name. */
  static boolean isUnknown(String name) {
    return definition(name).type() == ConfigType.UNKNOWN && !RefusedKeys.isRefused(name);
  }

  /** Why this release ignores a setting; empty when it doesn't. */
  public static Optional<String> noEffect(String name) {
    return definition(name).noEffect();
  }

  /** Whether Kafka has or had this setting, and this release doesn't support it. */
  public static boolean isOnlyKafkas(String name) {
    return UnsupportedKeys.find(name).isPresent()
        || RefusedKeys.isIgnored(name)
        || ForeignKeys.noEffect(name).isPresent()
        || RefusedKeys.error(name, "").isPresent();
  }

  private static List<ConfigKey> definitions() {
    List<ConfigKey> keys = new ArrayList<>();
    sections().values().forEach(keys::addAll);
    return keys;
  }

  /** All definitions by heading, the most important ones first. */
  public static Map<String, List<ConfigKey>> sections() {
    Map<String, List<ConfigKey>> sections = new LinkedHashMap<>();
    sections.put("Listeners", BrokerNetworkKeys.listeners());
    sections.put("Connections", BrokerNetworkKeys.connections());
    sections.put("TLS", BrokerTlsKeys.all());
    sections.put("Logins", BrokerSaslKeys.logins());
    sections.put("Logins: bearer tokens", BrokerSaslKeys.bearerTokens());
    sections.put("Logins: delegation tokens", BrokerSaslKeys.delegationTokens());
    sections.put("Permissions", BrokerAclKeys.permissions());
    sections.put("Identity", BrokerClusterKeys.identity());
    sections.put("Controllers", BrokerClusterKeys.controllers());
    sections.put("Topics", BrokerClusterKeys.topics());
    sections.put("Log: retention and cleanup", BrokerLogKeys.cleanup());
    sections.put("Log: records", BrokerLogKeys.records());
    sections.put("Log: segments and disk", BrokerLogKeys.segments());
    sections.put("Committed offsets", BrokerGroupKeys.offsets());
    sections.put("Consumer groups, classic protocol", BrokerGroupKeys.classicGroups());
    sections.put("Requests", BrokerNetworkKeys.requests());
    sections.put("Log: compaction", BrokerLogKeys.cleaner());
    sections.put("Elections", BrokerClusterKeys.elections());
    sections.put("Replication", BrokerClusterKeys.replication());
    sections.put("Transactions", BrokerGroupKeys.transactions());
    sections.put("Quotas", BrokerGroupKeys.quotas());
    sections.put("Group coordinator", BrokerGroupKeys.coordinator());
    sections.put("Consumer groups, new protocol", BrokerGroupKeys.consumerGroups());
    sections.put("Share groups", ModernGroupKeys.shareGroups());
    sections.put("Streams groups", BrokerGroupKeys.streamsGroups());
    return sections;
  }
}
