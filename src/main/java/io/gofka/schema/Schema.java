package io.gofka.schema;

import java.util.List;
import java.util.Optional;

/**
 * All that an id stands for.
 *
 * @param metadata JSON that newer clients send; kept and returned, and without effect
 * @param ruleSet likewise
 */
public record Schema(
    SchemaType type,
    String text,
    List<Reference> references,
    Optional<String> metadata,
    Optional<String> ruleSet) {
  public Schema {
    references = List.copyOf(references);
  }

  public static Schema of(SchemaType type, String text, List<Reference> references) {
    return new Schema(type, text, references, Optional.empty(), Optional.empty());
  }
}
