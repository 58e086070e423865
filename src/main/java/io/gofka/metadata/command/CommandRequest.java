package io.gofka.metadata.command;

import io.gofka.common.Principal;
import io.gofka.platform.bus.WaitingRequest;

/**
 * A request to the active controller, with its principal and timeout.
 *
 * <p>{@code asked} must not be changed afterwards, since it is passed by reference within the node.
 *
 * @param timeoutMs time after which it fails with REQUEST_TIMED_OUT; the command may still be
 *     executed
 */
public record CommandRequest<Q, R>(
    Command<Q, R> command, Q asked, Principal principal, int timeoutMs) implements WaitingRequest {
  /** A copy with another timeout. */
  public CommandRequest<Q, R> within(int timeoutMs) {
    return new CommandRequest<>(command, asked, principal, timeoutMs);
  }

  @Override
  public int maxWaitMs() {
    return timeoutMs;
  }
}
