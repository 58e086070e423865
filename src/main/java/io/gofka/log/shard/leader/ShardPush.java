package io.gofka.log.shard.leader;

import io.gofka.common.ErrorCode;
import io.gofka.log.partition.LogAppend;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.replica.LeaderMessage.Refused;
import io.gofka.log.replica.LeaderMessage.Watermark;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ToFollower;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.SegmentRange;
import io.gofka.log.shard.leader.PushedParts.Part;
import io.gofka.log.shard.read.ReadPreparation;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.shard.work.ThrottledTransfer;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.platform.bus.Loop;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends the records of a shard's partitions to their followers. New appends are sent at once, as
 * slices of the buffers that were written. Followers that are behind get records read from the log
 * files, in turns. Messages to one broker keep their order, and those of one turn of the event loop
 * are sent together.
 *
 * <p>Bytes in flight are limited for each follower ({@link PushChannel}) and for each partition
 * ({@link PushFeed}). A follower for which an append exceeds a limit gets it from the log file
 * later.
 */
public final class ShardPush {
  /** Read from one partition in one turn; a single larger batch may exceed it. */
  static final int CHUNK_BYTES = 256 * 1024;

  /**
   * Delay before a high watermark is sent without records. Under steady traffic, the next records
   * carry the high watermark before that, which saves a message and a wake-up of each follower.
   */
  public static final long WATERMARK_DELAY_MS = 50;

  /**
   * The same when a client waits for the followers: for a consumer that reads from them, or for a
   * deletion of records. The messages of several partitions are still sent together.
   */
  static final long AWAITED_DELAY_MS = 2;

  /** Pause after a failed read. */
  public static final long RETRY_MS = 1_000;

  /** Called when messages of a session are lost. */
  interface Lost {
    void onSessionLost(ShardPartition partition, int followerId);
  }

  private final PartitionTable table;
  private final Loop loop;
  private final ShardWork work;
  private final ShardFailures failures;
  private final TransferThrottles throttles;
  private final long watermarkDelayMs;
  private final Lost lost;
  private final Map<Integer, PushChannel> channels = new HashMap<>();
  private final Map<ShardPartition, List<PushFeed>> feeds = new HashMap<>();
  private long pushedBytes;

  ShardPush(
      PartitionTable table,
      Loop loop,
      ShardWork work,
      ShardFailures failures,
      TransferThrottles throttles,
      boolean followersServeReads,
      Lost lost) {
    this.table = table;
    this.loop = loop;
    this.work = work;
    this.failures = failures;
    this.throttles = throttles;
    this.watermarkDelayMs = followersServeReads ? AWAITED_DELAY_MS : WATERMARK_DELAY_MS;
    this.lost = lost;
  }

  /** Bytes of record batches passed to the streams since the start. */
  long pushedBytes() {
    return pushedBytes;
  }

  // ---- sessions

  /** Starts a session: sends the log from an offset on, and everything appended later. */
  void begin(
      ShardPartition partition, int followerId, int leaderEpoch, long session, long fromOffset) {
    end(partition, followerId);
    PushFeed feed =
        new PushFeed(
            partition,
            followerId,
            leaderEpoch,
            session,
            fromOffset,
            channel(followerId).sharedWindow());
    feed.markSent(partition.log().highWatermark(), partition.log().logStartOffset());
    feeds.computeIfAbsent(partition, key -> new ArrayList<>(2)).add(feed);
    goOn(channel(followerId), feed);
  }

  void end(ShardPartition partition, int followerId) {
    List<PushFeed> ofPartition = feeds.get(partition);
    if (ofPartition != null) {
      ofPartition.removeIf(
          feed -> {
            if (feed.followerId() == followerId) {
              feed.end();
              return true;
            }
            return false;
          });
      if (ofPartition.isEmpty()) {
        feeds.remove(partition);
      }
    }
  }

  /** This broker no longer leads the partition in that leader epoch. */
  void endAll(ShardPartition partition) {
    List<PushFeed> ofPartition = feeds.remove(partition);
    if (ofPartition != null) {
      ofPartition.forEach(PushFeed::end);
    }
  }

  private Optional<PushFeed> current(ShardPartition partition, int followerId, long session) {
    for (PushFeed feed : feeds.getOrDefault(partition, List.of())) {
      if (feed.followerId() == followerId && feed.session() == session) {
        return Optional.of(feed);
      }
    }
    return Optional.empty();
  }

  // ---- events

  /** Records were appended to the log. */
  void onAppended(ShardPartition partition, LogAppend append) {
    List<PushFeed> ofPartition = feeds.get(partition);
    if (ofPartition == null) {
      return;
    }
    List<Part> parts = List.of();
    // A follower that is refused meanwhile is removed from the original list.
    for (PushFeed feed : List.copyOf(ofPartition)) {
      if (feed.isEnded()) {
        continue;
      }
      PushChannel channel = channel(feed.followerId());
      boolean isNext = feed.nextOffset() == append.baseOffset() && !feed.isReading();
      if (isNext && feed.hasRoomFor(append.sizeBytes()) && channel.hasRoomFor(append.sizeBytes())) {
        if (parts.isEmpty()) {
          parts = PushedParts.of(append);
        }
        for (Part part : parts) {
          push(channel, feed, part.bytes().retainedDuplicate(), part.endOffset(), false);
        }
      } else {
        goOn(channel, feed);
      }
    }
    parts.forEach(part -> part.bytes().release());
  }

  void onAcked(ShardPartition partition, int followerId, long session, long endOffset) {
    Optional<PushFeed> feed = current(partition, followerId, session);
    if (feed.isPresent()) {
      feed.get().acked(endOffset);
      if (feed.get().nextOffset() < partition.log().logEndOffset()) {
        goOn(channel(followerId), feed.get());
      }
    }
  }

  /** The high watermark has advanced. */
  void onWatermark(ShardPartition partition) {
    sendWatermarkAfter(watermarkDelayMs, partition);
  }

  /** The log start offset has advanced. */
  void onLogStart(ShardPartition partition) {
    sendWatermarkAfter(AWAITED_DELAY_MS, partition);
  }

  private void sendWatermarkAfter(long delayMs, ShardPartition partition) {
    for (PushFeed feed : feeds.getOrDefault(partition, List.of())) {
      PushChannel channel = channel(feed.followerId());
      if (channel.addWatermarkDue(feed, delayMs)) {
        loop.after(delayMs, () -> sendWatermarks(channel));
      }
    }
  }

  private void sendWatermarks(PushChannel channel) {
    for (PushFeed feed : channel.takeWatermarksDue()) {
      ShardPartition partition = feed.partition();
      if (feed.isEnded() || !partition.isOpen()) {
        continue;
      }
      long highWatermark = partition.log().highWatermark();
      long logStartOffset = partition.log().logStartOffset();
      // Otherwise a push has already contained it.
      if (feed.markSent(highWatermark, logStartOffset)) {
        channel.add(
            new Watermark(
                partition.id().topicId(),
                partition.id().partition(),
                feed.leaderEpoch(),
                feed.session(),
                highWatermark,
                logStartOffset));
      }
    }
    sendSoon(channel);
  }

  /** Sends a message without records, after all earlier messages. */
  void send(int followerId, LeaderMessage message) {
    PushChannel channel = channel(followerId);
    channel.add(message);
    sendSoon(channel);
  }

  // ---- sending

  private PushChannel channel(int followerId) {
    return channels.computeIfAbsent(followerId, PushChannel::new);
  }

  /** Takes ownership of the records. */
  private void push(
      PushChannel channel, PushFeed feed, ByteBuf records, long endOffset, boolean fromFile) {
    ShardPartition partition = feed.partition();
    long highWatermark = partition.log().highWatermark();
    long logStartOffset = partition.log().logStartOffset();
    feed.markSent(highWatermark, logStartOffset);
    Pushed pushed =
        new Pushed(
            partition.id().topicId(),
            partition.id().partition(),
            feed.leaderEpoch(),
            feed.session(),
            feed.nextOffset(),
            endOffset,
            highWatermark,
            logStartOffset,
            records,
            partition.log().compaction().removals().areOnlyGivenUp());
    int bytes = records.readableBytes();
    feed.pushed(endOffset, bytes);
    pushedBytes += bytes;
    channel.add(pushed, fromFile);
    sendSoon(channel);
    maybeHold(channel, feed, bytes);
  }

  /**
   * A throttled follower that isn't in sync gets no more records until the quota allows it. As in
   * Kafka, the topic's list for the leader side names the brokers that lead.
   */
  private void maybeHold(PushChannel channel, PushFeed feed, int bytes) {
    if (isThrottled(feed)
        && ThrottledTransfer.hold(
            loop,
            throttles,
            TransferThrottles.Side.LEADING,
            bytes,
            () -> isThrottled(feed),
            () -> {
              feed.held(false);
              goOn(channel, feed);
            })) {
      feed.held(true);
    }
  }

  private boolean isThrottled(PushFeed feed) {
    ShardPartition partition = feed.partition();
    return partition
            .config()
            .leaderThrottled()
            .contains(partition.id().partition(), table.brokerId())
        && !partition.image().isr().contains(feed.followerId());
  }

  private void sendSoon(PushChannel channel) {
    if (channel.takeSendDue()) {
      loop.soon(() -> sendAll(channel));
    }
  }

  private void sendAll(PushChannel channel) {
    for (PushChannel.Batch batch : channel.takeOutgoing()) {
      loop.ask(
          ReplicaAddresses.REPLICA_TO_FOLLOWER.at(channel.followerId() % table.shards().count()),
          new ToFollower(channel.followerId(), batch.messages()),
          written -> {
            channel.gone(batch);
            feedLagging(channel);
          },
          noStream -> onLost(channel, batch));
    }
  }

  /** The stream is closed. The follower will begin a new session on the next one. */
  private void onLost(PushChannel channel, PushChannel.Batch batch) {
    channel.gone(batch);
    for (LeaderMessage message : batch.messages()) {
      table
          .partition(message.topicId(), message.partition())
          .filter(
              partition -> current(partition, channel.followerId(), message.session()).isPresent())
          .ifPresent(
              partition -> {
                end(partition, channel.followerId());
                lost.onSessionLost(partition, channel.followerId());
              });
    }
    feedLagging(channel);
  }

  // ---- followers that are behind

  /** Continues with records from the log file as soon as the limits allow it. */
  private void goOn(PushChannel channel, PushFeed feed) {
    channel.enqueue(feed);
    feedLagging(channel);
  }

  private void feedLagging(PushChannel channel) {
    while (channel.hasRoomForFiles()) {
      PushFeed feed = channel.nextLagging();
      if (feed == null) {
        return;
      }
      feed(channel, feed);
    }
  }

  private void feed(PushChannel channel, PushFeed feed) {
    ShardPartition partition = feed.partition();
    if (feed.isEnded() || feed.isFull() || !partition.isOpen()) {
      return; // An acknowledgement or a new session will continue it.
    }
    PartitionLog log = partition.log();
    if (feed.nextOffset() < log.logStartOffset()) {
      ErrorCode error = Refused.outOfRange(log.tier().pointer().isPresent());
      refuse(channel, feed, error, log.logStartOffset());
      return;
    }
    if (feed.nextOffset() >= log.logEndOffset()) {
      return; // Caught up: from now on it gets new appends directly.
    }
    try {
      Optional<ReadPreparation> needed =
          ReadPreparation.of(partition, feed.nextOffset(), CHUNK_BYTES, loop.nowMs());
      if (needed.isPresent()) {
        prepare(channel, feed, needed.get());
      } else {
        read(channel, feed, Optional.empty(), Long.MAX_VALUE);
      }
    } catch (IOException failure) {
      failures.onReadFailure(partition, failure);
      retryLater(channel, feed);
    }
  }

  /**
   * @param loaded what a worker has just verified for this follower
   * @param readableEnd the offset at which damage begins
   */
  private void read(
      PushChannel channel, PushFeed feed, Optional<SegmentRange> loaded, long readableEnd)
      throws IOException {
    PartitionLog log = feed.partition().log();
    long endOffset = Math.min(log.logEndOffset(), readableEnd);
    long nowMs = loop.nowMs();
    LogSlice slice = log.reader().find(feed.nextOffset(), CHUNK_BYTES, true, endOffset, nowMs);
    boolean isVerified =
        loaded.isPresent() ? slice.isVerifiedWith(loaded.get(), nowMs) : slice.isVerified(nowMs);
    if (slice.length() == 0 || !isVerified) {
      retryLater(channel, feed); // The next batch is damaged, or has to be verified again.
      return;
    }
    ByteBuf records = slice.buffer();
    push(channel, feed, records, PushedParts.endOffset(records), true);
    channel.enqueue(feed);
  }

  private void prepare(PushChannel channel, PushFeed feed, ReadPreparation needed) {
    ShardPartition partition = feed.partition();
    feed.reading(true);
    work.unordered(
        partition,
        needed::run,
        result -> {
          feed.reading(false);
          needed.apply(result, failures, loop.nowMs());
          if (!feed.isEnded() && partition.isOpen()) {
            if (needed.loads().isPresent()) {
              readPrepared(channel, feed, needed.loads(), result.readableEnd(feed.nextOffset()));
            } else {
              goOn(channel, feed);
            }
          }
        },
        () -> {
          feed.reading(false);
          retryLater(channel, feed);
        });
  }

  /**
   * Reads at least once after a worker has loaded the data, so that the follower makes progress
   * even when the page cache is under pressure.
   */
  private void readPrepared(
      PushChannel channel, PushFeed feed, Optional<SegmentRange> loaded, long readableEnd) {
    PartitionLog log = feed.partition().log();
    if (channel.hasRoomForFiles()
        && feed.nextOffset() >= log.logStartOffset()
        && log.reader().segmentFor(feed.nextOffset()).isIndexed()) {
      try {
        read(channel, feed, loaded, readableEnd);
      } catch (IOException failure) {
        failures.onReadFailure(feed.partition(), failure);
        retryLater(channel, feed);
      }
      feedLagging(channel);
    } else {
      goOn(channel, feed);
    }
  }

  private void retryLater(PushChannel channel, PushFeed feed) {
    loop.after(RETRY_MS, () -> goOn(channel, feed));
  }

  private void refuse(PushChannel channel, PushFeed feed, ErrorCode error, long logStartOffset) {
    ShardPartition partition = feed.partition();
    end(partition, feed.followerId());
    channel.add(
        new Refused(
            partition.id().topicId(),
            partition.id().partition(),
            feed.leaderEpoch(),
            feed.session(),
            error,
            logStartOffset));
    sendSoon(channel);
    lost.onSessionLost(partition, feed.followerId());
  }
}
