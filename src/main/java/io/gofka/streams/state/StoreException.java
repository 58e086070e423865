package io.gofka.streams.state;

/** The store can't be read or written. That is no fault of a record: the instance stops. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StoreException(String message, Throwable cause) {
    super(message, cause);
  }
}
