package io.gofka.schema.language;

import io.gofka.schema.RegistryException;

/** The one place where the text of a schema is parsed. */
public final class Languages {
  private Languages() {}

  /**
   * Loads a library the first time, and may compute for a while: not for an event loop.
   *
   * @throws RegistryException INVALID_SCHEMA, with the place and the cause
   */
  public static ParsedSchema parse(SchemaSource source) {
    switch (source.type()) {
      case AVRO -> throw unsupported(source);

      case PROTOBUF -> throw unsupported(source);

      case JSON -> throw unsupported(source);
    }
    throw unsupported(source);
  }

  private static RegistryException unsupported(SchemaSource source) {
    return new RegistryException(
        RegistryException.INVALID_SCHEMA, source.type() + " is not supported");
  }
}
