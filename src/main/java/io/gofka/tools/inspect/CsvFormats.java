package io.gofka.tools.inspect;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The column {@code formats} of {@code consume --csv --exact}. It says which cells of a row are not
 * the stored text, as in {@code key=int64 value=null header2=base64}, so that the row can become
 * its record again.
 *
 * @param entries a {@link DataFormat} or a constant of this class for each part that isn't text.
 *     {@code valueMessage} names a Protobuf message, and {@code valueId=none} marks data without a
 *     schema id. {@code header1NameLength} is there for a name with an equals sign.
 */
public record CsvFormats(Map<String, String> entries) {
  public static final String COLUMN = "formats";
  public static final CsvFormats NONE = new CsvFormats(Map.of());

  /** A tombstone, or a header without a value. An empty cell for a key is null by itself. */
  public static final String NULL = "null";

  public static final String EMPTY = "empty";

  /** JSON that a schema has decoded. */
  public static final String SCHEMA = "schema";

  /** A string that a schema has decoded, without its quotes. */
  public static final String SCHEMA_STRING = "schema-string";

  /** Such a string with control characters, in base64. */
  public static final String SCHEMA_BASE64 = "schema-base64";

  private static final Pattern ENTRY =
      Pattern.compile(
          "(?:(?:key|value)(?:Message)?|header\\d+)=\\S+|(?:key|value)Id=none|header\\d+NameLength=\\d{1,9}");

  static CsvFormats of(DecodedRecord record, RecordDecoder decoder) {
    var formats = new CsvFormats(new LinkedHashMap<>());
    formats.add("key", record.stored().key(), decoder.keyFormat(), record.keySchema());
    formats.add("value", record.stored().value(), decoder.valueFormat(), record.valueSchema());
    formats.addHeaders(record.stored().headers());
    return formats;
  }

  /** Whether this part of the record has an entry. */
  static boolean isNeeded(
      Field.Part part, KafkaRecord<byte[], byte[]> record, RecordDecoder decoder) {
    var formats = new CsvFormats(new HashMap<>());
    switch (part) {
      case KEY -> formats.add("key", record.key(), decoder.keyFormat(), decoder.keySchema(record));
      case VALUE ->
          formats.add("value", record.value(), decoder.valueFormat(), decoder.valueSchema(record));
      case HEADERS -> formats.addHeaders(record.headers());
      default -> {}
    }
    return !formats.entries.isEmpty();
  }

  private void addHeaders(List<Header> headers) {
    int number = 1;
    for (Header header : headers) {
      String part = "header" + number++;
      if (header.value() == null || header.value().length > 0) {
        add(part, header.value(), DataFormat.AUTO, Optional.empty());
      }
      if (header.name().contains("=")) {
        entries.put(part + "NameLength", Integer.toString(header.name().length()));
      }
    }
  }

  private void add(String part, byte[] data, DataFormat format, Optional<SchemaText> schema) {
    if (data == null && part.equals("key")) {
      return;
    }
    Optional<String> json = schema.flatMap(SchemaText::json);
    if (json.isPresent()) {
      entries.put(part, ofDecoded(json.get()));
      if (schema.get().id().isEmpty()) {
        entries.put(part + "Id", "none");
      }
      schema.get().message().ifPresent(name -> entries.put(part + "Message", name));
    } else if (data == null || data.length == 0) {
      entries.put(part, data == null ? NULL : EMPTY);
    } else if (!List.of(DataFormat.AUTO, DataFormat.TEXT, DataFormat.JSON).contains(format)
        && format.print(data).isPresent()) {
      entries.put(part, format.label());
    } else if (!DataFormat.isText(data)) {
      entries.put(part, DataFormat.BASE64.label());
    }
  }

  private static String ofDecoded(String json) {
    if (!json.startsWith("\"")) {
      return SCHEMA;
    }
    return DataFormat.isText(JsonText.unquoted(json)) ? SCHEMA_STRING : SCHEMA_BASE64;
  }

  public static CsvFormats read(String cell) throws BadDataException {
    if (cell.isBlank()) {
      return NONE;
    }
    Map<String, String> entries = new HashMap<>();
    for (String entry : cell.strip().split(" +", -1)) {
      if (!ENTRY.matcher(entry).matches()) {
        throw new BadDataException(
            "not a list such as key=int64 value=base64: '%.40s'".formatted(entry));
      }
      String[] sides = entry.split("=", 2);
      entries.put(sides[0], sides[1]);
    }
    return new CsvFormats(entries);
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(entries.get(name));
  }

  String cell() {
    return entries.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }
}
