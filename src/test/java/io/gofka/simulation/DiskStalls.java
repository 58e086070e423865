package io.gofka.simulation;

import io.gofka.common.DiskHealth;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MeasureLogs;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.gofka.platform.disk.watch.DiskWatchVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Lets the disks of brokers hang, crawl or sync slowly, and runs each broker's {@link
 * DiskWatchVerticle}. A stall delays what worker threads do on the disk; a write on the event loop
 * still takes no time. Without {@link #watch}, nothing here changes the events of a seed.
 */
final class DiskStalls {
  private static final int TICKS_PER_SESSION = 20;

  /** Time of each operation on a disk that crawls. */
  private static final int CRAWL_TICKS = 4;

  /** A disk counts as recovering for three sessions. */
  private static final int MAX_ALERT_SESSIONS = 5;

  private record Stall(long endMicros, long maxDelayMicros, boolean isOfSyncsOnly) {}

  private final ReplicationWorkload workload;
  private final World world;
  private final Map<SimulatedBroker, Stall> stalls = new HashMap<>();
  private final Map<SimulatedBroker, DiskHealth> reported = new HashMap<>();
  private boolean watches;

  DiskStalls(ReplicationWorkload workload) {
    this.workload = workload;
    this.world = workload.cluster().world();
  }

  /** Brokers that start from now on watch their disks. */
  void watch() {
    watches = true;
  }

  void hang(SimulatedBroker broker, double sessions) {
    stall(broker, sessions, Long.MAX_VALUE, false);
  }

  void crawl(SimulatedBroker broker, double sessions) {
    stall(broker, sessions, CRAWL_TICKS * tickMs() * World.MILLIS, false);
  }

  /** Writes stay quick. A task that syncs takes so many ticks, each like a second in a node. */
  void slowSyncs(SimulatedBroker broker, double sessions, long syncTicks) {
    stall(broker, sessions, syncTicks * tickMs() * World.MILLIS, true);
  }

  private void stall(
      SimulatedBroker broker, double sessions, long maxDelayMicros, boolean isOfSyncsOnly) {
    long micros = (long) (sessions * (workload.sessionTimeoutMs() * World.MILLIS));
    broker.trace("has a stalled disk for %d us", micros);
    stalls.put(broker, new Stall(world.nowMicros() + micros, maxDelayMicros, isOfSyncsOnly));
  }

  /** Stalls the disks of random brokers, also several at a time, while there are other faults. */
  void strikeSoon() {
    world.after(world.about(2 * workload.strikeGapMicros()), this::strike);
  }

  private void strike() {
    double sessionsLeft =
        (double) (workload.cluster().mix().faultPhaseMicros() - world.nowMicros())
            / (workload.sessionTimeoutMs() * World.MILLIS);
    if (sessionsLeft <= 0) {
      return;
    }
    strikeSoon();
    var brokers = workload.brokers();
    SimulatedBroker broker = brokers.get((int) world.between(0, brokers.size() - 1));
    double sessions = Math.min(sessionsLeft, world.between(1, 50) / 10.0);
    switch ((int) world.between(0, 2)) {
      case 0 -> hang(broker, sessions);
      case 1 -> crawl(broker, sessions);
      default -> slowSyncs(broker, sessions, world.between(CRAWL_TICKS, 2 * TICKS_PER_SESSION));
    }
  }

  /** By how much a stall delays an operation that begins now. */
  long delayMicros(SimulatedBroker broker) {
    Stall stall = stalls.get(broker);
    return stall == null || stall.isOfSyncsOnly() ? 0 : delayMicros(stall);
  }

  private long delayMicros(Stall stall) {
    return Math.max(0, Math.min(stall.maxDelayMicros(), stall.endMicros() - world.nowMicros()));
  }

  boolean hasSlowSyncs(SimulatedBroker broker) {
    Stall stall = stalls.get(broker);
    return stall != null && stall.isOfSyncsOnly() && delayMicros(stall) > 0;
  }

  /** Does a worker's task at once. If the task has synced slowly, its result comes late. */
  Future<Object> runWithSyncs(SimulatedBroker broker, MemoryDisk disk, Callable<Object> task) {
    long syncsBefore = disk.syncs();
    Promise<Object> ran = Promise.promise();
    SimulatedLoop.run(task, ran);
    if (disk.syncs() == syncsBefore || !hasSlowSyncs(broker)) {
      return ran.future();
    }
    Promise<Object> late = Promise.promise();
    broker.afterwards(delayMicros(stalls.get(broker)), () -> late.handle(ran.future()));
    return late.future();
  }

  /** Waits until no broker's alert or doctor names a disk. The stalls must have ended. */
  void requireEndOfAlerts() {
    for (int sessions = 0;
        reported.values().stream().anyMatch(DiskHealth::isStalledOrRecovering);
        sessions++) {
      if (sessions == MAX_ALERT_SESSIONS) {
        throw new Violation("no alert outlasts the faults", "the disks are " + reported.values());
      }
      workload.passSessions(1);
    }
  }

  /** A broker has opened its logs. The probes write to a disk that no invariant reads. */
  void onStarted(SimulatedBroker broker) {
    if (!watches) {
      return;
    }
    Bus bus = broker.services().bus();
    reported.remove(broker);
    bus.listen(DiskAddresses.DISK_STATES_CHANGED, disks -> reported.put(broker, disks.worst()));
    MemoryDisk probed = new MemoryDisk();
    SimulatedLoop loop = new SimulatedLoop(broker, 0);
    loop.runPoolsBy(
        (pool, probe) -> {
          Promise<Object> done = Promise.promise();
          broker.afterwards(
              workload.workMicros(broker, true),
              () -> runWithSyncs(broker, probed, probe).onComplete(done));
          return done.future();
        });
    loop.start(
        new DiskWatchVerticle(
            bus,
            Map.of("/data", probed),
            List::of,
            () ->
                bus.request(LogAddresses.LOG_MEASURE.at(0), MeasureLogs.WITHOUT_PARTITIONS)
                    .map(MeasureLogs.LogMeasures::longestAppendWaitMs),
            "/data",
            tickMs()));
  }

  private long tickMs() {
    return workload.sessionTimeoutMs() / TICKS_PER_SESSION;
  }
}
