package io.gofka.dashboard.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.gofka.dashboard.call.Refused;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.Utf8;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.DataFormat;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.Reader;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the records of a request, one after the other. JSON is cut out of the body, so every digit
 * stays as it was sent. Used by one thread at a time.
 */
public final class ProxyBody {
  private static final int MAX_QUOTED = 60;
  private static final Buffer BYTE_ORDER_MARK = Buffer.buffer("\uFEFF");

  /** Of a key or value that is a string or a number, which the parser copies. */
  private static final int MAX_SCALAR_BYTES = 2 << 20;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNumberLength(MAX_SCALAR_BYTES)
                  .maxStringLength(MAX_SCALAR_BYTES)
                  .build())
          .build();

  /** How keys and values are embedded in the body. */
  public enum Format {
    JSON,
    BINARY
  }

  /** Key and value may be null. */
  @SuppressWarnings("ArrayRecordComponent") // Passed on, not compared.
  record Entry(byte[] key, byte[] value, OptionalLong partition) {
    int bytes() {
      return (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
    }
  }

  private final Buffer body;
  private final Format format;
  private final OptionalLong pathPartition;
  private final ProxySettings settings;
  private final Set<String> fields = new HashSet<>();
  private JsonParser parser;
  private boolean inRecords;
  private int records;

  /**
   * @param pathPartition the partition that the path names
   */
  ProxyBody(Buffer body, Format format, OptionalLong pathPartition, ProxySettings settings) {
    int mark = BYTE_ORDER_MARK.length();
    boolean hasMark = body.length() >= mark && body.slice(0, mark).equals(BYTE_ORDER_MARK);
    this.body = body.slice(hasMark ? mark : 0, body.length());
    this.format = format;
    this.pathPartition = pathPartition;
    this.settings = settings;
  }

  /**
   * Empty at the end of the body; don't call it again then.
   *
   * @throws Refused that names the field with the mistake
   */
  Optional<Entry> next() {
    try {
      if (parser == null) {
        begin();
      }
      return toNextRecord() ? Optional.of(entry("records[" + records++ + "].")) : Optional.empty();
    } catch (IOException malformed) {
      throw Refused.badRequest(JsonText.malformed(malformed).getMessage());
    }
  }

  private void begin() throws IOException {
    if (!Utf8.isValid(body.getBytes(), 0, body.length())) {
      throw Refused.badRequest("The body is not in UTF-8.");
    }
    parser = JSON.createParser(new CharForByte(body));
    require(
        parser.nextToken() == JsonToken.START_OBJECT,
        "The body must be an object with the field records.");
  }

  private boolean toNextRecord() throws IOException {
    while (!inRecords || parser.nextToken() == JsonToken.END_ARRAY) {
      inRecords = toRecords();
      if (!inRecords) {
        require(parser.nextToken() == null, "The body must be one object, and nothing after it.");
        require(records > 0, "records may not be empty.");
        return false;
      }
    }
    if (records == settings.maxRecords()) {
      throw new Refused(
          Refused.Kind.TOO_LARGE,
          "A request may have %s records. Send several requests, or raise %s."
              .formatted(records, ProxySettings.MAX_RECORDS));
    }
    require(
        parser.hasToken(JsonToken.START_OBJECT),
        "records[" + records + "] must be an object with a value.");
    return true;
  }

  /** Moves into the list of records; false at the end of the body's object. */
  private boolean toRecords() throws IOException {
    while (nextField("", fields)) {
      switch (parser.currentName()) {
        case "records" -> {
          require(parser.hasToken(JsonToken.START_ARRAY), "records must be a list.");
          return true;
        }
        case "key_schema", "key_schema_id", "value_schema", "value_schema_id" ->
            require(
                isNull(),
                parser.currentName()
                    + " is not supported. Encode the records, and send them in the format binary.");
        default -> throw unknownField("", "The body has only the field records.");
      }
    }
    return false;
  }

  private Entry entry(String place) throws IOException {
    byte[] key = null;
    byte[] value = null;
    OptionalLong partition = pathPartition;
    Set<String> seen = new HashSet<>();
    while (nextField(place, seen)) {
      switch (parser.currentName()) {
        case "key" -> key = key(place + "key");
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

  private byte[] key(String field) throws IOException {
    byte[] key = data(field);
    return key != null && format == Format.JSON && settings.confluentKeys()
        ? ConfluentJson.of(field, key)
        : key;
  }

  private byte[] data(String field) throws IOException {
    if (isNull()) {
      return null;
    }
    if (format == Format.JSON) {
      int start = (int) parser.currentTokenLocation().getCharOffset();
      parser.skipChildren().finishToken();
      return body.getBytes(start, (int) parser.currentLocation().getCharOffset());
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
    String name = new String(parser.currentName().getBytes(ISO_8859_1), UTF_8);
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

  /** Gives a char for each byte, so that the parser's offsets are offsets in the body. */
  private static final class CharForByte extends Reader {
    private final Buffer bytes;
    private int position;

    CharForByte(Buffer bytes) {
      this.bytes = bytes;
    }

    @Override
    public int read(char[] target, int offset, int length) {
      int count = Math.min(length, bytes.length() - position);
      for (int i = 0; i < count; i++) {
        target[offset + i] = (char) bytes.getUnsignedByte(position++);
      }
      return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public void close() {}
  }
}
