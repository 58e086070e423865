package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.config.BrokerConfig;
import io.netty.util.NettyRuntime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

/** What the shells of one {@link SharePartitionsVerticle} share: bus, timers, clock and image. */
final class BrokerShell {
  static final long NO_TIMER = -1;

  /** Negative, so that they differ from the ids of fetches. Unique in the process. */
  private static final AtomicLong READ_IDS = new AtomicLong(Long.MIN_VALUE / 2);

  private static final Pool DECODING =
      Pool.parallel("share-decoding", NettyRuntime.availableProcessors());

  private final Loop loop;
  private final Bus bus;
  private final int id;
  private final LogShards shards;
  private final Clock clock;
  private final EffectiveConfigs configs;
  private final SharePartitionCount sharePartitions;
  private final RecordCounts counts = new RecordCounts();
  private ClusterImage image = ClusterImage.EMPTY;
  private long skippedMs;
  private long turns;
  private long heldBytes;

  BrokerShell(
      Loop loop,
      Bus bus,
      int id,
      LogShards shards,
      BrokerConfig config,
      Clock clock,
      SharePartitionCount sharePartitions) {
    this.sharePartitions = sharePartitions;
    this.loop = loop;
    this.bus = bus;
    this.id = id;
    this.shards = shards;
    this.clock = clock;
    this.configs = new EffectiveConfigs(config, id);
  }

  int id() {
    return id;
  }

  // ---- metadata

  ClusterImage image() {
    return image;
  }

  void onImage(ClusterImage next) {
    image = next;
  }

  BrokerConfig config() {
    return configs.broker(image);
  }

  ShareRules rules(String groupId) {
    return ShareRules.of(configs.group(image, groupId));
  }

  /**
   * The epoch in which this broker leads a partition.
   *
   * @throws ApiException when it doesn't
   */
  int leaderEpoch(TopicIdPartition partition) {
    List<PartitionImage> all =
        image
            .topic(partition.topicId())
            .orElseThrow(
                () -> new ApiException(ErrorCode.UNKNOWN_TOPIC_ID, partition + " doesn't exist"))
            .partitions();
    if (partition.partition() < 0 || partition.partition() >= all.size()) {
      throw new ApiException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, partition + " doesn't exist");
    }
    PartitionImage state = all.get(partition.partition());
    if (state.leader() != id) {
      throw new ApiException(
          ErrorCode.NOT_LEADER_OR_FOLLOWER, "broker " + id + " doesn't lead " + partition);
    }
    return state.leaderEpoch();
  }

  boolean leads(TopicIdPartition partition, int leaderEpoch) {
    try {
      return leaderEpoch(partition) == leaderEpoch;
    } catch (ApiException notLed) {
      return false;
    }
  }

  // ---- time

  /** Monotonic, for waits. */
  long nowMs() {
    return clock.nowMs();
  }

  /** Monotonic, for locks: includes the time that a test has skipped. */
  long lockTimeMs() {
    return clock.nowMs() + skippedMs;
  }

  long timestampMs() {
    return clock.timestampMs();
  }

  void onTimeSkipped(long byMs) {
    skippedMs += byMs;
  }

  long after(long delayMs, Runnable action) {
    return loop.after(delayMs, action);
  }

  void cancel(long timer) {
    if (timer != NO_TIMER) {
      loop.cancel(timer);
    }
  }

  void soon(Runnable action) {
    loop.soon(action);
  }

  /** Runs work that may inflate records on a worker thread. */
  <T> Future<T> decode(Callable<T> work) {
    Promise<T> result = Promise.promise();
    loop.work(DECODING, work, result::complete, result::fail);
    return result.future();
  }

  // ---- counters

  SharePartitionCount memory() {
    return sharePartitions;
  }

  RecordCounts counts() {
    return counts;
  }

  /** A number above all earlier ones; orders the partitions by when they last gave records. */
  long nextTurn() {
    return ++turns;
  }

  /** Bytes that were read for answers which are not sent yet. */
  long heldBytes() {
    return heldBytes;
  }

  void onHeld(long moreBytes) {
    heldBytes += moreBytes;
  }

  /**
   * @throws ApiException when there are too many
   */
  void addSharePartition() {
    if (!sharePartitions.tryAdd()) {
      throw new ApiException(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "this broker has too many share partitions in use; use fewer groups, more brokers or a larger heap");
    }
  }

  void removeSharePartition() {
    sharePartitions.remove();
  }

  static long nextReadId() {
    return READ_IDS.incrementAndGet();
  }

  // ---- requests

  /**
   * Always completes in a later turn of this verticle. The bus calls a handler on the same event
   * loop directly, which must not call back into a half-done step, here or there.
   */
  <Q, R> Future<R> request(Address<Q, R> address, Q message) {
    Promise<R> later = Promise.promise();
    bus.request(address, message).onComplete(result -> soon(() -> later.handle(result)));
    return later.future();
  }

  <Q, R> Future<R> askLog(Address<Q, R> address, TopicIdPartition partition, Q message) {
    return request(address.at(shards.of(partition)), message);
  }

  /** Doesn't fail. */
  Future<StateResult> askState(StateOperation operation) {
    return request(ShareStateAddresses.SHARE_STATE, StateRequest.of(operation))
        .map(results -> results.get(0))
        .otherwise(StateResult::failed);
  }

  static ApiException refusal(Throwable cause) {
    return cause instanceof ApiException refused
        ? refused
        : new ApiException(ErrorCode.UNKNOWN_SERVER_ERROR, cause.toString());
  }
}
