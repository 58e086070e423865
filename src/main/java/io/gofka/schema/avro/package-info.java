/**
 * Avro, by Apache Avro. {@link io.gofka.schema.avro.AvroSchema} parses, and {@code
 * AvroCompatibility} puts the results of Avro's check into plain words. {@code AvroToJson} and
 * {@code JsonToAvro} convert records without Avro's datum readers, which allocate what a record
 * claims and load classes that a schema names. {@code Logical} has the readable forms of logical
 * types, and {@code Unions} says where a value needs the name of its type.
 *
 * <p>Names may have hyphens, and namespaces any character. An invalid default or name is refused,
 * unless the latest version or a referenced schema has it too, the schema is stored already, or the
 * mode is {@code IMPORT}. In a compatibility check, an invalid default counts as missing.
 */
package io.gofka.schema.avro;
