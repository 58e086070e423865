package io.gofka.schema.language;

/** What a schema and a record may have, so that any input takes little time and memory. */
public final class SchemaLimits {
  /** Of one schema's text, so that its record fits into a topic with default settings. */
  public static final int MAX_BYTES = 900_000;

  /** Together with all that it refers to. */
  public static final int MAX_BYTES_WITH_REFERENCES = 4 << 20;

  /** Direct and indirect ones. */
  public static final int MAX_REFERENCES = 200;

  /** Of braces and brackets in a schema's text, and of the parts of a record. */
  public static final int MAX_DEPTH = 100;

  /** Of one record as JSON. */
  public static final int MAX_JSON_BYTES = 32 << 20;

  private SchemaLimits() {}
}
