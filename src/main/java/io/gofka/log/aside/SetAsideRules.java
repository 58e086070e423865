package io.gofka.log.aside;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.partition.LogConfig;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import java.util.Optional;

/**
 * Decides whether records that a replica gives up may be the last copy of committed records. An
 * empty reason means that they may be deleted.
 *
 * <p>A high watermark proves records committed, but never uncommitted, because it lags. Metadata
 * from before release 0.4.0 doesn't mark unclean elections. So a replica outside the ISR keeps even
 * unsuspected records for a while.
 */
public final class SetAsideRules {
  private SetAsideRules() {}

  public static Optional<PartitionImage> stateOf(ClusterImage image, TopicIdPartition id) {
    return image
        .topic(id.topicId())
        .filter(topic -> id.partition() >= 0 && id.partition() < topic.partitions().size())
        .map(topic -> topic.partitions().get(id.partition()));
  }

  /** Whether an unclean election or a disaster recovery came after this leader epoch. */
  public static boolean mayHaveLostSince(PartitionImage state, int leaderEpoch) {
    return state.uncleanLeaderEpoch() > leaderEpoch
        || (long) state.leaderEpoch() - leaderEpoch >= PartitionImage.RECOVERY_EPOCH_GAP;
  }

  /**
   * For the end of a log that the leader doesn't have.
   *
   * @param firstEpoch leader epoch of the record at {@code offset}
   */
  public static Optional<SetAsideReason> forTail(
      PartitionImage state, int brokerId, long offset, int firstEpoch, long highWatermark) {
    if (offset < highWatermark) {
      return Optional.of(SetAsideReason.COMMITTED);
    }
    if (mayHaveLostSince(state, firstEpoch)) {
      return Optional.of(SetAsideReason.UNCLEAN_ELECTION);
    }
    return state.isr().contains(brokerId) ? Optional.empty() : Optional.of(SetAsideReason.DIVERGED);
  }

  /**
   * For a log that can't be compared with the leader's log. A log with a record from after an
   * election has been compared since that election.
   *
   * @param lastEpoch leader epoch of its last record
   */
  public static Optional<SetAsideReason> forUncompared(
      PartitionImage state, int lastEpoch, long endOffset) {
    return keepIf(
        mayHaveLostSince(state, lastEpoch) && endOffset > state.safeEndOffsetOfLog(lastEpoch));
  }

  /** The same for records that are not in an open log. The epoch of the last record is unknown. */
  public static Optional<SetAsideReason> forFolder(PartitionImage state, SetAsideNote note) {
    // Damage may hide the end of a log. So may a lost note, whose reason is then unknown.
    boolean hasKnownEnd =
        note.reason() == SetAsideReason.DIVERGED || note.reason() == SetAsideReason.COPIED_AGAIN;
    long endOffset = hasKnownEnd ? note.endOffset() : Long.MAX_VALUE;
    int epoch = note.leaderEpoch();
    return keepIf(mayHaveLostSince(state, epoch) && endOffset > state.safeEndOffsetSince(epoch));
  }

  private static Optional<SetAsideReason> keepIf(boolean mayBeLost) {
    return mayBeLost ? Optional.of(SetAsideReason.UNCLEAN_ELECTION) : Optional.empty();
  }

  /** Whether the leader after a change has all committed records of the leader before it. */
  public static boolean keepsCommitted(PartitionImage before, PartitionImage after) {
    return isServed(after) && !mayHaveLostSince(after, before.leaderEpoch());
  }

  /**
   * Whether a reassignment leaves one replica that it hasn't copied. A copy verifies all records,
   * but this replica may have damage that only its next scrub finds.
   */
  public static boolean leavesOneUnverified(PartitionImage before, PartitionImage after) {
    return after.replicas().size() == 1
        && before.replicas().containsAll(after.replicas())
        && !before.addingReplicas().containsAll(after.replicas());
  }

  /**
   * For a folder without a replica, unless its topic is known to be deleted. A reassignment in the
   * broker's absence can't be told from metadata that was rolled back.
   */
  public static SetAsideReason forUnassigned(ClusterImage image, TopicIdPartition id) {
    if (id.topicId().equals(Uuids.ZERO)) {
      return SetAsideReason.NO_TOPIC_ID;
    }
    return stateOf(image, id).isPresent()
        ? SetAsideReason.REASSIGNED
        : SetAsideReason.UNKNOWN_TOPIC;
  }

  /**
   * Whether the topic's time retention has given up all records up to this timestamp. For a tiered
   * topic, the total retention counts.
   */
  public static boolean isPastRetention(LogConfig config, long newestMs, long timestampMs) {
    return config.delete()
        && config.retentionMs() >= 0
        && newestMs < timestampMs - config.retentionMs();
  }

  /** Whether enough replicas are in sync that an expiring copy may go for lack of room. */
  public static boolean hasEnoughCopies(PartitionImage state, int minInsyncReplicas) {
    return isServed(state)
        && state.isr().size() >= Math.min(minInsyncReplicas, state.replicas().size());
  }

  /** Whether this replica may begin an empty log: no election counts on its records. */
  public static boolean mayCopyAgain(PartitionImage state, int brokerId) {
    return isServed(state)
        && !state.isr().contains(brokerId)
        && !state.elr().contains(brokerId)
        && !state.lastKnownElr().contains(brokerId);
  }

  private static boolean isServed(PartitionImage state) {
    return state.hasLeader() && state.leaderRecoveryState() == LeaderRecoveryState.RECOVERED;
  }
}
