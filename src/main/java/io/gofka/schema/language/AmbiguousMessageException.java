package io.gofka.schema.language;

/** The indexes in a Protobuf payload can mean several messages, and its fields don't decide. */
public final class AmbiguousMessageException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  public AmbiguousMessageException(String message) {
    super(message);
  }
}
