package io.gofka.schema.language;

/** Whether a registry normalizes a given schema, and whether the client knows it. */
public enum Normalization {
  NONE,
  /** By the config of the subject or the registry. */
  CONFIGURED,
  /** By a parameter of the request. */
  REQUESTED
}
