package io.gofka.client.fetch;

import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.FetchResponse.LeaderIdAndEpoch;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * One partition of a {@link FetchPlan}: what to ask for next, and what the answers mean.
 *
 * <p>How much is asked for adapts to the reader: little at first, twice as much when that is used
 * up quickly, and half as much when it lasts long. So a slow reader holds little memory. "Quickly"
 * and "long" are relative to the round trip, which what is fetched has to outlast. It also grows to
 * the size of the partition's batches.
 */
final class PartitionFetch {
  /** What is asked for at first. */
  static final int FIRST_BYTES = 64 * 1024;

  /** How long a partition that no broker knows is asked for: a new topic isn't known everywhere. */
  static final long MAX_UNKNOWN_MS = 30_000;

  /** An answer that is used up sooner was too small: requests cost more than they should. */
  static final long QUICK_MS = 100;

  /** An answer that lasts longer was too large. */
  static final long SLOW_MS = 1_000;

  private static final int MAX_BATCH_BYTES = 1 << 30;

  /** What waits for its reader keeps at most so many times its size in memory. */
  private static final int MAX_SHARED_FACTOR = 4;

  private static final int NO_NODE = -1;
  private static final long UNKNOWN = -1;
  private static final long NEVER = Long.MIN_VALUE;
  private static final int RETRY_MS = 20;
  private static final int MAX_RETRY_MS = 1_000;

  /** How long to read from a follower before the leader is asked again which node is best. */
  private static final long FOLLOWER_LEASE_MS = 5 * 60 * 1_000;

  /**
   * The response that an answer is part of.
   *
   * @param tookMs since the request
   * @param hadRoom whether it is far below its own limit
   */
  record Reply(long nowMs, long tookMs, boolean hadRoom) {}

  private final TopicPartition partition;
  private final FetchSettings settings;
  private final PartitionBuffer buffer;
  private final FetchedLog log;
  private final Backoff pauses;
  private long offset;
  private int fetchedEpoch;
  private boolean hasFetched;
  private long endOffset = Long.MAX_VALUE; // Until an answer tells it.
  private long highWatermark = UNKNOWN; // Also after an answer that is not about records.
  private int askBytes;
  private long filledAtMs = NEVER; // When the last answer came that had more to follow.
  private long servedTurn;
  private boolean isAsked;
  private boolean isStopped;
  private boolean waitsUntilEmpty;
  private long retryAtMs = NEVER;
  private long unknownSinceMs = NEVER;
  private int follower = NO_NODE;
  private long followerUntilMs;

  /**
   * @param log what is known of the records before the offset; learns of those that are fetched
   */
  PartitionFetch(
      TopicPartition partition,
      long offset,
      FetchedLog log,
      FetchSettings settings,
      RetryBackoff backoff) {
    this.partition = partition;
    this.offset = offset;
    this.log = log;
    this.fetchedEpoch = log.epochBefore(offset);
    this.buffer = new PartitionBuffer(offset);
    this.settings = settings;
    var limits = backoff.or(RETRY_MS, MAX_RETRY_MS);
    this.pauses = Backoff.withoutJitter(limits.shortestMs(), limits.longestMs());
    this.askBytes = Math.min(FIRST_BYTES, settings.maxPartitionBytes());
  }

  TopicPartition partition() {
    return partition;
  }

  PartitionBuffer buffer() {
    return buffer;
  }

  /** Where the next fetch begins. */
  long offset() {
    return offset;
  }

  /** Leader epoch of the last batch that was fetched, now or earlier; -1 when there is none. */
  int fetchedEpoch() {
    return fetchedEpoch;
  }

  int askBytes() {
    return askBytes;
  }

  /** Whether the last answer said that nothing more is there: the next fetch will wait. */
  boolean isAtEnd() {
    return offset >= endOffset;
  }

  /** Whether the last answer said that more is there: the next fetch will not wait. */
  boolean isBehind() {
    return knowsEnd() && !isAtEnd();
  }

  /** Whether the last answer has told {@link #endOffset} and {@link #highWatermark}. */
  boolean knowsEnd() {
    return highWatermark != UNKNOWN && !isStopped;
  }

  /** Up to where it can be read. */
  long endOffset() {
    return endOffset;
  }

  long highWatermark() {
    return highWatermark;
  }

  /** Whether it should be asked for: the reader has used enough of what was fetched for it. */
  boolean isWanted() {
    return !isAsked
        && !isStopped
        && (waitsUntilEmpty ? buffer.isEmpty() : buffer.bytes() <= askBytes / 2);
  }

  /** Whether the reader has learnt that nothing more comes. */
  boolean isStopped() {
    return isStopped;
  }

  /** When it may be asked for; in the past unless the last attempt has failed. */
  long retryAtMs() {
    return retryAtMs;
  }

  /** The node to ask: the leader, or a follower that the leader prefers for this client. */
  int node(int leader, long nowMs) {
    if (follower != NO_NODE && nowMs >= followerUntilMs) {
      follower = NO_NODE;
    }
    return follower == NO_NODE ? leader : follower;
  }

  /** Higher than that of the partitions that have had records before this one. */
  long servedTurn() {
    return servedTurn;
  }

  void onServed(long turn) {
    servedTurn = turn;
  }

  void onAsked() {
    isAsked = true;
  }

  /** The request has ended, with or without an answer for this partition. */
  void onAskEnded() {
    isAsked = false;
  }

  /** Empty when there is nothing new for anybody. */
  Optional<FetchEvent> onAnswer(PartitionData answer, Reply reply) {
    long nowMs = reply.nowMs();
    highWatermark = UNKNOWN;
    ErrorCode error = ErrorCode.of(answer.errorCode());
    if (error != ErrorCode.NONE) {
      return onError(error, answer.currentLeader(), nowMs);
    }
    pauses.reset();
    retryAtMs = NEVER;
    unknownSinceMs = NEVER;
    if (answer.divergingEpoch().endOffset() >= 0) {
      long end = answer.divergingEpoch().endOffset();
      return isDoubtful() && end >= offset ? askWithoutEpoch() : onTruncated(end);
    }
    if (answer.preferredReadReplica() != NO_NODE) {
      follower = answer.preferredReadReplica();
      followerUntilMs = nowMs + FOLLOWER_LEASE_MS;
    }
    return onRecords(answer, reply);
  }

  private Optional<FetchEvent> onRecords(PartitionData answer, Reply reply) {
    waitsUntilEmpty = false;
    highWatermark = answer.highWatermark();
    endOffset = settings.readCommitted() ? answer.lastStableOffset() : answer.highWatermark();
    ByteBuf bytes =
        answer.records() == null ? Unpooled.EMPTY_BUFFER : (ByteBuf) answer.records().part();
    if (!bytes.isReadable()) {
      if (!isAtEnd() && reply.hadRoom()) {
        growTo(2L * askBytes); // The next batch is larger than what was asked for.
      }
      return Optional.empty();
    }
    FetchedBatches batches =
        new FetchedBatches(
            partition,
            offset,
            alone(bytes),
            answer.abortedTransactions() == null ? List.of() : answer.abortedTransactions());
    if (batches.isAtEnd() && batches.nextOffset() == offset) {
      askBytes = (int) Math.min(MAX_BATCH_BYTES, 2L * askBytes); // Not one batch was complete.
      return Optional.empty();
    }
    boolean wasEmpty = buffer.isEmpty();
    if (bytes.readableBytes() >= askBytes / 2) {
      adapt(reply);
      growTo(
          new RecordBatch(bytes, bytes.readerIndex()).sizeInBytes()); // The next may be as large.
    }
    offset = batches.nextOffset();
    fetchedEpoch = hasFetched ? Math.max(fetchedEpoch, batches.lastEpoch()) : batches.lastEpoch();
    hasFetched = true;
    batches.tellEpochs(log);
    buffer.add(batches);
    if (!wasEmpty) {
      return Optional.empty();
    }
    return Optional.of(
        buffer.isEmpty() ? new FetchEvent.Passed(partition) : new FetchEvent.Records(partition));
  }

  /**
   * Copies a small part of an answer, so that it doesn't keep all of it in memory for as long as
   * this partition isn't read.
   */
  private static ByteBuf alone(ByteBuf bytes) {
    boolean isSmall =
        bytes.hasArray() && bytes.readableBytes() < bytes.array().length / MAX_SHARED_FACTOR;
    return isSmall ? Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytes)) : bytes;
  }

  /** Two round trips don't count: a partition may wait for another request before its own. */
  private void adapt(Reply reply) {
    if (filledAtMs != NEVER) {
      long lastedMs = reply.nowMs() - filledAtMs - 2 * reply.tookMs();
      if (lastedMs < QUICK_MS) {
        askBytes = (int) Math.min(settings.maxPartitionBytes(), 2L * askBytes);
      } else if (lastedMs > SLOW_MS) {
        askBytes = Math.max(askBytes / 2, Math.min(FIRST_BYTES, settings.maxPartitionBytes()));
      }
    }
    filledAtMs = reply.nowMs();
  }

  private void growTo(long bytes) {
    askBytes = (int) Math.max(askBytes, Math.min(settings.maxPartitionBytes(), bytes));
  }

  /**
   * The epoch of a committed offset may be one without records, which not every leader knows: only
   * an end before the offset says that something is missing.
   */
  private boolean isDoubtful() {
    return !hasFetched && fetchedEpoch != RecordBatch.NO_LEADER_EPOCH;
  }

  private Optional<FetchEvent> askWithoutEpoch() {
    fetchedEpoch = RecordBatch.NO_LEADER_EPOCH;
    return Optional.empty();
  }

  private Optional<FetchEvent> onTruncated(long end) {
    return stopWhenEmpty()
        ? Optional.of(new FetchEvent.Truncated(partition, offset, end))
        : Optional.empty();
  }

  /** An error code for the whole request, or for finding the leader. */
  Optional<FetchEvent> onError(ErrorCode error, long nowMs) {
    return onError(error, new LeaderIdAndEpoch(), nowMs);
  }

  /** Asking again wouldn't help. */
  Optional<FetchEvent> onFailure(Throwable cause) {
    return stopWhenEmpty()
        ? Optional.of(new FetchEvent.Failed(partition, cause))
        : Optional.empty();
  }

  private Optional<FetchEvent> onError(ErrorCode error, LeaderIdAndEpoch leader, long nowMs) {
    if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
      if (follower != NO_NODE) { // It may be behind: only the leader knows.
        follower = NO_NODE;
        return Optional.empty();
      }
      if (isDoubtful()) {
        return askWithoutEpoch();
      }
      return stopWhenEmpty()
          ? Optional.of(new FetchEvent.OutOfRange(partition, offset))
          : Optional.empty();
    }
    boolean isUnknown =
        error == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION || error == ErrorCode.UNKNOWN_TOPIC_ID;
    if (!isUnknown) {
      unknownSinceMs = NEVER;
    } else if (unknownSinceMs == NEVER) {
      unknownSinceMs = nowMs;
    }
    if (Remedy.of(ApiKey.FETCH, error).isTemporary()
        && !(isUnknown && nowMs - unknownSinceMs > MAX_UNKNOWN_MS)) {
      follower = NO_NODE;
      retryAtMs = nowMs + pauses.nextMs();
      return Optional.of(new FetchEvent.Moved(partition, leader.leaderId(), leader.leaderEpoch()));
    }
    return onFailure(
        new ApiException(
            error, partition + " can't be read from offset " + offset + " on: " + error));
  }

  /** The new leader is known: no pause is needed. */
  void retryNow() {
    retryAtMs = NEVER;
  }

  boolean isSameTopic(UUID id) {
    return log.isSameTopic(id);
  }

  Optional<FetchEvent> onOtherTopic() {
    return onTruncated(0);
  }

  /**
   * Nothing more can be fetched from here. What was fetched before is taken first: then it is asked
   * again, and the reader learns the second answer.
   *
   * @return whether everything has been taken, so that the reader must learn it now
   */
  private boolean stopWhenEmpty() {
    waitsUntilEmpty = !buffer.isEmpty();
    isStopped = !waitsUntilEmpty;
    return isStopped;
  }

  /** Is no longer fetched, and gives its memory back. */
  void stop() {
    isStopped = true;
    buffer.reset(buffer.position());
  }
}
