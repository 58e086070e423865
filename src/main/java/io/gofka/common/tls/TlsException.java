package io.gofka.common.tls;

/**
 * Settings, keys or certificates can't be used, for a reason that the user can correct. The message
 * has no full stop and contains no secret.
 */
public final class TlsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TlsException(String message) {
    super(message, null, false, false);
  }
}
