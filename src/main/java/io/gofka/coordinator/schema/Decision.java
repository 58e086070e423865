package io.gofka.coordinator.schema;

import java.util.List;

/** The answer to a call, and the records that must be committed before it is given. */
record Decision<T>(T answer, List<SchemaRecord> records) {
  static <T> Decision<T> unchanged(T answer) {
    return new Decision<>(answer, List.of());
  }
}
