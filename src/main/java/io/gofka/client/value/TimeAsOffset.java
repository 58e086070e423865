package io.gofka.client.value;

import io.gofka.client.GofkaException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds a time that was given as an offset. It would mean the end, and skip or delete all records.
 */
public final class TimeAsOffset {
  private static final Instant FIRST_TIME = Instant.parse("2010-01-01T00:00:00Z");
  private static final Duration MAX_AHEAD = Duration.ofDays(366);
  private static final int DIGITS_OF_MS = 13;
  private static final int DIGITS_OF_DATE_AND_TIME = 14;

  /** A number is an offset if a partition has reached this share of it. */
  private static final double NEARLY = 0.9;

  private TimeAsOffset() {}

  /**
   * @param nearest the offsets that were found for the place
   * @throws GofkaException.Refused for an offset that is far beyond them all, and looks like a time
   */
  public static void refuse(Place place, Collection<Long> nearest) {
    if (place instanceof Place.AtOffset at) {
      Optional<String> time =
          meant(at.offset(), nearest, Instant.ofEpochMilli(Clock.SYSTEM.timestampMs()));
      if (time.isPresent()) {
        throw new GofkaException.Refused(
            "The offset %s is beyond the end of every partition, and looks like a time. Give it as a time: %s"
                .formatted(at.offset(), time.get()),
            ErrorCode.OFFSET_OUT_OF_RANGE.toString());
      }
    }
  }

  /** How to write the time that was probably meant. */
  static Optional<String> meant(long offset, Collection<Long> nearest, Instant now) {
    if (nearest.isEmpty() || Collections.max(nearest) >= NEARLY * offset) {
      return Optional.empty();
    }
    String digits = Long.toString(offset);
    String padded = digits + "000000";
    return switch (digits.length()) {
      // Seconds, milliseconds, microseconds or nanoseconds since 1970.
      case 10, 13, 16, 19 ->
          Optional.of(Instant.ofEpochMilli(Long.parseLong(padded, 0, DIGITS_OF_MS, 10)))
              .filter(time -> isRecent(time, now))
              .map(time -> "@" + time.toEpochMilli() + " or " + time);
      // A date, alone or with a time, without separators.
      case 8, 12, 14 ->
          dateAndTime(padded.substring(0, DIGITS_OF_DATE_AND_TIME))
              .filter(time -> isRecent(time.toInstant(ZoneOffset.UTC), now))
              .map(LocalDateTime::toString);
      default -> Optional.empty();
    };
  }

  private static Optional<LocalDateTime> dateAndTime(String digits) {
    try {
      return Optional.of(
          LocalDateTime.parse(digits, DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT)));
    } catch (DateTimeException noDate) {
      return Optional.empty();
    }
  }

  private static boolean isRecent(Instant time, Instant now) {
    return !time.isBefore(FIRST_TIME) && time.isBefore(now.plus(MAX_AHEAD));
  }
}
