package io.gofka.schema;

/** The language of a schema, by its name in the REST API. */
public enum SchemaType {
  AVRO,
  PROTOBUF,
  JSON
}
