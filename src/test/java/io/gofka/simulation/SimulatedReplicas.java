package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.SimulatedCoordinator;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.replica.ChangeIsrs;
import io.gofka.log.replica.FindLeaderEpochs;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.IsrVerticle;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeadershipVerticle;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.ToBroker;
import io.gofka.platform.disk.MemoryDisk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The replicas of a simulated broker in one life: a real shard of logs on the broker's disk. */
final class SimulatedReplicas implements SimulatedShard.Surroundings {
  private final ReplicationWorkload workload;
  private final SimulatedBroker broker;
  private final int life;
  private final int brokerId;
  private final SimulatedShard shard;
  private final List<ImageChange> early = new ArrayList<>();
  private boolean started;

  SimulatedReplicas(ReplicationWorkload workload, SimulatedBroker broker, MemoryDisk disk) {
    this.workload = workload;
    this.broker = broker;
    this.life = broker.incarnation();
    this.brokerId = broker.registration().brokerId();
    try {
      this.shard =
          new SimulatedShard(
              brokerId,
              broker.registration().brokerEpoch(),
              workload.lagTimeMaxMs(),
              workload.checkpointIntervalMs(),
              disk,
              this);
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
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
    bus.serve(ReplicaAddresses.FIND_LEADER_EPOCHS.elsewhere(), this::findLeaderEpochs);
    bus.listen(
        ImageAddresses.METADATA_CHANGED,
        change -> {
          if (started) {
            shard.onChange(change);
          } else {
            early.add(change);
          }
        });
    shard.start(
        broker.services().currentImage(),
        () -> {
          started = true;
          broker.trace("has opened its logs");
          early.forEach(shard::onChange);
          early.clear();
          serve(bus);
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
          whenReady.run();
        });
  }

  private void serve(SimulatedBus bus) {
    serve(bus, LogAddresses.LOG_APPEND, shard::append);
    serve(bus, LogAddresses.LOG_WRITE_MARKERS, shard::writeMarkers);
    serve(
        bus,
        LogAddresses.LOG_DOUBTFUL_TRANSACTIONS,
        (request, reply) -> reply.accept(shard.doubtfulTransactions()));
    serve(
        bus,
        LogAddresses.LOG_LIST_EPOCHS,
        (request, reply) -> reply.accept(shard.listEpochs(request)));
    serve(bus, LogAddresses.LOG_APPEND_MIRRORED, shard::appendMirrored);
    serve(bus, LogAddresses.LOG_FIND_MIRRORED_ENDS, shard::findMirroredEnds);
    serve(bus, LogAddresses.LOG_MOVE_MIRRORED_STARTS, shard::moveMirroredStarts);
    serve(bus, LogAddresses.LOG_END_MIRRORING, shard::endMirroring);
    serve(bus, LogAddresses.LOG_READ, shard::read);
    serve(bus, LogAddresses.LOG_FIND_OFFSETS, shard::findOffsets);
    serve(
        bus,
        LogAddresses.LOG_FIND_EPOCH_ENDS,
        (request, reply) -> reply.accept(shard.findEpochEnds(request)));
    serve(
        bus,
        LogAddresses.LOG_FIND_SUCCESSORS,
        (claim, reply) -> reply.accept(shard.successors(claim)));
  }

  private Future<List<Integer>> findLeaderEpochs(ToBroker<FindLeaderEpochs> asked) {
    SimulatedBroker other = workload.broker(asked.brokerId()).orElseThrow();
    return workload
        .calls()
        .ask(
            broker,
            other,
            () ->
                other
                    .services()
                    .bus()
                    .request(ReplicaAddresses.FIND_LEADER_EPOCHS, asked.message()),
            workload.sessionTimeoutMs());
  }

  private <Q, R> void serve(
      SimulatedBus bus, Address<Q, R> address, BiConsumer<Q, Consumer<R>> handler) {
    bus.serve(
        address.at(0),
        request -> {
          Promise<R> answer = Promise.promise();
          handler.accept(request, answer::tryComplete);
          return answer.future();
        });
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

  @Override
  public long timestampMs() {
    return broker.timestampMs();
  }

  @Override
  public long nowMs() {
    return broker.nowMs();
  }

  @Override
  public boolean isDiskSlow() {
    return workload.isDiskSlow(broker);
  }

  @Override
  public void after(long delayMs, Runnable action) {
    if (delayMs == 0) {
      broker.afterwards(0, action);
    } else {
      broker.afterMs(delayMs, action);
    }
  }

  @Override
  public void afterWork(boolean onDisk, Runnable action) {
    broker.afterwards(workload.workMicros(broker, onDisk), action);
  }

  @Override
  public void toLeader(int leaderId, List<FollowerMessage> messages) {
    workload.streams().toLeader(broker, leaderId, messages);
  }

  @Override
  public void toFollower(
      int followerId, List<LeaderMessage> messages, Runnable written, Runnable lost) {
    workload.streams().toFollower(broker, followerId, messages, written, lost);
  }

  @Override
  public void changeIsrs(
      List<IsrChange> changes, Consumer<List<ErrorCode>> answered, Consumer<Throwable> failed) {
    if (broker.world().tracing()) {
      broker.trace("wants %s", changes);
    }
    broker
        .services()
        .bus()
        .request(ReplicaAddresses.REPLICA_CHANGE_ISRS, new ChangeIsrs(changes))
        .onComplete(
            errors -> inThisLife(() -> answered.accept(errors)),
            cause -> inThisLife(() -> failed.accept(cause)));
  }

  @Override
  public void askTransactionCoordinator(
      PartitionsInTransaction asked, Consumer<List<ErrorCode>> answered) {
    broker
        .services()
        .bus()
        .request(LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE, asked)
        .otherwise(cause -> asked.forAll(ErrorCode.COORDINATOR_NOT_AVAILABLE))
        .onSuccess(errors -> inThisLife(() -> answered.accept(errors)));
  }

  private void inThisLife(Runnable action) {
    if (broker.isUp() && broker.incarnation() == life) {
      broker.afterwards(
          0,
          () -> {
            action.run();
            touched();
          });
    }
  }

  @Override
  public Optional<SimulatedShard.Tier> startTier() {
    return workload.startTier(broker);
  }

  @Override
  public UUID unique() {
    return new UUID(broker.world().random().nextLong(), broker.world().random().nextLong());
  }

  @Override
  public void touched() {
    workload.onTouched(broker);
  }

  @Override
  public void failed(Throwable bug) {
    if (!workload.disk(broker).hasDied()) {
      throw new Violation("shards don't fail", broker.name() + ": " + bug, bug);
    }
  }

  @Override
  public Loop loop() {
    return broker.services().loop().over(broker.services().bus());
  }
}
