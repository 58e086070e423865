package io.gofka.platform.config;

import java.util.Optional;

/**
 * The security settings as one listener sees them: {@code listener.name.LISTENER.SETTING} takes
 * precedence over {@code SETTING}, and that over its default. Settings are asked for by their keys
 * or names without a prefix. Immutable.
 */
public final class ListenerConfig implements ConfigValues {
  private final BrokerConfig broker;
  private final String listener;
  private final Optional<String> mechanism;

  ListenerConfig(BrokerConfig broker, String listener, Optional<String> mechanism) {
    this.broker = broker;
    this.listener = listener;
    this.mechanism = mechanism;
  }

  /** The name of the listener, in upper case. */
  public String name() {
    return listener;
  }

  /**
   * @throws IllegalArgumentException when the name stands for no protocol; {@link
   *     BrokerConfigs#listenerMistakes} reports that for the listeners in {@code listeners}
   */
  public SecurityProtocol securityProtocol() {
    return broker
        .securityProtocolOf(listener)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "listener.security.protocol.map has no protocol for " + listener));
  }

  /**
   * The same for one SASL mechanism, such as SCRAM-SHA-256: {@code
   * listener.name.LISTENER.MECHANISM.SETTING} takes precedence over all others.
   */
  public ListenerConfig ofMechanism(String name) {
    return new ListenerConfig(broker, listener, Optional.of(name));
  }

  /**
   * The full name under which a setting is made, for messages; the name without a prefix when it
   * isn't made at all.
   */
  public String source(String setting) {
    return mechanism
        .map(name -> ListenerKey.nameOf(listener, name, setting))
        .filter(this::isMade)
        .or(() -> Optional.of(ListenerKey.nameOf(listener, setting)).filter(this::isMade))
        .orElse(setting);
  }

  private boolean isMade(String name) {
    return broker.setText(name).isPresent();
  }

  /** Whether the user has made the setting, with or without a prefix. */
  public boolean isSet(ConfigKey<?> key) {
    return isMade(source(key.name()));
  }

  /** The text of the effective value; empty when it isn't set and has no default. */
  public Optional<String> text(String setting) {
    return broker.text(source(setting));
  }

  @Override
  public <T> Optional<T> find(ConfigKey<T> key) {
    BrokerConfigs.KEYS.require(key);
    return text(key.name()).map(key.parser());
  }
}
