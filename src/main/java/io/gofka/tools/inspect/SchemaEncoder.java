package io.gofka.tools.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.schema.Envelope;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.WireFormat;
import io.gofka.schema.language.JsonKind;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaLimits;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Turns JSON into a key or value in the registry's wire format.
 *
 * @param message of a Protobuf schema; empty for its first
 */
public record SchemaEncoder(SchemaCache.Registered schema, Optional<String> message) {
  private static final Pattern NUMBER_OR_BLANK =
      Pattern.compile("\\s*+(-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][+-]?\\d++)?)?\\s*+");

  /** Fails with a {@link RegistryException}. */
  public static Future<SchemaEncoder> of(
      SchemaCache schemas, String subject, int version, Optional<String> message) {
    return schemas
        .version(subject, version)
        .map(
            found -> {
              if (message.isPresent() && found.entry().type() != SchemaType.PROTOBUF) {
                throw new RegistryException(
                    RegistryException.INVALID_SCHEMA,
                    "Only a Protobuf schema has messages to choose from, and %s is %s."
                        .formatted(subject, found.entry().type()));
              }
              return new SchemaEncoder(found, message);
            });
  }

  /** With this Protobuf message, unless one is chosen. */
  public SchemaEncoder orAs(Optional<String> other) {
    return schema.entry().type() == SchemaType.PROTOBUF
        ? new SchemaEncoder(schema, message.or(() -> other))
        : this;
  }

  /** See {@link ParsedSchema#kindsAt}. */
  public Set<JsonKind> kindsAt(List<String> path) {
    try {
      return path.size() > SchemaLimits.MAX_DEPTH
          ? Set.of()
          : schema.entry().parsed().kindsAt(path, message);
    } catch (IllegalArgumentException unknownMessage) {
      return Set.of(); // Encoding names this mistake.
    }
  }

  /**
   * May compute for a while. A string needs no quotes, unless it could be a number of the schema.
   */
  public byte[] encode(byte[] json) throws BadDataException {
    try {
      return exactly(json);
    } catch (BadDataException misfit) {
      if (JsonText.looksLikeJson(json)
          || !DataFormat.isUtf8(json)
          || (NUMBER_OR_BLANK.matcher(new String(json, UTF_8)).matches()
              && schema.entry().parsed().allowsNumbers())) {
        throw misfit;
      }
      try {
        return exactly(JsonText.quoted(new String(json, UTF_8)).getBytes(UTF_8));
      } catch (BadDataException noStringEither) {
        throw misfit;
      }
    }
  }

  /**
   * Encodes a key or value of a record that was read. An id in a header stays in that header. A
   * value can have several encodings, so the payload stays as it was if it says the same as the
   * JSON.
   *
   * @param before the stored key or value, or null
   * @param headers of the record; the header with the id is replaced in this list
   */
  public byte[] encodeAgain(byte[] json, byte[] before, SchemaIdHeader place, List<Header> headers)
      throws BadDataException {
    byte[] header = place.valueIn(headers);
    byte[] encoded = Envelope.of(encode(json), null).orElseThrow().payload();
    byte[] payload =
        Envelope.of(before, header)
            .filter(stored -> saysTheSame(stored, encoded))
            .map(Envelope::payload)
            .orElse(encoded);
    if (header == null) {
      return WireFormat.write(schema.entry().id(), payload);
    }
    byte[] id = (WireFormat.id(header) == WireFormat.NO_ID ? guid() : number()).bytes();
    byte[] indexes = indexes(payload);
    byte[] value = ByteBuffer.allocate(id.length + indexes.length).put(id).put(indexes).array();
    headers.replaceAll(each -> place.matches(each) ? new Header(each.name(), value) : each);
    return Arrays.copyOfRange(payload, indexes.length, payload.length);
  }

  /** Without the schema id and Protobuf's indexes, as a program without a registry writes it. */
  public byte[] encodeWithoutId(byte[] json) throws BadDataException {
    byte[] payload = Envelope.of(encode(json), null).orElseThrow().payload();
    return Arrays.copyOfRange(payload, indexes(payload).length, payload.length);
  }

  private SchemaId number() {
    return new SchemaId.Id(schema.entry().id());
  }

  private SchemaId guid() {
    return new SchemaId.Guid(schema.guid());
  }

  private byte[] indexes(byte[] payload) {
    return Arrays.copyOf(payload, schema.entry().parsed().indexBytes(payload));
  }

  /**
   * Clients count Protobuf's messages in different ways, so other indexes stay only with their id.
   */
  private boolean saysTheSame(Envelope stored, byte[] encoded) {
    ParsedSchema parsed = schema.entry().parsed();
    byte[] payload = stored.payload();
    try {
      return Arrays.equals(payload, encoded)
          || (Arrays.equals(parsed.toJson(payload, 0), parsed.toJson(encoded, 0))
              && parsed.messageIn(payload, 0).equals(parsed.messageIn(encoded, 0))
              && (List.of(number(), guid()).contains(stored.id())
                  || Arrays.equals(indexes(payload), indexes(encoded))));
    } catch (IllegalArgumentException ofAnotherSchema) {
      return false;
    }
  }

  private byte[] exactly(byte[] json) throws BadDataException {
    try {
      return WireFormat.write(schema.entry().id(), schema.entry().parsed().fromJson(json, message));
    } catch (IllegalArgumentException misfit) {
      String why = String.valueOf(misfit.getMessage()).replaceFirst("\\.$", "");
      throw new BadDataException("not valid for " + SchemaText.label(schema.name()) + ": " + why);
    }
  }
}
