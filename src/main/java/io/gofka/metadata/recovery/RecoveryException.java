package io.gofka.metadata.recovery;

/** A step of a recovery is refused. The message gives the operator the cause and the remedy. */
public final class RecoveryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RecoveryException(String message) {
    super(message);
  }
}
