package io.gofka.simulation;

import io.gofka.simulation.LastCopyWorkload.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One seed of a cluster whose brokers lose their files. It has several rounds, and each round has
 * some of these steps:
 *
 * <ol>
 *   <li>the random faults of {@link ReplicationWorkload}, and {@link DiskChanges};
 *   <li>all brokers are killed, lose their power or stop, and then files are changed;
 *   <li>the brokers start, with more faults during the elections;
 *   <li>one broker stays away, and the operator may go on without it;
 *   <li>all brokers run, the operator removes damaged replicas that block an election, and all
 *       replicas get in sync.
 * </ol>
 *
 * <p>{@link #runRepairDay} has other rounds: one broker is stopped, and the others lose their
 * power.
 *
 * <p>{@link OrdinaryDays} follow the last round.
 */
public final class LastCopySimulation {
  private static final long MAX_EVENTS = 3_000_000;

  /** For anything to happen while there are no faults. */
  private static final long PATIENCE_MICROS = 90 * World.SECONDS;

  /** Longer than the controller waits for a replica that was out of sync. */
  private static final int LONG_WAIT_SESSIONS = 70;

  /** Enough for an election that awaits nobody, and less than the controller's brief wait. */
  private static final int ELECTION_SESSIONS = 4;

  private enum Outage {
    KILL,
    POWER_FAILURE,
    CLEAN_STOP,
    NONE
  }

  record Result(long hash, Set<Situation> situations, Optional<Violation> violation, String trace)
      implements SeedResult {}

  private final World world;
  private final Cluster cluster;
  private final LastCopyWorkload workload;
  private final Liveness liveness;
  private final List<SimulatedBroker> brokers;

  /** Whether all replicas are in sync, and no fault has happened since. */
  private boolean isSettled;

  private LastCopySimulation(long seed, boolean tracing) {
    FaultMix mix = FaultMix.ofReplication(new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 59));
    this.world = new World(seed, tracing, MAX_EVENTS);
    this.cluster = new Cluster(world, mix, LastCopyWorkload::new);
    this.workload = (LastCopyWorkload) cluster.workload();
    this.liveness = new Liveness(cluster);
    this.brokers = workload.brokers();
  }

  static Result run(long seed, boolean tracing) {
    return run(seed, tracing, LastCopySimulation::round);
  }

  static Result runRepairDay(long seed, boolean tracing) {
    return run(seed, tracing, LastCopySimulation::repairDay);
  }

  private static Result run(long seed, boolean tracing, Consumer<LastCopySimulation> round) {
    var simulation = new LastCopySimulation(seed, tracing);
    Optional<Violation> violation = Optional.empty();
    try {
      simulation.run(() -> round.accept(simulation));
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    return new Result(
        simulation.world.hash(),
        simulation.workload.situations(),
        violation,
        simulation.world.lastTrace());
  }

  private void run(Runnable round) {
    cluster.network().changeTo(Network.Weather.fine());
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    awaitRunningBrokers();
    workload.createTopic();
    await("the topic is created", workload::missing);
    isSettled = true;
    for (long left = world.between(1, 4); left > 0; left--) {
      round.run();
      if (left == 1 || world.chance(0.7)) {
        settle();
      }
    }
    new OrdinaryDays(workload, this::await).run();
  }

  private void round() {
    workload.startWriting();
    passUpTo(3);
    brokers.forEach(workload.changes()::takeSnapshot);
    passUpTo(3);
    Nemesis nemesis = new Nemesis(cluster);
    if (world.chance(0.5)) {
      startRandomFaults(nemesis);
    }
    Outage outage = world.oneOf(List.of(Outage.values()));
    boolean withControllers = world.chance(0.6);
    SimulatedBroker victim = world.oneOf(brokers);
    Optional<SimulatedBroker> away =
        Optional.of(world.chance(0.7) ? victim : world.oneOf(brokers))
            .filter(any -> world.chance(0.5));
    world.trace(
        "=== %s, controllers too: %s, away: %s"
            .formatted(outage, withControllers, away.map(SimulatedBroker::name)));
    takeDown(outage);
    away.ifPresent(SimulatedBroker::keepOff);
    away.ifPresent(workload::crash);
    if (withControllers) {
      workload.restartControllers();
    }
    if (world.chance(0.8)) {
      workload.changes().strike(victim);
    }
    while (world.chance(0.2)) {
      workload.changes().strike(world.oneOf(brokers));
    }
    long electionFaults = world.chance(0.4) ? world.between(1, 4) : 0;
    workload.strikeDuringElections(electionFaults);
    // The controller's order of fencing must not make the absent broker the only keeper.
    boolean othersSuffice =
        isSettled
            && withControllers
            && electionFaults == 0
            && (outage == Outage.KILL || (outage == Outage.POWER_FAILURE && workload.hasFsync()));
    isSettled = false;
    for (SimulatedBroker broker : inAnyOrder()) {
      if (!away.equals(Optional.of(broker))) {
        passUpTo(world.between(0, 2));
        broker.switchOn();
      }
    }
    passUpTo(6);
    world.trace("=== heal");
    nemesis.stop();
    liveness.healAll();
    away.ifPresent(broker -> goOnWithout(broker, othersSuffice));
  }

  /** The stopped broker is awaited if, and only if, it has what the other brokers have lost. */
  private void repairDay() {
    if (!isSettled) {
      settle();
    }
    isSettled = false;
    workload.startWriting();
    passUpTo(3);
    SimulatedBroker away = world.oneOf(brokers);
    List<SimulatedBroker> others = brokers.stream().filter(each -> each != away).toList();
    world.trace("=== " + away.name() + " stops for a repair");
    stop(away);
    boolean endsCleanly = world.chance(0.7);
    if (!endsCleanly) {
      away.switchOn();
      awaitRunningBrokers();
      passUpTo(3);
      away.keepOff();
      workload.crash(away);
      awaitRunningBrokers();
    }
    passUpTo(world.between(0, 4));
    List<CopyHistory> leftBehind =
        workload.histories().stream().filter(history -> !history.isKeptBy(away)).toList();
    others.forEach(SimulatedBroker::keepOff);
    for (SimulatedBroker broker : others) {
      if (world.chance(0.3)) {
        workload.losePowerAfterWriteBack(broker);
      } else {
        workload.losePower(broker);
      }
    }
    workload.restartControllers();
    List<CopyHistory> covered =
        leftBehind.stream().filter(history -> history.othersCover(away)).toList();
    List<CopyHistory> lastCopies =
        leftBehind.stream().filter(history -> history.hasLastCopyOn(away)).toList();
    others.forEach(SimulatedBroker::switchOn);
    awaitRunningBrokers();
    workload.passSessions(ELECTION_SESSIONS);
    for (CopyHistory history : workload.histories()) {
      boolean hasLeader = history.state().hasLeader();
      String what = history.partition() + " is " + history.state();
      if (endsCleanly && covered.contains(history)) {
        workload.count(Situation.SERVED_WITHOUT_A_BROKER);
        if (!hasLeader) {
          throw new Violation("a stopped replica that has nothing more isn't awaited", what);
        }
      } else if (lastCopies.contains(history)) {
        workload.count(Situation.BROKER_AWAITED);
        if (hasLeader) {
          throw new Violation("an absent replica with a last copy is awaited", what);
        }
      }
    }
    away.switchOn();
  }

  private void startRandomFaults(Nemesis nemesis) {
    world.trace("=== random faults");
    isSettled = false;
    cluster.network().changeTo(cluster.mix().weather());
    cluster.network().lateUntil(Long.MAX_VALUE);
    nemesis.start();
    workload.startRandomFaults();
    passUpTo(12);
  }

  private void takeDown(Outage outage) {
    if (outage == Outage.NONE) {
      return;
    }
    brokers.forEach(SimulatedBroker::keepOff);
    for (SimulatedBroker broker : inAnyOrder()) {
      switch (outage) {
        case KILL -> workload.crash(broker);
        case POWER_FAILURE -> workload.losePower(broker);
        default -> stop(broker);
      }
    }
    if (outage == Outage.CLEAN_STOP) {
      workload.changes().takeOrRestoreColdBackup();
    }
  }

  private void stop(SimulatedBroker broker) {
    broker.keepOff();
    broker.stop();
    await("brokers stop", () -> Optional.of(broker.name()).filter(any -> broker.isUp()));
  }

  private void goOnWithout(SimulatedBroker away, boolean othersSuffice) {
    awaitRunningBrokers();
    for (CopyHistory history : workload.histories()) {
      boolean onlyItsFiles =
          brokers.stream().noneMatch(each -> each != away && history.isChangedOn(each));
      if (history.needsNoOtherBroker()
          || (othersSuffice && onlyItsFiles && history.state().replicas().size() > 2)) {
        awaitLeader(history, "whole replicas serve without an absent broker");
        workload.count(Situation.SERVED_WITHOUT_A_BROKER);
      }
    }
    passUpTo(4);
    if (!leaderless().isEmpty() && world.chance(0.4)) {
      waitLong(away);
    }
    if (!leaderless().isEmpty()) {
      workload.count(Situation.BROKER_AWAITED);
      if (world.chance(0.6)) {
        giveUp(away);
      }
    }
    world.trace("=== " + away.name() + " returns");
    away.switchOn();
    if (world.chance(0.4)) {
      workload.crashWithinDiskWork(away);
      workload.passSessions(2);
      workload.heal();
    }
  }

  private List<CopyHistory> leaderless() {
    return workload.histories().stream().filter(history -> !history.state().hasLeader()).toList();
  }

  private void waitLong(SimulatedBroker away) {
    world.trace("=== " + away.name() + " stays away for long");
    workload.stopWriting();
    workload.passSessions(LONG_WAIT_SESSIONS);
    workload.startWriting();
    for (CopyHistory history : workload.histories()) {
      if (history.allKeepersRun() && history.areComparableWithout(away)) {
        awaitLeader(history, "a replica that was out of sync isn't awaited for ever");
      }
    }
    passUpTo(4);
  }

  private void giveUp(SimulatedBroker away) {
    world.trace("=== the operator goes on without " + away.name());
    workload.count(Situation.BROKER_GIVEN_UP);
    List<CopyHistory> waiting = leaderless();
    workload.admin().electWithout(workload.idOf(away));
    waiting.forEach(history -> history.giveUp(away));
    for (CopyHistory history : waiting) {
      if (history.areComparableWithout(away)) {
        awaitLeader(history, "the operator can go on without a broker");
      }
    }
    passUpTo(4);
  }

  private void settle() {
    world.trace("=== settle");
    awaitRunningBrokers();
    for (CopyHistory history : workload.histories()) {
      if (history.needsNoOtherBroker()) {
        awaitLeader(history, "whole replicas serve without an operator");
      }
    }
    leaderless().forEach(this::removeDamagedReplicas);
    for (CopyHistory history : workload.histories()) {
      workload.passSessions(2);
      if (!history.state().hasLeader() && !history.needsNoOtherBroker()) {
        history.giveUpAll();
        workload.admin().electUncleanly(history.partition());
      }
      awaitLeader(history, "a partition with all its replicas gets a leader");
    }
    workload.stopWriting();
    workload.passSessions(0.5);
    await("all replicas get in sync", workload::missing);
    workload.histories().forEach(CopyHistory::requireServedOrSetAside);
    // A broker keeps an expiring folder for good only at its next check of these folders.
    for (CopyHistory history : workload.histories()) {
      await("a last copy doesn't expire", history::expiringLastCopy);
    }
    isSettled = true;
  }

  private void removeDamagedReplicas(CopyHistory history) {
    for (SimulatedBroker broker : brokers) {
      if (history.isChangedOn(broker)
          && history.state().replicas().contains(workload.idOf(broker))
          && !history.isOpenOn(broker)) {
        workload.count(Situation.DAMAGED_REPLICA_REMOVED);
        stop(broker);
        workload.changes().removeFolder(broker, history);
        broker.switchOn();
        awaitRunningBrokers();
      }
    }
  }

  /** Until the controllers know which brokers run, and those have opened their logs. */
  private void awaitRunningBrokers() {
    await(
        "brokers start",
        () ->
            brokers.stream()
                .filter(
                    broker ->
                        broker.isSilent()
                            ? !workload
                                .agreed()
                                .image()
                                .brokers()
                                .get(workload.idOf(broker))
                                .fenced()
                            : !workload.isReachable(broker))
                .map(SimulatedBroker::name)
                .findFirst());
    workload.passSessions(1);
  }

  private void awaitLeader(CopyHistory history, String invariant) {
    await(
        invariant,
        () ->
            workload.broker(history.state().leader()).filter(history::isOpenOn).isPresent()
                ? Optional.empty()
                : Optional.of(history.partition() + " is " + history.state()));
  }

  private void await(String invariant, Supplier<Optional<String>> missing) {
    long deadlineMicros = world.nowMicros() + PATIENCE_MICROS;
    for (Optional<String> what = missing.get(); what.isPresent(); what = missing.get()) {
      if (world.nowMicros() > deadlineMicros) {
        throw new Violation(invariant, what.get());
      }
      workload.passSessions(0.2);
    }
  }

  private void passUpTo(long sessions) {
    workload.passSessions(sessions * world.random().nextDouble());
  }

  private List<SimulatedBroker> inAnyOrder() {
    List<SimulatedBroker> shuffled = new ArrayList<>(brokers);
    Collections.shuffle(shuffled, new Random(world.random().nextLong()));
    return shuffled;
  }
}
