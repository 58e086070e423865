package io.gofka.tools.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.schema.Envelope;
import io.gofka.schema.SchemaId;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.JsonPrinter;
import io.gofka.tools.inspect.TimeText;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The objects that {@link JsonPrinter}, {@code kcat -J} and {@code rpk topic consume} write. Where
 * a record was stored isn't used.
 *
 * @param keepPartitions whether a record goes to the partition that its line names; otherwise its
 *     key decides
 * @param missingValue what an object without a value means; empty to refuse it
 * @param warnings is told of what is sent, but may not be what the user wants
 */
public record JsonLines(
    Topic<byte[], byte[]> topic,
    DataFormat keyFormat,
    DataFormat valueFormat,
    boolean keepPartitions,
    Optional<MissingValue> missingValue,
    LineSchemas schemas,
    Consumer<String> warnings)
    implements LineFormat {
  /** rpk leaves out the value of both. */
  public enum MissingValue {
    TOMBSTONE,
    EMPTY
  }

  private static final Set<String> FIELDS =
      Set.of(
          "topic partition offset timestamp key keyFormat keySchema keyJson value valueFormat valueSchema valueJson headers tstype ts broker payload"
              .split(" ", -1));
  private static final Set<String> SCHEMA_FIELDS =
      Set.of("id", "guid", "subject", "version", "file", "message", "problem");
  private static final Set<String> HEADER_FIELDS = Set.of("name", "key", "value", "valueFormat");

  /** How {@link JsonPrinter} writes Kafka's -1. */
  private static final String NO_TIMESTAMP = "\"" + Instant.ofEpochMilli(-1) + "\"";

  /** As seconds, these are the years 1973 to 5138; as milliseconds, they end in 1973. */
  private static final double MIN_SECONDS = 1e8;

  private static final double MAX_SECONDS = 1e11;
  private static final double MAX_MS = 1e14;

  @Override
  public NewRecord read(byte[] line) throws BadLineException {
    JsonSource object = JsonSource.of(line);
    if (!object.isObject()) {
      throw new BadLineException(
          "not a JSON object with fields such as key and value; without --json, each line is a"
              + " value");
    }
    Map<String, JsonSource> json =
        fields(
            object,
            FIELDS,
            "; without --json, each line is a value, and with --whole the file is one");
    boolean ofKcat = rename(json, "payload", "value");
    if (!ofKcat) { // kcat writes binary data into its strings as it is.
      LineFormat.text(line);
    }
    if (object.written().contains("\\ufffd")) {
      warnings.accept(
          "has \\ufffd, which rpk prints in place of bytes that are no text; to copy binary"
              + " records, read them with 'gofka consume --json'");
    }
    List<Header> headers = has(json, "headers") ? headers(json.get("headers"), ofKcat) : List.of();
    NewRecord record =
        topic.record(part(json, "key", keyFormat, headers), value(json, headers)).headers(headers);
    boolean knownUnit = rename(json, "ts", "timestamp");
    if (has(json, "timestamp")
        && !json.get("timestamp").written().equals(knownUnit ? "-1" : NO_TIMESTAMP)) {
      record = record.timestamp(timestamp(json.get("timestamp"), knownUnit));
    }
    return keepPartitions && has(json, "partition")
        ? record.partition(partition(json.get("partition").toString()))
        : record;
  }

  private static Map<String, JsonSource> fields(JsonSource object, Set<String> known, String hint)
      throws BadLineException {
    Map<String, JsonSource> fields = new HashMap<>();
    List<JsonSource> parts = object.parts();
    for (int i = 0; i < parts.size(); i += 2) {
      String name = parts.get(i).text();
      if (!known.contains(name)) {
        throw new BadLineException("unknown field '" + name + "'" + hint);
      }
      if (fields.put(name, parts.get(i + 1)) != null) {
        throw new BadLineException("has the field '" + name + "' twice; remove one");
      }
    }
    return fields;
  }

  /** Gives a field of another tool its name here, and returns whether there is one. */
  private static boolean rename(Map<String, JsonSource> json, String other, String name)
      throws BadLineException {
    JsonSource value = json.remove(other);
    if (value != null && json.put(name, value) != null) {
      throw new BadLineException("has both '" + name + "' and '" + other + "'; remove one");
    }
    return value != null;
  }

  private static boolean has(Map<String, JsonSource> json, String name) {
    return !json.getOrDefault(name, JsonSource.NULL).isNull();
  }

  private byte[] value(Map<String, JsonSource> json, List<Header> headers) throws BadLineException {
    if (json.containsKey("value") || json.containsKey("valueJson")) {
      return part(json, "value", valueFormat, headers);
    }
    if (missingValue.isEmpty()) {
      throw new BadLineException(
          "no value; for a tombstone write \"value\":null, or add --missing-value tombstone (or"
              + " empty)");
    }
    return missingValue.get() == MissingValue.EMPTY ? new byte[0] : null;
  }

  /** Without a schema to encode by, the stored bytes are sent. */
  private byte[] part(
      Map<String, JsonSource> json, String name, DataFormat format, List<Header> headers)
      throws BadLineException {
    JsonSource readable = json.get(name + "Json");
    if (readable != null && schemas.encodes(name)) {
      return encoded(json, name, data(json, name, format), headers);
    }
    if (readable != null && !json.containsKey(name)) {
      throw new BadLineException(
          "has only %1$sJson: add --%1$s-schema to encode it".formatted(name));
    }
    byte[] data = data(json, name, format);
    if (readable != null) {
      checkMeaning(name, data, readable, headers);
    }
    if (data != null && schemas.encodes(name)) {
      boolean isEncoded =
          !DataFormat.isText(data) || SchemaIdHeader.of(name).valueIn(headers) != null;
      if (has(json, name + "Schema") && isEncoded) {
        throw new BadLineException(
            "has no %1$sJson, because its schema has not decoded it; to send its bytes, leave out --%1$s-schema"
                .formatted(name));
      }
      return schemas.encode(name, data, Optional.empty(), null, headers);
    }
    return format == DataFormat.AUTO ? schemas.onPlain(name, data) : data;
  }

  /** Otherwise an edit would be lost, or another cluster's schema would misread the bytes. */
  private void checkMeaning(String name, byte[] data, JsonSource readable, List<Header> headers)
      throws BadLineException {
    Optional<String> meant = schemas.meaning().json(name, data, headers);
    if (meant.isEmpty()) {
      warnings.accept(
          "the bytes in %1$s are sent, and %1$sJson is not; if you have edited it, or this cluster has other schema ids, add --%1$s-schema"
              .formatted(name));
    } else if (!JsonEquality.holds(meant.get().getBytes(UTF_8), readable.json())) {
      throw new BadLineException(
          "the bytes in %1$s don't say what %1$sJson says: it was edited, or this cluster has other schema ids; add --%1$s-schema to send %1$sJson, or remove %1$sJson to send the bytes"
              .formatted(name));
    }
  }

  /**
   * Encodes {@code keyJson} or {@code valueJson}. If the stored bytes say something else, either
   * field may be the edited field.
   */
  private byte[] encoded(
      Map<String, JsonSource> json, String name, byte[] stored, List<Header> headers)
      throws BadLineException {
    JsonSource schema = json.getOrDefault(name + "Schema", JsonSource.NULL);
    Map<String, JsonSource> about =
        schema.isObject() ? fields(schema, SCHEMA_FIELDS, "") : Map.of();
    Optional<String> message =
        about.containsKey("message") ? Optional.of(about.get("message").text()) : Optional.empty();
    SchemaIdHeader header = SchemaIdHeader.of(name);
    Optional<Envelope> before = Envelope.of(stored, header.valueIn(headers));
    byte[] encoded = schemas.encode(name, json.get(name + "Json").json(), message, stored, headers);
    byte[] payload = Envelope.of(encoded, header.valueIn(headers)).orElseThrow().payload();
    if (!json.containsKey(name)
        || Arrays.equals(before.map(Envelope::payload).orElse(stored), payload)) {
      return encoded;
    }
    boolean wasWithoutId = !has(about, "id") && (has(about, "file") || has(about, "subject"));
    if (!wasWithoutId && (before.isEmpty() || hasOtherId(before.get(), about))) {
      throw new BadLineException(
          "has an edited %1$s beside %1$sJson; remove %1$s, or else %1$sJson and %1$sSchema"
              .formatted(name));
    }
    warnings.accept(
        "%1$sJson is sent, and %1$s is not; to send %1$s, remove %1$sJson and %1$sSchema"
            .formatted(name));
    return encoded;
  }

  private static boolean hasOtherId(Envelope data, Map<String, JsonSource> about) {
    return data.id() instanceof SchemaId.Id number
        && has(about, "id")
        && !about.get("id").written().equals(Integer.toString(number.id()));
  }

  /** What isn't a string is sent as JSON; null only where the object itself says that format. */
  private static byte[] data(Map<String, JsonSource> json, String name, DataFormat otherwise)
      throws BadLineException {
    try {
      JsonSource named = json.get(name + "Format");
      DataFormat format = named == null ? otherwise : format(named.text());
      JsonSource data = json.get(name);
      if (data == null || (data.isNull() && (named == null || format != DataFormat.JSON))) {
        return null;
      }
      return format == DataFormat.JSON ? data.json() : LineFormat.read(format, data.content());
    } catch (BadLineException malformed) {
      throw new BadLineException("the " + name + " is " + malformed.getMessage());
    }
  }

  private static DataFormat format(String name) throws BadLineException {
    return DataFormat.named(name)
        .orElseThrow(() -> new BadLineException("of an unknown format: '" + name + "'"));
  }

  /** kcat writes an array of names and values in turn. */
  private static List<Header> headers(JsonSource json, boolean ofKcat) throws BadLineException {
    List<JsonSource> parts = json.isObject() || json.isArray() ? json.parts() : List.of();
    List<Header> headers = new ArrayList<>();
    if (json.isArray() && parts.stream().allMatch(JsonSource::isObject)) {
      for (JsonSource part : parts) {
        Map<String, JsonSource> header = fields(part, HEADER_FIELDS, " in a header");
        rename(header, "key", "name");
        JsonSource name = header.getOrDefault("name", JsonSource.NULL);
        headers.add(header(name, data(header, "value", DataFormat.TEXT)));
      }
    } else if (json.isObject() || (json.isArray() && ofKcat && parts.size() % 2 == 0)) {
      for (int i = 0; i < parts.size(); i += 2) {
        JsonSource value = parts.get(i + 1);
        headers.add(header(parts.get(i), value.isNull() ? null : value.content()));
      }
    } else {
      throw new BadLineException(
          "the headers have no names and values; write \"headers\":{\"a\":\"b\"}");
    }
    return headers;
  }

  private static Header header(JsonSource name, byte[] value) throws BadLineException {
    if (name.isNull() || name.isObject() || name.isArray()) {
      throw new BadLineException("a header has no name");
    }
    return new Header(name.text(), value);
  }

  private Instant timestamp(JsonSource json, boolean knownUnit) throws BadLineException {
    Optional<Instant> time =
        Character.isDigit(json.written().charAt(0))
            ? Optional.of(sinceEpoch(json, knownUnit))
            : TimeText.parse(json.text(), ZoneId.systemDefault());
    if (time.isEmpty() || !isTimestamp(time.get())) {
      throw new BadLineException(
          "the timestamp is neither a time such as 2026-01-01T09:14:00Z nor a number of"
              + " milliseconds since 1970: "
              + json);
    }
    if (time.get().isAfter(time.get().truncatedTo(ChronoUnit.MILLIS))) {
      warnings.accept("the timestamp is cut to milliseconds, which is what Kafka stores");
    }
    return time.get();
  }

  private static Instant sinceEpoch(JsonSource json, boolean knownUnit) throws BadLineException {
    double size = Double.parseDouble(json.written());
    if (!knownUnit && size >= MIN_SECONDS && size < MAX_SECONDS) {
      throw new BadLineException(
          "the timestamp %s seems to be in seconds: multiply it by 1000, or write a time such as 2026-01-01T09:14:00Z"
              .formatted(json));
    }
    if (size >= (knownUnit ? (double) Long.MAX_VALUE : MAX_MS)) {
      throw new BadLineException(
          "the timestamp %s seems to be in microseconds or nanoseconds: write milliseconds"
              .formatted(json));
    }
    long ms = size < 1 ? 0 : new BigDecimal(json.written()).longValue();
    return Instant.ofEpochMilli(ms).plusNanos((long) (size % 1 * 1_000_000));
  }

  /** Whether a record can have this time. */
  public static boolean isTimestamp(Instant time) {
    return !time.isBefore(Instant.EPOCH) && !time.isAfter(Instant.ofEpochMilli(Long.MAX_VALUE));
  }

  static int partition(String text) throws BadLineException {
    if (text.matches("\\d{1,9}")) {
      return Integer.parseInt(text);
    }
    throw new BadLineException("the partition is no whole number: " + text);
  }
}
