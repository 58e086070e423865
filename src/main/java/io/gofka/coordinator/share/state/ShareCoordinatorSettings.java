package io.gofka.coordinator.share.state;

import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_COLD_PARTITION_SNAPSHOT_INTERVAL_MS;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT;
import static io.gofka.platform.config.ModernGroupKeys.SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS;

import io.gofka.platform.config.BrokerConfig;

/**
 * The {@code share.coordinator.*} settings of the state machine; times in ms.
 *
 * @param updatesPerSnapshot {@code snapshot.update.records.per.snapshot}
 * @param coldSnapshotIntervalMs {@code cold.partition.snapshot.interval.ms}
 * @param pruneIntervalMs {@code state.topic.prune.interval.ms}
 */
record ShareCoordinatorSettings(
    int updatesPerSnapshot, int coldSnapshotIntervalMs, int pruneIntervalMs) {
  static ShareCoordinatorSettings of(BrokerConfig config) {
    return new ShareCoordinatorSettings(
        config.get(SHARE_COORDINATOR_SNAPSHOT_UPDATE_RECORDS_PER_SNAPSHOT),
        config.get(SHARE_COORDINATOR_COLD_PARTITION_SNAPSHOT_INTERVAL_MS),
        config.get(SHARE_COORDINATOR_STATE_TOPIC_PRUNE_INTERVAL_MS));
  }
}
