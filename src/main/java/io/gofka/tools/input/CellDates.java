package io.gofka.tools.input;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the dates and times of spreadsheets into ISO 8601. It guesses neither the order of day and
 * month, nor a time zone.
 *
 * @param order dmy or mdy
 * @param zone of times that name no zone
 */
public record CellDates(Optional<String> order, Optional<ZoneId> zone) {
  public static final CellDates UNKNOWN = new CellDates(Optional.empty(), Optional.empty());

  private static final Pattern WRITTEN =
      Pattern.compile(
          "(?i)(?<first>\\d{1,4})(?<mark>[-./])(?<second>\\d\\d?)\\k<mark>(?<third>\\d{1,4})"
              + "(?:[T ](?<hour>\\d\\d?)(?<minutes>:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)(?:\\h?(?<half>[AP])M)?)?");

  /**
   * @throws IllegalArgumentException with a message for the user
   */
  public static CellDates of(Optional<String> order, Optional<String> zone) {
    if (!List.of("dmy", "mdy").contains(order.orElse("dmy"))) {
      throw new IllegalArgumentException(
          "The date order must be dmy or mdy, not '" + order.get() + "'");
    }
    try {
      return new CellDates(order, zone.map(ZoneId::of));
    } catch (DateTimeException unknown) {
      throw new IllegalArgumentException(
          "The time zone must be like UTC or Europe/Lisbon, not '" + zone.orElseThrow() + "'",
          unknown);
    }
  }

  /**
   * Any other text stays as it is, such as a time with its zone.
   *
   * @param needsZone whether the result is a point in time
   */
  String iso(String text, boolean needsZone) throws BadLineException {
    Matcher written = WRITTEN.matcher(text);
    if (!written.matches()) {
      return text;
    }
    try {
      LocalDate date = date(written);
      if (written.group("hour") == null) {
        return needsZone ? instant(date.atStartOfDay()) : date.toString();
      }
      LocalDateTime time = date.atTime(time(written));
      return needsZone ? instant(time) : time.format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
    } catch (DateTimeException impossible) {
      throw new BadLineException("a date or time that doesn't exist; correct it, or --date-order");
    }
  }

  private LocalDate date(Matcher written) throws BadLineException {
    int first = Integer.parseInt(written.group("first"));
    int second = Integer.parseInt(written.group("second"));
    int third = Integer.parseInt(written.group("third"));
    if (written.group("first").length() == 4) {
      return LocalDate.of(first, second, third);
    }
    if (written.group("third").length() != 4) {
      throw new BadLineException("a date without its century; write the year with four digits");
    }
    // With dots, the day is first in every country.
    if (order.isEmpty() && !written.group("mark").equals(".")) {
      throw new BadLineException("a date that begins with its day or its month; set --date-order");
    }
    return order.orElse("dmy").equals("dmy")
        ? LocalDate.of(third, second, first)
        : LocalDate.of(third, first, second);
  }

  private static LocalTime time(Matcher written) {
    int hour = Integer.parseInt(written.group("hour"));
    if (written.group("half") != null) {
      hour =
          ChronoField.CLOCK_HOUR_OF_AMPM.checkValidIntValue(hour) % 12
              + (written.group("half").equalsIgnoreCase("P") ? 12 : 0);
    }
    return LocalTime.parse("00" + written.group("minutes")).withHour(hour);
  }

  private String instant(LocalDateTime time) throws BadLineException {
    ZoneId known =
        zone.orElseThrow(() -> new BadLineException("a time without a zone; set --time-zone"));
    List<ZoneOffset> offsets = known.getRules().getValidOffsets(time);
    if (offsets.size() != 1) {
      throw new BadLineException(
          "a time that the clocks in %s skip or repeat; write it with its offset, as in 2026-10-25T02:30+01:00"
              .formatted(known));
    }
    return time.toInstant(offsets.get(0)).toString();
  }
}
