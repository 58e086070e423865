package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerAclKeys.AUTHORIZER_CLASS_NAME;
import static io.gofka.platform.config.BrokerClusterKeys.NODE_ID;
import static io.gofka.platform.config.BrokerLogKeys.LOG_RETENTION_MS;
import static io.gofka.platform.config.BrokerNetworkKeys.CONTROLLER_LISTENER_NAMES;
import static io.gofka.platform.config.BrokerNetworkKeys.INTER_BROKER_LISTENER_NAME;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENER_SECURITY_PROTOCOL_MAP;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTIONS;
import static io.gofka.platform.config.BrokerSaslKeys.DELEGATION_TOKEN_SECRET_KEY;
import static io.gofka.platform.config.BrokerTlsKeys.SSL_CLIENT_AUTH;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings of one broker with their sources, in layers: dynamic settings of this broker take
 * precedence over dynamic settings of all brokers, those over the file and the environment, and
 * those over the defaults. Immutable: when a setting is altered while the broker runs, a new
 * instance replaces it. All values are parsed in advance, so they may be read for each request.
 */
public final class BrokerConfig implements ConfigValues {
  /** The allowed settings of one source; some may have no effect. */
  record Layer(ConfigSource source, Map<String, String> values) {}

  /** Consumers read from leaders only. */
  public static final String LEADER_REPLICA_SELECTOR =
      "org.apache.kafka.common.replica.LeaderSelector";

  /** Consumers read from replicas in their own rack. */
  public static final String RACK_AWARE_REPLICA_SELECTOR =
      "org.apache.kafka.common.replica.RackAwareReplicaSelector";

  private static final IdentityHashMap<ConfigKey<?>, Optional<?>> PARSED_DEFAULTS = parseDefaults();

  /** All settings have their defaults. */
  public static final BrokerConfig DEFAULTS = of(Map.of());

  private final List<Layer> layers;
  private final Layer staticLayer;
  private final List<ConfigError> refused;
  private final IdentityHashMap<ConfigKey<?>, Optional<?>> parsed =
      new IdentityHashMap<>(PARSED_DEFAULTS);

  /**
   * @param refused settings of the layers that were ignored because they are not allowed
   */
  private BrokerConfig(List<Layer> layers, List<ConfigError> refused) {
    this.layers = List.copyOf(layers);
    this.staticLayer = layers.get(layers.size() - 1);
    this.refused = List.copyOf(refused);
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      Optional<String> text = setText(key.name());
      if (text.isPresent()) {
        parsed.put(key, text.map(key.parser()));
      }
    }
  }

  private static IdentityHashMap<ConfigKey<?>, Optional<?>> parseDefaults() {
    IdentityHashMap<ConfigKey<?>, Optional<?>> defaults = new IdentityHashMap<>();
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      defaults.put(key, key.defaultText().map(key.parser()));
    }
    return defaults;
  }

  /**
   * @param staticValues from the file and the environment
   * @throws IllegalArgumentException when a value is not allowed; call {@link
   *     BrokerConfigs#validate} before, which returns all mistakes
   */
  public static BrokerConfig of(Map<String, String> staticValues) {
    List<ConfigError> refused = new ArrayList<>();
    Layer layer = accepted(ConfigSource.STATIC_BROKER_CONFIG, staticValues, refused);
    if (!refused.isEmpty()) {
      throw new IllegalArgumentException(refused.get(0).message());
    }
    return new BrokerConfig(List.of(layer), List.of());
  }

  /**
   * The same static settings with other dynamic ones. Dynamic values that are not allowed are
   * ignored and returned by {@link #refusedDynamicValues}: a stored value must not prevent the
   * broker from starting.
   *
   * @param clusterDefaults dynamic settings for all brokers
   * @param perBroker dynamic settings of this broker
   */
  public BrokerConfig withDynamic(
      Map<String, String> clusterDefaults, Map<String, String> perBroker) {
    List<ConfigError> refused = new ArrayList<>();
    List<Layer> layers = new ArrayList<>();
    layers.add(accepted(ConfigSource.DYNAMIC_BROKER_CONFIG, perBroker, refused));
    layers.add(accepted(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, clusterDefaults, refused));
    layers.add(staticLayer);
    return new BrokerConfig(layers, refused);
  }

  /** Whether {@code replica.selector.class} sends consumers to replicas in their own rack. */
  public boolean isRackAware() {
    return find(BrokerNetworkKeys.REPLICA_SELECTOR_CLASS)
        .filter(RACK_AWARE_REPLICA_SELECTOR::equals)
        .isPresent();
  }

  /** The same with the numeric id that the controllers have assigned to the node. */
  public BrokerConfig withNodeId(int nodeId) {
    Map<String, String> values = new TreeMap<>(staticLayer.values());
    values.put(NODE_ID.name(), Integer.toString(nodeId));
    return of(values);
  }

  /** The allowed settings of a layer. */
  private static Layer accepted(
      ConfigSource source, Map<String, String> values, List<ConfigError> refused) {
    Map<String, String> accepted = new TreeMap<>();
    for (Map.Entry<String, String> entry : values.entrySet()) {
      Optional<ConfigError> error = ConfigAlterations.refusal(source, entry);
      if (error.isPresent()) {
        refused.add(error.get());
      } else {
        accepted.put(entry.getKey(), entry.getValue().trim());
      }
    }
    return new Layer(source, Collections.unmodifiableMap(accepted));
  }

  @Override
  @SuppressWarnings("unchecked") // The key's own parser has made the value.
  public <T> Optional<T> find(ConfigKey<T> key) {
    Optional<?> value = parsed.get(key);
    if (value == null) {
      throw new IllegalArgumentException("this " + key.name() + " is no broker configuration");
    }
    return (Optional<T>) value;
  }

  /** Whether somebody has given the setting a value, be it the default one. */
  public boolean isSet(ConfigKey<?> key) {
    return setText(key.name()).isPresent();
  }

  /** The defaults for retention and compaction that the file or the environment sets. */
  public Map<String, String> staticRetention() {
    Map<String, String> values = new TreeMap<>(staticLayer.values());
    values
        .keySet()
        .retainAll(
            List.of(
                BrokerLogKeys.LOG_CLEANUP_POLICY.name(),
                LOG_RETENTION_MS.name(),
                BrokerLogKeys.LOG_RETENTION_MINUTES.name(),
                BrokerLogKeys.LOG_RETENTION_HOURS.name(),
                BrokerLogKeys.LOG_RETENTION_BYTES.name(),
                BrokerLogKeys.LOG_CLEANER_DELETE_RETENTION_MS.name(),
                BrokerLogKeys.LOG_CLEANER_MIN_COMPACTION_LAG_MS.name(),
                BrokerLogKeys.LOG_CLEANER_MAX_COMPACTION_LAG_MS.name()));
    return values;
  }

  /** The layers in order of precedence, without the defaults. */
  List<Layer> layers() {
    return layers;
  }

  /**
   * Dynamic settings that the controllers store but this broker ignores, because they are not
   * allowed.
   */
  public List<ConfigError> refusedDynamicValues() {
    return refused;
  }

  /** The configured text of a setting; empty when the default applies. */
  Optional<String> setText(String name) {
    for (Layer layer : layers) {
      String text = layer.values().get(name);
      if (text != null) {
        return Optional.of(text);
      }
    }
    return Optional.empty();
  }

  /** The text of the effective value; empty when there is none. */
  public Optional<String> text(String name) {
    Optional<String> set = setText(name);
    return set.isPresent() ? set : BrokerConfigs.definition(name).defaultText();
  }

  /** Configured settings that this release ignores, with the reason. */
  public Map<String, String> settingsWithoutEffect() {
    Map<String, String> reasons = new TreeMap<>();
    for (Layer layer : layers) {
      for (String name : layer.values().keySet()) {
        BrokerConfigs.noEffect(name).ifPresent(reason -> reasons.put(name, reason));
      }
    }
    return reasons;
  }

  /** The default of a topic or group setting, which comes from this broker. */
  Optional<String> inheritedText(ConfigKey<?> key) {
    List<String> byDefault = new ArrayList<>();
    for (ConfigKey.Inherited inherited : key.inherited()) {
      Optional<String> set = setText(inherited.name());
      if (set.isPresent()) {
        return Optional.of(converted(set.get(), inherited));
      }
      inherited.key().defaultText().ifPresent(text -> byDefault.add(converted(text, inherited)));
    }
    return byDefault.isEmpty() ? key.defaultText() : Optional.of(byDefault.get(0));
  }

  private static String converted(String text, ConfigKey.Inherited inherited) {
    if (inherited.factor() == 1 && !inherited.name().equals(LOG_RETENTION_MS.name())) {
      return text;
    }
    long number = Long.parseLong(text);
    return Long.toString(number < 0 ? -1 : number * inherited.factor());
  }

  /** The names of the listeners that belong to the node's controller. */
  public Set<String> controllerListenerNames() {
    return find(CONTROLLER_LISTENER_NAMES).orElse(List.of()).stream()
        .map(name -> name.trim().toUpperCase(Locale.ROOT))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** The listener that stays reachable when {@code max.connections} is reached. */
  public String interBrokerListenerName() {
    return find(INTER_BROKER_LISTENER_NAME).orElse("PLAINTEXT").toUpperCase(Locale.ROOT);
  }

  /** The security settings of the listener with this name. */
  public ListenerConfig listener(String name) {
    return new ListenerConfig(this, name.toUpperCase(Locale.ROOT), Optional.empty());
  }

  /**
   * The protocol that the name of a listener stands for; empty when there is none. Names of
   * controller listeners stand for PLAINTEXT as long as the map isn't set.
   */
  public Optional<SecurityProtocol> securityProtocolOf(String listener) {
    for (Map.Entry<String, String> pair :
        Pairs.parse(get(LISTENER_SECURITY_PROTOCOL_MAP)).entrySet()) {
      if (pair.getKey().equalsIgnoreCase(listener)) {
        return SecurityProtocol.named(pair.getValue());
      }
    }
    return !isSet(LISTENER_SECURITY_PROTOCOL_MAP) && controllerListenerNames().contains(listener)
        ? Optional.of(SecurityProtocol.PLAINTEXT)
        : Optional.empty();
  }

  /** Whether the listener of this name admits only clients with SASL or a certificate. */
  public boolean needsLogin(String listener) {
    return securityProtocolOf(listener)
        .filter(
            protocol ->
                protocol.sasl()
                    || (protocol.tls()
                        && listener(listener).get(SSL_CLIENT_AUTH).equalsIgnoreCase("required")))
        .isPresent();
  }

  /** For one listener; {@code max.connections} if it isn't set. */
  public int maxConnectionsOf(String listener) {
    return setText(BrokerNetworkKeys.maxConnectionsOf(listener))
        .map(Integer::parseInt)
        .orElse(get(MAX_CONNECTIONS));
  }

  public boolean hasAuthorizer() {
    return !get(AUTHORIZER_CLASS_NAME).isEmpty();
  }

  /** Empty when delegation tokens are disabled. */
  public Optional<String> delegationTokenSecretKey() {
    return find(DELEGATION_TOKEN_SECRET_KEY).filter(key -> !key.isEmpty());
  }
}
