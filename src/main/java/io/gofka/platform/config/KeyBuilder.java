package io.gofka.platform.config;

import io.gofka.platform.config.ConfigKey.Inherited;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The definition of a setting up to its documentation; {@link KeySection#add} makes a {@link
 * ConfigKey} of it. A default text of null stands for no default.
 */
public final class KeyBuilder<T> {
  /** A century, which also fits into a long as nanoseconds. */
  private static final long LONGEST_MS = 36_500L * 86_400_000;

  private final String name;
  private final ConfigType type;
  private final String defaultText;
  private final String allowed;
  private final Function<String, T> parser;
  private final List<Inherited> inherited = new ArrayList<>();
  private UpdateMode updateMode = UpdateMode.READ_ONLY;
  private ValueForm form = ValueForm.Simple.OTHER;
  private boolean internal;
  private Optional<String> noEffect = Optional.empty();

  private KeyBuilder(
      String name,
      ConfigType type,
      String defaultText,
      String allowed,
      Function<String, T> parser) {
    this.name = name;
    this.type = type;
    this.defaultText = defaultText;
    this.allowed = allowed;
    this.parser = parser;
  }

  /**
   * A setting whose values have a form of their own instead of one of Kafka's types.
   *
   * @param allowed what the value must be
   * @param parser gets the text as it was written; throws IllegalArgumentException to refuse it
   */
  public static <T> KeyBuilder<T> ofForm(
      String name, String defaultText, String allowed, Function<String, T> parser) {
    return new KeyBuilder<>(name, ConfigType.STRING, defaultText, allowed, parser);
  }

  /** {@code T} must be the class that {@link ConfigType#parse} returns for the type. */
  @SuppressWarnings("unchecked")
  static <T> KeyBuilder<T> of(ConfigType type, String name, String defaultText, ValueRule rule) {
    String allowed = rule.describe(type);
    return new KeyBuilder<T>(
            name,
            type,
            defaultText,
            allowed,
            text -> {
              Object value = type.parse(text);
              if (!rule.test().test(value)) {
                throw new IllegalArgumentException(allowed);
              }
              return (T) value;
            })
        .form(rule.form());
  }

  static KeyBuilder<Boolean> ofBoolean(String name, boolean byDefault) {
    return of(ConfigType.BOOLEAN, name, Boolean.toString(byDefault), ValueRule.ANY);
  }

  static KeyBuilder<Short> ofShort(String name, int byDefault, ValueRule rule) {
    return of(ConfigType.SHORT, name, Integer.toString(byDefault), rule);
  }

  static KeyBuilder<Integer> ofInt(String name, int byDefault, ValueRule rule) {
    return of(ConfigType.INT, name, Integer.toString(byDefault), rule);
  }

  static KeyBuilder<Integer> ofInt(String name, ValueRule rule) {
    return of(ConfigType.INT, name, null, rule);
  }

  static KeyBuilder<Long> ofLong(String name, long byDefault, ValueRule rule) {
    return of(ConfigType.LONG, name, Long.toString(byDefault), rule);
  }

  static KeyBuilder<Long> ofLong(String name, ValueRule rule) {
    return of(ConfigType.LONG, name, null, rule);
  }

  /** A time that is added to the clock; Kafka's users write {@link Long#MAX_VALUE} for never. */
  static KeyBuilder<Long> ofDurationMs(String name, long byDefault, ValueRule rule) {
    return ofLong(name, byDefault, rule).as(ms -> Math.max(0, Math.min(ms, LONGEST_MS)));
  }

  /** The same for a pause between repetitions, which would spin without one. */
  static KeyBuilder<Long> ofPauseMs(String name, long byDefault) {
    return ofDurationMs(name, byDefault, ValueRule.ANY).as(ms -> ms > 0 ? ms : byDefault);
  }

  static KeyBuilder<Double> ofDouble(String name, double byDefault, ValueRule rule) {
    return of(ConfigType.DOUBLE, name, Double.toString(byDefault), rule);
  }

  static KeyBuilder<String> ofText(String name, String defaultText, ValueRule rule) {
    return of(ConfigType.STRING, name, defaultText, rule);
  }

  static KeyBuilder<List<String>> ofList(String name, String defaultText, ValueRule rule) {
    return of(ConfigType.LIST, name, defaultText, rule);
  }

  static KeyBuilder<String> ofPassword(String name, ValueRule rule) {
    return of(ConfigType.PASSWORD, name, null, rule);
  }

  /**
   * A topic or group setting with the type and the limits of the broker setting that is its
   * default.
   */
  static <T> KeyBuilder<T> inheriting(String name, ConfigKey<T> brokerKey) {
    String defaultText = brokerKey.defaultText().orElse(null);
    return new KeyBuilder<>(
            name, brokerKey.type(), defaultText, brokerKey.allowed(), brokerKey.parser())
        .form(brokerKey.form())
        .from(brokerKey);
  }

  /** Converts allowed values to what the code reads. DescribeConfigs shows them unconverted. */
  <U> KeyBuilder<U> as(Function<? super T, U> conversion) {
    KeyBuilder<U> converted =
        new KeyBuilder<>(name, type, defaultText, allowed, parser.andThen(conversion));
    converted.inherited.addAll(inherited);
    converted.updateMode = updateMode;
    converted.form = form;
    converted.internal = internal;
    converted.noEffect = noEffect;
    return converted;
  }

  public KeyBuilder<T> form(ValueForm ofValues) {
    form = ofValues;
    return this;
  }

  KeyBuilder<T> clusterWide() {
    updateMode = UpdateMode.CLUSTER_WIDE;
    return this;
  }

  KeyBuilder<T> perBroker() {
    updateMode = UpdateMode.PER_BROKER;
    return this;
  }

  /** DescribeConfigs shows it only when it is set. */
  KeyBuilder<T> hidden() {
    internal = true;
    return this;
  }

  KeyBuilder<T> withoutEffect(String reason) {
    noEffect = Optional.of(reason);
    return this;
  }

  /** A broker setting provides the default; of several, the first that is set. */
  KeyBuilder<T> from(ConfigKey<?> brokerKey) {
    return from(brokerKey, 1);
  }

  KeyBuilder<T> from(ConfigKey<?> brokerKey, long factor) {
    inherited.add(new Inherited(brokerKey, factor));
    return this;
  }

  ConfigKey<T> build(String documentation) {
    return new ConfigKey<>(
        name,
        type,
        Optional.ofNullable(defaultText),
        allowed,
        form,
        parser,
        documentation,
        updateMode,
        internal,
        noEffect,
        inherited);
  }
}
