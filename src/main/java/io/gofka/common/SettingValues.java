package io.gofka.common;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Values of settings with units, such as {@code 7d} and {@code 1GiB}. Kafka has ms and bytes. */
public final class SettingValues {
  private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB");
  private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d{0,17}");

  private SettingValues() {}

  public static boolean isTime(String name) {
    return name.endsWith(".ms");
  }

  public static boolean isSize(String name) {
    return name.endsWith("bytes") || name.endsWith("_byte_rate");
  }

  /**
   * The value as Kafka takes it. A text that {@link Units} can't read stays as it is, so that the
   * setting's own check refuses it by name.
   */
  public static String parse(String name, String text) {
    if (isTime(name)) {
      return Units.durationMs(text).map(String::valueOf).orElse(text);
    }
    return isSize(name) ? Units.sizeBytes(text).map(String::valueOf).orElse(text) : text;
  }

  /** The end of a message that refuses a value; empty unless the value's unit can be the cause. */
  public static String unitHint(String name, String refused) {
    if (refused.chars().noneMatch(Character::isLetter)) {
      return "";
    }
    if (isTime(name)) {
      return "; a duration may have the units ms, s, m, h, d and w, as in 1h30m";
    }
    return isSize(name) ? "; a size may have a unit such as KiB, MiB, GiB, kB, MB or GB" : "";
  }

  /** The value for a warning, with its unit spelled out: {@code 1 hour 30 minutes}. */
  public static String inWords(String name, String text) {
    String value = text.strip();
    if (!(isTime(name) || isSize(name)) || !value.matches("-?\\d{1,18}")) {
      return value.isEmpty() ? "none" : value.equals("" + Long.MAX_VALUE) ? "unlimited" : value;
    }
    long rest = Long.parseLong(value);
    if (rest < 0) {
      return "unlimited";
    }
    if (isSize(name)) {
      String withUnit = withUnit(name, value);
      return withUnit.equals(value)
          ? Counts.of(rest, "byte")
          : withUnit.replaceFirst("\\d+", "$0 ");
    }
    List<String> parts = new ArrayList<>();
    for (String unit : List.of("day", "hour", "minute", "second", "millisecond")) {
      long unitMs = Units.durationMs("1" + unit).orElseThrow();
      if (rest >= unitMs) {
        parts.add(Counts.of(rest / unitMs, unit));
        rest %= unitMs;
      }
    }
    return parts.isEmpty() ? "0 milliseconds" : String.join(" ", parts);
  }

  /** The value with the largest unit that {@link #parse} reads back exactly. */
  public static String withUnit(String name, String value) {
    if (!POSITIVE.matcher(value).matches() || !(isTime(name) || isSize(name))) {
      return value;
    }
    List<String> units = isTime(name) ? List.of("s", "min", "h", "d") : SIZE_UNITS;
    long number = Long.parseLong(value);
    String best = value;
    for (String unit : units) {
      long step = Long.parseLong(parse(name, "1" + unit));
      if (number % step == 0) {
        best = number / step + unit;
      }
    }
    return best;
  }
}
