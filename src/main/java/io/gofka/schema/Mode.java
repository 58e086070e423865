package io.gofka.schema;

/** Which changes a registry or a subject accepts. */
public enum Mode {
  READWRITE,
  READONLY,
  /** For the whole registry: also subjects with a mode of their own accept none. */
  READONLY_OVERRIDE,
  /** Schemas come with their ids and versions, and are not checked for compatibility. */
  IMPORT
}
