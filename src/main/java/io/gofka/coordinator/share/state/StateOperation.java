package io.gofka.coordinator.share.state;

import io.gofka.common.OffsetAndEpoch;
import java.util.List;
import java.util.Optional;

/**
 * What can be done with the state of one share partition. Each operation may be repeated, and may
 * arrive late.
 */
public sealed interface StateOperation {
  ShareKey key();

  /**
   * Creates the state, or replaces it with an empty one if the stored state epoch is lower. From
   * then on, writes with another state epoch are refused. With the stored state epoch it is taken
   * as a repetition and changes nothing, so each reset of the offsets needs a higher epoch. Error:
   * FENCED_STATE_EPOCH when the stored one is higher.
   *
   * @param startOffset {@link ShareState#NOT_SET} leaves it to the partition's leader
   * @param epochs of a log that has reached the start offset. If it loses its end, the start offset
   *     moves back with it. The router looks them up.
   */
  record Initialize(ShareKey key, int stateEpoch, long startOffset, LogEpochs epochs)
      implements StateOperation {
    public Initialize(ShareKey key, int stateEpoch, long startOffset) {
      this(key, stateEpoch, startOffset, LogEpochs.UNKNOWN);
    }
  }

  /**
   * Returns the whole state, for the partition's leader. The leader epoch is committed before the
   * answer, so no write of an earlier leader can follow it. Errors: GROUP_ID_NOT_FOUND when the
   * share partition is not initialized; FENCED_LEADER_EPOCH when a later leader has read it.
   *
   * @param epochEnd where an earlier leader epoch ends in the reader's log. If the state was last
   *     read with that epoch, what it says from that offset on is removed: it is about records that
   *     an unclean election has lost, and other records have their offsets now. If it has been read
   *     with a later epoch, the error is FENCED_STATE_EPOCH: ask again with the end of that
   * @param epochs of the reader's log. They serve the same purpose, and also when that log doesn't
   *     have the earlier epoch. Brokers before version 6 of the node protocol know only the end.
   */
  record Read(ShareKey key, int leaderEpoch, Optional<OffsetAndEpoch> epochEnd, LogEpochs epochs)
      implements StateOperation {
    public Read(ShareKey key, int leaderEpoch, Optional<OffsetAndEpoch> epochEnd) {
      this(key, leaderEpoch, epochEnd, LogEpochs.UNKNOWN);
    }

    public Read(ShareKey key, int leaderEpoch) {
      this(key, leaderEpoch, Optional.empty());
    }
  }

  /**
   * Merges changes into the state. The merge only moves forward: the start offset and each offset's
   * delivery count become the higher of the two values, and its state the later one in the order of
   * {@link DeliveryState}. The result is therefore the same in whichever order writes arrive, and
   * however often: a late write can't undo an acknowledgement or lower a delivery count. Several
   * writes of a share partition may be under way at once.
   *
   * <p>Errors: GROUP_ID_NOT_FOUND when the state has been deleted; FENCED_LEADER_EPOCH when a later
   * leader has read it; FENCED_STATE_EPOCH when it has been initialized again since this leader
   * read it. In all three cases the leader must drop what it has in memory. MESSAGE_TOO_LARGE when
   * the state would no longer fit into a record.
   *
   * @param stateEpoch as returned by the {@link Read}
   * @param leaderEpoch as given to the {@link Read}
   * @param startOffset {@link ShareState#NOT_SET} keeps the stored one
   * @param deliveryCompleteCount with {@link ShareState#NOT_SET} the coordinator counts the merged
   *     batches. Brokers should use that, because a late write can't make this count wrong.
   * @param batches only those that have changed; in any order, and they may overlap
   */
  record Write(
      ShareKey key,
      int stateEpoch,
      int leaderEpoch,
      long startOffset,
      int deliveryCompleteCount,
      List<StateBatch> batches)
      implements StateOperation {
    public Write {
      batches = List.copyOf(batches);
    }
  }

  /**
   * Removes the state. Succeeds also if there is none, or the topic no longer exists.
   *
   * @param stateEpoch state with a higher epoch stays, and the error is FENCED_STATE_EPOCH: a late
   *     deletion must not remove what was initialized after it. {@link ShareState#NOT_SET} deletes
   *     in any case.
   */
  record Delete(ShareKey key, int stateEpoch) implements StateOperation {}

  /**
   * Returns the state without its batches, or {@link ShareState#NONE} if the share partition is not
   * initialized. Changes nothing.
   */
  record ReadSummary(ShareKey key) implements StateOperation {}
}
