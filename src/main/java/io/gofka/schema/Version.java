package io.gofka.schema;

/**
 * One version of a subject.
 *
 * @param deleted softly: its id is still answered
 */
public record Version(String subject, int version, int id, Schema schema, boolean deleted) {
  /** In place of a version's number: the last one that is not deleted. */
  public static final int LATEST = -1;
}
