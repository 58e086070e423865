package io.gofka.platform.config;

import java.util.Set;

/** Settings that Kafka doesn't have; their names begin with {@code gofka.}. */
public final class GofkaKeys {
  /** A topic setting, and the broker setting for its default. */
  public static final String DURABILITY = "gofka.durability";

  /** A broker setting for consumer, share and streams groups. */
  public static final String REBALANCE_HEARTBEAT_INTERVAL =
      "gofka.group.rebalance.heartbeat.interval.ms";

  static final Set<String> ALL = Set.of(DURABILITY, REBALANCE_HEARTBEAT_INTERVAL);

  private GofkaKeys() {}
}
