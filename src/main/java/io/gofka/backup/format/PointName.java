package io.gofka.backup.format;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a listing tells of a point. Names are ordered by time.
 *
 * @param timestampMs when the point was written
 */
public record PointName(long timestampMs, long id, boolean isComplete)
    implements Comparable<PointName> {
  public static final String FOLDER = "points/";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern KEY =
      Pattern.compile(FOLDER + "(\\d{8}T\\d{6}\\.\\d{3}Z)-([0-9a-f]{16})\\.(point|partial)");

  /** Empty for the key of anything else. */
  public static Optional<PointName> of(String key) {
    Matcher parts = KEY.matcher(key);
    try {
      return parts.matches()
          ? Optional.of(
              new PointName(
                  Instant.from(TIME.parse(parts.group(1))).toEpochMilli(),
                  Long.parseUnsignedLong(parts.group(2), 16),
                  parts.group(3).equals("point")))
          : Optional.empty();
    } catch (DateTimeParseException noTime) {
      return Optional.empty();
    }
  }

  public String key() {
    return FOLDER + this + (isComplete ? ".point" : ".partial");
  }

  @Override
  public int compareTo(PointName other) {
    return timestampMs != other.timestampMs
        ? Long.compare(timestampMs, other.timestampMs)
        : Long.compare(id, other.id);
  }

  @Override
  public String toString() {
    return TIME.format(Instant.ofEpochMilli(timestampMs)) + "-" + HexFormat.of().toHexDigits(id);
  }
}
