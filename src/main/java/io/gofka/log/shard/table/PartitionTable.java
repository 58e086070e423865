package io.gofka.log.shard.table;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogState;
import io.gofka.metadata.image.ClusterImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * The partitions that this broker has in one shard, the image that they come from, and the checks
 * of what may be done with a partition now. Only {@code LogShard} changes the table.
 */
public final class PartitionTable {
  private final int brokerId;
  private final long brokerEpoch;
  private final int shard;
  private final LogShards shards;
  private final BiFunction<ClusterImage, String, LogConfig> configs;
  private final Map<TopicIdPartition, ShardPartition> partitions = new HashMap<>();
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean stopping;

  /**
   * @param brokerEpoch the metadata offset of this process's registration; 0 for a single broker
   * @param configs computes a topic's settings from an image
   */
  public PartitionTable(
      int brokerId,
      long brokerEpoch,
      int shard,
      LogShards shards,
      BiFunction<ClusterImage, String, LogConfig> configs) {
    this.brokerId = brokerId;
    this.brokerEpoch = brokerEpoch;
    this.shard = shard;
    this.shards = shards;
    this.configs = configs;
  }

  public int brokerId() {
    return brokerId;
  }

  /** The shard's number, from 0. */
  public int shard() {
    return shard;
  }

  /** All shards of this node. */
  public LogShards shards() {
    return shards;
  }

  /** Whether a replica of the partition on this broker would belong to this shard. */
  public boolean covers(TopicIdPartition id) {
    return shards.of(id) == shard;
  }

  /** Whether the image contains the registration of this process. */
  public boolean isRegistered() {
    return isRegisteredIn(image);
  }

  /**
   * Whether retention and compaction may delete records. Before the registration, the image can
   * lack a change of a topic's settings from the time when this broker was stopped.
   */
  public boolean hasCurrentSettings() {
    return isRegistered();
  }

  public boolean isRegisteredIn(ClusterImage candidate) {
    return candidate.metadataOffset() >= brokerEpoch;
  }

  public boolean isStopping() {
    return stopping;
  }

  // ---- changes

  public void updateImage(ClusterImage changed) {
    image = changed;
  }

  public void add(ShardPartition partition) {
    partitions.put(partition.id(), partition);
  }

  public Optional<ShardPartition> remove(TopicIdPartition id) {
    return Optional.ofNullable(partitions.remove(id));
  }

  /** From now on, every check refuses. */
  public void beginStop() {
    stopping = true;
  }

  // ---- lookups

  public Optional<ShardPartition> partition(TopicIdPartition id) {
    return Optional.ofNullable(partitions.get(id));
  }

  /** The partition with that index of the topic with that id. */
  public Optional<ShardPartition> partition(UUID topicId, int index) {
    return image
        .topic(topicId)
        .filter(topic -> index >= 0 && index < topic.partitions().size())
        .flatMap(topic -> partition(topic.partition(index)));
  }

  /** The partition of that name, whatever its topic's id. */
  public Optional<ShardPartition> partition(TopicPartition name) {
    return image
        .topic(name.topic())
        .filter(topic -> name.partition() >= 0 && name.partition() < topic.partitions().size())
        .flatMap(topic -> partition(topic.partition(name.partition())));
  }

  /** Whether the cluster has the partition, but this broker doesn't. */
  public boolean isElsewhere(TopicPartition name) {
    return partition(name).isEmpty()
        && image
            .topic(name.topic())
            .filter(topic -> name.partition() >= 0 && name.partition() < topic.partitions().size())
            .isPresent();
  }

  public ClusterImage image() {
    return image;
  }

  public LogConfig configOf(String topic) {
    return configs.apply(image, topic);
  }

  public Collection<ShardPartition> partitions() {
    return partitions.values();
  }

  // ---- checks

  /** The error for a partition that this shard doesn't have. */
  public ApiException unknown(TopicIdPartition id) {
    boolean elsewhere =
        image
            .topic(id.topicId())
            .filter(topic -> id.partition() >= 0 && id.partition() < topic.partitions().size())
            .isPresent();
    return elsewhere
        ? new ApiException(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " has no replica on broker " + brokerId)
        : new ApiException(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            "there is no " + id + " with topic id " + id.topicId());
  }

  /**
   * @throws ApiException as {@link #unknown} and {@link #checkReadable}
   */
  public ShardPartition readable(TopicIdPartition id) {
    ShardPartition partition = partition(id).orElseThrow(() -> unknown(id));
    checkReadable(partition);
    return partition;
  }

  public boolean isReadable(ShardPartition partition) {
    return !stopping && partition.isOpen();
  }

  /**
   * @throws ApiException KAFKA_STORAGE_ERROR, NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_OR_PARTITION
   */
  void checkReadable(ShardPartition partition) {
    if (stopping) {
      throw new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the broker is stopping");
    }
    switch (partition.state()) {
      case GONE -> throw unknown(partition.id());
      case OFFLINE ->
          throw new ApiException(
              ErrorCode.KAFKA_STORAGE_ERROR, "the log of " + partition.id() + " is damaged");
      case UNOPENED ->
          throw new ApiException(
              ErrorCode.KAFKA_STORAGE_ERROR, "the disk of " + partition.id() + " has failed");
      case OPENING, SERVING, WRITES_REFUSED, FULL -> {}
    }
  }

  /**
   * @throws ApiException as {@link #checkReadable}, KAFKA_STORAGE_ERROR also while records are
   *     refused
   */
  public void checkWritable(ShardPartition partition) {
    checkDeletable(partition);
    if (partition.state() == LogState.FULL) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR, "the disk of " + partition.id() + " is full");
    }
  }

  /**
   * @throws ApiException as {@link #checkReadable}, KAFKA_STORAGE_ERROR also while the disk can't
   *     store even the new log start offset
   */
  public void checkDeletable(ShardPartition partition) {
    checkReadable(partition);
    if (partition.state() == LogState.WRITES_REFUSED) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the disk of " + partition.id() + " accepts no writes at the moment");
    }
  }
}
