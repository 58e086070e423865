/**
 * JSON Schema, by networknt's validator. {@link io.gofka.schema.json.JsonSchema} parses and
 * validates. {@code Documents} compiles a schema with its references and opens nothing else, {@code
 * Rules} is one of its subschemas, and {@code JsonCompatibility} compares those. {@code Effort}
 * bounds the work of each call, that of a {@code BoundedPattern} included.
 *
 * <h2>References and validation</h2>
 *
 * <p>Drafts 4, 6, 7, 2019-09 and 2020-12 are understood. Without a known {@code $schema}, a schema
 * is of draft 7, and a reference is of the draft of the schema that uses it. A {@code $ref} finds a
 * reference by its name or its {@code $id}, and never opens a file or a URL. References in
 * different folders, such as {@code a/part.json} and {@code b/part.json}, can each have their own
 * {@code types.json}. A new schema is refused if one name in one folder stands for two schemas.
 * Records are validated when Gofka writes them, but not their {@code format} or {@code content…}
 * keywords. Patterns may have lookaheads. A pattern that backtracks too long fails that record.
 *
 * <h2>Compatibility</h2>
 *
 * <p>The reader's schema must allow every value that the writer's allows. For each keyword, a
 * reader may:
 *
 * <ul>
 *   <li>{@code type}, {@code enum}, {@code const}: add types and values, turn {@code integer} into
 *       {@code number}, or drop the keyword.
 *   <li>bounds of numbers, lengths and counts: widen or drop them.
 *   <li>{@code multipleOf}; {@code pattern}, {@code uniqueItems}: use a divisor, or drop it; keep
 *       or drop them.
 *   <li>{@code properties}, where the writer has {@code "additionalProperties": false}: add
 *       properties; remove a property only if the reader allows it as an additional property.
 *   <li>{@code properties}, where the writer is open: remove some, but add none with a type: the
 *       writer may have put anything there.
 *   <li>{@code required}: drop names, and add a name whose property has a {@code default}.
 *   <li>{@code additionalProperties}, {@code patternProperties}, {@code propertyNames}, {@code
 *       items}, {@code prefixItems}, {@code additionalItems}, {@code contains}, {@code
 *       unevaluated…}: widen or drop them.
 *   <li>{@code dependencies}, {@code dependentRequired}, {@code dependentSchemas}, {@code allOf}:
 *       ask for less.
 *   <li>{@code anyOf}, {@code oneOf}: add and widen alternatives; each alternative of the writer
 *       must fit an alternative of the reader, and overlaps are ignored.
 *   <li>{@code not}; {@code then}, {@code else}: narrow it; widen them under the same {@code if}.
 *   <li>{@code $ref}, {@code definitions}, {@code $defs}: move, rename or inline them: their
 *       targets are compared.
 *   <li>{@code title}, {@code description}, {@code default}, {@code format}, unknown keywords:
 *       change them.
 * </ul>
 *
 * <p>The check doesn't follow {@code $dynamicRef} or {@code $recursiveRef}: where it meets either
 * in the reader's schema, it reports the change as incompatible.
 *
 * <p>Confluent's registry is more lenient in two ways. It ignores names in {@code required} that
 * aren't in {@code properties}, and it ignores changes of {@code patternProperties} and {@code
 * propertyNames}. It is stricter about two changes that affect no value: of {@code additionalItems}
 * without a list in {@code items}, and of a dependent schema that no object fits.
 */
package io.gofka.schema.json;
