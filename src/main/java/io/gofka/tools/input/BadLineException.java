package io.gofka.tools.input;

/** A line of the input can't be sent. The message says why; the lines after it are still read. */
public final class BadLineException extends Exception {
  private static final long serialVersionUID = 1L;

  public BadLineException(String message) {
    super(message);
  }

  /** For a record that the client refuses. */
  BadLineException(String message, Throwable cause) {
    super(message, cause);
  }
}
