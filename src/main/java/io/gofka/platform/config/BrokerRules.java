package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static io.gofka.platform.config.BrokerNetworkKeys.QUEUED_MAX_REQUEST_BYTES;
import static io.gofka.platform.config.BrokerTlsKeys.SSL_KEYSTORE_KEY;
import static io.gofka.platform.config.BrokerTlsKeys.SSL_KEYSTORE_LOCATION;

import io.gofka.common.GroupType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks broker settings that depend on each other. */
final class BrokerRules {
  private final BrokerConfig config;
  private final List<ConfigError> errors = new ArrayList<>();

  private BrokerRules(BrokerConfig config) {
    this.config = config;
  }

  /** All conflicts; empty when there are none. */
  static List<ConfigError> check(BrokerConfig config) {
    List<ConfigError> errors = new ArrayList<>(checkListeners(config));
    errors.addAll(checkElsewhere(config));
    return errors;
  }

  /** Conflicts between the listener settings. */
  static List<ConfigError> checkListeners(BrokerConfig config) {
    BrokerRules rules = new BrokerRules(config);
    rules.checkListeners();
    return rules.errors;
  }

  /**
   * All other conflicts. Every node can check these, while the listener settings depend on values
   * that each broker has in its own file.
   */
  static List<ConfigError> checkElsewhere(BrokerConfig config) {
    BrokerRules rules = new BrokerRules(config);
    rules.checkIdentity();
    if (config.isSet(TopicPolicyKeys.MAX_REPLICATION_FACTOR)) {
      for (ConfigKey<Long> least :
          List.of(TopicPolicyKeys.MIN_REPLICATION_FACTOR, TopicPolicyKeys.MIN_INSYNC_REPLICAS)) {
        if (config.isSet(least)) {
          rules.checkOrder(least.name(), TopicPolicyKeys.MAX_REPLICATION_FACTOR.name());
        }
      }
    }
    rules.checkOrder("group.min.session.timeout.ms", "group.max.session.timeout.ms");
    rules.checkOrder("log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms");
    rules.checkOrder("replica.fetch.wait.max.ms", "replica.socket.timeout.ms");
    rules.checkOrder("replica.fetch.wait.max.ms", "replica.lag.time.max.ms");
    if (config.get(QUEUED_MAX_REQUEST_BYTES) > 0) {
      rules.checkOrder("socket.request.max.bytes", "queued.max.request.bytes");
    }
    for (GroupType kind : ModernGroupKeys.TYPES) {
      rules.checkBounds("group." + kind + ".", "session.timeout.ms");
      rules.checkBounds("group." + kind + ".", "heartbeat.interval.ms");
      rules.checkBounds("group." + kind + ".", "assignment.interval.ms");
      rules.checkOrder(
          "group." + kind + ".heartbeat.interval.ms", "group." + kind + ".session.timeout.ms");
    }
    rules.checkOrder(
        "group.streams.min.task.offset.interval.ms", "group.streams.task.offset.interval.ms");
    rules.checkOrder("group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas");
    rules.checkBounds("group.share.", "delivery.count.limit");
    rules.checkBounds("group.share.", "record.lock.duration.ms");
    rules.checkBounds("group.share.", "partition.max.record.locks");
    return rules.errors;
  }

  private void checkListeners() {
    List<Listener> listeners = config.get(LISTENERS);
    for (Listener listener : listeners) {
      Optional<SecurityProtocol> protocol = config.securityProtocolOf(listener.name());
      if (protocol.isEmpty()) {
        refuseProtocol(listener, "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL", "no protocol");
      } else {
        checkProtocol(listener, protocol.get());
      }
    }
    checkPrefixes();
    Set<String> names = listeners.stream().map(Listener::name).collect(Collectors.toSet());
    for (Listener advertised : config.find(ADVERTISED_LISTENERS).orElse(List.of())) {
      if (!names.contains(advertised.name())
          && !config.controllerListenerNames().contains(advertised.name())) {
        errors.add(
            ConfigError.of(
                    "advertised.listeners",
                    advertised.toString(),
                    "an address whose name is one of those in listeners: "
                        + String.join(", ", names))
                .against(LISTENERS.name()));
      }
    }
  }

  private void checkProtocol(Listener listener, SecurityProtocol protocol) {
    if (protocol.tls() && !hasKey(config.listener(listener.name()))) {
      errors.add(
          ConfigError.of(
                  "listeners",
                  listener.toString(),
                  "without TLS as long as the listener has no key: set ssl.keystore.location (gofka"
                      + " certs demo makes one to start with)")
              .against(SSL_KEYSTORE_LOCATION.name()));
    }

    if (protocol.sasl()) {
      new SaslConfig(config.listener(listener.name()))
          .mistake()
          .filter(mistake -> !errors.contains(mistake))
          .ifPresent(errors::add);
    }
  }

  private static boolean hasKey(ListenerConfig listener) {
    return !listener.find(SSL_KEYSTORE_LOCATION).orElse("").isEmpty()
        || !listener.find(SSL_KEYSTORE_KEY).orElse("").isEmpty();
  }

  private void refuseProtocol(Listener listener, String allowed, String standsFor) {
    errors.add(
        ConfigError.of(
                "listeners",
                listener.toString(),
                "a name that listener.security.protocol.map maps to "
                    + allowed
                    + "; "
                    + listener.name()
                    + " stands for "
                    + standsFor)
            .against("listener.security.protocol.map"));
  }

  /** A misspelled name of a listener would leave the listener without the setting. */
  private void checkPrefixes() {
    for (BrokerConfig.Layer layer : config.layers()) {
      for (String name : layer.values().keySet()) {
        ListenerKey.parse(name)
            .map(key -> key.listener().toUpperCase(Locale.ROOT))
            .filter(listener -> config.securityProtocolOf(listener).isEmpty())
            .ifPresent(listener -> errors.add(noSuchListener(name, listener)));
      }
    }
  }

  private static ConfigError noSuchListener(String name, String listener) {
    String reason = "for a listener in listener.security.protocol.map, which has no " + listener;
    return ConfigError.badName(
            name, "[hidden]", reason, "Configuration " + name + " must be " + reason)
        .against("listener.security.protocol.map");
  }

  private void checkIdentity() {
    Optional<String> nodeId = config.setText("node.id");
    Optional<String> brokerId = config.setText("broker.id");
    if (nodeId.isPresent() && brokerId.isPresent() && !nodeId.equals(brokerId)) {
      errors.add(
          ConfigError.of(
              "broker.id", brokerId.get(), "the same as node.id, which is " + nodeId.get()));
    }
  }

  private void checkBounds(String prefix, String name) {
    checkOrder(prefix + "min." + name, prefix + name);
    checkOrder(prefix + name, prefix + "max." + name);
  }

  private void checkOrder(String smaller, String larger) {
    long least = number(smaller);
    long most = number(larger);
    if (least <= most) {
      return;
    }
    // Report the setting that the user has made, not a default.
    boolean blameLarger = config.setText(smaller).isEmpty() && config.setText(larger).isPresent();
    errors.add(
        blameLarger
            ? ConfigError.of(
                    larger, Long.toString(most), "at least " + smaller + ", which is " + least)
                .against(smaller)
            : ConfigError.of(
                    smaller, Long.toString(least), "at most " + larger + ", which is " + most)
                .against(larger));
  }

  private long number(String name) {
    return Long.parseLong(config.text(name).orElseThrow());
  }
}
