package io.gofka.schema.language;

/**
 * A kind of JSON that a schema takes for a field. Text without types, such as CSV, is read by it.
 */
public enum JsonKind {
  NULL,
  BOOLEAN,
  NUMBER,
  STRING,
  /** A string without characters, which a date or an enum doesn't take. */
  EMPTY_STRING,
  OBJECT,
  ARRAY
}
