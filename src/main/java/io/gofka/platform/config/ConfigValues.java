package io.gofka.platform.config;

import java.util.Optional;

/** The effective settings of a node, a broker, a listener, a topic or a group. */
public interface ConfigValues {
  /** The value of a setting; empty when it isn't set and has no default. */
  <T> Optional<T> find(ConfigKey<T> key);

  /**
   * The value of a setting that has a default.
   *
   * @throws IllegalArgumentException when it has no value
   */
  default <T> T get(ConfigKey<T> key) {
    Optional<T> value = find(key);
    if (value.isEmpty()) {
      throw new IllegalArgumentException(key.name() + " is not set and has no default");
    }
    return value.get();
  }
}
