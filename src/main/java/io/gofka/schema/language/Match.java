package io.gofka.schema.language;

/** How well a stored schema stands for a given schema, from best to worst. */
public enum Match {
  SAME,
  /** Spelled in another way, which no record can show. */
  EQUIVALENT,
  /**
   * Release 0.2.0 has folded the maps of this Protobuf file, and its producers depend on finding
   * it.
   */
  LEGACY,
  /** The indexes of nested Protobuf messages may differ, but clients depend on finding it. */
  TOLERATED,
  /** The same Protobuf file, but readers would take a nested message for another message. */
  OTHER_INDEXES,
  NONE;

  public boolean isFound() {
    return compareTo(TOLERATED) <= 0;
  }
}
