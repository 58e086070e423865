package io.gofka.dashboard.area.message;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.tools.inspect.DecodedRecord;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.SchemaText;
import io.gofka.tools.letters.LetterOrigin;
import io.gofka.tools.letters.RecordPointer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A record with all that is known of it: {@code {topic, partition, offset, at, size, key, value,
 * headers: [{name, value}]}}. Keys and values are {@code {size, text}}, or {@code {size, hex}} when
 * they are no text, and missing when the record has none. Of long ones there is only the begin;
 * their {@code cut} is true. Records about groups also have a {@code meaning}, dead letters an
 * {@code origin}. What a format such as int64 has read is in {@code decoded}, and what a {@code
 * schema} has read in {@code json}; {@code fields} names those of a JSON value.
 */
final class RecordData {
  static final int MAX_SHOWN_BYTES = 64 * 1024;
  private static final int MAX_HEADERS = 200;
  private static final int LONGEST_CHARACTER = 4;

  private RecordData() {}

  static JsonObject of(DecodedRecord decoded) {
    KafkaRecord<byte[], byte[]> record = decoded.stored();
    JsonArray headers = new JsonArray();
    for (Header header :
        record.headers().subList(0, Math.min(MAX_HEADERS, record.headers().size()))) {
      JsonObject shown = new JsonObject().put("name", header.name());
      put(shown, "value", header.value());
      headers.add(shown);
    }
    JsonObject shown =
        new JsonObject()
            .put("topic", record.topic())
            .put("partition", record.partition())
            .put("offset", record.offset())
            .put("at", record.timestamp().toEpochMilli())
            .put("size", RecordRow.size(record))
            .put("headers", headers)
            .put("headerCount", record.headers().size());
    RecordRow.meaning(record)
        .ifPresent(text -> shown.put("meaning", text.about() + ": " + text.said()));
    LetterOrigin.of(record.headers()).ifPresent(origin -> shown.put("origin", origin.topic()));
    if (LetterOrigin.isIncomplete(record)) {
      shown.put("incomplete", true);
    }
    RecordPointer.of(record)
        .ifPresent(
            to ->
                shown.put(
                    "pointsTo",
                    JsonObject.of("partition", to.partition().partition(), "offset", to.offset())));
    put(shown, "key", record.key(), decoded.key(), decoded.keySchema());
    put(shown, "value", record.value(), decoded.value(), decoded.valueSchema());
    return shown.put("fields", new JsonArray(Field.namesIn(decoded)));
  }

  private static void put(
      JsonObject shown, String name, byte[] stored, byte[] decoded, Optional<SchemaText> schema) {
    put(shown, name, stored);
    if (schema.isPresent()) {
      JsonObject data = shown.getJsonObject(name);
      data.put("schema", schema.get().about().put("label", schema.get().label()));
      schema.get().json().ifPresent(json -> data.put("json", data(RecordText.ofJson(json))));
    } else if (!Arrays.equals(stored, decoded) && stored.length <= MAX_SHOWN_BYTES) {
      shown.getJsonObject(name).put("decoded", new String(decoded, StandardCharsets.UTF_8));
    }
  }

  private static void put(JsonObject shown, String name, byte[] bytes) {
    if (bytes != null) {
      shown.put(name, data(bytes));
    }
  }

  private static JsonObject data(byte[] bytes) {
    JsonObject data = new JsonObject().put("size", bytes.length);
    boolean cut = bytes.length > MAX_SHOWN_BYTES;
    if (cut) {
      data.put("cut", true);
    }
    // A text that is cut within a character is still a text.
    for (int less = 0; less < (cut ? LONGEST_CHARACTER : 1); less++) {
      byte[] begin = cut ? Arrays.copyOf(bytes, MAX_SHOWN_BYTES - less) : bytes;
      var text = RecordText.text(begin);
      if (text.isPresent()) {
        return data.put("text", text.get());
      }
    }
    return data.put(
        "hex", HexFormat.of().formatHex(bytes, 0, Math.min(MAX_SHOWN_BYTES, bytes.length)));
  }
}
