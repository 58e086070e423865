/**
 * Avro, by Apache Avro. {@link io.gofka.schema.avro.AvroSchema} parses, and {@code
 * AvroCompatibility} puts the results of Avro's check into plain words. {@code AvroToJson} and
 * {@code JsonToAvro} convert records without Avro's datum readers, which allocate what a record
 * claims and load classes that a schema names. {@code Logical} has the readable forms of logical
 * types, and {@code Unions} says where a value needs the name of its type.
 */
package io.gofka.schema.avro;
