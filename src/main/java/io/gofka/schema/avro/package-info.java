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
 *
 * <h2>Records as JSON</h2>
 *
 * <ul>
 *   <li>A union is its value, with the type's name only where it could be another branch's. The
 *       type's name is always accepted.
 *   <li>A record may leave out fields that have a default. An unknown field is refused.
 *   <li>Bytes and fixed are a string with one character up to U+00FF for each byte.
 *   <li>A decimal is a number with all its digits. A string is accepted, but not with the type's
 *       name. Nothing is rounded.
 *   <li>Dates, times and timestamps are ISO 8601 texts. The stored number, any offset, and a space
 *       for the {@code T} are accepted.
 * </ul>
 */
package io.gofka.schema.avro;
