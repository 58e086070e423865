package io.gofka.tools.inspect;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads points in time as people write them. */
public final class TimeText {
  private static final Pattern TIME =
      Pattern.compile(
          "((?:\\d{4}|\\+\\d{5,9})-\\d\\d-\\d\\d)(?:[Tt ]([\\d:.]+) ?(Z|[+-][\\d:]+)?)?");

  /** Milliseconds since 1970 have so many digits between the years 2001 and 2286. */
  private static final Pattern EPOCH_MS = Pattern.compile("@\\d{13}");

  private TimeText() {}

  /**
   * Reads {@code 2026-01-01}, {@code 2026-01-01T09:14}, the same with a zone such as {@code Z} or
   * {@code +0100}, and {@code @1767258840000}; empty for anything else.
   *
   * @param zone of a time that names none
   */
  public static Optional<Instant> parse(String text, ZoneId zone) {
    if (EPOCH_MS.matcher(text).matches()) {
      return Optional.of(Instant.ofEpochMilli(Long.parseLong(text.substring(1))));
    }
    Matcher time = TIME.matcher(text.strip());
    if (!time.matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          time.group(2) == null
              ? LocalDate.parse(time.group(1)).atStartOfDay(zone).toInstant()
              : LocalDateTime.parse(time.group(1) + "T" + time.group(2))
                  .atZone(time.group(3) == null ? zone : ZoneOffset.of(time.group(3)))
                  .toInstant());
    } catch (DateTimeException otherForm) {
      return Optional.empty();
    }
  }
}
