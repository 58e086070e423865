package io.gofka.log.replica;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.netty.buffer.ByteBuf;
import java.util.UUID;

/** A message from the leader of a partition to a follower, within one session. */
public sealed interface LeaderMessage extends ReplicaMessage {
  /**
   * Whole record batches that continue the follower's log at {@code fromOffset}. There may be gaps
   * before the first batch and between batches, where compaction has removed records.
   *
   * <p>The sender keeps its reference to {@code records} until its request is answered; a receiver
   * that needs the bytes longer has to retain them.
   *
   * @param fromOffset where the follower's log has to end for this push to continue it: the {@code
   *     endOffset} of the push before, or the {@code fetchOffset} that began the session
   * @param endOffset offset after the last batch; the receiver checks it against the batches
   * @param highWatermark of the leader
   * @param logStartOffset of the leader's log
   * @param records from reader index to writer index, not empty
   * @param areGapsGivenUp whether the leader's log lacks only records that an operator has given up
   */
  record Pushed(
      UUID topicId,
      int partition,
      int leaderEpoch,
      long session,
      long fromOffset,
      long endOffset,
      long highWatermark,
      long logStartOffset,
      ByteBuf records,
      boolean areGapsGivenUp)
      implements LeaderMessage {}

  /**
   * A new high watermark or log start offset, without records.
   *
   * @param highWatermark of the leader
   * @param logStartOffset of the leader's log
   */
  record Watermark(
      UUID topicId,
      int partition,
      int leaderEpoch,
      long session,
      long highWatermark,
      long logStartOffset)
      implements LeaderMessage {}

  /**
   * The follower's log has diverged: its end doesn't match the leader's log. The follower truncates
   * its log to the common part and begins another session. Source: KIP-595 (diverging epoch).
   *
   * @param end the leader's largest epoch not above the follower's last one, and the offset after
   *     its last record; or {@link #NOTHING_IN_COMMON}
   */
  record Diverged(UUID topicId, int partition, int leaderEpoch, long session, OffsetAndEpoch end)
      implements LeaderMessage {
    /** The follower has to delete its whole log, and copy the leader's again. */
    public static final OffsetAndEpoch NOTHING_IN_COMMON = new OffsetAndEpoch(0, -1);
  }

  /**
   * The leader doesn't accept the session, or has ended it.
   *
   * @param error FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER,
   *     UNKNOWN_TOPIC_ID, KAFKA_STORAGE_ERROR, FETCH_SESSION_ID_NOT_FOUND; OFFSET_OUT_OF_RANGE when
   *     the leader's log begins after the follower's end, or OFFSET_MOVED_TO_TIERED_STORAGE if the
   *     topic is tiered
   * @param logStartOffset of the leader's log, where the follower has to begin after these two;
   *     otherwise -1
   */
  record Refused(
      UUID topicId,
      int partition,
      int leaderEpoch,
      long session,
      ErrorCode error,
      long logStartOffset)
      implements LeaderMessage {
    public static ErrorCode outOfRange(boolean isTiered) {
      return isTiered ? ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE : ErrorCode.OFFSET_OUT_OF_RANGE;
    }
  }
}
