package io.gofka.streams.state;

/**
 * An internal topic or an offset has something that this release can't read. It is never skipped.
 */
public final class UnknownFormatException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param what such as "a record of kind 9"
   */
  public UnknownFormatException(String what) {
    super(
        what
            + ", which this release of Gofka can't read. Another program has written it, or a later release: run that one, or reset the application");
  }
}
