package io.gofka.log.replica;

import java.util.UUID;

/** A message from a follower to the leader of a partition. */
public sealed interface FollowerMessage extends ReplicaMessage {
  /**
   * Begins a session: the follower's log ends at {@code fetchOffset}, and the leader is to push
   * records from there.
   *
   * <p>{@link LeaderMessage.Pushed} or {@link LeaderMessage.Watermark} as answer means that the
   * follower's log is a prefix of the leader's; otherwise the answer is {@link
   * LeaderMessage.Diverged} or {@link LeaderMessage.Refused}.
   *
   * @param fetchOffset the follower's log has everything below it, as durable as the topic requires
   * @param lastFetchedEpoch leader epoch of the follower's last record, -1 when it has none
   * @param logStartOffset of the follower's log
   * @param replacingEndOffset of the follower's log, see {@link ReplicaLog#replacingEndOffset}
   */
  record Follow(
      UUID topicId,
      int partition,
      int leaderEpoch,
      long session,
      long fetchOffset,
      int lastFetchedEpoch,
      long logStartOffset,
      long replacingEndOffset)
      implements FollowerMessage {}

  /**
   * The follower has everything below {@code endOffset}, as durable as the topic requires.
   *
   * @param logStartOffset of the follower's log
   */
  record Acked(
      UUID topicId,
      int partition,
      int leaderEpoch,
      long session,
      long endOffset,
      long logStartOffset)
      implements FollowerMessage {}

  /** Ends a session: the leader pushes nothing more. */
  record Unfollow(UUID topicId, int partition, int leaderEpoch, long session)
      implements FollowerMessage {}
}
