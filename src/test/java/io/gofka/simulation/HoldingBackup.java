package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.transaction.EndTransaction;
import io.gofka.coordinator.transaction.HoldCommits;
import io.gofka.coordinator.transaction.ProducerResult;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A backup that {@link HoldCommits holds commits} again and again, until the run ends. It waits for
 * any time, also beyond the lease, and sometimes dies before the release.
 *
 * <p>A hold is <em>confirmed</em> if the same broker has granted and confirmed it for each
 * partition of {@code __transaction_state}. No transaction may then have been committed in only
 * some of its partitions, from the last grant until the first release.
 */
final class HoldingBackup {
  private static final long LEASE_MICROS = HoldCommits.LEASE_MS * World.MILLIS;
  private static final long GRANT_WAIT_MICROS = World.SECONDS;
  private static final double DEATH_PROBABILITY = 0.03;
  private static final double DUPLICATE_PROBABILITY = 0.3;
  private static final double ELECTION_PROBABILITY = 0.2;

  /** What is counted, to show that a run has covered it. */
  enum Situation {
    CONFIRMED,
    /** A commit has waited for the release of a confirmed hold, and has then succeeded. */
    COMMIT_DELAYED,
    /** A confirmed hold began while a commit had only some of its markers. */
    GRANTED_AFTER_MARKERS,
    SPOILED_BY_ELECTION,
    EXPIRED,
    ABANDONED
  }

  /** The partitions that a broker has named, and when it got and answered the request. */
  private record Answer(List<Integer> held, long arrivedMicros, long answeredMicros) {}

  private record Commit(String transactionalId, Future<?> answer) {}

  private final TransactionWorkload workload;
  private final World world;
  private final Map<Situation, Long> situations = new TreeMap<>();

  /** The commits that brokers have received since the latest grants. */
  private final List<Commit> commits = new ArrayList<>();

  HoldingBackup(TransactionWorkload workload) {
    this.workload = workload;
    this.world = workload.cluster().world();
  }

  Map<Situation, Long> situations() {
    return situations;
  }

  void start() {
    new Hold().begin();
  }

  /** A broker has received EndTxn. */
  void onEnd(EndTransaction end, Future<?> answer) {
    if (end.outcome() == EndTxnMarker.Type.COMMIT) {
      commits.add(new Commit(end.transactionalId(), answer));
    }
  }

  private void count(Situation situation) {
    situations.merge(situation, 1L, Long::sum);
  }

  private final class Hold {
    private final long id = world.random().nextLong();
    private final long beganMicros = world.nowMicros();
    private final List<Integer> epochs = workload.coordinatorEpochs();
    private final boolean provokesElection =
        workload.allowsElections() && world.chance(ELECTION_PROBABILITY);
    private final long durationMicros = chooseDurationMicros();
    private Map<SimulatedBroker, Answer> grants = Map.of();

    /** Most holds are short, because commits then run four times as long. */
    private long chooseDurationMicros() {
      if (provokesElection) {
        return world.between(1, LEASE_MICROS / 2);
      }
      return world.chance(0.05)
          ? world.between(LEASE_MICROS / 2, 2 * LEASE_MICROS)
          : world.about(50 * World.MILLIS);
    }

    void begin() {
      askAll(new HoldCommits(id, false), GRANT_WAIT_MICROS).onSuccess(this::onGrants);
    }

    private void onGrants(Map<SimulatedBroker, Answer> answers) {
      grants = answers;
      commits.clear();
      if (!isGrantedBy(grants.keySet())) {
        release();
      } else if (world.chance(DEATH_PROBABILITY)) {
        count(Situation.ABANDONED);
        startNext(LEASE_MICROS);
      } else {
        if (provokesElection) {
          workload.electAnyCoordinator();
        }
        world.after(durationMicros, this::release);
      }
    }

    private void release() {
      long heldMicros = world.nowMicros() - beganMicros;
      boolean hadElection = !workload.coordinatorEpochs().equals(epochs);
      List<Commit> delayed = commits.stream().filter(this::isDelayed).toList();
      startNext(Math.min(heldMicros, LEASE_MICROS));
      askAll(new HoldCommits(id, true), 5 * World.SECONDS)
          .onSuccess(
              releases -> {
                if (isConfirmedBy(releases)) {
                  onConfirmed(releases, delayed);
                } else if (isGrantedBy(releases.keySet()) && heldMicros > LEASE_MICROS) {
                  count(Situation.EXPIRED);
                } else if (isGrantedBy(releases.keySet()) && hadElection) {
                  count(Situation.SPOILED_BY_ELECTION);
                }
              });
    }

    private boolean isDelayed(Commit commit) {
      return !commit.answer.isComplete()
          && workload
              .transactions()
              .stored(commit.transactionalId)
              .filter(stored -> stored.state() == TransactionState.ONGOING)
              .isPresent();
    }

    /** Whether these brokers have together granted the hold for all partitions. */
    private boolean isGrantedBy(Set<SimulatedBroker> brokers) {
      return brokers.stream().flatMap(broker -> granted(broker).stream()).distinct().count()
          == TransactionWorkload.STATE_PARTITIONS;
    }

    private List<Integer> granted(SimulatedBroker broker) {
      return grants.containsKey(broker) ? grants.get(broker).held : List.of();
    }

    private boolean isConfirmedBy(Map<SimulatedBroker, Answer> releases) {
      return releases.keySet().stream()
              .flatMap(broker -> confirmed(broker, releases).stream())
              .distinct()
              .count()
          == TransactionWorkload.STATE_PARTITIONS;
    }

    private List<Integer> confirmed(SimulatedBroker broker, Map<SimulatedBroker, Answer> releases) {
      return releases.get(broker).held.stream().filter(granted(broker)::contains).toList();
    }

    private void onConfirmed(Map<SimulatedBroker, Answer> releases, List<Commit> delayed) {
      long fromMicros = Long.MIN_VALUE;
      long untilMicros = Long.MAX_VALUE;
      for (SimulatedBroker broker : releases.keySet()) {
        if (!confirmed(broker, releases).isEmpty()) {
          fromMicros = Math.max(fromMicros, grants.get(broker).answeredMicros);
          untilMicros = Math.min(untilMicros, releases.get(broker).arrivedMicros);
        }
      }
      SplitCommits splits = workload.transactions().splits();
      splits.requireNoneDuring(fromMicros, untilMicros, "hold " + id);
      count(Situation.CONFIRMED);
      if (splits.anyDuring(beganMicros, fromMicros)) {
        count(Situation.GRANTED_AFTER_MARKERS);
      }
      delayed.forEach(commit -> commit.answer.onSuccess(this::onDelayedCommitAnswered));
    }

    private void onDelayedCommitAnswered(Object answer) {
      if (((ProducerResult) answer).error() == ErrorCode.NONE) {
        count(Situation.COMMIT_DELAYED);
      }
    }

    /** Sometimes before the coordinators allow the next hold. */
    private void startNext(long heldMicros) {
      long distanceMicros = HoldCommits.distanceAfterMs(heldMicros / World.MILLIS) * World.MILLIS;
      world.after(world.between(distanceMicros * 9 / 10, distanceMicros * 3 / 2), () -> start());
    }

    /** Completes with the answers that arrive in time. */
    private Future<Map<SimulatedBroker, Answer>> askAll(HoldCommits request, long waitMicros) {
      Map<SimulatedBroker, Answer> answers = new LinkedHashMap<>();
      List<Future<Answer>> asked =
          workload.brokers().stream()
              .map(broker -> ask(broker, request).onSuccess(answer -> answers.put(broker, answer)))
              .toList();
      Promise<Map<SimulatedBroker, Answer>> done = Promise.promise();
      Runnable finish = () -> done.tryComplete(new LinkedHashMap<>(answers));
      Future.join(asked).onComplete(all -> finish.run());
      world.after(waitMicros, finish);
      return done.future();
    }

    private Future<Answer> ask(SimulatedBroker broker, HoldCommits request) {
      return workload
          .lateCalls()
          .ask(
              workload.dataClients().machine(),
              broker,
              () -> {
                if (world.chance(DUPLICATE_PROBABILITY)) {
                  broker.afterwards(
                      world.between(1, 2 * durationMicros),
                      () -> {
                        var _ = handle(broker, request);
                      });
                }
                return handle(broker, request);
              });
    }

    private Future<Answer> handle(SimulatedBroker broker, HoldCommits request) {
      long arrivedMicros = world.nowMicros();
      broker.trace("gets %s", request);
      return broker
          .services()
          .bus()
          .request(TransactionAddresses.TRANSACTION_HOLD, request)
          .map(
              held -> {
                broker.trace("answers %s with %s", request, held);
                return new Answer(held, arrivedMicros, world.nowMicros());
              });
    }
  }
}
