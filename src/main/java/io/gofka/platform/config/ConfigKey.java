package io.gofka.platform.config;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The definition of one setting of a node, broker, topic or group, whose value is read as a {@code
 * T}.
 *
 * @param defaultText the default; empty when there is none, or when {@code documentation} explains
 *     it
 * @param allowed what the value must be, for error messages and documentation
 * @param parser reads a value; throws IllegalArgumentException when it isn't allowed
 * @param documentation its meaning, for users; with the unit unless the name ends with it
 * @param internal accepted, but shown by DescribeConfigs only when it is set
 * @param noEffect why this release stores the setting but ignores it; empty when it doesn't
 * @param inherited broker settings that provide the default, in order of precedence
 */
public record ConfigKey<T>(
    String name,
    ConfigType type,
    Optional<String> defaultText,
    String allowed,
    ValueForm form,
    Function<String, T> parser,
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
  public record Inherited(ConfigKey<?> key, long factor) {
    public String name() {
      return key.name();
    }
  }

  public ConfigKey {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(parser, "parser");
    inherited = List.copyOf(inherited);
    if (documentation.isBlank()) {
      throw new IllegalArgumentException(name + " has no documentation");
    }
  }

  /** The same definition under another name. */
  ConfigKey<T> named(String other) {
    return new ConfigKey<>(
        other,
        type,
        defaultText,
        allowed,
        form,
        parser,
        documentation,
        updateMode,
        internal,
        noEffect,
        inherited);
  }

  /**
   * Whether its values must not be shown. That includes unknown settings, which may be passwords.
   */
  public boolean sensitive() {
    return type == ConfigType.PASSWORD || type == ConfigType.UNKNOWN;
  }

  /** The mistake in a value; empty when it is allowed. */
  public Optional<ConfigError> check(String value) {
    try {
      parse(value);
      return Optional.empty();
    } catch (RefusedValueException refused) {
      return Optional.of(ConfigError.badValue(this, value, refused.getMessage()));
    } catch (IllegalArgumentException notAllowed) {
      return Optional.of(ConfigError.badValue(this, value, allowed));
    }
  }

  public boolean allows(String value) {
    return check(value).isEmpty();
  }

  /**
   * @throws IllegalArgumentException when the text is not allowed
   */
  public T parse(String value) {
    return parser.apply(value);
  }

  /** The value among the overrides of a topic or group; empty when none is there or allowed. */
  Optional<T> overrideIn(Map<String, String> overrides) {
    String text = overrides.get(name);
    return text != null && allows(text) ? Optional.of(parse(text)) : Optional.empty();
  }
}
