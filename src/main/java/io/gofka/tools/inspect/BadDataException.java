package io.gofka.tools.inspect;

/** A text isn't of its {@link DataFormat}. The message continues "The value is ...". */
public final class BadDataException extends Exception {
  private static final long serialVersionUID = 1L;

  BadDataException(String message) {
    super(message);
  }
}
