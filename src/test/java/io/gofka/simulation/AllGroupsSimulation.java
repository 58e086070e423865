package io.gofka.simulation;

import io.gofka.simulation.group.AllGroups;
import io.gofka.simulation.group.Tally;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * One seed of a whole cluster with a consumer, a streams and a share group: first among faults,
 * then healed, where every group has to settle. Then the producers stop, and the queue has to
 * drain.
 */
public final class AllGroupsSimulation {
  /** For each of these things to happen in a healed cluster. */
  private static final long PATIENCE_MS = 45_000;

  private final World world;
  private final FaultMix mix;
  private final Cluster cluster;
  private final AllGroupsWorkload workload;

  record Result(
      long seed, long hash, Map<Tally, Long> tallies, Optional<Violation> violation, String trace)
      implements SeedResult {}

  private AllGroupsSimulation(long seed, boolean hasBlackouts, boolean tracing) {
    this.mix = FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 31));
    this.world = new World(seed, tracing);
    this.cluster = new Cluster(world, mix, around -> new AllGroupsWorkload(around, hasBlackouts));
    this.workload = (AllGroupsWorkload) cluster.workload();
  }

  static Result run(long seed, boolean tracing) {
    return run(seed, false, tracing);
  }

  static Result run(long seed, boolean hasBlackouts, boolean tracing) {
    AllGroupsSimulation simulation = new AllGroupsSimulation(seed, hasBlackouts, tracing);
    Optional<Violation> violation = Optional.empty();
    try {
      simulation.run();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    return new Result(
        seed,
        simulation.world.hash(),
        simulation.workload.tallies(),
        violation,
        simulation.mix + "\n" + simulation.world.lastTrace());
  }

  private void run() {
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    Nemesis nemesis = new Nemesis(cluster);
    nemesis.start();
    world.runUntil(mix.faultPhaseMicros());
    nemesis.stop();

    world.trace("=== heal");
    Liveness liveness = new Liveness(cluster);
    liveness.healAll();
    AllGroups groups = workload.groups();
    await("every group settles", groups::unrest);

    world.trace("=== producers stop");
    workload.dataClients().stop();
    groups.beginEnd();
    await("the queue drains", () -> workload.dataClients().missing().or(groups::backlog));
    Optional<String> lost = groups.unfinishedRecord();
    if (lost.isPresent()) {
      throw new Violation("no record is lost", lost.get());
    }
    await("all replicas catch up", workload::missing);
    workload.requireEqualLogs();
  }

  /** Runs until nothing is missing. */
  private void await(String invariant, Supplier<Optional<String>> missing) {
    long bound = world.nowMicros() + PATIENCE_MS * World.MILLIS;
    for (Optional<String> what = missing.get(); what.isPresent(); what = missing.get()) {
      if (world.nowMicros() > bound) {
        throw new Violation(invariant, what.get());
      }
      world.runUntil(world.nowMicros() + 100 * World.MILLIS);
    }
  }
}
