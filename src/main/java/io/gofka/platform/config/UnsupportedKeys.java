package io.gofka.platform.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Kafka's settings for features that this release doesn't have, with Kafka's types and defaults.
 * Values that wouldn't change anything are accepted, so that a complete {@code server.properties}
 * can be used; they are stored and shown, and have no effect. Values that would have an effect in
 * Kafka are refused with the reason.
 */
final class UnsupportedKeys {
  /** Settings of Kafka's plug-ins for tiered storage. */
  private static final Pattern REMOTE_PLUGINS = Pattern.compile("(rsm|rlmm)\\.config\\..+");

  static final ConfigSet KEYS =
      new ConfigSet("broker", List.of(KeysWithoutEffect.of("unsupported", Map.of())));

  private UnsupportedKeys() {}

  static Optional<ConfigKey<?>> find(String name) {
    return REMOTE_PLUGINS.matcher(name).matches()
        ? Optional.of(ofRemotePlugin(name))
        : KEYS.find(name).or(() -> ListenerKey.definition(name, KEYS));
  }

  private static ConfigKey<?> ofRemotePlugin(String name) {
    String reason = KEYS.get("remote.log.storage.manager.class.name").noEffect().orElseThrow();
    return KeyBuilder.ofPassword(name, ValueRule.ANY)
        .withoutEffect(reason)
        .build(KeysWithoutEffect.NO_MEANING);
  }

  /** Why a value of such a setting is refused; empty when it is accepted. */
  static Optional<ConfigError> error(ConfigKey<?> key, String value) {
    if (key.allows(value)) {
      return Optional.empty();
    }
    String reason =
        key.form() == ValueForm.Simple.ONLY_DEFAULT
            ? key.noEffect().orElseThrow() + byDefault(key)
            : "its value must be " + key.allowed();
    return Optional.of(
        ConfigError.badName(
            key.name(),
            key.name().matches("(ssl|sasl|delegation|listener\\.name)\\..*") ? "[hidden]" : value,
            reason,
            "Configuration " + key.name() + " is not accepted: " + reason));
  }

  private static String byDefault(ConfigKey<?> key) {
    return key.defaultText()
        .filter(text -> !text.isEmpty())
        .map(text -> " (only " + text + " is accepted)")
        .orElse("");
  }
}
