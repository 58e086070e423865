package io.gofka.schema.language;

/**
 * A kind of JSON that a schema takes for a field. Text without types, such as CSV, is read by it.
 */
public enum JsonKind {
  NULL,
  BOOLEAN,
  NUMBER,
  /** A number that need not be whole. */
  FRACTION,
  STRING,
  /** A string without characters, which a date or an enum doesn't take. */
  EMPTY_STRING,
  /** A string with a date, or with a date and a local time. */
  DATE,
  /** A string with a date, a time and a zone. */
  INSTANT,
  OBJECT,
  ARRAY
}
