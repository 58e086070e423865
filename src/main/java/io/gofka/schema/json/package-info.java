/**
 * JSON Schema, by networknt's validator. {@link io.gofka.schema.json.JsonSchema} parses and
 * validates. {@code Documents} compiles a schema with its references and opens nothing else, {@code
 * Rules} is one of its subschemas, and {@code JsonCompatibility} compares those. {@code Effort}
 * bounds the work of each call, that of a {@code BoundedPattern} included.
 */
package io.gofka.schema.json;
