package io.gofka.coordinator.share.state;

import java.util.List;

/**
 * The stored state of a share partition.
 *
 * @param leaderEpoch the highest with which the state was read; {@link #NOT_SET} before the first
 *     read
 * @param startOffset all offsets below it are done; {@link #NOT_SET} until the partition's leader
 *     has applied {@code share.auto.offset.reset} and written the result
 * @param deliveryCompleteCount how many offsets from the start offset on are acknowledged or
 *     archived (KIP-1226); {@link #NOT_SET} while the start offset is
 * @param batches sorted, without overlap, none below the start offset. An offset without a batch is
 *     available and has never been delivered.
 */
public record ShareState(
    int stateEpoch,
    int leaderEpoch,
    long startOffset,
    int deliveryCompleteCount,
    List<StateBatch> batches) {
  /** An epoch, offset or count that is not known or not given. */
  public static final int NOT_SET = -1;

  /** The summary of a share partition that is not initialized. */
  public static final ShareState NONE =
      new ShareState(NOT_SET, NOT_SET, NOT_SET, NOT_SET, List.of());

  public ShareState {
    batches = List.copyOf(batches);
  }

  ShareState withoutBatches() {
    return new ShareState(stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, List.of());
  }

  /** The first offset about which this state says nothing. */
  long endOffset() {
    return batches.isEmpty() ? startOffset : batches.get(batches.size() - 1).lastOffset() + 1;
  }

  /** This state without the offsets from {@code offset} on, for a new leader. */
  ShareState truncatedAt(long offset, int newLeaderEpoch) {
    List<StateBatch> kept =
        batches.stream()
            .filter(batch -> batch.firstOffset() < offset)
            .map(
                batch ->
                    new StateBatch(
                        batch.firstOffset(),
                        Math.min(batch.lastOffset(), offset - 1),
                        batch.deliveryState(),
                        batch.deliveryCount()))
            .toList();
    return new ShareState(
        stateEpoch,
        newLeaderEpoch,
        Math.min(startOffset, offset),
        StateBatches.numComplete(kept),
        kept);
  }
}
