package io.gofka.simulation;

import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.watch.DiskWatchVerticle;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the disks of brokers hang or crawl, and runs each broker's {@link DiskWatchVerticle}. A
 * stall delays what worker threads do on the disk; a write on the event loop still takes no time.
 * Without {@link #watch}, nothing here changes the events of a seed.
 */
final class DiskStalls {
  private static final int TICKS_PER_SESSION = 20;

  /** Time of each operation on a disk that crawls. */
  private static final int CRAWL_TICKS = 4;

  private record Stall(long endMicros, long maxDelayMicros) {}

  private final ReplicationWorkload workload;
  private final World world;
  private final Map<SimulatedBroker, Stall> stalls = new HashMap<>();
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
    stall(broker, sessions, Long.MAX_VALUE);
  }

  void crawl(SimulatedBroker broker, double sessions) {
    stall(broker, sessions, CRAWL_TICKS * tickMs() * World.MILLIS);
  }

  private void stall(SimulatedBroker broker, double sessions, long maxDelayMicros) {
    long micros = (long) (sessions * (workload.sessionTimeoutMs() * World.MILLIS));
    broker.trace("has a stalled disk for %d us", micros);
    stalls.put(broker, new Stall(world.nowMicros() + micros, maxDelayMicros));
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
    if (world.chance(0.5)) {
      hang(broker, sessions);
    } else {
      crawl(broker, sessions);
    }
  }

  /** By how much a stall delays an operation that begins now. */
  long delayMicros(SimulatedBroker broker) {
    Stall stall = stalls.get(broker);
    return stall == null
        ? 0
        : Math.max(0, Math.min(stall.maxDelayMicros(), stall.endMicros() - world.nowMicros()));
  }

  /** A broker has opened its logs. The probes write to a disk that no invariant reads. */
  void onStarted(SimulatedBroker broker) {
    if (!watches) {
      return;
    }
    SimulatedLoop loop = new SimulatedLoop(broker, 0);
    loop.runPoolsBy(
        (pool, probe) -> {
          Promise<Object> done = Promise.promise();
          broker.afterwards(
              workload.workMicros(broker, true), () -> SimulatedLoop.run(probe, done));
          return done.future();
        });
    loop.start(
        new DiskWatchVerticle(
            broker.services().bus(),
            Map.of("/data", new MemoryDisk()),
            List::of,
            "/data",
            tickMs()));
  }

  private long tickMs() {
    return workload.sessionTimeoutMs() / TICKS_PER_SESSION;
  }
}
