package io.gofka.cli.text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Points in time as people read them. */
public final class Times {
  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  private Times() {}

  /** {@code 2026-01-01 09:14:00.000}. */
  public static String text(Instant time, ZoneId zone) {
    return SHOWN.format(time.truncatedTo(ChronoUnit.MILLIS).atZone(zone));
  }
}
