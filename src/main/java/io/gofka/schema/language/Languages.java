package io.gofka.schema.language;

import io.gofka.schema.RegistryException;
import io.gofka.schema.avro.AvroSchema;
import io.gofka.schema.json.JsonSchema;
import io.gofka.schema.protobuf.ProtobufSchema;

/** The one place where the text of a schema is parsed. */
public final class Languages {
  private Languages() {}

  /**
   * Loads a library the first time, and may compute for a while: not for an event loop.
   *
   * @throws RegistryException INVALID_SCHEMA, with the place and the cause
   */
  public static ParsedSchema parse(SchemaSource source) {
    try {
      SchemaLimits.check(source);
      return switch (source.type()) {
        case AVRO -> new AvroSchema(source);
        case PROTOBUF -> new ProtobufSchema(source);
        case JSON -> new JsonSchema(source);
      };
    } catch (IllegalArgumentException e) {
      throw invalid(source, e.getMessage());
    } catch (StackOverflowError e) {
      // The parsers also recurse along names, which the nesting of the text doesn't show.
      throw invalid(source, "Its types refer to each other in too long a chain.");
    }
  }

  private static RegistryException invalid(SchemaSource source, String why) {
    return new RegistryException(
        RegistryException.INVALID_SCHEMA, "Invalid " + source.type() + " schema: " + why);
  }
}
