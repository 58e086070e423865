package io.gofka.platform.config;

import java.util.List;
import java.util.Optional;

/**
 * A setting as DescribeConfigs returns it.
 *
 * @param value the effective value; empty when there is none, or when it must not be shown
 * @param source where that value comes from
 * @param readOnly whether it can't be altered while the broker runs
 * @param synonyms all configured values in order of precedence, the default last
 * @param documentation its meaning
 */
public record ConfigEntry(
    String name,
    Optional<String> value,
    ConfigSource source,
    ConfigType type,
    boolean readOnly,
    boolean sensitive,
    List<Synonym> synonyms,
    String documentation) {

  /**
   * A configured value, or the default; only the first one is effective.
   *
   * @param name of the setting that has this value, which may be a broker setting
   * @param value empty when it must not be shown
   */
  public record Synonym(String name, Optional<String> value, ConfigSource source) {}

  public ConfigEntry {
    synonyms = List.copyOf(synonyms);
  }

  /** For a setting that nobody has set, and whose default depends on the cluster. */
  public ConfigEntry withDefault(String text) {
    Synonym only = new Synonym(name, Optional.of(text), ConfigSource.DEFAULT_CONFIG);
    return new ConfigEntry(
        name, only.value(), only.source(), type, readOnly, sensitive, List.of(only), documentation);
  }
}
