package io.gofka.client.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaType;
import io.gofka.schema.WireFormat;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Turns JSON into a key or value in the registry's wire format.
 *
 * @param message of a Protobuf schema; empty for its first
 */
public record SchemaEncoder(SchemaCache.Registered schema, Optional<String> message) {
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

  /** May compute for a while. A string needs no quotes. */
  public byte[] encode(byte[] json) throws BadDataException {
    try {
      return exactly(json);
    } catch (BadDataException misfit) {
      if (JsonText.looksLikeJson(json) || !DataFormat.isUtf8(json)) {
        throw misfit;
      }
      try {
        return exactly(JsonText.quoted(new String(json, UTF_8)).getBytes(UTF_8));
      } catch (BadDataException noStringEither) {
        throw misfit;
      }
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
