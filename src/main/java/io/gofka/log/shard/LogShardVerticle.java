package io.gofka.log.shard;

import static io.gofka.platform.config.BrokerClusterKeys.REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS;
import static io.gofka.platform.config.BrokerClusterKeys.REPLICA_LAG_TIME_MAX_MS;
import static io.gofka.platform.config.BrokerGroupKeys.TRANSACTION_MAX_TIMEOUT_MS;
import static io.gofka.platform.config.BrokerLogKeys.LOG_RETENTION_CHECK_INTERVAL_MS;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.CaseSensitiveDisk;
import io.gofka.log.disk.FileRemovalShell;
import io.gofka.log.disk.FileWriteBack;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.WriteBack;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.TopicLogConfigs;
import io.gofka.log.replica.ChangeIsrs;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FromFollower;
import io.gofka.log.replica.FromLeader;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ReplicasUnusable;
import io.gofka.log.replica.ToFollower;
import io.gofka.log.replica.ToLeader;
import io.gofka.log.replication.CopyThrottles;
import io.gofka.log.replication.ReplicaSettings;
import io.gofka.log.tier.LazyBucket;
import io.gofka.log.tier.UploadHost;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileBreakableDisk;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.netty.util.NettyRuntime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Runs one {@link LogShard} on a data loop: provides bus, timers and the shard's worker threads. It
 * decides nothing.
 *
 * <p>Its start completes when all logs are recovered; its stop, when everything is durable.
 */
public final class LogShardVerticle extends VerticleBase {
  private static final Logger LOG = Loggers.of(LogShardVerticle.class);

  /** Size of the pools for ordered tasks, and for tasks that must not wait for those. */
  private static final int THREADS = 1;

  /**
   * Syncs of several partitions at the same time share the commits of the file system's journal: on
   * ext4 with 16 files, one thread reached 2,500 syncs a second, 4 threads 10,000, and 8 threads no
   * more than that.
   */
  private static final int WRITE_THREADS = 6;

  /** For short calls of the bucket, and for pieces; shared by all shards of the node. */
  private static final int BUCKET_CALL_THREADS = 8;

  private static final int UPLOAD_THREADS = 4;

  private static final boolean UNORDERED = false;

  /** Vert.x warns only about worker tasks that take longer: a recovery may read many gigabytes. */
  private static final long MAX_WORK_MINUTES = 60;

  private final Bus bus;
  private final BusHandlers handlers;
  private final int shard;
  private final LogShards shards;
  private final int brokerId;
  private final long brokerEpoch;
  private final LogDirs directories;
  private final BrokerConfig config;
  private final CopyThrottles throttles;
  private final Optional<LazyBucket> bucket;
  private final Clock clock;
  private final List<ImageChange> beforeStart = new ArrayList<>();
  // For tasks that must run in order; most of them wait for syncs.
  private WorkerExecutor ordered;
  // For tasks that must not wait for those: reads from disk, searches.
  private WorkerExecutor unordered;
  // Checks large or compressed batches; shared by all shards of the node.
  private WorkerExecutor inflating;
  // Deletes files in the background; shared by all shards of the node.
  private FileRemovalShell removal;
  // For syncs, and writes that must not block the event loop.
  private WorkerExecutor writes;
  private VertxLoop loop;
  private LogShard core;
  private boolean started;
  private boolean ended;
  private ContextInternal own;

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
        new CopyThrottles(config, 0),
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
      CopyThrottles throttles,
      Optional<LazyBucket> bucket,
      Clock clock) {
    this.bus = bus;
    this.handlers = new BusHandlers(bus);
    this.shard = shard;
    this.shards = shards;
    this.brokerId = brokerId;
    this.brokerEpoch = brokerEpoch;
    this.directories = directories;
    this.config = config;
    this.throttles = throttles;
    this.bucket = bucket;
    this.clock = clock;
  }

  @Override
  public Future<?> start() {
    own = (ContextInternal) context;
    loop = new VertxLoop(context, bus, clock);
    String name = "log-shard-" + shard;
    ordered = vertx.createSharedWorkerExecutor(name, THREADS, MAX_WORK_MINUTES, TimeUnit.MINUTES);
    unordered =
        vertx.createSharedWorkerExecutor(
            name + "-unordered", THREADS, MAX_WORK_MINUTES, TimeUnit.MINUTES);
    inflating =
        vertx.createSharedWorkerExecutor(
            "log-inflating",
            NettyRuntime.availableProcessors(),
            MAX_WORK_MINUTES,
            TimeUnit.MINUTES);
    removal = new FileRemovalShell(vertx, MAX_WORK_MINUTES);
    writes =
        vertx.createSharedWorkerExecutor(
            name + "-writes", WRITE_THREADS, MAX_WORK_MINUTES, TimeUnit.MINUTES);
    return bus.listen(ImageAddresses.METADATA_CHANGED, this::onChange)
        .compose(v -> bus.listen(PlatformAddresses.CLOCK_MOVED, moved -> onClockMoved()))
        .compose(v -> ordered.executeBlocking(this::readDirectories))
        .compose(
            found ->
                bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
                    .compose(image -> recover(found, image)))
        .compose(v -> serveAll())
        .onSuccess(v -> setPeriodicTidy());
  }

  /** The log directories that could be read, and why the others could not. */
  private record Found(List<LogDirectory> directories, SortedMap<String, String> offline) {}

  private Found readDirectories() throws IOException {
    List<LogDirectory> found = new ArrayList<>();
    SortedMap<String, String> offline = new TreeMap<>(directories.offline());
    for (String directory : directories.usable()) {
      try {
        found.add(
            LogDirectory.open(
                disk(directory), (topic, partition) -> shards.of(topic, partition) == shard));
      } catch (IOException failure) {
        LOG.error("Log directory {} can't be used until the next start", directory, failure);
        offline.put(directory, failure.toString());
      }
    }
    if (found.isEmpty()) {
      throw new IOException("no log directory can be read: " + offline);
    }
    return new Found(found, offline);
  }

  private Disk disk(String directory) throws IOException {
    Disk stored =
        directories
            .disks()
            .disk(
                Path.of(directory, LogDirs.FOLDER).toString(),
                directory,
                directories.reserve(directory),
                LogFiles::reserveUse);
    Disk disk = CaseSensitiveDisk.of(stored);
    return directories
        .faults()
        .<Disk>map(faults -> new FileBreakableDisk(disk, faults, LogFiles::reserveUse))
        .orElse(disk);
  }

  private Future<Void> recover(Found found, ClusterImage image) {
    core =
        new LogShard(
            brokerId,
            shard,
            shards,
            found.directories(),
            found.offline(),
            new TopicLogConfigs(
                    brokerId,
                    config,
                    changed -> throttles.use(changed, clock.nowMs()),
                    clock.moves())
                ::of,
            new ReplicaSettings(
                brokerEpoch,
                config.get(REPLICA_LAG_TIME_MAX_MS),
                config.get(REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS)),
            new Host());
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

  private void onChange(ImageChange change) {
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
            serve(LogAddresses.LOG_DELETE_RECORDS, core.queries()::deleteRecords),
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
            serve(
                LogAddresses.LOG_MEASURE, (query, reply) -> reply.accept(core.queries().measure())),
            serve(
                LogAddresses.LOG_OPEN_TRANSACTIONS,
                (query, reply) ->
                    reply.accept(
                        ShardOpenTransactions.find(
                            core,
                            query,
                            config.get(TRANSACTION_MAX_TIMEOUT_MS),
                            clock.timestampMs()))),
            serve(
                LogAddresses.LOG_MEASURE_TIERS,
                (query, reply) ->
                    reply.accept(core.uploads().map(all -> all.measure()).orElse(List.of()))),
            serve(
                LogAddresses.LOG_MEASURE_PARTITIONS,
                (query, reply) -> reply.accept(core.queries().measure(query)))));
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
    vertx.setPeriodic(config.get(LOG_RETENTION_CHECK_INTERVAL_MS), id -> core.tidy());
    vertx.setPeriodic(ShardMemory.CHECK_INTERVAL_MS, id -> core.memory().check());
  }

  @Override
  public Future<?> stop() {
    Promise<Void> stopped = Promise.promise();
    return handlers
        .withdraw()
        .compose(
            v -> {
              core.stop(() -> onStopped(stopped));
              return stopped.future();
            })
        .onComplete(done -> ended = true)
        .eventually(() -> ordered.close())
        .eventually(() -> unordered.close())
        .eventually(() -> inflating.close())
        .eventually(() -> writes.close())
        .eventually(() -> removal.close())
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

  private final class Host implements ShardHost {
    private final List<Path> usable = directories.usable().stream().map(Path::of).toList();
    private final FileWriteBack kernel = new FileWriteBack(Path.of("/"));

    @Override
    public long timestampMs() {
      return clock.timestampMs();
    }

    @Override
    public long nowMs() {
      return clock.nowMs();
    }

    @Override
    public <T> void inOrder(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      run(ordered.executeBlocking(work), done, failed);
    }

    @Override
    public <T> void unordered(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      run(unordered.executeBlocking(work), done, failed);
    }

    @Override
    public <T> void inflate(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      run(inflating.executeBlocking(work, UNORDERED), done, failed);
    }

    @Override
    public <T> void write(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      run(writes.executeBlocking(work, UNORDERED), done, failed);
    }

    @Override
    public <T> void whenDone(CompletionStage<T> result, Consumer<T> done) {
      result.thenAccept(value -> own.runOnContext(now -> done.accept(value)));
    }

    private <T> void run(Future<T> outcome, Consumer<T> done, Consumer<Throwable> failed) {
      Turn turn = new Turn();
      outcome.onComplete(
          result -> turn.afterwards(own, () -> done.accept(result)),
          failure -> turn.afterwards(own, () -> failed.accept(failure)));
      turn.over = true;
    }

    @Override
    public <T> void work(
        Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      loop.work(pool, work, done, failed);
    }

    @Override
    public <Q, R> void ask(
        Address<Q, R> address, Q message, Consumer<R> answered, Consumer<Throwable> failed) {
      loop.ask(address, message, answered, failed);
    }

    @Override
    public <T> void announce(Announcement<T> announcement, T event) {
      loop.announce(announcement, event);
    }

    @Override
    public boolean hasDisk() {
      // A fault on purpose makes memory as slow as a disk.
      return !directories.disks().areInMemory() || directories.faults().isPresent();
    }

    @Override
    public List<WriteBack> writeBack() {
      return hasDisk() ? kernel.read(usable) : List.of();
    }

    @Override
    public <T> void cleaning(
        int threads, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      // All shards of the node share the pool of this name; it exists while at least one uses it.
      WorkerExecutor pool =
          vertx.createSharedWorkerExecutor(
              "log-cleaner-" + threads, threads, MAX_WORK_MINUTES, TimeUnit.MINUTES);
      run(
          pool.executeBlocking(work, UNORDERED),
          result -> {
            pool.close();
            done.accept(result);
          },
          failure -> {
            pool.close();
            failed.accept(failure);
          });
    }

    @Override
    public <T> void removing(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
      run(removal.remove(work), removed -> removed.ifPresent(done), failed);
    }

    @Override
    public void pause(long durationMs) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(durationMs));
    }

    @Override
    public long after(long delayMs, Runnable action) {
      return vertx.setTimer(
          Math.max(1, delayMs),
          id -> {
            if (!ended) { // A timer that fires during the stop would find the workers closed.
              action.run();
            }
          });
    }

    @Override
    public void cancel(long timer) {
      vertx.cancelTimer(timer);
    }

    @Override
    public void soon(Runnable action) {
      own.runOnContext(v -> action.run());
    }

    @Override
    public void onDirectories(LogDirState.Changed states) {
      bus.announce(LogAddresses.LOG_DIRECTORIES_CHANGED, states);
    }

    @Override
    public void onUnusable(ReplicasUnusable replicas) {
      bus.announce(ReplicaAddresses.REPLICAS_UNUSABLE, replicas);
    }

    @Override
    public void onAllDirectoriesBroken(String why) {
      bus.announce(LogAddresses.LOG_DIRECTORIES_BROKEN, new LogDirState.AllBroken(why));
    }

    @Override
    public void toLeader(int leaderId, List<FollowerMessage> messages) {
      bus.request(
              ReplicaAddresses.REPLICA_TO_LEADER.at(leaderId % shards.count()),
              new ToLeader(leaderId, messages))
          .onFailure(gone -> LOG.debug("No stream to leader {}: {}", leaderId, gone.toString()));
    }

    @Override
    public void toFollower(
        int followerId, List<LeaderMessage> messages, Runnable written, Runnable lost) {
      run(
          bus.request(ReplicaAddresses.REPLICA_TO_FOLLOWER, new ToFollower(followerId, messages)),
          done -> written.run(),
          failure -> lost.run());
    }

    @Override
    public void changeIsrs(
        List<IsrChange> changes, Consumer<List<ErrorCode>> answered, Consumer<Throwable> failed) {
      run(
          bus.request(ReplicaAddresses.REPLICA_CHANGE_ISRS, new ChangeIsrs(changes)),
          answered,
          failed);
    }

    @Override
    public void askTransactionCoordinator(
        PartitionsInTransaction asked, Consumer<List<ErrorCode>> answered) {
      run(
          bus.request(LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE, asked),
          answered,
          failure -> answered.accept(asked.forAll(ErrorCode.COORDINATOR_NOT_AVAILABLE)));
    }

    @Override
    public void readLastMeta(
        TierPointer asked, Consumer<PieceMeta> found, Consumer<Throwable> failed) {
      run(bus.request(LogAddresses.LOG_READ_LAST_META, asked), found, failed);
    }

    @Override
    public void readRemote(
        ReadRemote asked, Consumer<List<ReadRemote.Result>> read, Consumer<Throwable> failed) {
      run(bus.request(LogAddresses.LOG_READ_REMOTE, asked), read, failed);
    }

    @Override
    public void awaitRemote(ReadRemote asked, Consumer<Boolean> ended) {
      run(bus.request(LogAddresses.LOG_AWAIT_REMOTE, asked), ended, failure -> ended.accept(false));
    }

    @Override
    public void findRemote(
        FindRemote asked, Consumer<Optional<FindOffsets.Found>> found, Consumer<Throwable> failed) {
      run(bus.request(LogAddresses.LOG_FIND_REMOTE, asked), found, failed);
    }

    @Override
    public Optional<UploadHost> uploads() {
      return bucket.isEmpty() ? Optional.empty() : Optional.of(new Uploads());
    }

    /** Its pools are closed with the last shard's verticle, so after the last sync. */
    private final class Uploads implements UploadHost {
      private final WorkerExecutor calls = pool("tier-calls", BUCKET_CALL_THREADS);
      private final WorkerExecutor pieces = pool("tier-uploads", UPLOAD_THREADS);

      private WorkerExecutor pool(String name, int threads) {
        return vertx.createSharedWorkerExecutor(name, threads, MAX_WORK_MINUTES, TimeUnit.MINUTES);
      }

      @Override
      public <T> void call(Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
        run(calls.executeBlocking(() -> work.run(bucket.orElseThrow()), UNORDERED), done, failed);
      }

      @Override
      public <T> void transfer(Work<T> work, Consumer<T> done, Consumer<Throwable> failed) {
        run(pieces.executeBlocking(() -> work.run(bucket.orElseThrow()), UNORDERED), done, failed);
      }

      @Override
      public void update(TierUpdate update, Runnable accepted, Consumer<Throwable> failed) {
        run(bus.request(LogAddresses.TIER_UPDATE, update), done -> accepted.run(), failed);
      }

      @Override
      public Optional<String> whyUploadsWait() {
        return bucket.orElseThrow().whyUploadsWait();
      }

      @Override
      public long retentionCheckMs() {
        return config.get(LOG_RETENTION_CHECK_INTERVAL_MS);
      }
    }

    @Override
    public int piece(CopyThrottles.Side side, int bytes) {
      return throttles.piece(side, bytes);
    }

    @Override
    public long reserve(CopyThrottles.Side side, long bytes) {
      return throttles.reserve(side, bytes, clock.nowMs());
    }

    @Override
    public long waitMs(CopyThrottles.Side side, long place) {
      return throttles.waitMs(side, place, clock.nowMs());
    }

    @Override
    public UUID unique() {
      return UUID.randomUUID();
    }
  }

  /**
   * Runs a callback never within the call that started the work: if quick work ends before that
   * call returns, the callback runs in a later turn of the event loop, as callers expect.
   */
  private static final class Turn {
    private boolean over;

    void afterwards(ContextInternal context, Runnable action) {
      if (over) {
        action.run();
      } else {
        context.runOnContext(v -> action.run());
      }
    }
  }
}
