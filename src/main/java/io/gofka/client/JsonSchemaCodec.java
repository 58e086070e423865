package io.gofka.client;

import io.gofka.client.registry.JsonFormat;
import io.gofka.client.registry.RegistryCodec;

/**
 * JSON with a JSON Schema in a {@link SchemaRegistry}; needs {@code
 * com.networknt:json-schema-validator}. What is sent is validated. What is read has to fit the
 * class.
 */
public final class JsonSchemaCodec {
  private JsonSchemaCodec() {}

  /** By {@link Codec#json(Class)}. The record's name is the schema's title, or else the class's. */
  public static <T> SchemaCodec<T> of(SchemaRegistry registry, Class<T> type, String schema) {
    requireLibrary();
    return new RegistryCodec<>(registry, new JsonFormat<>(type, Codec.json(type), schema));
  }

  /** By {@link Codec#json(Class, Object)}. */
  public static <T> SchemaCodec<T> of(
      SchemaRegistry registry, Class<T> type, String schema, Object mapper) {
    requireLibrary();
    return new RegistryCodec<>(registry, new JsonFormat<>(type, Codec.json(type, mapper), schema));
  }

  private static void requireLibrary() {
    RegistryCodec.requireLibrary(
        "JsonSchemaCodec",
        "com.networknt.schema.SchemaRegistry",
        "com.networknt:json-schema-validator, version 2,");
  }
}
