package io.gofka.chaos.fault;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.NodeFaults;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.disk.DiskFaults;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;

/** Begins and ends the faults of this node. Shell of {@link FaultList}, on the control loop. */
public final class FaultVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(FaultVerticle.class);

  private final DiskFaults disks;
  private final FaultList faults = new FaultList();
  private NodeFaults announced = NodeFaults.NONE;
  private long timer = -1;

  /**
   * @param disks tells the node's disks what is broken
   */
  public FaultVerticle(Bus bus, DiskFaults disks) {
    super(bus);
    this.disks = disks;
  }

  @Override
  public Future<?> start() {
    return handlers.serve(FaultAddresses.FAULTS, this::onCommand);
  }

  /** Ends all faults: the verticles that stop after this one need working disks and links. */
  @Override
  public Future<?> stop() {
    faults.end(java.util.Optional.empty());
    apply();
    return super.stop();
  }

  private Future<List<RunningFault>> onCommand(FaultCommand command) {
    if (command instanceof FaultCommand.Begin begin) {
      try {
        faults.begin(begin.fault(), Clock.SYSTEM.nowMs(), Clock.SYSTEM.timestampMs());
      } catch (IllegalArgumentException refused) {
        return Future.failedFuture(
            new ApiException(ErrorCode.INVALID_REQUEST, refused.getMessage()));
      }
      LOG.warn("Broken on purpose: {}", describe(begin.fault()));
      apply();
    } else if (command instanceof FaultCommand.End end) {
      onEnded(faults.end(end.id()));
    }
    return Future.succeededFuture(faults.running());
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
