package io.gofka.coordinator.share.state;

import java.util.List;

/** The records of {@code __share_group_state}. */
sealed interface ShareRecord {
  ShareKey key();

  /**
   * The whole state; all earlier records of the key are redundant.
   *
   * @param snapshotEpoch counts the snapshots of the key
   * @param createTimestampMs when the share partition was initialized
   * @param epochs of the log that the state is about
   */
  record Snapshot(
      ShareKey key,
      int snapshotEpoch,
      ShareState state,
      long createTimestampMs,
      long writeTimestampMs,
      LogEpochs epochs)
      implements ShareRecord {}

  /**
   * A change, to be merged into the latest snapshot and the updates after it.
   *
   * @param snapshotEpoch of that snapshot
   * @param startOffset {@link ShareState#NOT_SET} keeps the earlier one
   * @param batches sorted and without overlap
   */
  record Update(
      ShareKey key,
      int snapshotEpoch,
      int leaderEpoch,
      long startOffset,
      int deliveryCompleteCount,
      List<StateBatch> batches)
      implements ShareRecord {
    public Update {
      batches = List.copyOf(batches);
    }

    ShareState appliedTo(ShareState state) {
      long start = Math.max(state.startOffset(), startOffset);
      return new ShareState(
          state.stateEpoch(),
          Math.max(state.leaderEpoch(), leaderEpoch),
          start,
          deliveryCompleteCount,
          StateBatches.merge(state.batches(), batches, start));
    }
  }

  /** The state is deleted. */
  record Tombstone(ShareKey key) implements ShareRecord {}
}
