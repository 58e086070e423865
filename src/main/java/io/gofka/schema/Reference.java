package io.gofka.schema;

/**
 * Another schema that a schema uses.
 *
 * @param name as the schema says it: the full name of an Avro type, an imported file, or a $ref
 */
public record Reference(String name, String subject, int version) {}
