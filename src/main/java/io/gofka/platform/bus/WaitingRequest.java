package io.gofka.platform.bus;

/**
 * A request that says how long its answer may take. Its handler answers within that time; the bus
 * reports a time-out only minutes later.
 */
public interface WaitingRequest {
  int maxWaitMs();
}
