package io.gofka.tools.inspect;

import com.fasterxml.jackson.core.JsonGenerator;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Writes each record as a JSON object in one line, from which {@code gofka produce --json} makes
 * the same record again. A key or value that isn't text has its format beside it, as in {@code
 * "value":"AAE=","valueFormat":"base64"}. One with a schema also has {@code valueSchema}, and what
 * it says in {@code valueJson}.
 */
public record JsonPrinter(RecordDecoder decoder) implements RecordPrinter {
  @Override
  public void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException {
    try (JsonGenerator json = JsonText.FACTORY.createGenerator(out)) {
      json.writeStartObject();
      json.writeStringField("topic", record.topic());
      json.writeNumberField("partition", record.partition());
      json.writeNumberField("offset", record.offset());
      json.writeStringField("timestamp", record.timestamp().toString());
      write(json, "key", record.key(), decoder.keyFormat());
      write(json, "key", decoder.keySchema(record));
      write(json, "value", record.value(), decoder.valueFormat());
      write(json, "value", decoder.valueSchema(record));
      json.writeArrayFieldStart("headers");
      for (Header header : record.headers()) {
        json.writeStartObject();
        json.writeStringField("name", header.name());
        write(json, "value", header.value(), DataFormat.AUTO);
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    out.write('\n');
  }

  private static void write(JsonGenerator json, String name, Optional<SchemaText> schema)
      throws IOException {
    if (schema.isEmpty()) {
      return;
    }
    json.writeFieldName(name + "Schema");
    json.writeRawValue(schema.get().about().encode());
    if (schema.get().json().isPresent()) {
      json.writeFieldName(name + "Json");
      json.writeRawValue(schema.get().json().get());
    }
  }

  private static void write(JsonGenerator json, String name, byte[] data, DataFormat wanted)
      throws IOException {
    if (data == null) {
      json.writeNullField(name);
      return;
    }
    DataFormat format = wanted.chosenFor(data);
    String text =
        format == DataFormat.TEXT && !DataFormat.isUtf8(data)
            ? null
            : format.print(data).orElse(null);
    if (text == null) {
      write(json, name, data, DataFormat.AUTO);
      return;
    }
    json.writeFieldName(name);
    switch (format) {
      case JSON, INT16, INT32, INT64 -> json.writeRawValue(text);
      // JSON has no NaN and no infinity, and many of its readers have no negative zero.
      case FLOAT32, FLOAT64 ->
          json.writeRawValue(text.matches("NaN|-?Infinity|-0\\.0") ? JsonText.quoted(text) : text);
      default -> json.writeString(text);
    }
    if (format != DataFormat.TEXT) {
      json.writeStringField(name + "Format", format.label());
    }
  }
}
