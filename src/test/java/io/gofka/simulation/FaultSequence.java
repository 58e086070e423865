package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Faults in an order that random faults reach only rarely. The invariants of {@link
 * ReplicationWorkload} judge each step. The seed chooses timeouts, delays and lost writes.
 */
final class FaultSequence {
  private record Steps(String name, Consumer<FaultSequence> action) {}

  private static final List<Steps> ALL =
      List.of(
          new Steps("election from the ELR", FaultSequence::electionFromTheElr),
          new Steps("power failure in the ELR", FaultSequence::powerFailureInTheElr),
          new Steps("reassignment of the ELR", FaultSequence::reassignmentOfTheElr),
          new Steps("unnoticed ISR expansion", FaultSequence::unnoticedIsrExpansion),
          new Steps("divergence before the log start", FaultSequence::divergenceBeforeTheLogStart),
          new Steps("two quick elections", FaultSequence::twoQuickElections),
          new Steps("late and early batches", FaultSequence::lateAndEarlyBatches),
          new Steps("election during a confirmation", FaultSequence::electionDuringAConfirmation),
          new Steps("restart of the successor", FaultSequence::restartOfTheSuccessor),
          new Steps("return of a coordinator", FaultSequence::returnOfACoordinator),
          new Steps("jump of a coordinator's clock", FaultSequence::jumpOfACoordinatorsClock),
          new Steps("torn batches", FaultSequence::tornBatches),
          new Steps("heartbeat during a fencing", FaultSequence::heartbeatDuringAFencing),
          new Steps("power failure beside a kill", FaultSequence::powerFailureBesideAKill));

  private final SequenceWorkload cluster;

  /** Leads at the beginning. */
  private final SimulatedBroker first;

  private final SimulatedBroker second;
  private final SimulatedBroker third;

  record Result(Optional<Violation> violation, String trace) implements SeedResult {}

  private FaultSequence(SequenceWorkload cluster) {
    this.cluster = cluster;
    this.first = cluster.replica(0);
    this.second = cluster.replica(1);
    this.third = cluster.replica(2);
  }

  /** Consecutive seeds take the sequences in turn. */
  static int count() {
    return ALL.size();
  }

  static Result run(long seed, boolean tracing) {
    Steps steps = ALL.get(Math.floorMod(seed, count()));
    World world = new World(seed, tracing);
    Cluster cluster = new Cluster(world, FaultMix.calmBrokers(), SequenceWorkload::new);
    SequenceWorkload workload = (SequenceWorkload) cluster.workload();
    Liveness liveness = new Liveness(cluster);
    try {
      cluster.nodes().forEach(SimulatedNode::start);
      workload.start();
      steps.action().accept(new FaultSequence(workload));
      liveness.healAll();
      liveness.requireConvergence("after healing");
      workload.requireEqualLogs();
      return new Result(Optional.empty(), world.lastTrace());
    } catch (RuntimeException found) {
      return new Result(
          Optional.of(new Violation(steps.name(), found.getMessage(), found)), world.lastTrace());
    }
  }

  /** Both followers become eligible leader replicas (KIP-966). */
  private void shrinkIsrToTheLeader() {
    cluster.disconnect(first, second, third);
    cluster.writeLocally(first);
    cluster.awaitIsrSize(1);
    cluster.passSessions(1);
  }

  private void electionFromTheElr() {
    shrinkIsrToTheLeader();
    cluster.disconnectFromController(first);
    cluster.awaitSuccessorOf(first);
    cluster.requireUnconfirmed(first);
  }

  private void powerFailureInTheElr() {
    for (int i = 0; i < 5; i++) {
      cluster.writeCommitted(first);
    }
    shrinkIsrToTheLeader();
    cluster.losePower(second);
    cluster.await("the restart", second::isActive);
    cluster.disconnectFromController(first);
    cluster.passSessions(3);
  }

  private void reassignmentOfTheElr() {
    shrinkIsrToTheLeader();
    cluster.reassign(first, second);
  }

  /** The leader must wait for a follower that it has proposed (KIP-497). */
  private void unnoticedIsrExpansion() {
    cluster.disconnect(first, third);
    cluster.writeLocally(first);
    cluster.awaitIsrSize(2);
    cluster.freezeMetadata(first);
    cluster.loseControllerAnswers();
    cluster.reconnectAll();
    cluster.awaitIsrSize(3);
    cluster.disconnect(first, third);
    cluster.tryWrite(first);
  }

  /** The former leader's log ends where its successor's log starts, but with another record. */
  private void divergenceBeforeTheLogStart() {
    cluster.disconnectFromController(first);
    cluster.disconnect(first, second, third);
    cluster.writeLocally(first);
    cluster.awaitLeader(second);
    cluster.writeCommitted(second);
    cluster.deleteAllRecords(second);
    cluster.writeCommitted(second);
  }

  /** The third leader has more of the first epoch than the second leader (KIP-279). */
  private void twoQuickElections() {
    cluster.disconnectFromController(first);
    cluster.disconnect(second, first, third);
    cluster.writeLocally(first);
    cluster.writeLocally(first);
    cluster.awaitLeader(second);
    cluster.writeLocally(second);
    cluster.disconnectFromController(second);
    cluster.awaitLeader(third);
  }

  /** A leader remembers only the last five batches of a producer. */
  private void lateAndEarlyBatches() {
    for (int sequence = 0; sequence < 6; sequence++) {
      cluster.writeIdempotently(first, sequence, ErrorCode.NONE);
    }
    cluster.disconnectFromController(first);
    cluster.awaitLeader(second);
    cluster.writeIdempotently(second, 0, ErrorCode.DUPLICATE_SEQUENCE_NUMBER);
    cluster.writeIdempotently(second, 7, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
  }

  /** Answers from before the election must not confirm a later request. */
  private void electionDuringAConfirmation() {
    cluster.freezeMetadata(first);
    cluster.delayMessagesTo(first);
    cluster.confirmLeadership(first);
    cluster.passSessions(0.05);
    cluster.reassign(second, third);
    cluster.awaitLeader(second);
    cluster.requireUnconfirmed(first);
  }

  /** Only the successor knows of its election, and it restarts with older metadata. */
  private void restartOfTheSuccessor() {
    long beforeElection = cluster.agreed().image().metadataOffset();
    cluster.freezeMetadata(first);
    cluster.freezeMetadata(third);
    cluster.reassign(second, third);
    cluster.awaitLeader(second);
    cluster.crash(second);
    second.limitMetadata(beforeElection);
    for (int i = 0; i < 5; i++) {
      cluster.passSessions(1);
      cluster.requireUnconfirmed(first);
    }
  }

  /** The first coordinator must not tell its old offset, before or after it leads again. */
  private void returnOfACoordinator() {
    var group = new SequenceGroup(cluster);
    SimulatedBroker former = group.coordinator();
    group.commit();
    cluster.disconnectFromController(former);
    cluster.await("another coordinator", () -> group.coordinator() != former);
    group.commit();
    group.tryFetch(former);

    cluster.reconnectAll();
    group.awaitFullIsr();
    cluster.disconnectFromController(group.coordinator());
    cluster.await("the return", () -> group.coordinator() == former);
    group.fetch();
  }

  /** The jump is longer than the offsets' retention of an hour. */
  private void jumpOfACoordinatorsClock() {
    var group = new SequenceGroup(cluster);
    group.coordinator().setWallClockError(-ReplicationWorkload.MAX_WALL_CLOCK_ERROR_MS);
    group.commit();
    group.coordinator().setWallClockError(ReplicationWorkload.MAX_WALL_CLOCK_ERROR_MS);
    cluster.passSessions(20);
    group.fetch();
  }

  /** A power failure may keep the header of a large batch, and lose some of its records. */
  private void tornBatches() {
    for (int i = 0; i < 5; i++) {
      for (int batches = 0; batches < 4; batches++) {
        cluster.writeLarge(first);
      }
      cluster.losePower(second);
      cluster.await("the restart", second::isActive);
      cluster.awaitIsrSize(3);
    }
  }

  /** The broker returns while its fencing waits for the controller's disk. */
  private void heartbeatDuringAFencing() {
    cluster.stallControllerDisk(8);
    cluster.disconnectFromController(first);
    cluster.passSessions(5);
    cluster.reconnectAll();
    cluster.passSessions(4);
  }

  /** Only the killed broker surely has all records, so the partition must wait for it. */
  private void powerFailureBesideAKill() {
    for (int i = 0; i < 5; i++) {
      cluster.writeCommitted(first);
    }
    third.keepOff();
    cluster.crash(third);
    cluster.losePower(first);
    cluster.losePower(second);
    cluster.passSessions(10);
    third.switchOn();
  }
}
