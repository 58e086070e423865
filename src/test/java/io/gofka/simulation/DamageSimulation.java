package io.gofka.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * One seed of a cluster with {@link RottingDisks} and {@link DiskStalls} among its other faults.
 * Consumers and followers get no false byte, and in the end all damage is repaired.
 */
final class DamageSimulation {
  /** Records must grow old before they can rot. */
  private static final int FAULT_PHASES = 3;

  /** Covers replicas that are copied again, one after the other. */
  private static final long REPAIR_MICROS = 600 * World.SECONDS;

  /** Covers the longest pause between two attempts. */
  private static final long ATTEMPT_MICROS = 40 * World.SECONDS;

  private DamageSimulation() {}

  /**
   * @param gaps how often the operator has given up lost offsets
   * @param unfittingCopies how often the operator has accepted copies that don't fit
   */
  record Result(
      long seed,
      long hash,
      int strikes,
      int gaps,
      int unfittingCopies,
      Optional<Violation> violation,
      String trace)
      implements SeedResult {}

  static Result run(long seed, boolean tracing) {
    return run(seed, tracing, false);
  }

  /**
   * Tombstones expire here before other replicas have compacted, and most seeds end with {@link
   * HopelessDamage}. No repair may change the value of a key that the operator hasn't given up.
   */
  static Result runCompacted(long seed, boolean tracing) {
    return run(seed, tracing, true);
  }

  private static Result run(long seed, boolean tracing, boolean isCompacted) {
    var random = new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 59);
    FaultMix mix = FaultMix.ofReplication(random, 1, isCompacted ? 1 : FAULT_PHASES);
    World world = new World(seed, tracing, 3_000_000);
    Cluster cluster =
        isCompacted
            ? new Cluster(world, mix, CompactionWorkload::new)
            : new Cluster(world, mix, SmallSegments::new);
    var rot = new RottingDisks((ReplicationWorkload) cluster.workload(), isCompacted);
    Optional<Violation> violation = Optional.empty();
    Optional<HopelessDamage> hopeless =
        cluster.workload() instanceof CompactionWorkload compacted
            ? Optional.of(new HopelessDamage(compacted, rot))
            : Optional.empty();
    try {
      run(cluster, rot, hopeless);
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    String trace = world.tracing() ? mix + "\n" + world.lastTrace() : "";
    return new Result(
        seed,
        world.hash(),
        rot.strikes(),
        hopeless.map(HopelessDamage::gaps).orElse(0),
        hopeless.map(HopelessDamage::unfittingCopies).orElse(0),
        violation,
        trace);
  }

  private static void run(Cluster cluster, RottingDisks rot, Optional<HopelessDamage> hopeless) {
    World world = cluster.world();
    ReplicationWorkload workload = (ReplicationWorkload) cluster.workload();
    Nemesis nemesis = new Nemesis(cluster);
    Liveness liveness = new Liveness(cluster);
    workload.stalls().watch();
    workload.stalls().strikeSoon();
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    nemesis.start();
    if (!workload.mayLoseLastCopies()) {
      rot.start();
    }
    world.runUntil(cluster.mix().faultPhaseMicros());
    world.trace("=== heal");
    nemesis.stop();
    liveness.healAll();
    liveness.requireProgress("after healing");
    world.runUntil(world.nowMicros() + 2 * workload.lagTimeMaxMs() * World.MILLIS);
    workload.dataClients().stop();
    workload.groupClients().stop();
    awaitRepairs(world, rot, hopeless);
    liveness.requireConvergence("after the repairs");
    if (hopeless.isPresent() && world.chance(0.7)) {
      hopeless.get().strike();
      awaitRepairs(world, rot, hopeless);
      liveness.requireConvergence("after hopeless damage");
    }
    rot.requireReadable();
    workload.requireEqualLogs();
  }

  private static void awaitRepairs(
      World world, RottingDisks rot, Optional<HopelessDamage> hopeless) {
    long untilMicros = world.nowMicros() + REPAIR_MICROS;
    while (!rot.awaitRepairs(ATTEMPT_MICROS)) {
      if (world.nowMicros() > untilMicros) {
        throw new Violation("all damage is repaired", rot.damage() + " " + rot.unscrubbed());
      }
      hopeless.ifPresent(HopelessDamage::giveUp);
    }
  }

  /** Most records are in complete segments, which have an index. */
  private static final class SmallSegments extends ReplicationWorkload {
    SmallSegments(Cluster cluster) {
      super(cluster);
    }

    @Override
    Map<String, String> topicConfigs() {
      var configs = new HashMap<>(super.topicConfigs());
      configs.put("internal.segment.bytes", "3000");
      configs.put("index.interval.bytes", "500");
      return configs;
    }
  }
}
