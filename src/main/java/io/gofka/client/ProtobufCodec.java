package io.gofka.client;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.gofka.client.registry.ProtobufFormat;
import io.gofka.client.registry.RegistryCodec;

/**
 * Protobuf with a {@link SchemaRegistry}; needs {@code com.google.protobuf:protobuf-java} and
 * {@code com.squareup.wire:wire-schema-jvm}. Each file that a schema imports is a subject with the
 * file's name, apart from Google's own.
 */
public final class ProtobufCodec {
  private ProtobufCodec() {}

  /**
   * @param example any message of the type, such as {@code Order.getDefaultInstance()}
   */
  public static <T extends Message> SchemaCodec<T> of(SchemaRegistry registry, T example) {
    requireLibraries();
    return new RegistryCodec<>(registry, ProtobufFormat.of(example));
  }

  /** Each message is written with its own schema, and has the writer's when it is read. */
  public static SchemaCodec<DynamicMessage> dynamic(SchemaRegistry registry) {
    requireLibraries();
    return new RegistryCodec<>(registry, ProtobufFormat.dynamic());
  }

  private static void requireLibraries() {
    RegistryCodec.requireLibrary(
        "ProtobufCodec", "com.google.protobuf.Message", "com.google.protobuf:protobuf-java");
    RegistryCodec.requireLibrary(
        "ProtobufCodec", "com.squareup.wire.schema.Location", "com.squareup.wire:wire-schema-jvm");
  }
}
