package io.gofka.coordinator.schema;

import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A language for tests. A schema is a list of fields; a reader needs all of its own in the writer's
 * schema, except those that end with a question mark. An exclamation mark is invalid.
 */
public record Words(List<String> fields) implements ParsedSchema {
  public static ParsedSchema parse(SchemaSource source) {
    if (source.text().contains("!")) {
      throw new RegistryException(RegistryException.INVALID_SCHEMA, "It has a \"!\".");
    }
    return new Words(List.of(source.text().strip().split(" +")));
  }

  public static Schema schema(String text, Reference... references) {
    return Schema.of(SchemaType.AVRO, text, List.of(references));
  }

  @Override
  public String canonical() {
    return String.join(" ", fields);
  }

  @Override
  public String normalized() {
    return String.join(" ", new TreeSet<>(fields));
  }

  @Override
  public List<String> whyItCantRead(ParsedSchema writer, Sides sides) {
    return fields.stream()
        .filter(field -> !field.endsWith("?") && !((Words) writer).fields.contains(field))
        .map(field -> sides.writer() + " lacks " + field)
        .toList();
  }

  @Override
  public Optional<String> name() {
    return Optional.empty();
  }

  @Override
  public byte[] toJson(byte[] bytes, int payloadOffset) {
    throw new UnsupportedOperationException();
  }

  @Override
  public byte[] fromJson(byte[] json, Optional<String> message) {
    throw new UnsupportedOperationException();
  }
}
