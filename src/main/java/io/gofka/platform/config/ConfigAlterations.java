package io.gofka.platform.config;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the overrides of a resource after AlterConfigs, IncrementalAlterConfigs or CreateTopics.
 * Stores nothing; if one setting is not allowed, the whole alteration is refused.
 *
 * <p>Topics and groups are refused with INVALID_CONFIG. Brokers are refused with INVALID_REQUEST,
 * as in Kafka (KAFKA-13609).
 */
public final class ConfigAlterations {
  /** Maximum number of unknown settings that are stored for a broker. */
  static final int MAX_UNKNOWN = 1_000;

  /** Maximum length of the name and the value of an unknown setting. */
  static final int MAX_UNKNOWN_LENGTH = 8_192;

  private static final int MAX_SHOWN_LENGTH = 100;

  private ConfigAlterations() {}

  /**
   * The overrides after some changes.
   *
   * @param current overrides of the resource before
   * @param broker the broker's settings, which provide values that aren't overridden
   * @throws ApiException INVALID_CONFIG or INVALID_REQUEST; the message contains all mistakes
   */
  public static Map<String, String> altered(
      ConfigResource resource,
      Map<String, String> current,
      List<ConfigOp> operations,
      BrokerConfig broker) {
    requireEachOnce(operations);
    ConfigSet keys = keys(resource);
    Map<String, String> altered = new TreeMap<>(current);
    for (ConfigOp operation : operations) {
      alter(resource, keys, altered, operation, broker);
    }
    Map<String, String> changed = new TreeMap<>(altered);
    changed.entrySet().removeIf(e -> e.getValue().equals(current.get(e.getKey())));
    requireAllowed(resource, changed, altered, broker);
    return altered;
  }

  /**
   * The overrides after all previous ones were replaced.
   *
   * @param values may contain nulls, which are refused
   * @throws ApiException INVALID_CONFIG or INVALID_REQUEST; the message contains all mistakes
   */
  public static Map<String, String> replaced(
      ConfigResource resource, Map<String, String> values, BrokerConfig broker) {
    String missing =
        values.entrySet().stream()
            .filter(entry -> entry.getValue() == null)
            .map(Map.Entry::getKey)
            .sorted()
            .collect(Collectors.joining(", "));
    if (!missing.isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG, "Null value not supported for configs: " + missing);
    }
    requireAllowed(resource, values, values, broker);
    return new TreeMap<>(values);
  }

  /**
   * Checks dynamic settings of brokers one by one, without looking for conflicts.
   *
   * @throws ApiException INVALID_REQUEST
   */
  private static void checkBrokerValues(ConfigResource brokers, Map<String, String> values) {
    String mistakes =
        values.entrySet().stream()
            .flatMap(entry -> refusal(brokerSource(brokers), entry).stream())
            .map(ConfigError::message)
            .collect(Collectors.joining("; "));
    if (!mistakes.isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, mistakes);
    }
  }

  private static void alter(
      ConfigResource resource,
      ConfigSet keys,
      Map<String, String> overrides,
      ConfigOp operation,
      BrokerConfig broker) {
    String name = operation.name();
    switch (operation.type()) {
      case SET -> overrides.put(name, operation.value().orElseThrow());
      case DELETE -> overrides.remove(name);
      case APPEND, SUBTRACT -> {
        ConfigKey<?> key = listed(resource, keys, operation);
        if (ProtectionRule.SETTINGS.contains(name)) {
          overrides.compute(
              name, (same, old) -> TopicPolicyKeys.edited(old, operation).orElse(null));
        } else {
          overrides.put(name, mergedList(key, overrides.get(name), operation, broker));
        }
      }
    }
  }

  private static ConfigKey<?> listed(ConfigResource resource, ConfigSet keys, ConfigOp operation) {
    Optional<ConfigKey<?>> key = keys.find(operation.name());
    if (key.isEmpty() && resource.type() == ConfigResource.Type.BROKER) {
      key = UnsupportedKeys.find(operation.name());
    }
    return key.orElseThrow(
        () ->
            new ApiException(
                ErrorCode.INVALID_CONFIG,
                keys.unknown(operation.name(), operation.value().orElse("")).message()));
  }

  /**
   * Adds items to the effective value or removes them, also if that value is inherited (KIP-339).
   */
  private static String mergedList(
      ConfigKey<?> key, String override, ConfigOp operation, BrokerConfig broker) {
    if (key.type() != ConfigType.LIST) {
      throw new ApiException(
          ErrorCode.INVALID_CONFIG,
          "Can't "
              + operation.type()
              + " to key "
              + key.name()
              + ", as its value is not a list but "
              + key.type().text());
    }
    String before = override == null ? broker.inheritedText(key).orElse("") : override;
    List<String> items = new ArrayList<>(items(before));
    for (String item : items(operation.value().orElseThrow())) {
      if (operation.type() == ConfigOp.Type.SUBTRACT) {
        items.remove(item);
      } else if (!items.contains(item)) {
        items.add(item);
      }
    }
    return String.join(",", items);
  }

  static List<String> items(String text) {
    return Stream.of(text.split(",", -1))
        .map(String::trim)
        .filter(item -> !item.isEmpty())
        .toList();
  }

  private static void requireEachOnce(List<ConfigOp> operations) {
    Set<String> seen = new HashSet<>();
    for (ConfigOp operation : operations) {
      if (!seen.add(operation.name())) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST,
            "Error due to duplicate config keys: " + operation.name() + " occurs twice");
      }
    }
  }

  /**
   * @param changed values to check one by one. Unchanged values were accepted before, possibly by a
   *     release with other rules, and must not prevent a change of another setting
   * @param all values to check for conflicts
   */
  private static void requireAllowed(
      ConfigResource resource,
      Map<String, String> changed,
      Map<String, String> all,
      BrokerConfig broker) {
    List<ConfigError> errors = new ArrayList<>();
    if (resource.type() == ConfigResource.Type.BROKER) {
      requireRoom(changed, all);
      checkBrokerValues(resource, changed);
      errors.addAll(BrokerRules.checkElsewhere(withOverrides(broker, brokerSource(resource), all)));
    } else {
      errors.addAll(keys(resource).validate(changed));
      if (errors.isEmpty()) {
        errors.addAll(conflicts(resource, all, broker));
      }
    }
    if (!errors.isEmpty()) {
      throw new ApiException(
          errorCode(resource, changed),
          errors.stream().map(ConfigError::message).collect(Collectors.joining("; ")));
    }
  }

  /** Stored settings use memory on all nodes, even if no node knows them. */
  private static void requireRoom(Map<String, String> changed, Map<String, String> all) {
    boolean more = changed.keySet().stream().anyMatch(BrokerConfigs::isUnknown);
    if (more && all.keySet().stream().filter(BrokerConfigs::isUnknown).count() > MAX_UNKNOWN) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "a broker may have at most " + MAX_UNKNOWN + " unknown settings");
    }
  }

  private static List<ConfigError> conflicts(
      ConfigResource resource, Map<String, String> overrides, BrokerConfig broker) {
    return switch (resource.type()) {
      case TOPIC -> TopicConfigs.conflicts(overrides, broker);
      case GROUP -> GroupConfigs.conflicts(overrides, broker);
      default -> List.of();
    };
  }

  private static BrokerConfig withOverrides(
      BrokerConfig broker, ConfigSource source, Map<String, String> overrides) {
    return source == ConfigSource.DYNAMIC_BROKER_CONFIG
        ? broker.withDynamic(Map.of(), overrides)
        : broker.withDynamic(overrides, Map.of());
  }

  /**
   * Why a broker setting is not allowed in the layer of this source; empty when it is. Unknown
   * dynamic settings are stored, as in Kafka.
   */
  static Optional<ConfigError> refusal(ConfigSource source, Map.Entry<String, String> setting) {
    String name = setting.getKey();
    String value = setting.getValue();
    if (source != ConfigSource.STATIC_BROKER_CONFIG && BrokerConfigs.isUnknown(name)) {
      return tooLong(name, value);
    }
    Optional<ConfigError> error = BrokerConfigs.check(name, value);
    if (error.isPresent() || source == ConfigSource.STATIC_BROKER_CONFIG) {
      return error;
    }
    ConfigKey<?> key = BrokerConfigs.definition(name);
    UpdateMode mode = key.updateMode();
    String shown = key.sensitive() ? "[hidden]" : value;
    if (mode == UpdateMode.READ_ONLY) {
      return Optional.of(
          ConfigError.badName(
              name,
              shown,
              "set before the start only",
              "Cannot update these configs dynamically: "
                  + name
                  + " can only be set in the broker's configuration file"));
    }
    if (mode == UpdateMode.PER_BROKER && source == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) {
      return Optional.of(
          ConfigError.badName(
              name,
              shown,
              "set for each broker by itself",
              "Cannot update these configs at default cluster level: "
                  + name
                  + " needs a broker id"));
    }
    return Optional.empty();
  }

  private static Optional<ConfigError> tooLong(String name, String value) {
    if (name.length() <= MAX_UNKNOWN_LENGTH && value.length() <= MAX_UNKNOWN_LENGTH) {
      return Optional.empty();
    }
    String shown = name.substring(0, Math.min(name.length(), MAX_SHOWN_LENGTH));
    String reason = "an unknown setting may have at most " + MAX_UNKNOWN_LENGTH + " characters";
    return Optional.of(
        ConfigError.badName(
            shown, "[hidden]", reason, "Configuration " + shown + " is not accepted: " + reason));
  }

  private static ConfigSource brokerSource(ConfigResource resource) {
    if (resource.name().isEmpty()) {
      return ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
    }
    return ConfigSource.DYNAMIC_BROKER_CONFIG;
  }

  private static ErrorCode errorCode(ConfigResource resource, Map<String, String> changed) {
    return resource.type() == ConfigResource.Type.BROKER
            || (resource.type() == ConfigResource.Type.CLIENT_METRICS
                && ClientMetricsConfigs.isInvalidRequest(changed))
        ? ErrorCode.INVALID_REQUEST
        : ErrorCode.INVALID_CONFIG;
  }

  private static ConfigSet keys(ConfigResource resource) {
    return switch (resource.type()) {
      case TOPIC -> TopicConfigs.KEYS;
      case BROKER -> BrokerConfigs.KEYS;
      case GROUP -> GroupConfigs.KEYS;
      case CLIENT_METRICS -> ClientMetricsConfigs.KEYS;
      default ->
          throw new ApiException(
              ErrorCode.INVALID_REQUEST,
              "resources of type " + resource.type() + " have no configs");
    };
  }
}
