package io.gofka.log.replica;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.replica.FollowerMessage.Follow;
import java.util.Optional;
import java.util.UUID;

/**
 * A leader's negative answers to followers: the follower's log has diverged, or the sender is no
 * follower of this leader. Source: KIP-101, KIP-279.
 */
final class FollowCheck {
  private final UUID topicId;
  private final int partition;
  private final int leaderEpoch;
  private final ReplicaLog log;

  /**
   * @param leaderEpoch in which this broker leads
   * @param log of the leader
   */
  FollowCheck(UUID topicId, int partition, int leaderEpoch, ReplicaLog log) {
    this.topicId = topicId;
    this.partition = partition;
    this.leaderEpoch = leaderEpoch;
    this.log = log;
  }

  /** Why the follower's log can't be continued as it is; empty when it can. */
  Optional<LeaderMessage> check(Follow follow) {
    if (follow.lastFetchedEpoch() > leaderEpoch) {
      // The follower has seen a later leader, and must not truncate that leader's records.
      return Optional.of(refused(follow, ErrorCode.UNKNOWN_LEADER_EPOCH));
    }
    long logStartOffset = log.logStartOffset();
    if (follow.fetchOffset() < logStartOffset) {
      return Optional.of(beginsAt(logStartOffset, follow));
    }
    if (follow.lastFetchedEpoch() < 0) { // The follower has no records that could differ.
      return follow.fetchOffset() > log.logEndOffset()
          ? Optional.of(beginsAt(logStartOffset, follow))
          : Optional.empty();
    }
    Optional<OffsetAndEpoch> end = log.epochEnd(follow.lastFetchedEpoch());
    if (end.isEmpty()) {
      // The log lacks even the leader epoch of this broker: it can't be compared.
      return Optional.of(refused(follow, ErrorCode.KAFKA_STORAGE_ERROR));
    }
    if (end.get().leaderEpoch() < follow.lastFetchedEpoch()
        || end.get().offset() < follow.fetchOffset()) {
      return Optional.of(
          new LeaderMessage.Diverged(topicId, partition, leaderEpoch, follow.session(), end.get()));
    }
    Optional<OffsetAndEpoch> earlier = earlierEpochAtFollowersEnd(follow);
    if (earlier.isPresent()) {
      return Optional.of(
          new LeaderMessage.Diverged(
              topicId, partition, leaderEpoch, follow.session(), earlier.get()));
    }
    if (endsLikeTheBucket(follow)) {
      return Optional.empty();
    }
    if (follow.lastFetchedEpoch() < log.firstEpoch()) {
      // The follower's log ends where this one begins. The records before that are deleted here, so
      // they can't be compared.
      return Optional.of(beginsAt(logStartOffset, follow));
    }
    return Optional.empty();
  }

  /**
   * The end of the earlier epochs, if the follower's last record has one of them here. No CRC
   * protects a batch's epoch, and a follower with too high an epoch would refuse the next records.
   * Where this log lacks records, an epoch may have begun earlier than this log shows.
   */
  private Optional<OffsetAndEpoch> earlierEpochAtFollowersEnd(Follow follow) {
    long gapsEnd = Math.max(log.expiredEndOffset(), log.replacingEndOffset());
    if (follow.fetchOffset() <= Math.max(log.logStartOffset(), gapsEnd)) {
      return Optional.empty();
    }
    return log.epochEnd(follow.lastFetchedEpoch() - 1)
        .filter(end -> end.offset() >= follow.fetchOffset());
  }

  /** This log continues the bucket, so such a follower goes on also while the bucket is down. */
  private boolean endsLikeTheBucket(Follow follow) {
    return log.pointer()
        .filter(bucket -> bucket.startOffset() < bucket.endOffset())
        .filter(bucket -> bucket.endOffset() == follow.fetchOffset())
        .filter(bucket -> bucket.lastEpoch() == follow.lastFetchedEpoch())
        .isPresent();
  }

  /**
   * Where the follower's log has to end at least, so that continuing it gives each key the value
   * that it has here: after the tombstones that this log lacks, and after the records because of
   * which the follower's log lacks others. What was copied from this leader needs only the
   * tombstones that have expired since.
   */
  long continuableFrom(Follow follow, FollowerProgress follower) {
    // A log that compaction has left without records is not new: it may lack some values.
    if (follow.fetchOffset() == follow.logStartOffset()) {
      return 0;
    }
    return follower.continuableFrom() != FollowerProgress.UNKNOWN
        ? follower.continuableFrom()
        : Math.max(log.expiredEndOffset(), follow.replacingEndOffset());
  }

  /** The follower has to delete its log. */
  LeaderMessage replicateAgain(Follow follow) {
    return new LeaderMessage.Diverged(
        topicId,
        partition,
        leaderEpoch,
        follow.session(),
        LeaderMessage.Diverged.NOTHING_IN_COMMON);
  }

  /** The sender has no session with this leader. */
  LeaderMessage refused(FollowerMessage message, ErrorCode error) {
    return refused(message, error, -1);
  }

  private LeaderMessage beginsAt(long logStartOffset, Follow follow) {
    return refused(
        follow, LeaderMessage.Refused.outOfRange(log.pointer().isPresent()), logStartOffset);
  }

  private LeaderMessage refused(FollowerMessage message, ErrorCode error, long logStartOffset) {
    return new LeaderMessage.Refused(
        topicId, partition, message.leaderEpoch(), message.session(), error, logStartOffset);
  }

  /** Why the sender of this message has no session here. */
  LeaderMessage rejection(FollowerMessage message) {
    ErrorCode error;
    if (message.leaderEpoch() == leaderEpoch) {
      // In this broker's image, the sender has no replica of the partition.
      error = ErrorCode.NOT_LEADER_OR_FOLLOWER;
    } else {
      error =
          message.leaderEpoch() < leaderEpoch
              ? ErrorCode.FENCED_LEADER_EPOCH
              : ErrorCode.UNKNOWN_LEADER_EPOCH;
    }
    return refused(message, error);
  }
}
