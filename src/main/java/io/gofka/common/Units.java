package io.gofka.common;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads durations and sizes that have a unit. What a bare number means is the caller's rule.
 *
 * <p>A result is rounded down to whole milliseconds or bytes. It is empty for any other text, for
 * an amount beyond a long, and for an amount between 0 and 1. The dashboard's {@code units.js}
 * reads the same forms for its previews; the tests of both share the cases in {@code units.csv}.
 */
public final class Units {
  private static final Pattern PART =
      Pattern.compile("\\G[\\s\\h]*+(\\d{1,40}(?:\\.\\d{1,40})?)[\\s\\h]*+([a-zA-Z]++)[\\s\\h]*+");

  private static final long UNKNOWN = 0;

  private Units() {}

  /** Reads {@code 250ms}, {@code 1.5 h}, {@code 1h30m} or {@code 7 days}. */
  public static Optional<Long> durationMs(String text) {
    return sum(text, Units::unitMs);
  }

  /** Reads {@code 512KiB}, {@code 1.5 GiB} or {@code 10 MB}. */
  public static Optional<Long> sizeBytes(String text) {
    return sum(text, Units::unitBytes);
  }

  private static long unitMs(String unit) {
    if (unit.equals("M")) {
      return UNKNOWN; // A retention of 6M is meant as months, and would delete after 6 minutes.
    }
    return switch (unit.toLowerCase(Locale.ROOT)) {
      case "ms", "msec", "msecs", "milli", "millis", "millisecond", "milliseconds" -> 1;
      case "s", "sec", "secs", "second", "seconds" -> 1_000;
      case "m", "min", "mins", "minute", "minutes" -> 60_000;
      case "h", "hr", "hrs", "hour", "hours" -> 3_600_000;
      case "d", "day", "days" -> 86_400_000;
      case "w", "week", "weeks" -> 604_800_000;
      default -> UNKNOWN;
    };
  }

  private static long unitBytes(String unit) {
    return switch (unit.toLowerCase(Locale.ROOT)) {
      case "b", "byte", "bytes" -> 1;
      case "kb" -> 1_000;
      case "mb" -> 1_000_000;
      case "gb" -> 1_000_000_000;
      case "tb" -> 1_000_000_000_000L;
      case "pb" -> 1_000_000_000_000_000L;
      case "kib" -> 1L << 10;
      case "mib" -> 1L << 20;
      case "gib" -> 1L << 30;
      case "tib" -> 1L << 40;
      case "pib" -> 1L << 50;
      default -> UNKNOWN;
    };
  }

  private static Optional<Long> sum(String text, ToLongFunction<String> units) {
    String parts = text.strip();
    Matcher part = PART.matcher(parts);
    BigDecimal sum = BigDecimal.ZERO;
    do {
      long unit = part.find() ? units.applyAsLong(part.group(2)) : UNKNOWN;
      if (unit == UNKNOWN) {
        return Optional.empty();
      }
      sum = sum.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
    } while (part.end() < parts.length());
    BigInteger whole = sum.toBigInteger();
    return whole.bitLength() < Long.SIZE && whole.signum() == sum.signum()
        ? Optional.of(whole.longValue())
        : Optional.empty();
  }
}
