package io.gofka.platform.config;

import io.gofka.common.SimilarName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** All settings of one kind of resource, by name. */
public final class ConfigSet {
  private final String resource;
  private final SortedMap<String, ConfigKey<?>> keys;
  private final Set<ConfigKey<?>> members = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Function<String, Optional<ConfigKey<?>>> families;

  /**
   * @param resource kind of resource, for messages: "topic", "broker"
   */
  ConfigSet(String resource, List<KeySection> sections) {
    this(resource, sections, name -> Optional.empty());
  }

  /**
   * @param families finds definitions of names with a variable part
   */
  ConfigSet(
      String resource,
      List<KeySection> sections,
      Function<String, Optional<ConfigKey<?>>> families) {
    SortedMap<String, ConfigKey<?>> byName = new TreeMap<>();
    for (KeySection section : sections) {
      for (ConfigKey<?> key : section.keys()) {
        if (byName.put(key.name(), key) != null) {
          throw new IllegalArgumentException(key.name() + " is defined twice");
        }
        members.add(key);
      }
    }
    this.resource = resource;
    this.keys = Collections.unmodifiableSortedMap(byName);
    this.families = families;
  }

  /** The definitions with fixed names. */
  public Collection<ConfigKey<?>> keys() {
    return keys.values();
  }

  public Optional<ConfigKey<?>> find(String name) {
    ConfigKey<?> key = keys.get(name);
    return key == null ? families.apply(name) : Optional.of(key);
  }

  /**
   * The definition with this name.
   *
   * @throws IllegalArgumentException when there is none
   */
  ConfigKey<?> get(String name) {
    return find(name)
        .orElseThrow(
            () ->
                new IllegalArgumentException("there is no " + resource + " configuration " + name));
  }

  /**
   * The keys of all kinds of resources have one type, and some have the same name.
   *
   * @throws IllegalArgumentException for a key of another kind of resource
   */
  void require(ConfigKey<?> key) {
    if (!members.contains(key)) {
      throw new IllegalArgumentException(
          "this " + key.name() + " is no " + resource + " configuration");
    }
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
