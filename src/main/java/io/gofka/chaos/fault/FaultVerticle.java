package io.gofka.chaos.fault;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.NodeFaults;
import io.gofka.log.message.DamageBatch;
import io.gofka.log.message.DamageBatch.Damaged;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.disk.DiskFaults;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/** Begins and ends the faults of this node. Shell of {@link FaultList}, on the control loop. */
public final class FaultVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(FaultVerticle.class);

  private final DiskFaults disks;
  private final LogShards shards;
  private final boolean isInDemo;
  private final FaultList faults = new FaultList();
  private NodeFaults announced = NodeFaults.NONE;
  private long timer = -1;

  /**
   * @param disks tells the node's disks what is broken
   * @param isInDemo whether the node's data may be destroyed
   */
  public FaultVerticle(Bus bus, DiskFaults disks, LogShards shards, boolean isInDemo) {
    super(bus);
    this.disks = disks;
    this.shards = shards;
    this.isInDemo = isInDemo;
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(FaultAddresses.FAULTS, this::onCommand),
        handlers.serve(FaultAddresses.DAMAGE, this::onDamage));
  }

  /** Ends all faults: the verticles that stop after this one need working disks and links. */
  @Override
  public Future<?> stop() {
    faults.end(Optional.empty());
    apply();
    return super.stop();
  }

  private Future<List<RunningFault>> onCommand(FaultCommand command) {
    switch (command) {
      case FaultCommand.Begin begin -> {
        try {
          faults.begin(begin.fault(), Clock.SYSTEM.nowMs(), Clock.SYSTEM.timestampMs());
        } catch (IllegalArgumentException refused) {
          return refuse(refused.getMessage());
        }
        LOG.warn("Broken on purpose: {}", describe(begin.fault()));
        apply();
      }
      case FaultCommand.End(Optional<String> id) -> onEnded(faults.end(id));
      case FaultCommand.Look _ -> {}
    }
    return Future.succeededFuture(faults.running());
  }

  private Future<Damaged> onDamage(FaultAddresses.DamageRecord order) {
    if (!isInDemo) {
      return refuse(Fault.refusalOutsideDemo("damage-record"));
    }
    if (faults.disks().hung()) {
      return refuse("No record was damaged: the disk hangs. Undo that first.");
    }
    return damageFrom(0)
        .onSuccess(
            batch ->
                LOG.warn(
                    "Broken on purpose: damage-record at offset {} of {}, by {}",
                    batch.baseOffset(),
                    batch.partition(),
                    order.by()));
  }

  /** Asks one shard after the other, until a shard has damaged a batch. */
  private Future<Damaged> damageFrom(int shard) {
    if (shard == shards.count()) {
      return refuse(
          "No record was damaged: the broker needs records that another in-sync replica has too,"
              + " in a topic without compaction that doesn't belong to Streams."
              + " Try again when such a topic has records.");
    }
    return bus.request(LogAddresses.LOG_DAMAGE_BATCH.at(shard), new DamageBatch(Optional.empty()))
        .compose(
            batch -> batch.map(Future::succeededFuture).orElseGet(() -> damageFrom(shard + 1)));
  }

  private static <T> Future<T> refuse(String why) {
    return Future.failedFuture(new ApiException(ErrorCode.INVALID_REQUEST, why));
  }

  private static String describe(Fault fault) {
    return fault.kind().word()
        + (fault.kind().isLink()
            ? " to " + fault.other().orElse("all nodes") + " (" + fault.way().word() + ")"
            : "")
        + (fault.seconds().isPresent()
            ? ", for " + fault.seconds().getAsLong() + " s"
            : ", until undone")
        + ", by "
        + fault.by();
  }

  private void onEnded(List<Fault> ended) {
    ended.forEach(fault -> LOG.info("No longer broken on purpose: {}", fault.kind().word()));
    apply();
  }

  private void apply() {
    disks.set(faults.disks());
    NodeFaults now = faults.node();
    if (!now.equals(announced)) {
      announced = now;
      bus.announce(PlatformAddresses.FAULTS_CHANGED, now);
    }
    vertx.cancelTimer(timer);
    long dueMs = faults.nextDeadlineMs();
    if (dueMs != FaultList.NEVER) {
      timer =
          vertx.setTimer(
              Math.max(1, dueMs - Clock.SYSTEM.nowMs()),
              due -> onEnded(faults.onTick(Clock.SYSTEM.nowMs())));
    }
  }
}
