package io.gofka.dashboard.area.message;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Refused;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.SchemaEncoder;
import io.gofka.tools.letters.LetterOrigin;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A record as somebody has written it in a form: a new one, or a stored one with its edits. */
final class WrittenRecord {
  static final String UNDONE = "The record was not written.";

  /** In keys and values with placeholders, this becomes the number of the record. */
  private static final String NUMBER = "{n}";

  private static final List<String> PARTS = List.of("key", "value", "headers");
  private static final JsonFactory JSON = new JsonFactory();

  private final Arguments wanted;
  private final Optional<KafkaRecord<byte[], byte[]>> source;
  private final Optional<SchemaEncoder> keySchema;
  private final Optional<SchemaEncoder> valueSchema;
  private final List<Header> headers = new ArrayList<>();

  /**
   * @param source whose parts in the field {@code keep} are taken byte by byte
   * @throws Refused when a field makes no sense
   */
  WrittenRecord(
      Arguments wanted,
      Optional<KafkaRecord<byte[], byte[]>> source,
      Optional<SchemaEncoder> keySchema,
      Optional<SchemaEncoder> valueSchema) {
    this.keySchema = keySchema;
    this.valueSchema = valueSchema;
    this.wanted = wanted;
    this.source = source;
    for (Object part : wanted.list("keep")) {
      if (source.isEmpty() || part == null || !PARTS.contains(part)) {
        throw new Refused(
            UNDONE + " keep names the key, value or headers of a source, not " + part + ".");
      }
      if (!part.equals("headers") && wanted.optionalText((String) part).isPresent()) {
        throw new Refused(UNDONE + " Either keep the " + part + " or give one.");
      }
    }
    if (kept("value").filter(LetterOrigin::isIncomplete).isPresent()) {
      throw new Refused(
          UNDONE
              + " This dead letter lacks the value of its record. Give a value, or send the record that its headers name.");
    }
    kept("headers").ifPresent(stored -> headers.addAll(stored.headers()));
    wanted.list("headers").forEach(each -> headers.add(header(each)));
  }

  private Optional<KafkaRecord<byte[], byte[]>> kept(String part) {
    return source.filter(stored -> wanted.list("keep").contains(part));
  }

  private Header header(Object given) {
    JsonObject header = given instanceof JsonObject object ? object : new JsonObject();
    if (header.containsKey("source")) {
      List<Header> stored = source.map(KafkaRecord::headers).orElse(List.of());
      if (!(header.getValue("source") instanceof Integer index)
          || index < 0
          || index >= stored.size()) {
        throw new Refused(
            UNDONE + " The source has no header number " + header.getValue("source") + ".");
      }
      return new Header(
          header.getString("name", stored.get(index).name()), stored.get(index).value());
    }
    if (header.getString("name") == null) {
      throw new Refused(UNDONE + " A header needs a name.");
    }
    String value = header.getString("value");
    return new Header(
        header.getString("name"), value == null ? null : value.getBytes(StandardCharsets.UTF_8));
  }

  /** The key of the record with this number; null when it has none. */
  byte[] key(long number) {
    return key(number, new ArrayList<>(headers));
  }

  private byte[] key(long number, List<Header> sent) {
    return kept("key").isPresent() ? source.get().key() : bytes("key", "keyFormat", number, sent);
  }

  /**
   * @throws Refused when the key or the value isn't of its format
   */
  NewRecord numbered(long number) {
    List<Header> sent = new ArrayList<>(headers);
    byte[] value =
        kept("value").isPresent() ? source.get().value() : bytes("value", "format", number, sent);
    NewRecord record =
        Topic.of(wanted.text("topic"), Codec.bytes(), Codec.bytes())
            .record(key(number, sent), value)
            .headers(sent);
    OptionalLong partition = wanted.optionalWhole("partition");
    return partition.isPresent()
        ? record.partition(Math.toIntExact(partition.getAsLong()))
        : record;
  }

  private byte[] bytes(String part, String formatField, long number, List<Header> sent) {
    try {
      Optional<SchemaEncoder> schema = part.equals("key") ? keySchema : valueSchema;
      DataFormat format =
          schema.isPresent()
              ? DataFormat.JSON
              : Selection.format(wanted::optionalText, formatField);
      String text = wanted.optionalText(part).orElse(null);
      if (text == null) {
        return null;
      }
      if (wanted.truth("placeholders", source.isEmpty())) {
        text = text.replace(NUMBER, Long.toString(number));
      }
      if (schema.isPresent()) {
        return schema
            .get()
            .encodeAgain(
                text.getBytes(StandardCharsets.UTF_8), null, SchemaIdHeader.of(part), sent);
      }
      if (format == DataFormat.JSON) {
        checkJson(part, text);
        return text.getBytes(StandardCharsets.UTF_8);
      }
      return format.read(format == DataFormat.HEX ? text.replaceAll("\\s|^0x", "") : text);
    } catch (BadDataException wrong) {
      throw new Refused(UNDONE + " The " + part + " is " + wrong.getMessage() + ".");
    } catch (IllegalArgumentException unknown) {
      throw new Refused(UNDONE + " Its " + unknown.getMessage() + ".");
    }
  }

  /** The text is sent as it was written; parsing it would change its numbers. */
  private static void checkJson(String part, String text) {
    try (JsonParser parser = JSON.createParser(text)) {
      int depth = 0;
      int values = 0;
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        values += depth == 0 ? 1 : 0;
        depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
      }
      if (values != 1) {
        throw new Refused(UNDONE + " JSON is one value, not " + values + ".");
      }
    } catch (JsonProcessingException wrong) {
      JsonLocation at = wrong.getLocation();
      throw new Refused(
          UNDONE
              + " Its "
              + part
              + " is no JSON: line "
              + at.getLineNr()
              + ", column "
              + at.getColumnNr()
              + ". "
              + wrong.getOriginalMessage());
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
