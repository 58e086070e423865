package io.gofka.node.listener;

import io.gofka.platform.port.PortWait;
import java.util.Locale;
import java.util.Optional;

/** Explains why a port can't be opened. */
public final class BindFailure {
  private BindFailure() {}

  /** The reason as a sentence, for failures that the user can correct. */
  public static Optional<String> reason(Throwable cause) {
    String message = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
    if (cause instanceof PortWait.StillHeldException) {
      return Optional.of(cause.getMessage());
    }
    if (PortWait.isInUse(cause)) {
      return Optional.of("the port is in use by another process.");
    }
    if (message.contains("assign requested address")) { // "Can't" on macOS, "Cannot" elsewhere.
      return Optional.of("this machine has no such address.");
    }
    if (message.contains("permission denied")) {
      return Optional.of("this user is not allowed to listen on that port.");
    }
    return cause instanceof java.net.UnknownHostException
        ? Optional.of("the host name is unknown.")
        : Optional.empty();
  }
}
