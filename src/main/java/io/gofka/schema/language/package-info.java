/**
 * What the languages of schemas have in common. {@link io.gofka.schema.language.Languages} parses a
 * schema, and loads the library of its language when that is first needed. {@code JsonText} reads
 * and writes JSON within the {@code SchemaLimits}.
 */
package io.gofka.schema.language;
