package io.gofka.log.shard;

import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.disk.DiskPace;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasureLogs;
import io.gofka.log.message.MeasureLogs.LogMeasures;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.append.LeaderSteps;
import io.gofka.log.shard.append.RecordDeletion;
import io.gofka.log.shard.append.ShardAppends;
import io.gofka.log.shard.append.ShardDoubts;
import io.gofka.log.shard.append.ShardJournals;
import io.gofka.log.shard.append.ShardMarkers;
import io.gofka.log.shard.append.ShardMirrors;
import io.gofka.log.shard.append.ShardSyncs;
import io.gofka.log.shard.append.ShardWrites;
import io.gofka.log.shard.cleaning.SegmentHolds;
import io.gofka.log.shard.cleaning.ShardCleaning;
import io.gofka.log.shard.damage.ShardBitFlips;
import io.gofka.log.shard.damage.ShardDamage;
import io.gofka.log.shard.directory.JournaledEnd;
import io.gofka.log.shard.directory.LogMove;
import io.gofka.log.shard.directory.RemovedReplicas;
import io.gofka.log.shard.directory.SetAsideExpiry;
import io.gofka.log.shard.directory.ShardDirectories;
import io.gofka.log.shard.directory.ShardFolders;
import io.gofka.log.shard.directory.ShardMoves;
import io.gofka.log.shard.directory.ShardSetAside;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.opening.WaitingLogs;
import io.gofka.log.shard.query.ShardMeasurement;
import io.gofka.log.shard.query.ShardQueries;
import io.gofka.log.shard.read.ShardCommits;
import io.gofka.log.shard.read.ShardReads;
import io.gofka.log.shard.replication.FollowerAppends;
import io.gofka.log.shard.replication.LogTruncations;
import io.gofka.log.shard.replication.ReplicaSettings;
import io.gofka.log.shard.replication.ShardAdoptions;
import io.gofka.log.shard.replication.ShardFollowing;
import io.gofka.log.shard.replication.ShardReplication;
import io.gofka.log.shard.replication.ShardReports;
import io.gofka.log.shard.replication.ShardRunFiles;
import io.gofka.log.shard.replication.ShardWatermarks;
import io.gofka.log.shard.replication.UnopenedLogs;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardLimits;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.BucketTier;
import io.gofka.log.shard.tier.NoBucketTier;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.log.shard.work.ShardAborts;
import io.gofka.log.shard.work.ShardFailures;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.config.ConfigResource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Creates and connects the parts of one shard, and leads them through the start, changes of the
 * image, and the stop. Confined to one thread; {@link Loop} provides threads, timers and messages.
 *
 * <p>A part gets the earlier parts that it uses. It reaches a later part only through a listener or
 * callback in this class, which the part's constructor must not call.
 */
public final class LogShard {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardLimits limits;
  private final ShardFailures failures;
  private final ShardWork work;
  private final ShardTier tier;
  private final ShardReads reads;
  private final ShardLeading leading;
  private final ShardJournals journals;
  private final ShardSyncs syncs;
  private final ShardWrites writes;
  private final ShardDoubts doubts;
  private final ShardAppends appends;
  private final ShardMarkers markers;
  private final RecordDeletion deletion;
  private final ShardMirrors mirrors;
  private final SegmentHolds holds;
  private final ShardCleaning cleanings;
  private final ShardDamage damage;
  private final ShardDirectories directories;
  private final SetAsideExpiry expiry;
  private final ShardSetAside setAside;
  private final RemovedReplicas removed;
  private final ShardMoves moves;
  private final ShardWatermarks watermarks;
  private final ShardReports reports;
  private final ShardRunFiles runFiles;
  private final LogTruncations truncations;
  private final ShardReplication replication;
  private final ShardQueries queries;
  private final DirectoryAnnouncements announcements;
  private final ShardOpening opening;
  private final ShardNewFolders newFolders;
  private final ShardClosing closing;
  private final ShardTidying tidying;
  private final ShardMemory memory;
  private final ShardRetries retries;
  private final Supplier<ShardMeasurement> measurements;
  private boolean allDurable;

  /**
   * @param opened the log directories that could be opened, at least one
   * @param offline why the others could not, by name
   * @param configs computes a topic's settings from an image
   */
  public LogShard(
      int brokerId,
      int shard,
      LogShards shards,
      List<LogDirectory> opened,
      SortedMap<String, String> offline,
      BiFunction<ClusterImage, String, LogConfig> configs,
      ReplicaSettings replicas,
      Loop loop,
      ShardResources resources) {
    TransferThrottles throttles = resources.throttles();
    Supplier<UUID> uniqueIds = resources.uniqueIds();
    this.loop = loop;
    table = new PartitionTable(brokerId, replicas.brokerEpoch(), shard, shards, configs);
    limits = ShardLimits.of(resources.heapBytes(), loop, shards.count());
    failures = new ShardFailures(loop, new FailureListener());
    work = new ShardWork(loop, ShardPools.of(shard), failures);

    var aborts = new ShardAborts(table, loop, work, failures);
    if (resources.uploads().isPresent()) {
      var random = new SplittableRandom(uniqueIds.get().getLeastSignificantBits());
      tier =
          new BucketTier(
              table,
              loop,
              failures,
              throttles,
              aborts,
              resources.uploads().get(),
              random,
              this::onConfirmed);
    } else {
      tier = new NoBucketTier(table, loop);
    }
    reads = new ShardReads(table, loop, work, failures, aborts, tier);
    var commits = new ShardCommits(reads);
    leading =
        new ShardLeading(
            table,
            loop,
            work,
            failures,
            throttles,
            tier,
            commits,
            replicas.lagTimeMaxMs(),
            replicas.followersServeReads());

    var pace = new DiskPace(resources.hasDisk());
    journals =
        new ShardJournals(
            table,
            loop,
            work,
            failures,
            pace,
            resources.journals(),
            opened.size() + offline.size() > 1,
            uniqueIds,
            this::onJournaled);
    syncs =
        new ShardSyncs(
            table.shard(),
            loop,
            work,
            failures,
            pace,
            leading,
            journals,
            this::onDurable,
            this::afterWrite);
    writes =
        new ShardWrites(loop, work, failures, pace, syncs, resources.writeBack(), this::afterWrite);
    doubts = new ShardDoubts(table);
    appends = new ShardAppends(table, loop, work, failures, limits, leading, writes, syncs, doubts);
    markers = new ShardMarkers(appends, loop, limits.heapBytes());
    LeaderSteps.Factory leaderSteps =
        (id, epoch, timeoutMs, failed) ->
            new LeaderSteps(
                table, loop, work, failures, tier, appends, id, epoch, timeoutMs, failed);
    deletion = new RecordDeletion(table, loop, work, failures, leading, leaderSteps);
    mirrors = new ShardMirrors(loop, work, appends, leaderSteps, deletion);
    holds = new SegmentHolds(table, loop, work, failures, leading, this::isMoving);
    cleanings =
        new ShardCleaning(table, loop, work, failures, uniqueIds, holds, resources.pauseMs());
    var waiting = new WaitingLogs(work);
    damage =
        new ShardDamage(
            table,
            loop,
            work,
            failures,
            waiting,
            aborts,
            tier,
            holds,
            uniqueIds,
            opened.stream().map(LogDirectory::disk).toList());

    directories = new ShardDirectories(opened, offline, shard);
    var folders = new ShardFolders(table, loop, work, failures, uniqueIds, new FolderListener());
    expiry = new SetAsideExpiry(table, loop, work, uniqueIds, directories, folders);
    setAside =
        new ShardSetAside(table, loop, work, uniqueIds, folders, expiry, new SetAsideListener());
    removed = new RemovedReplicas(table, loop, work, tier, directories, folders, setAside);
    LogMove.Factory logMoves =
        (owner, partition, target) ->
            new LogMove(
                table,
                loop,
                work,
                failures,
                limits,
                throttles,
                leading,
                appends,
                directories,
                folders,
                owner,
                partition,
                target,
                uniqueIds.get());
    moves = new ShardMoves(table, loop, holds, directories, folders, setAside, logMoves);

    watermarks =
        new ShardWatermarks(table, loop, work, directories, replicas.checkpointIntervalMs());
    var unopened = new UnopenedLogs();
    reports = new ShardReports(table, loop, unopened);
    runFiles =
        new ShardRunFiles(
            table,
            loop,
            work,
            failures,
            directories,
            journals,
            watermarks,
            unopened,
            reports,
            resources.bootId(),
            this::updateConfig,
            replicas);
    truncations =
        new LogTruncations(
            table, loop, work, failures, uniqueIds, appends, syncs, holds, folders, setAside,
            moves);
    var adoptions =
        new ShardAdoptions(
            table, loop, work, tier, leading, appends, truncations, this::updateRole);
    var following =
        new ShardFollowing(
            table,
            loop,
            work,
            failures,
            throttles,
            tier,
            commits,
            reports,
            new FollowerAppends(loop, work, failures, writes),
            truncations,
            adoptions);
    replication =
        new ShardReplication(table, loop, syncs, leading, setAside, adoptions, following, replicas);

    queries = new ShardQueries(table, work, failures, tier, directories, moves);
    announcements = new DirectoryAnnouncements(table, loop, directories, reports, runFiles);
    opening =
        new ShardOpening(
            table,
            loop,
            work,
            failures,
            limits,
            appends,
            journals,
            directories,
            folders,
            moves,
            watermarks,
            reports,
            runFiles,
            replication,
            waiting,
            resources);
    newFolders = new ShardNewFolders(table, work, appends, resources.manyLogs());
    closing = new ShardClosing(table, work, failures, directories, resources.manyLogs());
    tidying = new ShardTidying(table, loop, work, failures, tier, directories, expiry, replication);
    memory = new ShardMemory(table, loop, work, failures, limits);
    retries =
        new ShardRetries(
            table,
            loop,
            work,
            failures,
            reads,
            directories,
            moves,
            replication,
            opening,
            tidying,
            announcements);
    measurements =
        () ->
            new ShardMeasurement(
                table, loop, leading, writes, directories, replication, pace, resources.journals());
  }

  // ---- for the verticle and for tests

  public PartitionTable table() {
    return table;
  }

  ShardLimits limits() {
    return limits;
  }

  SegmentHolds holds() {
    return holds;
  }

  ShardFailures failures() {
    return failures;
  }

  public ShardWork work() {
    return work;
  }

  public ShardTier tier() {
    return tier;
  }

  public ShardReads reads() {
    return reads;
  }

  public ShardDoubts doubts() {
    return doubts;
  }

  public ShardAppends appends() {
    return appends;
  }

  public ShardMarkers markers() {
    return markers;
  }

  public RecordDeletion deletion() {
    return deletion;
  }

  public ShardMirrors mirrors() {
    return mirrors;
  }

  public ShardCleaning cleanings() {
    return cleanings;
  }

  public ShardDamage damage() {
    return damage;
  }

  public ShardBitFlips bitFlips() {
    return new ShardBitFlips(table, work, damage);
  }

  ShardDirectories directories() {
    return directories;
  }

  public ShardMoves moves() {
    return moves;
  }

  public ShardReports reports() {
    return reports;
  }

  public LogTruncations truncations() {
    return truncations;
  }

  public ShardReplication replication() {
    return replication;
  }

  public ShardQueries queries() {
    return queries;
  }

  ShardMemory memory() {
    return memory;
  }

  public void measure(MeasureLogs request, Consumer<LogMeasures> reply) {
    measurements.get().start(request, reply);
  }

  /** Regular maintenance of all logs. */
  public void tidy() {
    tidying.tidy();
  }

  // ---- start and stop

  /**
   * Opens this broker's partitions of the shard, and sets aside folders that belong to no
   * partition.
   *
   * @param started called when all logs are recovered, except those that can't be
   * @param failure called for failures other than those of the disk
   */
  public void start(ClusterImage current, Runnable started, Consumer<Throwable> failure) {
    table.updateImage(current);
    replication.onImage(table.image());
    replication.onImageApplied();
    replication.start();
    for (TopicImage topic : table.image().topicsByName().values()) {
      assignedHere(topic).forEach(table::add);
    }
    opening.openAll(
        List.copyOf(table.partitions()),
        () ->
            runFiles.start(
                () -> {
                  announcements.announce();
                  expiry.start();
                  newFolders.start();
                  journals.start();
                  started.run();
                },
                failure),
        failure);
  }

  /**
   * Answers waiting requests, makes everything durable and closes the files.
   *
   * @param stopped called at the end, also after failures
   */
  public void stop(Runnable stopped) {
    table.beginStop();
    appends.verifications().stop();
    reads.wakeAll();
    replication.stop();
    tier.stop();
    damage.stop();
    holds.stop(() -> work.whenIdle(() -> close(stopped)));
  }

  /** After the stop: whether all acknowledged records are durable. */
  boolean isAllDurable() {
    return allDurable;
  }

  private void close(Runnable stopped) {
    reports.announceEnds();
    watermarks.store();
    closing.closeAll(
        () -> {
          // A flush that failed just now has stopped the partition from accepting writes.
          allDurable = table.partitions().stream().allMatch(each -> each.state().isWhole());
          table.partitions().forEach(work::abandon);
          table.partitions().forEach(each -> each.openLog().ifPresent(PartitionLog::closeFiles));
          runFiles.close(
              () -> {
                journals.close();
                work.whenIdle(stopped);
              });
        });
  }

  // ---- changes of the image

  public void onChange(ImageChange change) {
    if (change.image().metadataOffset() <= table.image().metadataOffset()) {
      return;
    }
    table.updateImage(change.image());
    // First, because each later step may let waiting appends go on.
    change
        .changedMirroredTopics()
        .forEach(id -> table.image().topic(id).ifPresent(this::updateWriters));
    replication.onImage(table.image());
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
            .flatMap(id -> table.partition(id).stream())
            .sorted(Comparator.comparing(ShardPartition::id))
            .toList();
    changed.forEach(each -> each.updatePointer(table.image().tiers().pointer(each.id())));
    return changed;
  }

  private void updateWriters(TopicImage topic) {
    TopicWriters writers = TopicWriters.of(table.image(), topic.id());
    for (int i = 0; i < topic.partitions().size(); i++) {
      table.partition(topic.partition(i)).ifPresent(partition -> partition.updateWriters(writers));
    }
  }

  private void updateConfigs(ImageChange change) {
    change.changedMirroredTopics().stream()
        .sorted()
        .forEach(id -> table.image().topic(id).ifPresent(this::updateConfigs));
    for (ConfigResource resource : change.changedConfigs()) {
      if (resource.type() != ConfigResource.Type.TOPIC) {
        table.partitions().forEach(this::updateConfig);
        return;
      }
      table.image().topic(resource.name()).ifPresent(this::updateConfigs);
    }
    if (!change.changedConfigs().isEmpty()
        || !change.deletedTopics().isEmpty()
        || !change.changedMirroredTopics().isEmpty()) {
      // Their durability depends on the other topics.
      TopicImage.INTERNAL.stream()
          .sorted()
          .forEach(name -> table.image().topic(name).ifPresent(this::updateConfigs));
    }
  }

  private void onDeleted(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      table.remove(topic.partition(i)).ifPresent(this::onRemoved);
    }
  }

  private void onChanged(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      TopicIdPartition id = topic.partition(i);
      if (!table.covers(id)) {
        continue;
      }
      PartitionImage current = topic.partitions().get(i);
      ShardPartition known = table.partition(id).orElse(null);
      if (!current.replicas().contains(table.brokerId())) {
        table.remove(id).ifPresent(this::onRemoved);
      } else if (known != null) {
        known.updateImage(current);
        replication.update(known);
        reports.update(known);
        reads.wake(known);
      } else {
        ShardPartition added = newPartition(id, current);
        table.add(added);
        opening.create(added);
        newFolders.onAdded(added);
      }
    }
  }

  private void updateConfigs(TopicImage topic) {
    for (int i = 0; i < topic.partitions().size(); i++) {
      table.partition(topic.partition(i)).ifPresent(this::updateConfig);
    }
  }

  private void updateConfig(ShardPartition partition) {
    LogConfig before = partition.config();
    partition.updateConfig(runFiles.permitted(partition, table.configOf(partition.id().topic())));
    if (partition.config().syncsEachRecord() != before.syncsEachRecord()
        || partition.config().flushMessages() != before.flushMessages()
        || !partition.hasSingleReplica()) {
      replication.update(partition); // Durability or min.insync.replicas may have changed.
    }
  }

  private List<ShardPartition> assignedHere(TopicImage topic) {
    List<ShardPartition> assigned = new ArrayList<>();
    for (int i = 0; i < topic.partitions().size(); i++) {
      TopicIdPartition id = topic.partition(i);
      PartitionImage partition = topic.partitions().get(i);
      if (table.covers(id) && partition.replicas().contains(table.brokerId())) {
        assigned.add(newPartition(id, partition));
      }
    }
    return assigned;
  }

  private ShardPartition newPartition(TopicIdPartition id, PartitionImage state) {
    var partition =
        new ShardPartition(id, table.brokerId(), state, table.configOf(id.topic()), limits);
    if (tier.hasBucket()) {
      partition.requireConfirmations();
    }
    partition.updatePointer(table.image().tiers().pointer(id));
    partition.updateWriters(TopicWriters.of(table.image(), id.topicId()));
    return partition;
  }

  private void onRemoved(ShardPartition partition) {
    boolean isSpare = setAside.isSpare(partition);
    setAside.forget(partition);
    damage.forget(partition);
    newFolders.forget(partition);
    moves.cancel(partition);
    partition.leave();
    replication.resign(partition);
    appends.proceed(partition);
    reads.wake(partition);
    work.abandon(partition);
    if (!table.image().wasDeleted(partition.id().topicId())) {
      JournaledEnd.sync(partition, work); // At once: no checkpoint waits for a log that is gone.
    }
    holds.afterRelease(partition.id(), () -> removed.remove(partition, isSpare));
  }

  // ---- calls from a part to later parts

  private void onConfirmed(ShardPartition partition) {
    tidying.tidy(partition);
  }

  private void afterWrite(ShardPartition partition) {
    appends.proceed(partition);
  }

  private void onJournaled(ShardPartition partition) {
    syncs.update(partition);
  }

  private void onDurable(ShardPartition partition) {
    replication.onLogChanged(partition);
  }

  private boolean isMoving(ShardPartition partition) {
    return moves.isUnderWay(partition);
  }

  private void updateRole(ShardPartition partition) {
    replication.update(partition);
  }

  private final class FailureListener implements ShardFailures.Listener {
    @Override
    public void onWritesRefused(ShardPartition partition) {
      replication.update(partition);
      work.runDiskTasks(partition); // They stay in the queue until the log is repaired.
      refuseUntilRetry(partition);
    }

    @Override
    public void onUnopened(ShardPartition partition) {
      refuseUntilRetry(partition);
    }

    @Override
    public void onNotReopened(ShardPartition partition) {
      refuseUntilRetry(partition);
      replication.resign(partition);
      reads.wake(partition);
    }

    @Override
    public void onOffline(ShardPartition partition) {
      replication.resign(partition);
      work.abandon(partition);
      announcements.announce();
      loop.soon(
          () -> {
            appends.proceed(partition);
            reads.wake(partition);
          });
    }

    @Override
    public void onDamaged(ShardPartition partition, SetAsideReason reason) {
      setAside.onDamaged(partition, reason);
    }

    @Override
    public void onDamagedRanges(
        ShardPartition partition, Segment segment, List<OffsetRange> ranges) {
      damage.onFound(partition, segment, ranges);
    }

    @Override
    public void onStoredDamage(ShardPartition partition) {
      damage.onStored(partition);
    }

    @Override
    public void onSuspicion(ShardPartition partition) {
      damage.onSuspicion(partition);
    }

    private void refuseUntilRetry(ShardPartition partition) {
      loop.soon(() -> appends.proceed(partition));
      announcements.announce();
      retries.tryLater(partition);
    }
  }

  private final class FolderListener implements ShardFolders.Listener {
    @Override
    public void onNameFree(ShardPartition partition) {
      opening.create(partition);
    }

    @Override
    public void onOldCopyRemoved() {
      moves.proceed();
    }
  }

  private final class SetAsideListener implements ShardSetAside.Listener {
    @Override
    public void onCopyWanted(ShardPartition partition) {
      replication.update(partition);
    }

    @Override
    public void onDamagedLogRemoved(ShardPartition partition) {
      opening.openEmpty(partition);
      announcements.announce();
    }
  }
}
