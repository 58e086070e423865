package io.gofka.coordinator.share.state;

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
        config.shareCoordinatorSnapshotUpdateRecordsPerSnapshot(),
        config.shareCoordinatorColdPartitionSnapshotIntervalMs(),
        config.shareCoordinatorStateTopicPruneIntervalMs());
  }
}
