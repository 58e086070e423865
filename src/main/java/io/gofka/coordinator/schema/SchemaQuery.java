package io.gofka.coordinator.schema;

import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import java.util.Set;

/** What schema validation asks the registry. The id of a softly deleted version still counts. */
public sealed interface SchemaQuery {
  /** The schema with an id, if it is a version of this subject. */
  record InSubject(SchemaId id, String subject) implements SchemaQuery {}

  /** The schema with an id, and all its subjects. */
  record Anywhere(SchemaId id) implements SchemaQuery {}

  /** The latest version of a subject. */
  record Latest(String subject) implements SchemaQuery {}

  /** The answer to a query, with the subjects that the query asks for. */
  record Match(int id, SchemaType type, Set<String> subjects) {}
}
