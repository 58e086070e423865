package io.gofka.schema;

/** What a new version of a subject must have in common with those before it. */
public enum Compatibility {
  NONE,
  /** It reads what the last one wrote. */
  BACKWARD,
  BACKWARD_TRANSITIVE,
  /** The last one reads what it writes. */
  FORWARD,
  FORWARD_TRANSITIVE,
  /** Both. */
  FULL,
  FULL_TRANSITIVE
}
