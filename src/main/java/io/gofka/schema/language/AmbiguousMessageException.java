package io.gofka.schema.language;

/**
 * A Protobuf payload can be several messages: it has no indexes, or they and its fields don't
 * decide.
 */
public final class AmbiguousMessageException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  public AmbiguousMessageException(String message) {
    super(message);
  }
}
