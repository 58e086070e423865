package io.gofka.platform.config;

import io.gofka.common.SimilarName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** All settings of one kind of resource, by name. */
public final class ConfigSet {
  private final String resource;
  private final SortedMap<String, ConfigKey> keys;
  private final Function<String, Optional<ConfigKey>> families;

  /**
   * @param resource kind of resource, for messages: "topic", "broker"
   */
  ConfigSet(String resource, Collection<ConfigKey> keys) {
    this(resource, keys, name -> Optional.empty());
  }

  /**
   * @param families finds definitions of names with a variable part
   */
  ConfigSet(
      String resource, Collection<ConfigKey> keys, Function<String, Optional<ConfigKey>> families) {
    SortedMap<String, ConfigKey> byName = new TreeMap<>();
    for (ConfigKey key : keys) {
      if (byName.put(key.name(), key) != null) {
        throw new IllegalArgumentException(key.name() + " is defined twice");
      }
    }
    this.resource = resource;
    this.keys = Collections.unmodifiableSortedMap(byName);
    this.families = families;
  }

  /** The definitions with fixed names. */
  public Collection<ConfigKey> keys() {
    return keys.values();
  }

  public Optional<ConfigKey> find(String name) {
    ConfigKey key = keys.get(name);
    return key == null ? families.apply(name) : Optional.of(key);
  }

  /**
   * The definition with this name.
   *
   * @throws IllegalArgumentException when there is none
   */
  ConfigKey get(String name) {
    return find(name)
        .orElseThrow(
            () ->
                new IllegalArgumentException("there is no " + resource + " configuration " + name));
  }

  /** All mistakes in single settings; conflicts between them are not checked. */
  public List<ConfigError> validate(Map<String, String> values) {
    List<ConfigError> errors = new ArrayList<>();
    for (Map.Entry<String, String> entry : new TreeMap<>(values).entrySet()) {
      find(entry.getKey())
          .map(key -> key.check(entry.getValue()))
          .orElseGet(() -> Optional.of(unknown(entry.getKey(), entry.getValue())))
          .ifPresent(errors::add);
    }
    return errors;
  }

  /** The mistake of using an unknown name. */
  public ConfigError unknown(String name, String value) {
    List<String> meant = SimilarName.ofSetting(keys.keySet(), name);
    String hint = meant.isEmpty() ? "" : " (did you mean " + String.join(" or ", meant) + "?)";
    return ConfigError.badName(
        name,
        name.matches(".*(ssl|sasl|password|secret).*") ? "[hidden]" : value,
        "no such " + resource + " configuration" + hint,
        "Unknown " + resource + " config name: " + name + hint);
  }
}
