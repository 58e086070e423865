package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.replica.ReplicaEntry.Kind;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FollowerMessage.Acked;
import io.gofka.log.replica.FollowerMessage.Follow;
import io.gofka.log.replica.FollowerMessage.Unfollow;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Diverged;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.replica.LeaderMessage.Refused;
import io.gofka.log.replica.LeaderMessage.Watermark;
import io.gofka.log.replica.ReplicaMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Converts messages between leaders and followers to and from {@link ReplicaEntry}s. Received
 * offsets are checked.
 */
final class ReplicaForms {
  /** In a push's field {@code epoch}. */
  private static final int GAPS_ARE_GIVEN_UP = 1;

  private ReplicaForms() {}

  static ReplicaEntry entry(FollowerMessage message) {
    return switch (message) {
      case Acked acked -> entry(Kind.ACKED, message, acked.endOffset(), 0, acked.logStartOffset());
      case Follow follow ->
          entry(
              Kind.FOLLOW,
              message,
              follow.fetchOffset(),
              follow.lastFetchedEpoch(),
              follow.logStartOffset(),
              ErrorCode.NONE,
              0,
              follow.replacingEndOffset(),
              Unpooled.EMPTY_BUFFER);
      case Unfollow _ -> entry(Kind.UNFOLLOW, message, 0, 0, 0);
    };
  }

  static ReplicaEntry entry(LeaderMessage message) {
    return switch (message) {
      case Pushed pushed ->
          entry(
              Kind.PUSHED,
              message,
              pushed.highWatermark(),
              pushed.areGapsGivenUp() ? GAPS_ARE_GIVEN_UP : 0,
              pushed.logStartOffset(),
              ErrorCode.NONE,
              pushed.fromOffset(),
              pushed.endOffset(),
              pushed.records());
      case Watermark watermark ->
          entry(Kind.WATERMARK, message, watermark.highWatermark(), 0, watermark.logStartOffset());
      case Diverged diverged ->
          entry(Kind.DIVERGED, message, diverged.end().offset(), diverged.end().leaderEpoch(), 0);
      case Refused refused ->
          entry(
              Kind.REFUSED,
              message,
              0,
              0,
              refused.logStartOffset(),
              refused.error(),
              0,
              0,
              Unpooled.EMPTY_BUFFER);
    };
  }

  private static ReplicaEntry entry(
      Kind kind, ReplicaMessage message, long offset, int epoch, long logStartOffset) {
    return entry(
        kind, message, offset, epoch, logStartOffset, ErrorCode.NONE, 0, 0, Unpooled.EMPTY_BUFFER);
  }

  private static ReplicaEntry entry(
      Kind kind,
      ReplicaMessage message,
      long offset,
      int epoch,
      long logStartOffset,
      ErrorCode error,
      long fromOffset,
      long endOffset,
      ByteBuf records) {
    return new ReplicaEntry(
        kind,
        message.topicId(),
        message.partition(),
        message.leaderEpoch(),
        message.session(),
        offset,
        epoch,
        logStartOffset,
        error.code(),
        fromOffset,
        endOffset,
        records);
  }

  /**
   * @throws IllegalArgumentException when a follower can't send this
   */
  static FollowerMessage followerMessage(ReplicaEntry entry) {
    require(entry, entry.leaderEpoch() >= 0 && entry.offset() >= 0 && entry.logStartOffset() >= 0);
    return switch (entry.kind()) {
      case FOLLOW -> {
        require(entry, entry.epoch() >= -1 && entry.endOffset() >= 0);
        yield new Follow(
            entry.topicId(),
            entry.partition(),
            entry.leaderEpoch(),
            entry.session(),
            entry.offset(),
            entry.epoch(),
            entry.logStartOffset(),
            entry.endOffset());
      }
      case ACKED ->
          new Acked(
              entry.topicId(),
              entry.partition(),
              entry.leaderEpoch(),
              entry.session(),
              entry.offset(),
              entry.logStartOffset());
      case UNFOLLOW ->
          new Unfollow(entry.topicId(), entry.partition(), entry.leaderEpoch(), entry.session());
      default -> throw new IllegalArgumentException("a follower can't send " + entry);
    };
  }

  /**
   * @return a message that shares the records with the entry
   * @throws IllegalArgumentException when a leader can't send this
   */
  static LeaderMessage leaderMessage(ReplicaEntry entry) {
    return switch (entry.kind()) {
      case PUSHED -> {
        require(
            entry,
            entry.offset() >= 0
                && entry.logStartOffset() >= 0
                && entry.fromOffset() >= 0
                && entry.endOffset() > entry.fromOffset()
                && entry.records().isReadable());
        yield new Pushed(
            entry.topicId(),
            entry.partition(),
            entry.leaderEpoch(),
            entry.session(),
            entry.fromOffset(),
            entry.endOffset(),
            entry.offset(),
            entry.logStartOffset(),
            entry.records(),
            entry.epoch() == GAPS_ARE_GIVEN_UP);
      }
      case WATERMARK -> {
        require(entry, entry.offset() >= 0 && entry.logStartOffset() >= 0);
        yield new Watermark(
            entry.topicId(),
            entry.partition(),
            entry.leaderEpoch(),
            entry.session(),
            entry.offset(),
            entry.logStartOffset());
      }
      case DIVERGED ->
          new Diverged(
              entry.topicId(),
              entry.partition(),
              entry.leaderEpoch(),
              entry.session(),
              new OffsetAndEpoch(entry.offset(), entry.epoch()));
      case REFUSED ->
          new Refused(
              entry.topicId(),
              entry.partition(),
              entry.leaderEpoch(),
              entry.session(),
              ErrorCode.of(entry.errorCode()),
              entry.logStartOffset());
      default -> throw new IllegalArgumentException("a leader can't send " + entry);
    };
  }

  private static void require(ReplicaEntry entry, boolean possible) {
    if (!possible) {
      throw new IllegalArgumentException("invalid offsets: " + entry);
    }
  }
}
