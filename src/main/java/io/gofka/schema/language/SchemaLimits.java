package io.gofka.schema.language;

import static java.nio.charset.StandardCharsets.UTF_8;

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

  /**
   * Of a record in Avro or JSON that is only shown. Protobuf's libraries end at {@link #MAX_DEPTH}.
   */
  public static final int MAX_SHOWN_DEPTH = 500;

  /** Of one record as JSON. */
  public static final int MAX_JSON_BYTES = 32 << 20;

  /** Why two schemas are incompatible; further ones are left out. */
  public static final int MAX_REASONS = 50;

  private SchemaLimits() {}

  /**
   * @throws IllegalArgumentException that names the limit
   */
  static void check(SchemaSource source) {
    atMost(source.referenced().size(), MAX_REFERENCES, "It", "references, with indirect ones");
    long bytes = check("It", source.text());
    for (SchemaSource.Named other : source.referenced()) {
      bytes += check("The reference " + other.name(), other.text());
      atMost(bytes, MAX_BYTES_WITH_REFERENCES, "It", "bytes or more with its references");
    }
  }

  /**
   * @return the bytes of one text
   */
  public static int check(String name, String text) {
    int bytes = text.getBytes(UTF_8).length;
    atMost(bytes, MAX_BYTES, name, "bytes");
    atMost(depth(text), MAX_DEPTH, name, "levels of nesting");
    return bytes;
  }

  private static void atMost(long count, int limit, String name, String what) {
    if (count > limit) {
      throw new IllegalArgumentException(
          name + " has " + count + " " + what + "; the limit is " + limit + ".");
    }
  }

  /** Of JSON or a .proto file, outside of strings and comments. */
  private static int depth(String text) {
    int depth = 0;
    int deepest = 0;
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '"' || c == '\'') {
        for (at++; at < text.length() && text.charAt(at) != c; at++) {
          at += text.charAt(at) == '\\' ? 1 : 0;
        }
      } else if (text.startsWith("//", at) || text.startsWith("/*", at)) {
        String end = text.charAt(at + 1) == '/' ? "\n" : "*/";
        int found = text.indexOf(end, at + 2);
        at = found < 0 ? text.length() : found + end.length() - 1;
      } else if (c == '{' || c == '[' || c == '<') {
        deepest = Math.max(deepest, ++depth);
      } else if (c == '}' || c == ']' || c == '>') {
        depth = Math.max(0, depth - 1);
      }
    }
    return deepest;
  }
}
