package io.gofka.bench;

import io.gofka.bench.mixed.FullDeployment;
import io.gofka.bench.mixed.MixedLoad;
import io.gofka.bench.mixed.Restart;
import io.gofka.system.process.Broker;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * A {@link FullDeployment} under its load, while nodes {@linkplain Restart restart in turn}. It
 * fails if a record is wrong or missing, or if the memory, descriptors or threads of a process
 * grow.
 *
 * <p>The variable {@code GOFKA_BENCH_RATE} gives the records per second of each kind of work. A
 * step lasts until each kind has ended a turn and all replicas are in sync, so a slow machine takes
 * longer.
 */
final class EverythingRound {
  private static final int RATE =
      Comparison.variable("GOFKA_BENCH_RATE").map(Integer::valueOf).orElse(100);

  /** A node that stays down does so for a quarter of its step. */
  private static final int STEP_PER_DOWNTIME = 4;

  private final FullDeployment deployment;
  private final MixedLoad load;
  private final FootprintSamples samples = new FootprintSamples();

  private EverythingRound(FullDeployment deployment, MixedLoad load) {
    this.deployment = deployment;
    this.load = load;
  }

  static void run(int minutes) throws Exception {
    if (RATE < 1) {
      throw new IllegalArgumentException("GOFKA_BENCH_RATE must be at least 1, and is " + RATE);
    }
    try (var deployment = new FullDeployment(Comparison.GOFKA);
        MixedLoad load = deployment.start(RATE)) {
      new EverythingRound(deployment, load).run(Duration.ofMinutes(minutes));
    }
    System.out.println("\nAll checks have passed.");
  }

  private void run(Duration duration) throws Exception {
    List<Restart> plan = Restart.plan(duration);
    Duration step = duration.dividedBy(plan.size() + 1L);
    runSince(System.nanoTime(), step);
    for (Restart restart : plan) {
      long beginNanos = System.nanoTime();
      if (restart.isSampled()) {
        sample(restart.node());
      }
      restart(restart, step.dividedBy(STEP_PER_DOWNTIME));
      runSince(beginNanos, step);
    }
    load.finish();
    print(plan);
    samples.requireFlat();
  }

  private void runSince(long beginNanos, Duration step) throws Exception {
    Map<String, Long> turns = load.turns();
    load.runFor(step.minusNanos(System.nanoTime() - beginNanos));
    load.awaitTurnsSince(turns);
    deployment.awaitInSync();
  }

  private void sample(int restartingNode) {
    int staying = Restart.NODE_THAT_STAYS;
    samples.take("Node " + staying + ", which stays up", deployment.cluster().node(staying).pid());
    samples.take("Source of the mirror", deployment.source().pid());
    samples.take("Streams application", deployment.streams().pid());
    samples.take(
        "Node " + restartingNode + " before its restarts",
        deployment.cluster().node(restartingNode).pid());
  }

  private void restart(Restart restart, Duration downtime) throws Exception {
    System.err.printf(
        "%tT %s after the turns %s%n",
        LocalTime.now(ZoneId.systemDefault()), restart, load.turns().values());
    Broker node = deployment.cluster().node(restart.node());
    if (restart.isKill()) {
      node.kill();
    } else {
      node.stop();
    }
    if (restart.node() == Restart.NODE_THAT_STAYS) {
      deployment.streams().killAndStart(); // So the application stays up as long as that node.
    }
    if (restart.staysDown()) {
      load.runFor(downtime);
    }
    node.start();
  }

  private void print(List<Restart> plan) {
    System.out.println(Machine.describe());
    System.out.printf(
        "%d restarts, %d of them after kill -9; at most %d records/s for each kind of work%n%n",
        plan.size(), plan.stream().filter(Restart::isKill).count(), RATE);
    System.out.println("| Work | Checked turns of 1,000 records |\n| --- | --- |");
    load.turns().forEach((kind, turns) -> System.out.printf("| %s | %d |%n", kind, turns));
    System.out.println();
    System.out.print(samples.table());
  }
}
