package io.gofka.log.shard;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ReplicasUnusable;
import io.gofka.log.replication.ReplicaSettings;
import io.gofka.log.replication.ShardReplication;
import io.gofka.log.replication.ShardWatermarks;
import io.gofka.log.replication.TransferThrottles;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.config.ConfigResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The partitions of one shard: which ones this broker has, what may be done with them now, and
 * their regular maintenance. Requests are served by {@link ShardAppends}, {@link ShardReads} and
 * {@link ShardQueries}.
 *
 * <p>Confined to one thread; {@link Loop} provides threads, timers and messages. Disk failures
 * concern only the partition that they happened to; see {@link ShardFailures}.
 */
public final class LogShard {
  private final int brokerId;
  private final int shard;
  private final LogShards shards;
  private final ShardDirectories directories;
  private final BiFunction<ClusterImage, String, LogConfig> configs;
  private final Loop loop;
  private final ShardResources resources;
  private final ShardPools pools;
  private final ShardFailures failures;
  private final ShardWork work;
  private final ShardWrites writes;
  private final ShardReplication replication;
  private final ShardWatermarks watermarks;
  private final ShardRunFiles runFiles;
  private final ShardReports reports;
  private final ShardAppends appends;
  private final ShardMarkers markers;
  private final ShardMirrors mirrors;
  private final ShardDoubts doubts = new ShardDoubts(this);
  private final ShardReads reads;
  private final ShardQueries queries;
  private final RecordDeletion deletion;
  private final ShardCleaning cleanings;
  private final ShardOpening opening;
  private final ShardSetAside setAside;
  private final ShardMoves moves;
  private final ShardTidying tidying;
  private final ShardMemory memory;
  private final ShardTier tier;
  private final Map<TopicIdPartition, ShardPartition> partitions = new HashMap<>();
  private final ShardLimits limits;
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean stopping;
  private boolean allDurable;
  private boolean announcementDue;

  /**
   * @param directories the log directories that could be opened, at least one
   * @param offline why the others could not, by name
   * @param configs computes a topic's settings from an image
   */
  LogShard(
      int brokerId,
      int shard,
      LogShards shards,
      List<LogDirectory> directories,
      SortedMap<String, String> offline,
      BiFunction<ClusterImage, String, LogConfig> configs,
      ReplicaSettings replicas,
      Loop loop,
      ShardResources resources) {
    this.brokerId = brokerId;
    this.shard = shard;
    this.shards = shards;
    this.resources = resources;
    this.pools = ShardPools.of(shard);
    this.limits = ShardLimits.of(resources.heapBytes(), loop, shards.count());
    this.directories = new ShardDirectories(directories, offline, shard);
    this.configs = configs;
    this.loop = loop;
    this.failures = new ShardFailures(this, loop);
    this.work = new ShardWork(loop, pools, failures);
    this.writes = new ShardWrites(this, loop);
    this.replication = new ShardReplication(this, loop, brokerId, replicas);
    this.watermarks = new ShardWatermarks(this, loop, replicas.checkpointIntervalMs());
    this.runFiles = new ShardRunFiles(this, loop, replicas);
    this.reports = new ShardReports(this, loop);
    this.appends = new ShardAppends(this, loop);
    this.markers = new ShardMarkers(appends, loop, limits.heapBytes());
    this.mirrors = new ShardMirrors(this, loop);
    this.reads = new ShardReads(this, loop);
    this.queries = new ShardQueries(this);
    this.deletion = new RecordDeletion(this, loop);
    this.cleanings = new ShardCleaning(this, loop);
    this.opening = new ShardOpening(this, loop, this.directories);
    this.setAside = new ShardSetAside(this, loop);
    this.moves = new ShardMoves(this, loop, this.directories);
    this.tidying = new ShardTidying(this, loop);
    this.memory = new ShardMemory(this, loop);
    this.tier =
        resources.uploads().isPresent() ? new BucketTier(this, loop) : new NoBucketTier(this, loop);
  }

  public int number() {
    return shard;
  }

  /** The number of shards of this node. */
  public int shards() {
    return shards.count();
  }

  public ShardResources resources() {
    return resources;
  }

  ShardPools pools() {
    return pools;
  }

  public TransferThrottles throttles() {
    return resources.throttles();
  }

  public UUID newUniqueId() {
    return resources.uniqueIds().get();
  }

  ShardMemory memory() {
    return memory;
  }

  ShardLimits limits() {
    return limits;
  }

  public ShardWork work() {
    return work;
  }

  public ShardFailures failures() {
    return failures;
  }

  public ShardWrites writes() {
    return writes;
  }

  ShardReplication replication() {
    return replication;
  }

  ShardWatermarks watermarks() {
    return watermarks;
  }

  ShardRunFiles runFiles() {
    return runFiles;
  }

  public ShardReports reports() {
    return reports;
  }

  public ShardAppends appends() {
    return appends;
  }

  ShardMarkers markers() {
    return markers;
  }

  ShardMirrors mirrors() {
    return mirrors;
  }

  ShardDoubts doubts() {
    return doubts;
  }

  ShardReads reads() {
    return reads;
  }

  ShardQueries queries() {
    return queries;
  }

  public ShardCleaning cleanings() {
    return cleanings;
  }

  ShardTidying tidying() {
    return tidying;
  }

  RecordDeletion deletion() {
    return deletion;
  }

  public ShardTier tier() {
    return tier;
  }

  ShardOpening opening() {
    return opening;
  }

  public ShardSetAside setAside() {
    return setAside;
  }

  public ShardMoves moves() {
    return moves;
  }

  public ShardDirectories directories() {
    return directories;
  }

  public boolean isStopping() {
    return stopping;
  }

  // ---- start and stop

  /**
   * Opens this broker's partitions of the shard, and sets aside folders that belong to no
   * partition.
   *
   * @param started called when all logs are recovered, except those that can't be
   * @param failure called for failures other than those of the disk
   */
  void start(ClusterImage current, Runnable started, Consumer<Throwable> failure) {
    image = current;
    replication.onImage(image);
    replication.onImageApplied();
    replication.start();
    for (TopicImage topic : image.topicsByName().values()) {
      assignedHere(topic).forEach(partition -> partitions.put(partition.id(), partition));
    }
    opening.openAll(
        List.copyOf(partitions.values()),
        () ->
            runFiles.start(
                () -> {
                  announceDirectories();
                  setAside.expiry().start();
                  started.run();
                },
                failure),
        failure);
  }

  public int brokerId() {
    return brokerId;
  }

  /**
   * Reports the state of the log directories to the node; changes within one turn of the event loop
   * are reported together.
   */
  void announceDirectories() {
    if (!announcementDue) {
      announcementDue = true;
      loop.soon(
          () -> {
            announcementDue = false;
            loop.announce(
                LogAddresses.LOG_DIRECTORIES_CHANGED,
                new LogDirState.Changed(shard, directories.states(partitions.values())));
            loop.announce(
                ReplicaAddresses.REPLICAS_UNUSABLE, new ReplicasUnusable(shard, unusable()));
            partitions.values().forEach(reports::update);
            runFiles.storeSoon();
          });
    }
  }

  /** The partitions whose disk has failed. */
  private List<TopicIdPartition> unusable() {
    return partitions.values().stream()
        .filter(each -> each.isDown() || each.state().refusesRecords())
        .map(ShardPartition::id)
        .sorted()
        .toList();
  }

  /**
   * Answers waiting requests, makes everything durable and closes the files.
   *
   * @param stopped called at the end, also after failures
   */
  void stop(Runnable stopped) {
    stopping = true;
    appends.verifications().stop();
    reads.wakeAll();
    replication.stop();
    tier.stop();
    cleanings.stop(() -> work.whenIdle(() -> close(stopped)));
  }

  /** After the stop: whether all acknowledged records are durable. */
  boolean isAllDurable() {
    return allDurable;
  }

  private void close(Runnable stopped) {
    watermarks.store();
    new ShardClosing(this)
        .closeAll(
            () -> {
              // A flush that failed just now has stopped the partition from accepting writes.
              allDurable = partitions.values().stream().allMatch(each -> each.state().isWhole());
              partitions.values().forEach(work::abandon);
              partitions
                  .values()
                  .forEach(each -> each.openLog().ifPresent(PartitionLog::closeFiles));
              runFiles.close(stopped);
            });
  }

  // ---- changes of the image

  void onChange(ImageChange change) {
    if (change.image().metadataOffset() <= image.metadataOffset()) {
      return;
    }
    image = change.image();
    // First, because each later step may let waiting appends go on.
    change.changedMirroredTopics().forEach(id -> image.topic(id).ifPresent(this::updateWriters));
    replication.onImage(image);
    change.deletedTopics().forEach(this::onDeleted);
    // Before the roles: a new leader compares its log with the pointer.
    List<ShardPartition> repointed = updatePointers(change);
    // Before the ISR: it belongs together with the min.insync.replicas that was in force when it
    // was committed.
    updateConfigs(change);
    change.changedTopics().forEach(this::onChanged);
    replication.onImageApplied();
    repointed.forEach(tidying::tidy);
    repointed.forEach(tier::updateUploads);
    if (!change.changedBrokers().isEmpty()) {
      reports.repeat();
    }
  }

  private List<ShardPartition> updatePointers(ImageChange change) {
    List<ShardPartition> changed =
        change.changedPointers().stream()
            .filter(partitions::containsKey)
            .sorted()
            .map(partitions::get)
            .toList();
    changed.forEach(each -> each.updatePointer(image.tiers().pointer(each.id())));
    return changed;
  }

  private void updateWriters(TopicImage topic) {
    TopicWriters writers = TopicWriters.of(image, topic.id());
    for (int i = 0; i < topic.partitions().size(); i++) {
      partition(topic.partition(i)).ifPresent(partition -> partition.updateWriters(writers));
    }
  }

  private void updateConfigs(ImageChange change) {
    change.changedMirroredTopics().stream()
        .sorted()
        .forEach(id -> image.topic(id).ifPresent(this::updateConfigs));
    for (ConfigResource resource : change.changedConfigs()) {
      if (resource.type() != ConfigResource.Type.TOPIC) {
        partitions.values().forEach(this::updateConfig);
        return;
      }
      image.topic(resource.name()).ifPresent(this::updateConfigs);
    }
    if (!change.changedConfigs().isEmpty()
        || !change.deletedTopics().isEmpty()
        || !change.changedMirroredTopics().isEmpty()) {
      // Their durability depends on the other topics.
      TopicImage.INTERNAL.stream()
          .sorted()
          .forEach(name -> image.topic(name).ifPresent(this::updateConfigs));
    }
  }

  private void onDeleted(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      delete(topic.partition(i));
    }
  }

  private void onChanged(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      TopicIdPartition id = topic.partition(i);
      if (shards.of(id) != shard) {
        continue;
      }
      PartitionImage current = topic.partitions().get(i);
      ShardPartition known = partitions.get(id);
      if (!current.replicas().contains(brokerId)) {
        delete(id);
      } else if (known != null) {
        known.updateImage(current);
        replication.update(known);
        reports.update(known);
        reads.wake(known);
      } else {
        ShardPartition added = newPartition(id, current);
        partitions.put(id, added);
        opening.create(added);
      }
    }
  }

  private void updateConfigs(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      ShardPartition partition = partitions.get(topic.partition(i));
      if (partition != null) {
        updateConfig(partition);
      }
    }
  }

  void updateConfig(ShardPartition partition) {
    LogConfig before = partition.config();
    partition.updateConfig(
        runFiles.permitted(partition, configs.apply(image, partition.id().topic())));
    if (partition.config().fsync() != before.fsync() || !partition.hasSingleReplica()) {
      replication.update(partition); // Durability or min.insync.replicas may have changed.
    }
  }

  private List<ShardPartition> assignedHere(TopicImage topic) {
    List<ShardPartition> assigned = new ArrayList<>();
    for (int i = 0; i < topic.partitions().size(); i++) {
      TopicIdPartition id = topic.partition(i);
      PartitionImage partition = topic.partitions().get(i);
      if (shards.of(id) == shard && partition.replicas().contains(brokerId)) {
        assigned.add(newPartition(id, partition));
      }
    }
    return assigned;
  }

  private ShardPartition newPartition(TopicIdPartition id, PartitionImage state) {
    var partition =
        new ShardPartition(id, brokerId, state, configs.apply(image, id.topic()), limits);
    if (tier.hasBucket()) {
      partition.requireConfirmations();
    }
    partition.updatePointer(image.tiers().pointer(id));
    partition.updateWriters(TopicWriters.of(image, id.topicId()));
    return partition;
  }

  private void delete(TopicIdPartition id) {
    ShardPartition partition = partitions.remove(id);
    if (partition == null) {
      return;
    }
    boolean isSpare = setAside.isSpare(partition);
    setAside.forget(partition);
    moves.cancel(partition);
    partition.leave();
    replication.resign(partition);
    appends.proceed(partition);
    reads.wake(partition);
    work.abandon(partition);
    cleanings.afterCleaning(id, () -> opening.remove(partition, isSpare));
  }

  /** Regular maintenance of all logs. */
  void tidy() {
    tidying.tidy();
  }

  // ---- for the other classes of the shard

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
  boolean isElsewhere(TopicPartition name) {
    return partition(name).isEmpty()
        && image
            .topic(name.topic())
            .filter(topic -> name.partition() >= 0 && name.partition() < topic.partitions().size())
            .isPresent();
  }

  public ClusterImage image() {
    return image;
  }

  LogConfig configOf(String topic) {
    return configs.apply(image, topic);
  }

  public Collection<ShardPartition> partitions() {
    return partitions.values();
  }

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
  ShardPartition readable(TopicIdPartition id) {
    ShardPartition partition = partition(id).orElseThrow(() -> unknown(id));
    checkReadable(partition);
    return partition;
  }

  boolean isReadable(ShardPartition partition) {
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
  void checkDeletable(ShardPartition partition) {
    checkReadable(partition);
    if (partition.state() == LogState.WRITES_REFUSED) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "the disk of " + partition.id() + " accepts no writes at the moment");
    }
  }

  /** Records below {@code endOffset} can be read now, {@code bytes} more than before. */
  public void onReadable(ShardPartition partition, long endOffset, int bytes) {
    PartitionLog log = partition.log();
    boolean wasHeldBack = log.lastStableOffset() < log.highWatermark();
    long stableBefore = log.lastStableOffset();
    long readableBefore = log.highWatermark();
    log.onCommitted(endOffset);
    boolean heldBack = log.lastStableOffset() < log.highWatermark();
    reads.onReadable(partition, bytes, !wasHeldBack && !heldBack);
    if ((wasHeldBack || heldBack) && log.lastStableOffset() > stableBefore) {
      reads.onReleased(partition);
    }
    if (log.hasRolledSince(readableBefore)) {
      // Reads that were given a part of the segment before get nothing more of it.
      reads.onUncounted(partition);
    }
  }

  /**
   * Records below {@code endOffset} are committed on the replicas; how many bytes that adds is
   * unknown.
   */
  public void onCommitted(ShardPartition partition, long endOffset) {
    partition.log().onCommitted(endOffset);
    forgetDeletedTransactions(partition);
    reads.onUncounted(partition);
  }

  /**
   * A promotion aborts the transactions that the leader knows. That may exclude one whose records
   * are all deleted, so no marker will ever end it on the replicas that still know it.
   */
  void forgetDeletedTransactions(ShardPartition partition) {
    PartitionLog log = partition.log();
    if (log.lastStableOffset() == log.logStartOffset()
        && partition.writers() == TopicWriters.CLIENTS_AFTER_PROMOTION) {
      log.producers().forgetDeletedTransactions(partition.visibleStartOffset());
    }
  }
}
