package io.gofka.platform.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads the settings that are accepted but have no effect from {@code without-effect.txt}, which
 * explains its columns. That is part of every start, so it uses no regular expression and converts
 * only the rows that are asked for.
 */
public final class KeysWithoutEffect {
  /** Allows only the default of a setting, or an empty text if it has none. */
  private static final String ONLY_DEFAULT = "the default";

  /** For the settings of features that Gofka lacks. */
  static final String NO_MEANING = "A setting of Apache Kafka.";

  /** Relative to this class, so that it is found where the jar for tests relocates both. */
  private static final String TABLE = "without-effect.txt";

  private static final String REASON = "> ";
  private static final String SEPARATOR = " | ";
  private static final String NONE = "-";
  private static final String[] LINES = read();

  private KeysWithoutEffect() {}

  /**
   * @param owner the first column of the rows
   * @param namedRules rules that these rows name in the column "allowed"
   */
  public static KeySection of(String owner, Map<String, ValueRule> namedRules) {
    KeySection section = new KeySection("Settings without effect");
    String prefix = owner + SEPARATOR;
    String reason = "";
    for (String line : LINES) {
      if (line.startsWith(REASON)) {
        reason = line.substring(REASON.length()).strip();
      } else if (line.startsWith(prefix)) {
        List<String> cells = split(line.strip(), SEPARATOR);
        String meaning = cells.size() > 6 ? cells.get(6) : NO_MEANING;
        section.add(definition(cells, namedRules).withoutEffect(reason), meaning);
      }
    }
    return section;
  }

  private static KeyBuilder<Object> definition(
      List<String> cells, Map<String, ValueRule> namedRules) {
    String name = cells.get(1);
    ConfigType type = ConfigType.valueOf(cells.get(2));
    String defaultText = cells.get(3).equals(NONE) ? null : cells.get(3).replace("\"\"", "");
    String allowed = cells.get(4);
    ValueRule rule =
        namedRules.containsKey(allowed)
            ? namedRules.get(allowed)
            : rule(allowed, type, defaultText);
    KeyBuilder<Object> key = KeyBuilder.of(type, name, defaultText, rule);
    for (String option : split(cells.get(5), ", ")) {
      switch (option) {
        case NONE -> {}
        case "cluster-wide" -> key.clusterWide();
        case "per-broker" -> key.perBroker();
        case "hidden" -> key.hidden();
        default -> key.from(BrokerConfigs.KEYS.get(after("from ", option)));
      }
    }
    return key;
  }

  private static ValueRule rule(String allowed, ConfigType type, String defaultText) {
    if (allowed.equals(NONE)) {
      return ValueRule.ANY;
    }
    if (allowed.startsWith("one of ")) {
      List<String> choices = split(after("one of ", allowed), ", ");
      return ValueRule.oneOfIgnoringCase(choices.toArray(new String[0])).orEmpty();
    }
    if (allowed.startsWith(ONLY_DEFAULT)) {
      Object byDefault = defaultText == null ? "" : type.parse(defaultText);
      String further = allowed.equals(ONLY_DEFAULT) ? null : after(ONLY_DEFAULT + " or ", allowed);
      return new ValueRule(
          ONLY_DEFAULT,
          value ->
              value.equals(byDefault) || (further != null && type.format(value).matches(further)),
          ValueForm.Simple.ONLY_DEFAULT);
    }
    return ValueRule.atLeast(Long.parseLong(after("at least ", allowed)));
  }

  private static String after(String beginning, String cell) {
    if (!cell.startsWith(beginning)) {
      throw new IllegalStateException(TABLE + " has a cell that can't be read: " + cell);
    }
    return cell.substring(beginning.length());
  }

  private static List<String> split(String text, String separator) {
    List<String> parts = new ArrayList<>();
    int start = 0;
    for (int end = text.indexOf(separator); end >= 0; end = text.indexOf(separator, start)) {
      parts.add(text.substring(start, end));
      start = end + separator.length();
    }
    parts.add(text.substring(start));
    return parts;
  }

  private static String[] read() {
    try (InputStream table = KeysWithoutEffect.class.getResourceAsStream(TABLE)) {
      return new String(Objects.requireNonNull(table, TABLE).readAllBytes(), UTF_8).split("\n", -1);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
