package io.gofka.dashboard.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gofka.dashboard.call.Refused;
import io.gofka.schema.language.JsonText;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.DataFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the records of a request. JSON is cut out of the body, so every digit stays as it was sent.
 */
public final class ProxyBody {
  static final int MAX_RECORDS = 10_000;
  private static final int MAX_QUOTED = 60;
  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(Integer.MAX_VALUE).build())
          .build();

  /** How keys and values are embedded in the body. */
  public enum Format {
    JSON,
    BINARY
  }

  /** Key and value may be null. */
  @SuppressWarnings("ArrayRecordComponent") // Passed on, not compared.
  record Entry(byte[] key, byte[] value, OptionalLong partition) {}

  private final String text;
  private final JsonParser parser;
  private final Format format;
  private final OptionalLong pathPartition;
  private final List<Entry> records = new ArrayList<>();

  private ProxyBody(String text, JsonParser parser, Format format, OptionalLong pathPartition) {
    this.text = text;
    this.parser = parser;
    this.format = format;
    this.pathPartition = pathPartition;
  }

  /**
   * @param partition that the path names
   * @throws Refused that names the field with the mistake
   */
  static List<Entry> read(byte[] body, Format format, OptionalLong partition) {
    if (!DataFormat.isUtf8(body)) {
      throw Refused.badRequest("The body is not in UTF-8.");
    }
    String text = new String(body, UTF_8).replaceFirst("^\\uFEFF", "");
    try (JsonParser parser = JSON.createParser(text.toCharArray())) {
      return new ProxyBody(text, parser, format, partition).request();
    } catch (IOException malformed) {
      throw Refused.badRequest(JsonText.malformed(malformed).getMessage());
    }
  }

  private List<Entry> request() throws IOException {
    require(
        parser.nextToken() == JsonToken.START_OBJECT,
        "The body must be an object with the field records.");
    Set<String> seen = new HashSet<>();
    while (nextField("", seen)) {
      switch (parser.currentName()) {
        case "records" -> addRecords();
        case "key_schema", "key_schema_id", "value_schema", "value_schema_id" ->
            require(
                isNull(),
                parser.currentName()
                    + " is not supported. Encode the records, and send them in the format binary.");
        default -> throw unknownField("", "The body has only the field records.");
      }
    }
    require(parser.nextToken() == null, "The body must be one object, and nothing after it.");
    require(!records.isEmpty(), "records may not be empty.");
    return records;
  }

  private void addRecords() throws IOException {
    require(parser.hasToken(JsonToken.START_ARRAY), "records must be a list.");
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (records.size() == MAX_RECORDS) {
        throw new Refused(
            Refused.Kind.TOO_LARGE,
            "A request may have " + MAX_RECORDS + " records. Send several requests.");
      }
      String place = "records[" + records.size() + "]";
      require(parser.hasToken(JsonToken.START_OBJECT), place + " must be an object with a value.");
      records.add(entry(place + "."));
    }
  }

  private Entry entry(String place) throws IOException {
    byte[] key = null;
    byte[] value = null;
    OptionalLong partition = pathPartition;
    Set<String> seen = new HashSet<>();
    while (nextField(place, seen)) {
      switch (parser.currentName()) {
        case "key" -> key = data(place + "key");
        case "value" -> value = data(place + "value");
        case "partition" -> partition = isNull() ? pathPartition : partition(place + "partition");
        default -> throw unknownField(place, "A record has key, value and partition.");
      }
    }
    return new Entry(key, value, partition);
  }

  /** Moves to the value of the object's next field; false at the object's end. */
  private boolean nextField(String place, Set<String> seen) throws IOException {
    if (parser.nextToken() == JsonToken.END_OBJECT) {
      return false;
    }
    require(seen.add(parser.currentName()), place + parser.currentName() + " is there twice.");
    parser.nextToken();
    return true;
  }

  private byte[] data(String field) throws IOException {
    if (isNull()) {
      return null;
    }
    if (format == Format.JSON) {
      int start = (int) parser.currentTokenLocation().getCharOffset();
      parser.skipChildren().finishToken();
      return text.substring(start, (int) parser.currentLocation().getCharOffset()).getBytes(UTF_8);
    }
    require(
        parser.hasToken(JsonToken.VALUE_STRING),
        field
            + " must be a string in base64. For JSON, use the content type application/vnd.kafka.json.v2+json.");
    try {
      return DataFormat.BASE64.read(parser.getText());
    } catch (BadDataException wrong) {
      throw ProxyCodes.refusal(ProxyCodes.INVALID, field + " is " + wrong.getMessage() + ".");
    }
  }

  private OptionalLong partition(String field) throws IOException {
    require(parser.getText().matches("\\d{1,10}"), field + " must be a whole number from 0.");
    long number = Long.parseLong(parser.getText());
    long ofPath = pathPartition.orElse(number);
    require(
        ofPath == number,
        field + " is " + number + ", but the path names partition " + ofPath + ".");
    return OptionalLong.of(number);
  }

  private boolean isNull() {
    return parser.hasToken(JsonToken.VALUE_NULL);
  }

  private Refused unknownField(String place, String known) throws IOException {
    String name = parser.currentName();
    return ProxyCodes.refusal(
        ProxyCodes.INVALID,
        place
            + name.substring(0, Math.min(name.length(), MAX_QUOTED))
            + " is not supported. "
            + known);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw ProxyCodes.refusal(ProxyCodes.INVALID, otherwise);
    }
  }
}
