package io.gofka.platform.config;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static io.gofka.platform.config.BrokerSaslKeys.SASL_JAAS_CONFIG;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds settings that look like a protection, but that no listener of the node uses. */
public final class IdleProtection {
  private IdleProtection() {}

  /** A sentence for each. Kafka's broker starts with them, so a node does, too. */
  public static List<String> notes(BrokerConfig config) {
    List<String> notes = new ArrayList<>();
    for (BrokerConfig.Layer layer : config.layers()) {
      layer
          .values()
          .forEach(
              (name, value) ->
                  ListenerKey.parse(name)
                      .flatMap(key -> lackedByListener(key, config))
                      .or(() -> usersWithoutPlain(name, value, config))
                      .ifPresent(reason -> notes.add(name + " has no effect: " + reason + ".")));
    }
    return notes;
  }

  private static Optional<String> lackedByListener(ListenerKey key, BrokerConfig config) {
    String listener = key.listener().toUpperCase(Locale.ROOT);
    return config
        .securityProtocolOf(listener)
        .filter(protocol -> key.setting().startsWith("ssl.") ? !protocol.tls() : !protocol.sasl())
        .filter(protocol -> !key.setting().startsWith("principal."))
        .map(protocol -> "the listener " + listener + " has the protocol " + protocol);
  }

  private static Optional<String> usersWithoutPlain(
      String name, String value, BrokerConfig config) {
    if (!name.endsWith(SASL_JAAS_CONFIG.name())
        || BrokerConfigs.KEYS.find(name).isEmpty()
        || JaasConfig.parse(value).plainUsers().isEmpty()) {
      return Optional.empty();
    }
    boolean used =
        config.get(LISTENERS).stream()
            .map(listener -> config.listener(listener.name()))
            .filter(listener -> listener.securityProtocol().sasl())
            .filter(listener -> new SaslConfig(listener).mechanisms().contains("PLAIN"))
            .anyMatch(
                listener ->
                    listener.ofMechanism("PLAIN").source(SASL_JAAS_CONFIG.name()).equals(name));
    return Optional.of("no listener offers PLAIN with its users").filter(reason -> !used);
  }
}
