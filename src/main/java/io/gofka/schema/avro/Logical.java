package io.gofka.schema.avro;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/** The logical types that have a readable form. Others are shown as the type below them. */
enum Logical {
  DECIMAL("12.5"),
  UUID("\"123e4567-e89b-12d3-a456-426614174000\""),
  DATE("\"2025-01-31\""),
  TIME("\"13:45:00\""),
  TIMESTAMP("\"2025-01-31T13:45:00Z\""),
  LOCAL_TIMESTAMP("\"2025-01-31T13:45:00\"");

  /** Of a decimal, before and behind the point. Converting many more takes long. */
  static final int MAX_DIGITS = 1_000;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** With Z, +01, +0100 or +01:00. */
  private static final DateTimeFormatter WITH_OFFSET =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("[ ]")
          .parseLenient()
          .appendOffset("+HH", "Z")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private static final Pattern SPACE_AFTER_DATE = Pattern.compile("(?<=-\\d\\d) ");

  final String example;

  Logical(String example) {
    this.example = example;
  }

  /** Null for none. */
  static Logical of(Schema schema) {
    if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
      return decimal.getScale() <= MAX_DIGITS ? DECIMAL : null;
    }
    return switch (schema.getLogicalType() == null ? "" : schema.getLogicalType().getName()) {
      case "uuid" -> UUID;
      case "date" -> DATE;
      case "time-millis", "time-micros" -> TIME;
      case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> TIMESTAMP;
      case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
          LOCAL_TIMESTAMP;
      default -> null;
    };
  }

  /** False for a time that is not within a day. */
  boolean hasText(Schema schema, long value) {
    return this != TIME
        || (value >= 0 && value < TimeUnit.DAYS.toSeconds(1) * unitsPerSecond(schema));
  }

  /** For a value that {@link #hasText}. */
  String format(Schema schema, long value) {
    if (this == DATE) {
      return LocalDate.ofEpochDay(value).toString();
    }
    long perSecond = unitsPerSecond(schema);
    Instant at =
        Instant.ofEpochSecond(
            Math.floorDiv(value, perSecond),
            Math.floorMod(value, perSecond) * (NANOS_PER_SECOND / perSecond));
    return switch (this) {
      case TIME ->
          LocalTime.ofSecondOfDay(at.getEpochSecond())
              .withNano(at.getNano())
              .format(DateTimeFormatter.ISO_LOCAL_TIME);
      case TIMESTAMP -> at.toString();
      default ->
          LocalDateTime.ofInstant(at, ZoneOffset.UTC).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
    };
  }

  /**
   * @throws DateTimeException when the text has another form
   */
  long parse(Schema schema, String text) {
    if (this == DATE) {
      return LocalDate.parse(text).toEpochDay();
    }
    Instant at =
        switch (this) {
          case TIME -> Instant.EPOCH.plusNanos(LocalTime.parse(text).toNanoOfDay());
          case TIMESTAMP -> OffsetDateTime.parse(withT(text), WITH_OFFSET).toInstant();
          default -> LocalDateTime.parse(withT(text)).toInstant(ZoneOffset.UTC);
        };
    long perSecond = unitsPerSecond(schema);
    try {
      return BigDecimal.valueOf(at.getNano(), 9)
          .add(BigDecimal.valueOf(at.getEpochSecond()))
          .multiply(BigDecimal.valueOf(perSecond))
          .longValueExact();
    } catch (ArithmeticException e) {
      throw new Misfit(
          "is " + schema.getLogicalType().getName() + ", which can't hold " + text + " exactly");
    }
  }

  private static String withT(String text) {
    return SPACE_AFTER_DATE.matcher(text).replaceFirst("T");
  }

  private static long unitsPerSecond(Schema schema) {
    String name = schema.getLogicalType().getName();
    return name.endsWith("millis") ? 1_000 : name.endsWith("micros") ? 1_000_000 : NANOS_PER_SECOND;
  }
}
