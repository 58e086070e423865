package io.gofka.simulation;

import io.gofka.simulation.HoldingBackup.Situation;
import io.gofka.simulation.TransactionHistory.Tally;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One seed of a whole cluster with transactions: first among faults, then healed, where every job
 * commits again, also with new coordinators. Then all producers vanish, and every transaction has
 * to end by itself.
 */
final class TransactionSimulation {
  /** A transaction has ended this long after its timeout. */
  private static final long GRACE_MS = 10_000;

  /** For anything else to happen in a healed cluster. */
  private static final long PATIENCE_MS = 60_000;

  private final World world;
  private final FaultMix mix;
  private final Cluster cluster;
  private final TransactionWorkload workload;
  private int stepsOfFirstCommit;

  /**
   * What became of a run.
   *
   * @param stepsOfFirstCommit the number of kill points, in a run without other faults
   * @param read batches that consumers have checked
   */
  record Result(
      long seed,
      OptionalInt killAtStep,
      long hash,
      int stepsOfFirstCommit,
      Map<Tally, Long> tallies,
      Map<Situation, Long> holds,
      long read,
      Optional<Violation> violation,
      String trace)
      implements SeedResult {}

  private TransactionSimulation(
      long seed, OptionalInt killAtStep, Blackouts blackouts, boolean tracing) {
    this.mix = FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 29));
    this.world = new World(seed, tracing);
    int calmVersion = 1 + Math.floorMod(seed, 2);
    this.cluster =
        new Cluster(
            world,
            mix,
            around -> new TransactionWorkload(around, killAtStep, calmVersion, blackouts));
    this.workload = (TransactionWorkload) cluster.workload();
  }

  /**
   * @param killAtStep if present, the only fault is a crash at this step, or none if it is
   *     negative; the producer uses version 1 in even seeds and version 2 in odd ones
   */
  static Result run(long seed, OptionalInt killAtStep, boolean tracing) {
    return run(seed, killAtStep, Blackouts.NONE, tracing);
  }

  static Result run(long seed, OptionalInt killAtStep, Blackouts blackouts, boolean tracing) {
    return new TransactionSimulation(seed, killAtStep, blackouts, tracing).result(seed, killAtStep);
  }

  /** With {@link HoldingBackup backups}. Every fourth seed has power failures that lose nothing. */
  static Result runWithHolds(long seed, boolean tracing) {
    Blackouts blackouts = Math.floorMod(seed, 4) == 3 ? Blackouts.WITH_FSYNC : Blackouts.NONE;
    var simulation = new TransactionSimulation(seed, OptionalInt.empty(), blackouts, tracing);
    simulation.workload.addBackups();
    return simulation.result(seed, OptionalInt.empty());
  }

  private Result result(long seed, OptionalInt killAtStep) {
    Optional<Violation> violation = Optional.empty();
    try {
      run();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    Map<Situation, Long> holds = new TreeMap<>();
    for (HoldingBackup backup : workload.backups()) {
      backup.situations().forEach((situation, count) -> holds.merge(situation, count, Long::sum));
    }
    return new Result(
        seed,
        killAtStep,
        world.hash(),
        stepsOfFirstCommit,
        workload.transactions().tallies(),
        holds,
        workload.dataClients().read(),
        violation,
        mix + "\n" + world.lastTrace());
  }

  private void run() {
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    if (workload.isCalm()) {
      cluster.network().changeTo(Network.Weather.fine());
      requireCommits();
      stepsOfFirstCommit = workload.steps();
    } else {
      Nemesis nemesis = new Nemesis(cluster);
      nemesis.start();
      world.runUntil(mix.faultPhaseMicros());
      nemesis.stop();
    }
    world.trace("=== heal");
    Liveness liveness = new Liveness(cluster);
    liveness.healAll();
    requireCommits();
    if (workload.isLossy()) {
      LossyTransactions logs = new LossyTransactions(workload);
      requireTransactionsEnd(logs::anyOpen);
      logs.requireLaterOnesAreWhole();
      return;
    }
    if (!workload.backups().isEmpty()) {
      world.trace("=== elections during holds");
      workload.electCoordinatorsDuringHolds();
    }
    if (!workload.isCalm()) {
      world.trace("=== coordinators are replaced");
      workload.setWallClocks();
      workload.replaceEachCoordinatorUnnoticed();
      workload.replaceEachOutputLeader();
      requireCommits();
    }
    requireTransactionsEnd(workload.transactions()::anyOpen);
    await("consumers reach the end", PATIENCE_MS, this::missingReads);
    workload.transactions().requireCommittedAreWhole();
    workload.jobs().stream().filter(job -> !job.allowsLateEnds()).forEach(this::requireExactlyOnce);
    liveness.requireConvergence("after healing");
    workload.requireEqualLogs();
  }

  private void requireCommits() {
    List<TransactionalJob> jobs = workload.jobs();
    List<Integer> before = jobs.stream().map(TransactionalJob::commits).toList();
    await(
        "every job commits in bounded time",
        PATIENCE_MS,
        () ->
            jobs.stream()
                .filter(job -> job.commits() == before.get(jobs.indexOf(job)))
                .findFirst()
                .map(job -> job.id() + " is " + workload.transactions().stored(job.id())));
  }

  private void requireTransactionsEnd(Supplier<Optional<String>> anyOpen) {
    world.trace("=== producers vanish");
    workload.jobs().forEach(TransactionalJob::stop);
    workload.setWallClocks();
    // Requests that are on their way may still begin a transaction.
    world.runUntil(world.nowMicros() + workload.sessionTimeoutMs() * World.MILLIS);
    long timeoutMs =
        workload.jobs().stream().mapToLong(TransactionalJob::timeoutMs).max().orElse(0);
    // A partition may go back to its preferred leader, whose coordinator gives the timeout anew.
    List<Integer> epochs = workload.coordinatorEpochs();
    await(
        "no transaction hangs",
        timeoutMs + GRACE_MS,
        () -> workload.coordinatorEpochs().equals(epochs) ? anyOpen.get() : Optional.empty());
    if (!workload.coordinatorEpochs().equals(epochs)) {
      await("no transaction hangs", timeoutMs + GRACE_MS, anyOpen);
    }
  }

  private Optional<String> missingReads() {
    return workload.readers().stream().flatMap(reader -> reader.missing().stream()).findFirst();
  }

  private void requireExactlyOnce(TransactionalJob job) {
    TransactionRequests requests = new TransactionRequests(job, true);
    long bound = world.nowMicros() + PATIENCE_MS * World.MILLIS;
    while (true) {
      Future<Long> offset = requests.fetchOffset();
      do {
        world.runUntil(world.nowMicros() + 10 * World.MILLIS);
      } while (!offset.isComplete());
      if (offset.succeeded()) {
        workload.transactions().requireExactlyOnce(job, offset.result());
        return;
      }
      if (world.nowMicros() > bound) {
        throw new Violation("offsets become stable", job.id() + ": " + offset.cause());
      }
    }
  }

  /** Runs until nothing is missing. */
  private void await(String invariant, long withinMs, Supplier<Optional<String>> missing) {
    long bound = world.nowMicros() + withinMs * World.MILLIS;
    for (Optional<String> what = missing.get(); what.isPresent(); what = missing.get()) {
      if (world.nowMicros() > bound) {
        throw new Violation(invariant, what.get());
      }
      world.runUntil(world.nowMicros() + 10 * World.MILLIS);
    }
  }
}
