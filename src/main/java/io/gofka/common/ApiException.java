package io.gofka.common;

import java.util.Objects;

/**
 * Refuses a request with an error code of the Kafka protocol. The message names the conflicting
 * values; the client gets it if the response has a field for it.
 *
 * <p>Has no stack trace, because it is a regular answer and not a bug.
 *
 * <p>Only the code and the message cross the bus or the network, so a subclass must be caught
 * before.
 */
public class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode errorCode;

  public ApiException(ErrorCode errorCode, String message) {
    super(message, null, false, false);
    this.errorCode = Objects.requireNonNull(errorCode, "errorCode");
  }

  public ErrorCode errorCode() {
    return errorCode;
  }
}
