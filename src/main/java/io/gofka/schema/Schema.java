package io.gofka.schema;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * All that an id stands for.
 *
 * @param metadata a JSON object with tags and properties
 * @param ruleSet a JSON object with rules, which clients run
 * @param storedGuid the GUID in another registry's record, which may differ from the computed GUID
 */
public record Schema(
    SchemaType type,
    String text,
    List<Reference> references,
    Optional<String> metadata,
    Optional<String> ruleSet,
    Optional<UUID> storedGuid) {
  public Schema {
    references = List.copyOf(references);
  }

  public Schema(
      SchemaType type,
      String text,
      List<Reference> references,
      Optional<String> metadata,
      Optional<String> ruleSet) {
    this(type, text, references, metadata, ruleSet, Optional.empty());
  }

  public static Schema of(SchemaType type, String text, List<Reference> references) {
    return new Schema(type, text, references, Optional.empty(), Optional.empty());
  }

  /** Names the schema by its content, as record headers do. It hashes the text at each call. */
  public UUID guid() {
    return storedGuid.orElseGet(() -> Guids.compute(this));
  }

  public Schema withGuid(UUID guid) {
    return guid.equals(guid())
        ? this
        : new Schema(type, text, references, metadata, ruleSet, Optional.of(guid));
  }

  public Schema withText(String other) {
    return new Schema(type, other, references, metadata, ruleSet);
  }

  public Schema withContract(Optional<String> otherMetadata, Optional<String> otherRuleSet) {
    return new Schema(type, text, references, otherMetadata, otherRuleSet);
  }

  /** For comparisons of the content. */
  public Schema withoutStoredGuid() {
    return withText(text);
  }
}
