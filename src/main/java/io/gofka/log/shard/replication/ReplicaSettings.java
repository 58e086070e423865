package io.gofka.log.shard.replication;

/**
 * Settings of the broker that replication needs.
 *
 * @param brokerEpoch of this process's registration: the metadata offset from which on images
 *     contain it; 0 for a single broker
 * @param lagTimeMaxMs replica.lag.time.max.ms
 * @param checkpointIntervalMs replica.high.watermark.checkpoint.interval.ms
 * @param followersServeReads whether replica.selector.class sends consumers to followers
 */
public record ReplicaSettings(
    long brokerEpoch, long lagTimeMaxMs, long checkpointIntervalMs, boolean followersServeReads) {
  /** For a broker without others. */
  public static final ReplicaSettings ALONE = new ReplicaSettings(0, 30_000, 5_000, false);
}
