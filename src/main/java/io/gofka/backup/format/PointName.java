package io.gofka.backup.format;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a listing tells of a point. Names are ordered as their points were written, whatever the
 * clock has shown.
 *
 * @param clockEpoch how often the clock had gone back between two points
 * @param timestampMs when the point was written
 */
public record PointName(int clockEpoch, long timestampMs, long id, boolean isComplete)
    implements Comparable<PointName> {
  public static final String FOLDER = "points/";

  /** By how much the clocks of two machines may differ without a word. */
  private static final long MAX_CLOCK_LEAD_MS = 300_000;

  private static final Comparator<PointName> ORDER =
      Comparator.comparingInt(PointName::clockEpoch)
          .thenComparingLong(PointName::timestampMs)
          .thenComparingLong(PointName::id);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern KEY =
      Pattern.compile(
          FOLDER
              + "(\\d{8}T\\d{6}\\.\\d{3}Z)-([0-9a-f]{16})(?:-([1-9]\\d{0,8}))?\\.(point|partial)");

  /** Empty for the key of anything else. */
  public static Optional<PointName> of(String key) {
    Matcher parts = KEY.matcher(key);
    try {
      return parts.matches()
          ? Optional.of(
              new PointName(
                  parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)),
                  Instant.from(TIME.parse(parts.group(1))).toEpochMilli(),
                  Long.parseUnsignedLong(parts.group(2), 16),
                  parts.group(4).equals("point")))
          : Optional.empty();
    } catch (DateTimeParseException noTime) {
      return Optional.empty();
    }
  }

  /** The name of the point that is written after this point. */
  public PointName next(long nextTimestampMs, long nextId, boolean isNextComplete) {
    int epoch = nextTimestampMs > timestampMs ? clockEpoch : clockEpoch + 1;
    return new PointName(epoch, nextTimestampMs, nextId, isNextComplete);
  }

  /** Whether the clock that shows this time is wrong, or the point's clock was wrong. */
  public boolean isInTheFutureAt(long presentTimestampMs) {
    return timestampMs > presentTimestampMs + MAX_CLOCK_LEAD_MS;
  }

  public String key() {
    return FOLDER + this + (isComplete ? ".point" : ".partial");
  }

  @Override
  public int compareTo(PointName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return TIME.format(Instant.ofEpochMilli(timestampMs))
        + "-"
        + HexFormat.of().toHexDigits(id)
        + (clockEpoch == 0 ? "" : "-" + clockEpoch);
  }
}
