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
  FULL_TRANSITIVE;

  /** Whether a new version must read what earlier versions wrote. */
  public boolean isBackward() {
    return this != NONE && this != FORWARD && this != FORWARD_TRANSITIVE;
  }

  /** Whether earlier versions must read what a new version writes. */
  public boolean isForward() {
    return this != NONE && this != BACKWARD && this != BACKWARD_TRANSITIVE;
  }

  /** Whether all earlier versions count, and not only the latest. */
  public boolean isTransitive() {
    return this == BACKWARD_TRANSITIVE || this == FORWARD_TRANSITIVE || this == FULL_TRANSITIVE;
  }
}
