package io.gofka.platform.config;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The definition of one setting.
 *
 * @param name Kafka's name
 * @param defaultText the default; empty when there is none
 * @param rule what is allowed beyond the type
 * @param documentation its meaning, for users; with the unit unless the name ends with it
 * @param internal accepted, but shown by DescribeConfigs only when it is set
 * @param noEffect why this release stores the setting but ignores it; empty when it doesn't
 * @param inherited broker settings that provide the default, in order of precedence
 */
public record ConfigKey(
    String name,
    ConfigType type,
    Optional<String> defaultText,
    ValueRule rule,
    String documentation,
    UpdateMode updateMode,
    boolean internal,
    Optional<String> noEffect,
    List<Inherited> inherited) {

  /**
   * A broker setting that provides the default of a topic or group setting.
   *
   * @param factor converts the broker setting's unit (an hour is 3,600,000 ms)
   */
  public record Inherited(String brokerKey, long factor) {}

  public ConfigKey {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(rule, "rule");
    inherited = List.copyOf(inherited);
    if (documentation.isBlank()) {
      throw new IllegalArgumentException(name + " has no documentation");
    }
  }

  static ConfigKey of(ConfigType type, String name, String defaultText, String documentation) {
    return new ConfigKey(
        name,
        type,
        Optional.ofNullable(defaultText),
        ValueRule.ANY,
        documentation,
        UpdateMode.READ_ONLY,
        false,
        Optional.empty(),
        List.of());
  }

  static ConfigKey ofBoolean(String name, boolean byDefault, String documentation) {
    return of(ConfigType.BOOLEAN, name, Boolean.toString(byDefault), documentation);
  }

  static ConfigKey ofInt(String name, int byDefault, ValueRule rule, String documentation) {
    return of(ConfigType.INT, name, Integer.toString(byDefault), documentation).allowing(rule);
  }

  static ConfigKey ofLong(String name, long byDefault, ValueRule rule, String documentation) {
    return of(ConfigType.LONG, name, Long.toString(byDefault), documentation).allowing(rule);
  }

  ConfigKey allowing(ValueRule other) {
    return new ConfigKey(
        name, type, defaultText, other, documentation, updateMode, internal, noEffect, inherited);
  }

  /** The same definition under another name. */
  ConfigKey named(String other) {
    return new ConfigKey(
        other, type, defaultText, rule, documentation, updateMode, internal, noEffect, inherited);
  }

  ConfigKey clusterWide() {
    return updatable(UpdateMode.CLUSTER_WIDE);
  }

  ConfigKey perBroker() {
    return updatable(UpdateMode.PER_BROKER);
  }

  private ConfigKey updatable(UpdateMode mode) {
    return new ConfigKey(
        name, type, defaultText, rule, documentation, mode, internal, noEffect, inherited);
  }

  ConfigKey hidden() {
    return new ConfigKey(
        name, type, defaultText, rule, documentation, updateMode, true, noEffect, inherited);
  }

  ConfigKey withoutEffect(String reason) {
    return new ConfigKey(
        name,
        type,
        defaultText,
        rule,
        documentation,
        updateMode,
        internal,
        Optional.of(reason),
        inherited);
  }

  ConfigKey from(String... brokerKeys) {
    return from(List.of(brokerKeys).stream().map(key -> new Inherited(key, 1)).toList());
  }

  ConfigKey from(List<Inherited> brokerKeys) {
    return new ConfigKey(
        name, type, defaultText, rule, documentation, updateMode, internal, noEffect, brokerKeys);
  }

  /**
   * Whether its values must not be shown. That includes unknown settings, which may be passwords.
   */
  public boolean sensitive() {
    return type == ConfigType.PASSWORD || type == ConfigType.UNKNOWN;
  }

  /** What the value must be, for error messages and documentation. */
  public String allowed() {
    // In "text, earliest or latest", the type would look like one of the values.
    boolean ruleSaysAll = type == ConfigType.STRING && !rule.text().startsWith("of ");
    if (rule.text().isEmpty()) {
      return type.text();
    }
    return ruleSaysAll ? rule.text() : type.text() + ", " + rule.text();
  }

  /** The mistake in a value; empty when it is allowed. */
  public Optional<ConfigError> check(String value) {
    try {
      parse(value);
      return Optional.empty();
    } catch (RefusedValueException refused) {
      return Optional.of(ConfigError.badValue(this, value, refused.getMessage()));
    } catch (IllegalArgumentException notAllowed) {
      return Optional.of(ConfigError.badValue(this, value));
    }
  }

  /**
   * Converts a text to the setting's type.
   *
   * @throws IllegalArgumentException when the text is not allowed
   */
  public Object parse(String value) {
    Object parsed = type.parse(value);
    if (!rule.test().test(parsed)) {
      throw new IllegalArgumentException(allowed());
    }
    return parsed;
  }
}
