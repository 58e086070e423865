package io.gofka.protocol.record;

import java.io.IOException;

/**
 * Compressed records inflate to more bytes than the reader allows. Expected in operation, so it has
 * no stack trace.
 */
final class InflateLimitException extends IOException {
  private static final long serialVersionUID = 1L;

  InflateLimitException(long maxBytes) {
    super("compressed records inflate to more than " + maxBytes + " bytes");
  }

  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
