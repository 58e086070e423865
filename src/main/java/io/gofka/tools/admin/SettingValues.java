package io.gofka.tools.admin;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Values of settings with units, such as {@code 7d} and {@code 1GiB}. Kafka has ms and bytes. */
public final class SettingValues {
  private static final Pattern DURATION_PART =
      Pattern.compile("(\\d{1,15})\\s*(ms|s|sec|min|m|h|d|w)(?![a-z])\\s*");

  /** Few digits: no size that has this form is too large for a long. */
  private static final Pattern SIZE = Pattern.compile("(\\d{1,4})\\s*([KMGTP]iB)");

  private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB");
  private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d{0,17}");

  private SettingValues() {}

  public static boolean isTime(String name) {
    return name.endsWith(".ms");
  }

  public static boolean isSize(String name) {
    return name.endsWith("bytes") || name.endsWith("_byte_rate");
  }

  /** The value as Kafka takes it. A text without a known unit stays as it is. */
  public static String parse(String name, String text) {
    if (isTime(name)) {
      return duration(text).map(age -> Long.toString(age.toMillis())).orElse(text);
    }
    return isSize(name) ? size(text).map(String::valueOf).orElse(text) : text;
  }

  /** The value with the largest unit that {@link #parse} reads back exactly. */
  public static String withUnit(String name, String value) {
    if (!POSITIVE.matcher(value).matches() || !(isTime(name) || isSize(name))) {
      return value;
    }
    List<String> units = isTime(name) ? List.of("s", "min", "h", "d") : SIZE_UNITS;
    String best = value;
    for (String unit : units) {
      String text = Long.parseLong(value) / Long.parseLong(parse(name, "1" + unit)) + unit;
      if (parse(name, text).equals(value)) {
        best = text;
      }
    }
    return best;
  }

  /** Reads {@code 90s}, {@code 1h}, {@code 1h30m} or {@code 7d}; empty for anything else. */
  public static Optional<Duration> duration(String text) {
    Matcher matcher = DURATION_PART.matcher(text.strip());
    long sumMs = 0;
    int end = 0;
    while (matcher.find() && matcher.start() == end) {
      end = matcher.end();
      try {
        long count = Long.parseLong(matcher.group(1));
        sumMs = Math.addExact(sumMs, Math.multiplyExact(count, unitMs(matcher.group(2))));
      } catch (ArithmeticException tooLong) {
        return Optional.empty();
      }
    }
    return end > 0 && end == text.strip().length()
        ? Optional.of(Duration.ofMillis(sumMs))
        : Optional.empty();
  }

  private static long unitMs(String unit) {
    return switch (unit) {
      case "ms" -> 1;
      case "s", "sec" -> 1_000;
      case "m", "min" -> 60_000;
      case "h" -> 3_600_000;
      case "d" -> 86_400_000;
      default -> 604_800_000;
    };
  }

  /** Reads {@code 512KiB} or {@code 1 GiB}; empty for anything else. */
  public static Optional<Long> size(String text) {
    Matcher matcher = SIZE.matcher(text.strip());
    return matcher.matches()
        ? Optional.of(
            Long.parseLong(matcher.group(1)) << (10 * (SIZE_UNITS.indexOf(matcher.group(2)) + 1)))
        : Optional.empty();
  }
}
