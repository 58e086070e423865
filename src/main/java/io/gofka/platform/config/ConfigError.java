package io.gofka.platform.config;

import java.util.List;

/**
 * A setting that is not accepted.
 *
 * @param key its name
 * @param value as it was written; hidden for passwords
 * @param allowed what the value must be, or why the setting is refused
 * @param message all of this as one sentence, for the client
 * @param otherKeys the settings that it conflicts with
 */
public record ConfigError(
    String key, String value, String allowed, String message, List<String> otherKeys) {
  ConfigError(String key, String value, String allowed, String message) {
    this(key, value, allowed, message, List.of());
  }

  ConfigError against(String... keys) {
    return new ConfigError(key, value, allowed, message, List.of(keys));
  }

  static ConfigError badValue(ConfigKey<?> key, String value, String allowed) {
    boolean hasLogin = key.name().endsWith(".endpoint") && value.matches("(?s).*[@?].*");
    return of(key.name(), key.sensitive() || hasLogin ? "[hidden]" : value, allowed);
  }

  /** A value that violates a rule outside of the setting's definition. */
  static ConfigError of(String key, String value, String allowed) {
    return new ConfigError(
        key,
        value,
        allowed,
        "Invalid value " + value + " for configuration " + key + ": it must be " + allowed);
  }

  /** A setting that is refused whatever its value. */
  static ConfigError badName(String key, String value, String reason, String message) {
    return new ConfigError(key, value, reason, message);
  }
}
