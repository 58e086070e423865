package io.gofka.tools.clusterfile;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.tools.schema.Subjects;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The config and the mode of a subject or a registry, as settings with names and values. */
public final class RegistrySettings {
  public static final String COMPATIBILITY = "compatibility";
  public static final String COMPATIBILITY_GROUP = "compatibilityGroup";
  public static final String MODE = "mode";

  private static final String NORMALIZE = "normalize";
  private static final List<String> SWITCHES =
      List.of(NORMALIZE, "validateNewSchemas", "validateFields", "validateRules");
  private static final List<String> OBJECTS =
      List.of("defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet");

  public static final List<String> NAMES =
      List.of(
          COMPATIBILITY,
          MODE,
          NORMALIZE,
          COMPATIBILITY_GROUP,
          "compatibilityPolicy",
          "alias",
          "validateNewSchemas",
          "validateFields",
          "validateRules",
          "defaultMetadata",
          "overrideMetadata",
          "defaultRuleSet",
          "overrideRuleSet");

  private RegistrySettings() {}

  /**
   * A value as a registry tells it.
   *
   * @throws IllegalArgumentException if the setting can't have this value
   */
  public static String parse(String name, String text) {
    if (name.equals(COMPATIBILITY)) {
      return Subjects.constant(Compatibility.values(), "level", text).name();
    }
    if (name.equals(MODE)) {
      return Subjects.constant(Mode.values(), "mode", text).name();
    }
    if (SWITCHES.contains(name) && !text.matches("true|false")) {
      throw new IllegalArgumentException(name + " is true or false, not '" + text + "'");
    }
    return OBJECTS.contains(name) ? object(name, text).encode() : text;
  }

  /**
   * @throws IllegalArgumentException if the text is no JSON object
   */
  public static JsonObject object(String name, String text) {
    try {
      return new JsonObject(text);
    } catch (DecodeException noObject) {
      throw new IllegalArgumentException(name + " is a JSON object in quotes", noObject);
    }
  }

  public static SortedMap<String, String> of(Optional<Config> config, Optional<Mode> mode) {
    SortedMap<String, String> settings = new TreeMap<>();
    for (var field : new JsonObject(config.flatMap(Config::others).orElse("{}"))) {
      if (NAMES.contains(field.getKey()) && field.getValue() != null) {
        settings.put(field.getKey(), field.getValue().toString());
      }
    }
    config.flatMap(Config::compatibility).ifPresent(it -> settings.put(COMPATIBILITY, it.name()));
    config.flatMap(Config::normalize).ifPresent(it -> settings.put(NORMALIZE, it.toString()));
    mode.ifPresent(it -> settings.put(MODE, it.name()));
    return settings;
  }

  /** All settings but the mode. */
  public static Config config(Map<String, String> settings) {
    JsonObject others = new JsonObject();
    settings.forEach(
        (name, value) -> {
          if (OBJECTS.contains(name)) {
            others.put(name, object(name, value));
          } else if (!List.of(COMPATIBILITY, MODE, NORMALIZE).contains(name)) {
            others.put(name, SWITCHES.contains(name) ? Boolean.valueOf(value) : value);
          }
        });
    return new Config(
        Optional.ofNullable(settings.get(COMPATIBILITY)).map(Compatibility::valueOf),
        Optional.ofNullable(settings.get(NORMALIZE)).map(Boolean::valueOf),
        others.isEmpty() ? Optional.empty() : Optional.of(others.encode()));
  }

  public static Optional<Mode> mode(Map<String, String> settings) {
    return Optional.ofNullable(settings.get(MODE)).map(Mode::valueOf);
  }
}
