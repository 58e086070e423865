package io.gofka.log.shard;

import static io.gofka.platform.config.BrokerClusterKeys.REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS;
import static io.gofka.platform.config.BrokerClusterKeys.REPLICA_LAG_TIME_MAX_MS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_MAX_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;
import static io.gofka.platform.config.BrokerLogKeys.LOG_RETENTION_CHECK_INTERVAL_MS;
import static io.gofka.platform.config.BrokerLogKeys.LOG_SCRUB_BYTES_PER_SECOND;
import static io.gofka.platform.config.BrokerLogKeys.LOG_SCRUB_INTERVAL_MS;

import io.gofka.common.Clock;
import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.FileWriteBack;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.Journal;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.FileLogFolders;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.TopicLogConfigs;
import io.gofka.log.replica.FromFollower;
import io.gofka.log.replica.FromLeader;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.shard.damage.ScrubSettings;
import io.gofka.log.shard.query.ShardOpenTransactions;
import io.gofka.log.shard.replication.ReplicaSettings;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.LazyBucket;
import io.gofka.log.tier.TieredPartition;
import io.gofka.log.tier.Uploader;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileBreakableDisk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Runs one {@link LogShard} on a data loop: provides bus, timers and the shard's worker threads. It
 * decides nothing.
 *
 * <p>Its start completes when all logs are recovered; its stop, when everything is durable.
 */
public final class LogShardVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(LogShardVerticle.class);

  private final int shard;
  private final LogShards shards;
  private final int brokerId;
  private final long brokerEpoch;
  private final LogDirs directories;
  private final BrokerConfig config;
  private final TransferThrottles throttles;
  private final Optional<LazyBucket> bucket;
  private final Clock clock;
  private final Supplier<UUID> uniqueIds;
  private final int pieceBytes;
  private final int manyLogs;
  private final List<ImageChange> beforeStart = new ArrayList<>();
  private VertxLoop loop;
  private LogShard core;
  private boolean started;

  /** A shard of a single broker, with the system clock. */
  public LogShardVerticle(
      Bus bus,
      int shard,
      LogShards shards,
      int brokerId,
      LogDirs directories,
      BrokerConfig config) {
    this(
        bus,
        shard,
        shards,
        brokerId,
        0,
        directories,
        config,
        new TransferThrottles(config, 0),
        Optional.empty(),
        Clock.SYSTEM);
  }

  /**
   * @param shard its number, from 0
   * @param brokerEpoch of this process's registration; 0 for a single broker
   * @param directories shared by all shards
   * @param config of the broker, before any dynamic settings
   * @param throttles shared by all shards
   */
  public LogShardVerticle(
      Bus bus,
      int shard,
      LogShards shards,
      int brokerId,
      long brokerEpoch,
      LogDirs directories,
      BrokerConfig config,
      TransferThrottles throttles,
      Optional<LazyBucket> bucket,
      Clock clock) {
    this(
        bus,
        shard,
        shards,
        brokerId,
        brokerEpoch,
        directories,
        config,
        throttles,
        bucket,
        clock,
        UUID::randomUUID,
        TieredPartition.PIECE_BYTES,
        ShardClosing.MANY_LOGS);
  }

  /** For simulations, which draw ids from a seed, upload small pieces, and have few logs. */
  LogShardVerticle(
      Bus bus,
      int shard,
      LogShards shards,
      int brokerId,
      long brokerEpoch,
      LogDirs directories,
      BrokerConfig config,
      TransferThrottles throttles,
      Optional<LazyBucket> bucket,
      Clock clock,
      Supplier<UUID> uniqueIds,
      int pieceBytes,
      int manyLogs) {
    super(bus);
    this.shard = shard;
    this.shards = shards;
    this.brokerId = brokerId;
    this.brokerEpoch = brokerEpoch;
    this.directories = directories;
    this.config = config;
    this.throttles = throttles;
    this.bucket = bucket;
    this.clock = clock;
    this.uniqueIds = uniqueIds;
    this.pieceBytes = pieceBytes;
    this.manyLogs = manyLogs;
  }

  /** Empty until the log directories are read. */
  Optional<LogShard> core() {
    return Optional.ofNullable(core);
  }

  @Override
  public Future<?> start() {
    loop = new VertxLoop(context, bus, clock);
    return handlers
        .listen(PlatformAddresses.CLOCK_MOVED, moved -> onClockMoved())
        .compose(v -> findDirectories())
        .compose(found -> followMetadata().compose(image -> recover(found, image)))
        .compose(v -> serveAll())
        .compose(v -> shard == 0 ? passCopiesOn() : Future.succeededFuture())
        .onSuccess(v -> setPeriodicTidy());
  }

  /** The log directories that could be read, and why the others could not. */
  private record Found(
      List<LogDirectory> directories,
      SortedMap<String, String> offline,
      SortedMap<String, Journal> journals) {}

  private Future<Found> findDirectories() {
    Promise<Found> found = Promise.promise();
    loop.work(ShardPools.of(shard).ordered(), this::readDirectories, found::complete, found::fail);
    return found.future();
  }

  private Found readDirectories() throws IOException {
    List<LogDirectory> found = new ArrayList<>();
    SortedMap<String, String> offline = new TreeMap<>(directories.offline());
    SortedMap<String, Journal> journals = new TreeMap<>();
    for (String directory : directories.usable()) {
      try {
        Disk disk = disk(directory);
        LogDirectory opened =
            LogDirectory.open(
                disk,
                (topic, partition) -> shards.of(topic, partition) == shard,
                directories.usable().size() > 1);
        if (directories.disks().mayBeSlow()) {
          journals.put(opened.name(), directories.journals().open(disk, shards.count(), clock));
        }
        found.add(opened);
      } catch (IOException failure) {
        LOG.error("Log directory {} can't be used until the next start", directory, failure);
        offline.put(directory, failure.toString());
      }
    }
    if (found.isEmpty()) {
      throw new IOException("no log directory can be read: " + offline);
    }
    return new Found(found, offline, journals);
  }

  private Disk disk(String directory) throws IOException {
    Disk disk = FileLogFolders.open(directories, directory);
    return directories
        .faults()
        .<Disk>map(faults -> new FileBreakableDisk(disk, faults, LogFiles::reserveUse))
        .orElse(disk);
  }

  private void onBrokerConfig(BrokerConfig changed) {
    throttles.use(changed, clock.nowMs());
    core.directories().cordon(changed.get(CORDONED_LOG_DIRS));
  }

  private Future<Void> recover(Found found, ClusterImage image) {
    core =
        new LogShard(
            brokerId,
            shard,
            shards,
            found.directories(),
            found.offline(),
            new TopicLogConfigs(brokerId, config, this::onBrokerConfig, clock.moves())::of,
            new ReplicaSettings(
                brokerEpoch,
                config.get(REPLICA_LAG_TIME_MAX_MS),
                config.get(REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS),
                config.isRackAware()),
            loop,
            resources(found));
    core.directories().cordon(config.get(CORDONED_LOG_DIRS));
    Promise<Void> recovered = Promise.promise();
    core.start(
        image,
        () -> {
          started = true;
          beforeStart.forEach(core::onChange);
          beforeStart.clear();
          recovered.complete();
        },
        recovered::fail);
    return recovered.future();
  }

  @Override
  protected void onChange(ImageChange change) {
    if (started) {
      core.onChange(change);
    } else {
      beforeStart.add(change);
    }
  }

  private Future<?> serveAll() {
    return Future.all(
        List.of(
            serve(LogAddresses.LOG_APPEND, core.appends()::append),
            serve(LogAddresses.LOG_WRITE_MARKERS, core.markers()::write),
            serve(LogAddresses.LOG_APPEND_MIRRORED, core.mirrors()::append),
            serve(LogAddresses.LOG_FIND_MIRRORED_ENDS, core.mirrors()::findEnds),
            serve(LogAddresses.LOG_MOVE_MIRRORED_STARTS, core.mirrors()::moveStarts),
            serve(LogAddresses.LOG_END_MIRRORING, core.mirrors()::end),
            serve(
                LogAddresses.LOG_DOUBTFUL_TRANSACTIONS,
                (query, reply) -> reply.accept(core.doubts().find())),
            serve(
                LogAddresses.LOG_LIST_EPOCHS,
                (query, reply) -> reply.accept(core.queries().listEpochs(query))),
            serve(
                LogAddresses.LOG_DAMAGE_BATCH,
                (request, reply) -> core.bitFlips().flip(request, reply)),
            serve(LogAddresses.LOG_READ, core.reads()::read),
            serve(
                LogAddresses.LOG_COMPLETE_READ,
                (read, reply) -> {
                  core.reads().complete(read.readId());
                  reply.accept(null);
                }),
            serve(LogAddresses.LOG_FIND_OFFSETS, core.queries()::findOffsets),
            serve(
                LogAddresses.LOG_FIND_EPOCH_ENDS,
                (query, reply) -> reply.accept(core.queries().findEpochEnds(query))),
            serve(
                LogAddresses.LOG_FIND_SUCCESSORS,
                (claim, reply) -> reply.accept(core.replication().successors(claim))),
            serve(
                LogAddresses.LOG_SAMPLE_LEADERSHIPS,
                (query, reply) -> reply.accept(core.replication().sampleLeaderships())),
            serve(LogAddresses.LOG_DELETE_RECORDS, core.deletion()::deleteRecords),
            serve(
                LogAddresses.LOG_MOVE,
                (request, reply) -> reply.accept(core.moves().move(request))),
            serve(ReplicaAddresses.REPLICA_FROM_FOLLOWER, this::onFollower),
            serve(ReplicaAddresses.REPLICA_FROM_LEADER, this::onLeader),
            serve(
                ReplicaAddresses.REPLICA_STREAM,
                (change, reply) -> {
                  core.replication().onStream(change);
                  reply.accept(null);
                }),
            serve(
                LogAddresses.LOG_FIND_DIRTIEST,
                (query, reply) -> reply.accept(core.cleanings().dirtiest(query.onceDurable()))),
            serve(
                LogAddresses.LOG_CLEAN,
                (request, reply) -> reply.accept(core.cleanings().clean(request, this::tellEnded))),
            serve(LogAddresses.LOG_COPY_BATCHES, core.damage().copies()::copy),
            serve(LogAddresses.LOG_GIVE_UP, core.damage()::giveUp),
            serve(
                LogAddresses.LOG_SCRUB,
                (request, reply) -> {
                  core.damage().scrub(request);
                  reply.accept(null);
                }),
            serve(
                LogAddresses.LOG_DESCRIBE_DAMAGE,
                (query, reply) -> reply.accept(core.damage().describe(query))),
            serve(
                LogAddresses.LOG_DESCRIBE_PRODUCERS,
                (query, reply) -> reply.accept(core.queries().describeProducers(query))),
            serve(
                LogAddresses.LOG_DESCRIBE,
                (query, reply) -> reply.accept(core.queries().describe())),
            serve(
                LogAddresses.LOG_COUNT_APPENDS,
                (query, reply) -> reply.accept(core.appends().watch().count())),
            serve(
                LogAddresses.LOG_WATCH_PRODUCERS,
                (query, reply) -> reply.accept(core.appends().watch().producers(query))),
            serve(
                LogAddresses.LOG_SAMPLE_RECORDS,
                (query, reply) -> reply.accept(core.appends().watch().samples(query))),
            serve(
                LogAddresses.LOG_MEASURE_DIRECTORIES,
                (query, reply) -> reply.accept(core.queries().measureDirectories())),
            serve(LogAddresses.LOG_MEASURE, core::measure),
            serve(
                LogAddresses.LOG_OPEN_TRANSACTIONS,
                (query, reply) ->
                    ShardOpenTransactions.find(
                        core.table(), loop, query, config.get(TRANSACTION_MAX_TIMEOUT_MS), reply)),
            serve(
                LogAddresses.LOG_MEASURE_TIERS,
                (query, reply) -> reply.accept(core.tier().measure())),
            serve(
                LogAddresses.LOG_MEASURE_PARTITIONS,
                (query, reply) -> reply.accept(core.queries().measure(query)))));
  }

  /** Other brokers don't know which shard has a partition. */
  private Future<Void> passCopiesOn() {
    var address = LogAddresses.LOG_COPY_BATCHES;
    return handlers.serve(
        address, request -> bus.request(address.at(shards.of(request.partition())), request));
  }

  private void onFollower(FromFollower request, Consumer<Void> reply) {
    core.replication()
        .onFollowerMessages(request.followerId(), request.brokerEpoch(), request.messages());
    reply.accept(null);
  }

  private void onLeader(FromLeader request, Consumer<Void> reply) {
    core.replication()
        .onLeaderMessages(request.leaderId(), request.messages(), () -> reply.accept(null));
  }

  private void tellEnded(TopicIdPartition partition) {
    bus.announce(LogAddresses.LOG_CLEANING_ENDED, new CleanLog.Ended(partition));
  }

  private void onClockMoved() {
    if (started) {
      core.tidy();
    }
  }

  private void setPeriodicTidy() {
    every(config.get(LOG_RETENTION_CHECK_INTERVAL_MS), () -> core.tidy());
    every(ShardMemory.CHECK_INTERVAL_MS, () -> core.memory().check());
    var scrubs =
        new ScrubSettings(
            config.get(LOG_SCRUB_INTERVAL_MS),
            config.get(LOG_SCRUB_BYTES_PER_SECOND) / shards.count());
    every(scrubs.checkIntervalMs(), () -> core.damage().scrubDueLogs(scrubs));
  }

  @Override
  public Future<?> stop() {
    Promise<Void> stopped = Promise.promise();
    return super.stop()
        .compose(
            v -> {
              core.stop(() -> onStopped(stopped));
              return stopped.future();
            })
        .eventually(() -> loop.close());
  }

  /** Fails the stop unless everything is durable: the node must not record a clean stop then. */
  private void onStopped(Promise<Void> stopped) {
    if (core.isAllDurable()) {
      stopped.complete();
    } else {
      stopped.fail("not every partition of shard " + shard + " could be flushed");
    }
  }

  /** A request as {@link LogShard} handles it: answered through a callback, at once or later. */
  private interface Handler<Q, R> {
    void handle(Q request, Consumer<R> reply);
  }

  private <Q, R> Future<Void> serve(Address<Q, R> address, Handler<Q, R> handler) {
    Function<Q, Future<R>> served =
        request -> {
          Promise<R> promise = Promise.promise();
          handler.handle(request, promise::complete);
          return promise.future();
        };
    return handlers.serve(address.at(shard), served);
  }

  private ShardResources resources(Found found) {
    // A fault on purpose makes memory as slow as a disk.
    boolean hasDisk = directories.disks().mayBeSlow() || directories.faults().isPresent();
    List<Path> usable = directories.usable().stream().map(Path::of).toList();
    FileWriteBack kernel = new FileWriteBack(Path.of("/"));
    return new ShardResources(
        HeapShare.HEAP_BYTES,
        hasDisk,
        manyLogs,
        () -> directories.disks().areInMemory() ? List.of() : kernel.read(usable),
        durationMs -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(durationMs)),
        uniqueIds,
        throttles,
        bucket.isEmpty() ? Optional.empty() : Optional.of(uploader(bucket.get())),
        directories.disks()::bootId,
        found.journals());
  }

  private Uploader uploader(LazyBucket target) {
    return new Uploader(
        loop,
        target,
        target::whyUploadsWait,
        config.get(LOG_RETENTION_CHECK_INTERVAL_MS),
        () -> pieceBytes);
  }
}
