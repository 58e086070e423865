package io.gofka.cli.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.cli.text.Times;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.inspect.BadDataException;
import io.gofka.client.inspect.DataFormat;
import io.gofka.client.inspect.JsonPrinter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The lines that {@link JsonPrinter} writes. The topic and the offset of a line aren't used.
 *
 * @param keepPartitions whether a record goes to the partition that its line names; otherwise its
 *     key decides
 */
record JsonLines(
    Topic<byte[], byte[]> topic,
    DataFormat keyFormat,
    DataFormat valueFormat,
    boolean keepPartitions)
    implements LineFormat {
  private static final Set<String> FIELDS =
      Set.of(
          "topic",
          "partition",
          "offset",
          "timestamp",
          "key",
          "keyFormat",
          "value",
          "valueFormat",
          "headers");

  @Override
  public boolean hasEmptyLines() {
    return false;
  }

  @Override
  public NewRecord read(byte[] line) throws BadLineException {
    JsonNode json = object(line);
    NewRecord record = topic.record(data(json, "key", keyFormat), data(json, "value", valueFormat));
    if (json.hasNonNull("headers")) {
      record = record.headers(headers(json.get("headers")));
    }
    if (json.hasNonNull("timestamp")) {
      record = record.timestamp(timestamp(json.get("timestamp")));
    }
    return keepPartitions && json.hasNonNull("partition")
        ? record.partition(partition(json.get("partition")))
        : record;
  }

  private static JsonNode object(byte[] line) throws BadLineException {
    JsonNode json;
    try {
      json = Json.strictTree(new String(line, StandardCharsets.UTF_8));
    } catch (JsonProcessingException malformed) {
      throw new BadLineException("not JSON: " + Json.reason(malformed));
    }
    if (!json.isObject()) {
      throw new BadLineException(
          "not a JSON object with fields such as key and value; without --json, each line is a"
              + " value");
    }
    for (Map.Entry<String, JsonNode> field : json.properties()) {
      if (!FIELDS.contains(field.getKey())) {
        throw new BadLineException(
            "unknown field '" + field.getKey() + "'; without --json, each line is a value");
      }
    }
    return json;
  }

  private static byte[] data(JsonNode json, String name, DataFormat otherwise)
      throws BadLineException {
    JsonNode format = json.get(name + "Format");
    try {
      return bytes(json.get(name), format == null ? otherwise : format(format.asText()));
    } catch (BadLineException malformed) {
      throw new BadLineException("the " + name + " is " + malformed.getMessage());
    }
  }

  private static DataFormat format(String name) throws BadLineException {
    try {
      return DataFormat.valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException unknown) {
      throw new BadLineException("of an unknown format: '" + name + "'");
    }
  }

  /** What isn't a text, such as an object, is sent as JSON. */
  private static byte[] bytes(JsonNode data, DataFormat format) throws BadLineException {
    if (data == null || (data.isNull() && format != DataFormat.JSON)) {
      return null;
    }
    boolean text = data.isTextual() && format != DataFormat.JSON;
    try {
      return format.read(text ? data.textValue() : data.toString());
    } catch (BadDataException malformed) {
      throw new BadLineException(malformed.getMessage());
    }
  }

  private static List<Header> headers(JsonNode json) throws BadLineException {
    List<Header> headers = new ArrayList<>();
    if (json.isObject()) {
      for (Map.Entry<String, JsonNode> field : json.properties()) {
        headers.add(new Header(field.getKey(), bytes(field.getValue(), DataFormat.TEXT)));
      }
      return headers;
    }
    for (JsonNode header : json) {
      if (!header.hasNonNull("name")) {
        throw new BadLineException("a header has no name");
      }
      headers.add(new Header(header.get("name").asText(), data(header, "value", DataFormat.TEXT)));
    }
    return headers;
  }

  private static Instant timestamp(JsonNode json) throws BadLineException {
    Instant time =
        json.canConvertToLong()
            ? Instant.ofEpochMilli(json.longValue())
            : Times.parse(json.asText(), ZoneId.systemDefault()).orElse(Instant.MIN);
    if (time.isBefore(Instant.EPOCH)) {
      throw new BadLineException(
          "the timestamp is neither a time such as 2026-01-01T09:14:00Z nor a number of"
              + " milliseconds since 1970: "
              + json);
    }
    return time;
  }

  private static int partition(JsonNode json) throws BadLineException {
    if (json.isInt() && json.intValue() >= 0) {
      return json.intValue();
    }
    throw new BadLineException("the partition is no whole number: " + json);
  }
}
