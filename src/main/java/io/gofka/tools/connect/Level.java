package io.gofka.tools.connect;

/** How well data flows, from the best to the worst. */
public enum Level {
  OK,
  /** Nothing is known to be wrong, but data doesn't flow on purpose, or not all is known. */
  INFO,
  WARN,
  BAD
}
