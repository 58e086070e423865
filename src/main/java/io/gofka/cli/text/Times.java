package io.gofka.cli.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Points in time as people write and read them. Without a zone, they are local times. */
public final class Times {
  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
  private static final Pattern ZONED = Pattern.compile("(.*T.*\\d)T?(Z|[+-]\\d\\d(?::?\\d\\d)?)");

  /** Milliseconds since 1970 have so many digits between the years 2001 and 2286. */
  private static final Pattern EPOCH_MS = Pattern.compile("@\\d{13}");

  private static final int MAX_LENGTH = 100;

  private Times() {}

  /** {@code 2026-01-01 09:14:00.000}. */
  public static String text(Instant time, ZoneId zone) {
    return SHOWN.format(time.truncatedTo(ChronoUnit.MILLIS).atZone(zone));
  }

  /**
   * Reads {@code 2026-01-01}, {@code 2026-01-01T09:14}, the same with a zone such as {@code Z} or
   * {@code +0100}, and {@code @1767258840000}; empty for anything else.
   */
  public static Optional<Instant> parse(String text, ZoneId zone) {
    if (EPOCH_MS.matcher(text).matches()) {
      return Optional.of(Instant.ofEpochMilli(Long.parseLong(text.substring(1))));
    }
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String iso = text.strip().replace(' ', 'T');
    try {
      if (DATE.matcher(iso).matches()) {
        return Optional.of(LocalDate.parse(iso).atStartOfDay(zone).toInstant());
      }
      Matcher zoned = ZONED.matcher(iso);
      return Optional.of(
          zoned.matches()
              ? LocalDateTime.parse(zoned.group(1)).toInstant(ZoneOffset.of(zoned.group(2)))
              : LocalDateTime.parse(iso).atZone(zone).toInstant());
    } catch (DateTimeException otherForm) {
      return Optional.empty();
    }
  }
}
