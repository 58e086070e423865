package io.gofka.broker.api;

/** Whether this broker can rely on its image for the partitions that it leads there. */
public enum Standing {
  /** The broker has a lease, or needs none. */
  LEASED,
  /** The lease has ended, so other brokers may have taken over. */
  IN_DOUBT,
  /** Other brokers are known to have taken over partitions. */
  REPLACED
}
