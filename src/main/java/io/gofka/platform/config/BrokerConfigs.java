package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a broker, with the names and limits of Kafka 4.4. Where a default differs from
 * Kafka's, the documentation of the setting says so.
 */
public final class BrokerConfigs {
  /** The settings that have an effect, the most important ones first. */
  public static final List<KeySection> SECTIONS =
      List.of(
          BrokerNetworkKeys.LISTENER_KEYS,
          BrokerNetworkKeys.CONNECTION_KEYS,
          BrokerTlsKeys.TLS_KEYS,
          BrokerSaslKeys.LOGIN_KEYS,
          BrokerSaslKeys.BEARER_TOKEN_KEYS,
          BrokerSaslKeys.DELEGATION_TOKEN_KEYS,
          BrokerSaslKeys.MIRROR_KEYS,
          BrokerAclKeys.PERMISSION_KEYS,
          BrokerClusterKeys.IDENTITY_KEYS,
          BrokerClusterKeys.CONTROLLER_KEYS,
          BrokerClusterKeys.TOPIC_KEYS,
          TopicPolicyKeys.SECTION,
          BrokerLogKeys.CLEANUP_KEYS,
          BrokerLogKeys.RECORD_KEYS,
          BrokerLogKeys.SEGMENT_KEYS,
          BrokerRemoteKeys.REMOTE_KEYS,
          BrokerGroupKeys.OFFSET_KEYS,
          BrokerGroupKeys.CLASSIC_GROUP_KEYS,
          BrokerNetworkKeys.REQUEST_KEYS,
          BrokerLogKeys.CLEANER_KEYS,
          BrokerClusterKeys.ELECTION_KEYS,
          BrokerClusterKeys.REPLICATION_KEYS,
          BalancingKeys.SECTION,
          BrokerGroupKeys.TRANSACTION_KEYS,
          BrokerGroupKeys.QUOTA_KEYS,
          BrokerGroupKeys.COORDINATOR_KEYS,
          ModernGroupKeys.CONSUMER_GROUP_KEYS,
          ModernGroupKeys.SHARE_GROUP_KEYS,
          ModernGroupKeys.STREAMS_GROUP_KEYS);

  /** The settings that DescribeConfigs shows, with or without effect. */
  public static final ConfigSet KEYS =
      new ConfigSet("broker", withThoseWithoutEffect(), BrokerConfigs::ofListener);

  private BrokerConfigs() {}

  private static List<KeySection> withThoseWithoutEffect() {
    List<KeySection> all = new ArrayList<>(SECTIONS);
    Map<String, ValueRule> rules = new TreeMap<>(BrokerRemoteKeys.COPY_LAG_RULES);
    rules.put("built-in class", BrokerSaslKeys.BUILT_IN_CLASS);
    rules.put("no topology plug-in", ModernGroupKeys.NO_TOPOLOGY_PLUGIN);
    all.add(KeysWithoutEffect.of("broker", rules));
    return all;
  }

  /** The definition of a setting for a single listener; empty for any other name. */
  private static Optional<ConfigKey<?>> ofListener(String name) {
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
      errors.addAll(RemoteConfig.mistakes(config));
      errors.addAll(TopicPolicyKeys.mistakesInFile(config));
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
    Optional<ConfigKey<?>> key = KEYS.find(name);
    if (key.isPresent()) {
      return key.get().check(value);
    }
    Optional<ConfigKey<?>> absent = UnsupportedKeys.find(name);
    if (absent.isPresent()) {
      return UnsupportedKeys.error(absent.get(), value);
    }
    if (ValidationKeys.read(Collections.singletonMap(name, value)).isPresent()) {
      String reason = "it is a setting of topics; set it for each topic that validates its records";
      return Optional.of(
          ConfigError.badName(
              name, value, reason, "Configuration " + name + " is not accepted: " + reason));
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
  static ConfigKey<?> definition(String name) {
    return KEYS.find(name).or(() -> UnsupportedKeys.find(name)).orElseGet(() -> unknown(name));
  }

  private static ConfigKey<?> unknown(String name) {
    String reason =
        TopicConfigs.KEYS
            .find(name)
            .filter(key -> !key.inherited().isEmpty())
            .map(key -> key.inherited().get(0).name())
            .map(
                brokerKey ->
                    "it is a setting of topics; the default for all topics is " + brokerKey)
            .or(() -> ForeignKeys.noEffect(name))
            .orElse(
                RefusedKeys.isIgnored(name) ? RefusedKeys.GONE : "brokers have no such setting");
    return KeyBuilder.of(ConfigType.UNKNOWN, name, null, ValueRule.ANY)
        .withoutEffect(reason)
        .build("Unknown to brokers.");
  }

  /**
   * Whether a name may belong to another release or to a plug-in: it is no setting of this release
   * or of Kafka, no misspelled rule for topics or setting of self-balancing, and no setting of
   * Gofka without its prefix.
   */
  public static boolean isUnknown(String name) {
    return definition(name).type() == ConfigType.UNKNOWN
        && !RefusedKeys.isRefused(name)
        && !TopicPolicyKeys.hasPrefix(name)
        && !BalancingKeys.hasPrefix(name)
        && KEYS.find("gofka." + name).isEmpty();
  }

  /** Whether the values of a setting must not be shown. */
  public static boolean isSensitive(String name) {
    return definition(name).sensitive();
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
}
