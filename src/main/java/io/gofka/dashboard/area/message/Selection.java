package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.common.Units;
import io.gofka.dashboard.feed.Query;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.DecodedRecord;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordFilter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which records of a topic somebody wants to see, as the address of the page says it.
 *
 * @param partition empty for all
 * @param until the first position that isn't read
 * @param uncommitted whether records of open and aborted transactions belong to it
 */
record Selection(
    String topic,
    OptionalInt partition,
    Position from,
    Position until,
    boolean newestFirst,
    boolean uncommitted,
    RecordDecoder decoder,
    RecordFilter filter,
    List<Field> columns) {

  /**
   * Reads {@code topic}, {@code p}, {@code from} and {@code until} (a time in ISO 8601, or an age
   * such as 10m, 2h or 7d), {@code offset}, {@code key}, {@code q}, {@code filter} with the {@code
   * zone} of its times, {@code columns}, {@code keyFormat}, {@code valueFormat}, {@code isolation}
   * and {@code order} (newest or oldest), and the fields of {@link SchemaChoices}.
   *
   * @throws IllegalArgumentException when one of them makes no sense
   */
  static Selection of(Query query, TopicSchemas schemas) {
    return of(query, schemas.decoder(query::text, query.caller()));
  }

  static Selection of(Query query, RecordDecoder decoder) {
    Optional<String> partition = query.text("p");
    Optional<String> offset = query.text("offset");
    if (offset.isPresent() && query.text("from").isPresent()) {
      throw new IllegalArgumentException("give either an offset or a time to begin at, not both");
    }
    String order = query.text("order").orElse(offset.isPresent() ? "oldest" : "newest");
    if (!order.equals("newest") && !order.equals("oldest")) {
      throw new IllegalArgumentException("order must be newest or oldest, not " + order);
    }
    return new Selection(
        query.requiredText("topic"),
        partition.isPresent()
            ? OptionalInt.of((int) query.number("p", 0, 0, Integer.MAX_VALUE))
            : OptionalInt.empty(),
        offset.isPresent()
            ? Position.offset(query.number("offset", 0, 0, Long.MAX_VALUE))
            : query.text("from").map(text -> time("from", text)).orElse(Position.earliest()),
        query.text("until").map(text -> time("until", text)).orElse(Position.latest()),
        order.equals("newest"),
        isUncommitted(query.text("isolation")),
        decoder,
        RecordFilter.of(query.text("q").orElse(""), query.text("filter").orElse(""), zone(query))
            .withKey(query.text("key"), decoder.keyFormat()),
        Field.list(query.text("columns").orElse("")));
  }

  /** Whether only some records are looked for. */
  boolean filters() {
    return filter.filters();
  }

  boolean matches(DecodedRecord record) {
    return filter.matches(record);
  }

  static RecordDecoder decoder(Function<String, Optional<String>> fields) {
    return new RecordDecoder(format(fields, "keyFormat"), format(fields, "valueFormat"));
  }

  static DataFormat format(Function<String, Optional<String>> fields, String name) {
    String label = fields.apply(name).orElse("auto");
    return DataFormat.named(label)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    name
                        + " must be one of "
                        + Stream.of(DataFormat.values())
                            .map(DataFormat::label)
                            .collect(Collectors.joining(", "))
                        + ", not "
                        + label));
  }

  private static ZoneId zone(Query query) {
    String name = query.text("zone").orElse("UTC");
    try {
      return ZoneId.of(name);
    } catch (DateTimeException unknown) {
      throw new IllegalArgumentException("zone must be one such as Europe/Warsaw, not " + name);
    }
  }

  static boolean isUncommitted(Optional<String> isolation) {
    return switch (isolation.orElse("read_committed")) {
      case "read_committed" -> false;
      case "read_uncommitted" -> true;
      default ->
          throw new IllegalArgumentException(
              "isolation must be read_committed or read_uncommitted, not " + isolation.get());
    };
  }

  TopicReads reads(Gofka client) {
    return new TopicReads(client, topic, uncommitted);
  }

  private static Position time(String name, String text) {
    Optional<Long> ageMs = Units.durationMs(text);
    if (ageMs.isPresent()) {
      return Position.ago(Duration.ofMillis(ageMs.get()));
    }
    try {
      return Position.at(Instant.parse(text));
    } catch (DateTimeParseException unreadable) {
      throw new IllegalArgumentException(
          name + " must be a time such as 2026-01-31T09:14:00Z, or an age such as 2h, not " + text);
    }
  }
}
