package io.gofka.coordinator.runtime;

/** A partition of a coordinator's topic has damaged records; reading them again doesn't help. */
final class UnreadableLogException extends RuntimeException {
  private static final long serialVersionUID = 1;

  UnreadableLogException(String message) {
    super(message);
  }
}
