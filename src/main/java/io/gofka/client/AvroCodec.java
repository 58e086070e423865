package io.gofka.client;

import io.gofka.client.registry.AvroFormat;
import io.gofka.client.registry.RegistryCodec;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;

/** Avro with a {@link SchemaRegistry}; needs {@code org.apache.avro:avro}. */
public final class AvroCodec {
  private AvroCodec() {}

  /**
   * Reads what any schema wrote that the one of the class can read.
   *
   * @param type a generated class, or String, Integer, Long, Float, Double or Boolean
   */
  public static <T> SchemaCodec<T> of(SchemaRegistry registry, Class<T> type) {
    RegistryCodec.requireLibrary("AvroCodec", "org.apache.avro.Schema", "org.apache.avro:avro");
    return new RegistryCodec<>(registry, AvroFormat.of(type));
  }

  /** Each record is written with its own schema, and has the writer's when it is read. */
  public static SchemaCodec<GenericRecord> generic(SchemaRegistry registry) {
    return new RegistryCodec<>(registry, AvroFormat.generic());
  }

  /** The same, but each record that is read has this schema, with its defaults. */
  public static SchemaCodec<GenericRecord> generic(SchemaRegistry registry, Schema reader) {
    return new RegistryCodec<>(registry, AvroFormat.generic(reader));
  }
}
