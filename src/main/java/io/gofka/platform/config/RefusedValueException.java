package io.gofka.platform.config;

/**
 * A value that is refused for a more exact reason than the rule of its setting gives. The message
 * continues the words "it must be", and contains no password.
 */
public final class RefusedValueException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  RefusedValueException(String allowed) {
    super(allowed);
  }
}
