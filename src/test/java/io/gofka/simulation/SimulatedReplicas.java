package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.SimulatedCoordinator;
import io.gofka.log.disk.DiskPace;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.message.LogShards;
import io.gofka.log.replica.ChangeIsrs;
import io.gofka.log.replica.FailedReplicasVerticle;
import io.gofka.log.replica.IsrVerticle;
import io.gofka.log.replica.LeadershipVerticle;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ToFollower;
import io.gofka.log.replica.ToLeader;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.ToBroker;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.message.UpdateTiersCommand.TierUpdate;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

/** The replicas of a simulated broker in one life: a real LogShardVerticle on the broker's disk. */
final class SimulatedReplicas {
  /** A slow disk pushes the shard's clock ahead of the broker's, by at most this time. */
  private static final long MAX_AHEAD_MS = 2_000;

  private record OrderedTask(Runnable action, boolean waitsForDisk) {}

  private final ReplicationWorkload workload;
  private final SimulatedBroker broker;

  private final int brokerId;
  private final SimulatedShard shard;
  private final Optional<SimulatedTier> tier;
  private final Deque<OrderedTask> orderedWork = new ArrayDeque<>();
  private boolean dead;
  private FailedReplicasVerticle reports;
  private boolean started;

  SimulatedReplicas(ReplicationWorkload workload, SimulatedBroker broker, MemoryDisk disk) {
    this.workload = workload;
    this.broker = broker;

    this.brokerId = broker.registration().brokerId();
    this.tier = workload.startTier(broker);
    Map<String, String> config =
        new TreeMap<>(
            Map.of(
                "replica.lag.time.max.ms",
                String.valueOf(workload.lagTimeMaxMs()),
                "replica.high.watermark.checkpoint.interval.ms",
                String.valueOf(workload.checkpointIntervalMs()),
                "log.retention.check.interval.ms",
                "2000",
                "producer.id.expiration.ms",
                String.valueOf(Integer.MAX_VALUE)));
    if (workload.choosesOs()) {
      config.put("gofka.durability", "os");
    }
    this.shard =
        new SimulatedShard(
            new ShardBus(),
            brokerId,
            broker.registration().brokerEpoch(),
            BrokerConfig.of(config),
            disk,
            workload.journalBytes(),
            broker.machine().bootId(),
            tier.map(SimulatedTier::ofShard),
            new ShardClock(),
            this::unique);
  }

  /**
   * Opens the logs that there are.
   *
   * @param whenReady it leads and follows from then on
   */
  void start(Runnable whenReady) {
    SimulatedBus bus = broker.services().bus();
    broker.services().loop().start(new IsrVerticle(bus, brokerId, broker.incarnationId()));
    broker
        .services()
        .loop()
        .start(new LeadershipVerticle(bus, new LogShards(1), broker.registration().brokerEpoch()));
    reports = new FailedReplicasVerticle(bus, brokerId, broker.incarnationId());
    broker.services().loop().start(reports);
    passOn(ReplicaAddresses.FIND_LEADER_EPOCHS);
    passOn(LogAddresses.LOG_COPY_BATCHES);
    bus.serve(ReplicaAddresses.REPLICA_TO_LEADER.at(0), this::toLeader);
    bus.serve(ReplicaAddresses.REPLICA_TO_FOLLOWER.at(0), this::toFollower);
    bus.listen(LogAddresses.LOG_DIRECTORIES_CHANGED, this::requireOnline);
    bus.listen(
        LogAddresses.LOG_DIRECTORIES_BROKEN,
        broken -> failed(new IllegalStateException(broken.toString())));
    SimulatedLoop loop = new SimulatedLoop(broker, 0);
    loop.runTurnsBy(this::turn);
    loop.runPoolsBy(this::work);
    loop.start(shard.verticle())
        .onFailure(this::failed)
        .onSuccess(
            opened -> {
              started = true;
              broker.trace("has opened its logs");

              broker
                  .services()
                  .loop()
                  .start(
                      SimulatedCoordinator.verticle(
                          new FarBus(bus, broker),
                          brokerId,
                          workload.groupSettings(),
                          broker,
                          name -> name + "-" + unique()));
              workload.onLogsOpened(broker);
              workload.stalls().onStarted(broker);
              whenReady.run();
            });
  }

  /** Takes the requests for other brokers through the network. */
  private <Q, R> void passOn(Address<Q, R> address) {
    broker.services().bus().serve(address.elsewhere(), asked -> ask(address, asked));
  }

  private <Q, R> Future<R> ask(Address<Q, R> address, ToBroker<Q> asked) {
    Optional<SimulatedBroker> known = workload.broker(asked.brokerId());
    if (known.isEmpty()) {
      return Future.failedFuture(
          new ApiException(
              ErrorCode.BROKER_NOT_AVAILABLE, "no broker " + asked.brokerId() + " has started"));
    }
    SimulatedBroker other = known.get();
    return workload
        .calls()
        .ask(
            broker,
            other,
            () -> other.services().bus().request(address, asked.message()),
            workload.sessionTimeoutMs());
  }

  SimulatedShard shard() {
    return shard;
  }

  boolean isStarted() {
    return started;
  }

  int brokerId() {
    return brokerId;
  }

  /** Takes no more requests, and syncs and closes the logs. */
  Future<?> stop() {
    started = false;
    return shard.verticle().stop().eventually(reports::stop);
  }

  /** The process has died: nothing that it has begun comes to an end. */
  void die() {
    dead = true;
  }

  /** Runs code of the shard, and then checks its logs. */
  private void turn(Runnable action) {
    if (!dead) {
      action.run();
      workload.onTouched(broker);
    }
  }

  /** As in a node, reads wait in the queue of the ordered disk tasks. */
  private Future<Object> work(String pool, Callable<Object> work) {
    Promise<Object> done = Promise.promise();
    Runnable task = () -> run(work, done, () -> {});
    switch (pool) {
      case "log-shard-0", "log-shard-0-unordered" -> {
        orderedWork.add(
            new OrderedTask(
                () -> run(work, done, this::endOrderedWork), pool.equals("log-shard-0")));
        if (orderedWork.size() == 1) {
          scheduleOrderedWork();
        }
      }
      case "log-inflating" -> broker.afterwards(workload.workMicros(broker, false), task);
      case "tier-calls" -> tier.orElseThrow().call(work, done);
      case "tier-uploads" -> tier.orElseThrow().transfer(work, done);
      default -> broker.afterwards(workload.workMicros(broker, true), task);
    }
    return done.future();
  }

  private void scheduleOrderedWork() {
    broker.afterwards(
        workload.workMicros(broker, orderedWork.element().waitsForDisk()),
        orderedWork.element().action());
  }

  private void endOrderedWork() {
    orderedWork.remove();
    if (!orderedWork.isEmpty()) {
      scheduleOrderedWork();
    }
  }

  private void run(Callable<Object> work, Promise<Object> done, Runnable afterwards) {
    if (dead || !workload.stalls().hasSlowSyncs(broker)) {
      turn(() -> SimulatedLoop.run(work, done));
      afterwards.run();
      return;
    }
    workload
        .stalls()
        .runWithSyncs(broker, workload.disk(broker), work)
        .onComplete(
            ended -> {
              turn(() -> done.handle(ended));
              afterwards.run();
            });
  }

  private Future<Void> toLeader(ToLeader sent) {
    workload.streams().toLeader(broker, sent.leaderId(), sent.messages());
    return Future.succeededFuture();
  }

  private Future<Void> toFollower(ToFollower sent) {
    Promise<Void> written = Promise.promise();
    workload
        .streams()
        .toFollower(
            broker,
            sent.followerId(),
            sent.messages(),
            written::complete,
            () -> written.fail(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "no stream")));
    return written.future();
  }

  private UUID unique() {
    return new UUID(broker.world().random().nextLong(), broker.world().random().nextLong());
  }

  private void requireOnline(LogDirState.Changed states) {
    for (LogDirState state : states.directories()) {
      if (state.failure().isPresent()) {
        failed(new IllegalStateException("a directory is offline: " + state));
      }
    }
  }

  private void failed(Throwable bug) {
    if (!workload.disk(broker).hasDied()) {
      throw new Violation("shards don't fail", broker.name() + ": " + bug, bug);
    }
  }

  /** While the disk is slow, time passes between two reads, so the shard lets workers write. */
  private final class ShardClock implements Clock {
    private long aheadMs;

    @Override
    public long nowMs() {
      if (workload.isDiskSlow(broker) && aheadMs < MAX_AHEAD_MS) {
        aheadMs += DiskPace.SLOW_WRITE_MS + 1;
      }
      return broker.nowMs() + aheadMs;
    }

    @Override
    public long timestampMs() {
      return broker.timestampMs();
    }
  }

  /** The broker's bus, with a check of the logs after each message to the shard. */
  private final class ShardBus extends Bus {
    private final SimulatedBus bus = broker.services().bus();

    @Override
    public <Q, R> Future<R> request(Address<Q, R> address, Q message) {
      Promise<R> answer = Promise.promise();
      if (dead) {
        return answer.future();
      }
      if (message instanceof ChangeIsrs || message instanceof TierUpdate) {
        broker.trace("asks for %s", message);
      }
      Future<R> reply = bus.request(address, message);
      // A push ends even after the process has died, so that its records are released.
      if (reply.isComplete() || message instanceof ToFollower) {
        return reply;
      }
      reply.onComplete(outcome -> turn(() -> answer.handle(outcome)));
      return answer.future();
    }

    @Override
    public <Q, R> Future<Void> serve(Address<Q, R> address, Function<Q, Future<R>> handler) {
      return bus.serve(
          address,
          request -> {
            Future<R> reply = handler.apply(request);
            workload.onTouched(broker);
            return reply;
          });
    }

    @Override
    public Future<Void> withdraw(Address<?, ?> address) {
      return bus.withdraw(address);
    }

    @Override
    public <T> void announce(Announcement<T> announcement, T event) {
      bus.announce(announcement, event);
    }

    @Override
    public <T> Future<Void> listen(Announcement<T> announcement, Consumer<T> listener) {
      return bus.listen(announcement, event -> turn(() -> listener.accept(event)));
    }
  }
}
