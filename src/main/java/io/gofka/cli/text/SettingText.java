package io.gofka.cli.text;

import io.gofka.common.SettingValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Settings as people write and read them: Kafka wants milliseconds and bytes, people write {@code
 * 7d} and {@code 1GiB}.
 */
public final class SettingText {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final int SHORT_MS = 1_000;
  private static final int SHORT_BYTES = 1_024;

  private SettingText() {}

  /**
   * Reads {@code name=value} texts.
   *
   * @param mistake makes the exception for one that has another form
   */
  public static Map<String, String> parseAll(
      List<String> texts, Function<String, ? extends RuntimeException> mistake) {
    Map<String, String> settings = new TreeMap<>();
    for (String text : texts) {
      int equals = text.indexOf('=');
      if (equals < 1) {
        throw mistake.apply("A setting is written NAME=VALUE, not '" + text + "'");
      }
      String name = text.substring(0, equals).strip();
      settings.put(name, SettingValues.parse(name, text.substring(equals + 1).strip()));
    }
    return settings;
  }

  /** The value, and in brackets what a large number means. */
  public static String shown(String name, String value) {
    if (!NUMBER.matcher(value).matches()) {
      return value;
    }
    long number = Long.parseLong(value);
    if (SettingValues.isTime(name) && number >= SHORT_MS && number < Long.MAX_VALUE / SHORT_MS) {
      return value + " (" + Ages.text(Duration.ofMillis(number)) + ")";
    }
    return SettingValues.isSize(name) && number >= SHORT_BYTES
        ? value + " (" + Bytes.text(number) + ")"
        : value;
  }
}
