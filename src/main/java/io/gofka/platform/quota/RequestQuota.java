package io.gofka.platform.quota;

/**
 * Adds up the cost of each client's requests, and slows down clients above their quota. Called on
 * every data loop, once for each answered request, so implementations are thread-safe and don't
 * block.
 */
public interface RequestQuota {
  /** No quotas. */
  RequestQuota UNLIMITED = (cost, nowMs) -> 0;

  /**
   * The time in ms for which the client's connection is muted. The client gets the response, which
   * contains this time, immediately; no further request is read before the time is over (KIP-219).
   *
   * @param nowMs monotonic
   */
  int muteMs(RequestCost cost, long nowMs);
}
