package io.gofka.schema.language;

import io.gofka.schema.SchemaType;
import java.util.List;

/**
 * The text of a schema, and of all that it refers to, directly or not.
 *
 * @param referenced each once, and behind those that it refers to itself
 */
public record SchemaSource(SchemaType type, String text, List<Named> referenced) {
  /**
   * @param name as in {@link io.gofka.schema.Reference}
   */
  public record Named(String name, String text) {}

  public SchemaSource {
    referenced = List.copyOf(referenced);
  }
}
