package io.gofka.metadata.controller;

import java.util.Optional;
import java.util.UUID;

/**
 * Settings of a controller.
 *
 * @param incarnationId id of this process; a broker that registers with the same id runs in this
 *     process
 * @param sessionTimeoutMs time without heartbeats after which a broker is fenced ({@code
 *     kraft.timeout})
 * @param gracePeriodMs time after becoming active during which no broker is fenced for missing
 *     heartbeats ({@code kraft.grace_period})
 * @param snapshotBytes payload of entries after which a snapshot is taken ({@code
 *     metadata.log.max.record.bytes.between.snapshots})
 * @param snapshotIntervalMs time after which a snapshot is taken if there is anything new ({@code
 *     metadata.log.max.snapshot.interval.ms}); 0 for never
 * @param newClusterId id for a new cluster; empty for a random one
 */
public record ControllerSettings(
    Optional<UUID> incarnationId,
    long sessionTimeoutMs,
    long gracePeriodMs,
    long snapshotBytes,
    long snapshotIntervalMs,
    Optional<String> newClusterId) {
  public static final ControllerSettings DEFAULTS =
      new ControllerSettings(Optional.empty(), 5_000, 10_000, 20L * 1024 * 1024, 3_600_000);

  public ControllerSettings(
      Optional<UUID> incarnationId,
      long sessionTimeoutMs,
      long gracePeriodMs,
      long snapshotBytes,
      long snapshotIntervalMs) {
    this(
        incarnationId,
        sessionTimeoutMs,
        gracePeriodMs,
        snapshotBytes,
        snapshotIntervalMs,
        Optional.empty());
  }
}
