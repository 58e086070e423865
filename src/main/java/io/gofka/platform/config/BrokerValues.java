package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a broker with their sources, in layers: dynamic settings of this broker take
 * precedence over dynamic settings of all brokers, those over the file and the environment, and
 * those over the defaults.
 */
public abstract class BrokerValues {
  /** The allowed settings of one source; some may have no effect. */
  record Layer(ConfigSource source, Map<String, String> values) {}

  /** A century, which also fits into a long as nanoseconds. */
  private static final long LONGEST_MS = 36_500L * 86_400_000;

  private final List<Layer> layers;
  private final List<ConfigError> refused;
  private final Map<String, Object> parsed = new HashMap<>();

  /**
   * @param refused settings of the layers that were ignored because they are not allowed
   */
  BrokerValues(List<Layer> layers, List<ConfigError> refused) {
    this.layers = List.copyOf(layers);
    this.refused = List.copyOf(refused);
    for (ConfigKey key : BrokerConfigs.KEYS.keys()) {
      text(key.name()).ifPresent(text -> parsed.put(key.name(), key.parse(text)));
    }
  }

  /** The layers in order of precedence, without the defaults. */
  List<Layer> layers() {
    return layers;
  }

  /** The allowed settings of a layer. */
  static Layer accepted(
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
  Optional<String> inheritedText(ConfigKey key) {
    List<String> byDefault = new ArrayList<>();
    for (ConfigKey.Inherited inherited : key.inherited()) {
      Optional<String> set = setText(inherited.brokerKey());
      if (set.isPresent()) {
        return Optional.of(converted(set.get(), inherited));
      }
      BrokerConfigs.KEYS
          .get(inherited.brokerKey())
          .defaultText()
          .ifPresent(text -> byDefault.add(converted(text, inherited)));
    }
    return byDefault.isEmpty() ? key.defaultText() : Optional.of(byDefault.get(0));
  }

  private static String converted(String text, ConfigKey.Inherited inherited) {
    if (inherited.factor() == 1 && !inherited.brokerKey().equals("log.retention.ms")) {
      return text;
    }
    long number = Long.parseLong(text);
    return Long.toString(number < 0 ? -1 : number * inherited.factor());
  }

  boolean booleanValue(String name) {
    return (Boolean) value(name);
  }

  int intValue(String name) {
    return (Integer) value(name);
  }

  short shortValue(String name) {
    return (Short) value(name);
  }

  long longValue(String name) {
    return (Long) value(name);
  }

  /** A time that is added to the clock; Kafka's users write {@link Long#MAX_VALUE} for never. */
  static long boundedMs(long ms) {
    return Math.max(0, Math.min(ms, LONGEST_MS));
  }

  /** The same for a pause between repetitions, which would spin without one. */
  static long pauseMs(String name, long ms) {
    return ms > 0
        ? boundedMs(ms)
        : Long.parseLong(BrokerConfigs.KEYS.get(name).defaultText().orElseThrow());
  }

  long durationMs(String name) {
    return boundedMs(longValue(name));
  }

  double doubleValue(String name) {
    return (Double) value(name);
  }

  String stringValue(String name) {
    return (String) value(name);
  }

  List<?> listValue(String name) {
    return (List<?>) value(name);
  }

  Optional<Object> optionalValue(String name) {
    return Optional.ofNullable(parsed.get(name));
  }

  private Object value(String name) {
    Object value = parsed.get(name);
    if (value == null) {
      throw new IllegalArgumentException(name + " is not set and has no default");
    }
    return value;
  }
}
