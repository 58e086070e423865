package io.gofka.log.shard.work;

import static io.gofka.platform.config.BrokerClusterKeys.FOLLOWER_REPLICATION_THROTTLED_RATE;
import static io.gofka.platform.config.BrokerClusterKeys.LEADER_REPLICATION_THROTTLED_RATE;
import static io.gofka.platform.config.BrokerClusterKeys.REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND;

import io.gofka.log.compact.Throttle;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import java.util.EnumMap;
import java.util.concurrent.TimeUnit;

/**
 * The broker's quotas for replication, directory moves and uploads, shared by all of its shards.
 * For throttled replicas that are not in sync, {@code leader.replication.throttled.rate} limits
 * what the broker pushes, and {@code follower.replication.throttled.rate} what it receives; the
 * topics' settings list these replicas (KIP-73). {@code
 * replica.alter.log.dirs.io.max.bytes.per.second} limits moves between log directories (KIP-113),
 * and {@code remote.log.manager.copy.max.bytes.per.second} uploads.
 */
public final class TransferThrottles {
  /** The kind of transfer that a quota limits. */
  public enum Side {
    LEADING,
    FOLLOWING,
    MOVING,
    UPLOADING
  }

  /** Transferred at once even at the lowest rate. */
  static final int MIN_PIECE_BYTES = 64 << 10;

  private final EnumMap<Side, Throttle> throttles = new EnumMap<>(Side.class);

  /**
   * @param config of the broker, before any dynamic settings
   * @param nowMs monotonic
   */
  public TransferThrottles(BrokerConfig config, long nowMs) {
    long nowNanos = TimeUnit.MILLISECONDS.toNanos(nowMs);
    for (Side side : Side.values()) {
      throttles.put(side, new Throttle(rate(side, config), nowNanos));
    }
  }

  /** Changes the rates, also for transfers that are waiting already. */
  public void use(BrokerConfig config, long nowMs) {
    long nowNanos = TimeUnit.MILLISECONDS.toNanos(nowMs);
    throttles.forEach((side, throttle) -> throttle.bytesPerSecond(rate(side, config), nowNanos));
  }

  private static double rate(Side side, BrokerConfig config) {
    return switch (side) {
      case LEADING -> config.get(LEADER_REPLICATION_THROTTLED_RATE);
      case FOLLOWING -> config.get(FOLLOWER_REPLICATION_THROTTLED_RATE);
      case MOVING -> config.get(REPLICA_ALTER_LOG_DIRS_IO_MAX_BYTES_PER_SECOND);
      case UPLOADING ->
          RemoteConfig.of(config).map(RemoteConfig::copyMaxBytesPerSecond).orElse(Long.MAX_VALUE);
    };
  }

  /**
   * How many of these bytes to transfer at once: so many that they take about a second, so that a
   * new rate takes effect soon.
   */
  public int piece(Side side, int bytes) {
    double perSecond = throttles.get(side).bytesPerSecond();
    return (int) Math.min(bytes, Math.max(perSecond, MIN_PIECE_BYTES));
  }

  /**
   * Counts transferred bytes against the quota.
   *
   * @param nowMs monotonic
   * @return their position in the queue of all transferred bytes, for {@link #waitMs}
   */
  public long reserve(Side side, long bytes, long nowMs) {
    return throttles.get(side).reserve(bytes, TimeUnit.MILLISECONDS.toNanos(nowMs));
  }

  /** How many ms to wait at the current rate before transferring more; 0 for not at all. */
  public long waitMs(Side side, long place, long nowMs) {
    long waitNanos = throttles.get(side).waitNanos(place, TimeUnit.MILLISECONDS.toNanos(nowMs));
    return TimeUnit.NANOSECONDS.toMillis(waitNanos + TimeUnit.MILLISECONDS.toNanos(1) - 1);
  }
}
