package io.gofka.client.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.send.ProducerIdentity;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.client.transaction.TransactionEffect.Added;
import io.gofka.client.transaction.TransactionEffect.Ask;
import io.gofka.client.transaction.TransactionEffect.Begun;
import io.gofka.client.transaction.TransactionEffect.Discard;
import io.gofka.client.transaction.TransactionEffect.Ended;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * {@link TransactionCore} with lost answers, late requests, a coordinator that moves, and a
 * successor that takes over the id.
 */
class TransactionSimulationTest {
  private static final Seeds SEEDS = Seeds.of(1, 150, 16).sharedBy(2);

  @Test
  void eachTransactionIsWholeOrAbsentAsItsCallerWasTold() {
    SEEDS.forEach(seed -> new World(seed, request -> true).run());
  }

  /**
   * Other late requests can fence a producer: a first InitProducerId looks like a successor's, and
   * a transaction that AddPartitionsToTxn has opened is aborted with an epoch that no producer
   * gets.
   */
  @Test
  void onlyASuccessorStopsAProducerIfOnlyEndTxnArrivesLate() {
    SEEDS.forEach(
        seed -> {
          var world = new World(seed, Request.End.class::isInstance);
          world.run();
          world.checkProgress();
        });
  }

  private record Event(long atMs, long number, Runnable action) {}

  /** What one transaction writes, and what its caller was told. */
  private static final class Attempt {
    final List<String> values = new ArrayList<>();
    String offset;
    int unstored;
    boolean isDiscarded;
    boolean isOver;
    Optional<Throwable> failure = Optional.empty();
  }

  private static final class World {
    private static final int FAULTS_END_MS = 60_000;
    private static final int END_MS = 90_000;

    private final Random random;
    private final SimulatedCoordinator coordinator;
    private final PriorityQueue<Event> events =
        new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
    private final List<Attempt> attempts = new ArrayList<>();
    private final Predicate<Request> mayBeLate;
    private final Producer first;
    private final Producer successor;
    private final boolean isReplaced;
    private long nowMs;
    private long eventCount;
    private long loadingUntilMs;

    World(long seed, Predicate<Request> mayBeLate) {
      this.mayBeLate = mayBeLate;
      random = new Random(seed);
      random.nextLong(); // The first number hardly depends on a small seed.
      coordinator =
          new SimulatedCoordinator(
              random.nextBoolean() ? TransactionVersion.V1 : TransactionVersion.V2);
      first = new Producer();
      successor = new Producer();
      isReplaced = random.nextBoolean();
    }

    void after(long ms, Runnable action) {
      events.add(new Event(nowMs + ms, eventCount++, action));
    }

    boolean fault(int oneIn) {
      return nowMs < FAULTS_END_MS && random.nextInt(oneIn) == 0;
    }

    void run() {
      first.begin();
      if (isReplaced) {
        after(random.nextInt(FAULTS_END_MS), this::takeOver);
      }
      while (!events.isEmpty()) {
        Event next = events.remove();
        nowMs = next.atMs;
        assertTrue(nowMs < 2 * END_MS, "the producers come to rest");
        next.action.run();
      }
      attempts.forEach(this::check);
      assertFalse(coordinator.isOngoing(), "no transaction hangs");
    }

    void checkProgress() {
      assertEquals(isReplaced, first.core.isFenced());
      assertTrue((isReplaced ? successor : first).lastCommitMs > FAULTS_END_MS, "work goes on");
    }

    /** Of two producers that start at the same time, either may win. */
    private void takeOver() {
      if (first.identity == null) {
        after(100, this::takeOver);
      } else {
        successor.begin();
      }
    }

    private void check(Attempt attempt) {
      assertTrue(attempt.isOver, "each caller gets an answer");
      List<String> seen = coordinator.committed.stream().filter(attempt.values::contains).toList();
      boolean isUnknown =
          attempt.failure.orElse(null) instanceof GofkaException.Unavailable failure
              && failure.outcomeUnknown();
      boolean isWhole = attempt.failure.isEmpty() || (isUnknown && !seen.isEmpty());
      assertEquals(
          isWhole ? attempt.values.stream().sorted().toList() : List.of(),
          seen.stream().sorted().toList(),
          () -> "the caller was told " + attempt.failure);
    }

    private final class Producer {
      final TransactionCore core =
          new TransactionCore(
              "shop", new TransactionSettings(5_000), 3_000, RetryBackoff.UNSET, random);
      ProducerIdentity identity;
      long lastCommitMs;
      private Attempt attempt;
      private long timerMs = Long.MAX_VALUE;

      void begin() {
        attempt = new Attempt();
        attempts.add(attempt);
        core.begin(nowMs);
        Attempt own = attempt;
        if (fault(10)) {
          after(random.nextInt(60), () -> abort(own, new IllegalStateException("cancelled")));
        }
        work();
      }

      private void abort(Attempt own, Throwable cause) {
        if (!own.isOver) {
          core.abort(cause, nowMs);
          work();
        }
      }

      private void work() {
        core.next(nowMs).forEach(this::perform);
        long dueMs = core.nextMs();
        if (dueMs < timerMs) {
          timerMs = dueMs;
          after(
              dueMs <= nowMs ? 1 : dueMs - nowMs,
              () -> {
                if (timerMs == dueMs) {
                  timerMs = Long.MAX_VALUE;
                  work();
                }
              });
        }
      }

      private void perform(TransactionEffect effect) {
        Attempt own = attempt;
        switch (effect) {
          case Ask ask -> send(ask.request(), own.offset);
          case Begun begun -> {
            identity = begun.identity();
            own.unstored = 1 + random.nextInt(3);
            for (int i = 0; i < own.unstored; i++) {
              TopicPartition partition = new TopicPartition("orders", i);
              own.values.add("record " + attempts.indexOf(own) + " in " + partition);
              after(random.nextInt(10), () -> add(own, partition));
            }
          }
          case Added added ->
              added.partitions().forEach(each -> after(random.nextInt(10), () -> write(own, each)));
          case Ended ended -> {
            own.isOver = true;
            own.failure = ended.failure();
            lastCommitMs = own.failure.isEmpty() ? nowMs : lastCommitMs;
            if (nowMs < END_MS && !core.isFenced()) {
              after(random.nextBoolean() ? 0 : random.nextInt(1_500), this::begin);
            }
          }
          case Discard _ -> {
            own.isDiscarded = true;
            after(random.nextInt(20), () -> then(core::onDiscarded));
          }
        }
      }

      private void then(Runnable event) {
        event.run();
        work();
      }

      private void add(Attempt own, TopicPartition partition) {
        if (!own.isDiscarded) {
          then(() -> core.onNewPartitions(Set.of(partition), nowMs));
        }
      }

      private void write(Attempt own, TopicPartition partition) {
        if (own.isDiscarded) {
          return;
        }
        if (!coordinator.write(identity, own.values.get(partition.partition())).isDone()) {
          abort(own, new GofkaException.Unavailable("a send has failed", null, false));
        } else if (--own.unstored == 0 && random.nextBoolean()) {
          then(() -> core.commit(nowMs));
        } else if (own.unstored == 0) {
          own.offset = "offset " + attempts.indexOf(own);
          own.values.add(own.offset);
          then(() -> core.commitWithOffsets(nowMs));
        }
      }

      private void send(Request request, String offset) {
        if (fault(40)) {
          loadingUntilMs = nowMs + random.nextInt(6_000);
        }
        if (nowMs < loadingUntilMs) {
          answer(
              random.nextBoolean()
                  ? Answer.notSent(ErrorCode.COORDINATOR_NOT_AVAILABLE, "it moves")
                  : Answer.failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "it loads"));
        } else if (fault(20)) {
          answer(Answer.failed(ErrorCode.CONCURRENT_TRANSACTIONS, "markers are written"));
        } else if (fault(12)) {
          lose(request, offset);
        } else {
          after(random.nextInt(5), () -> answer(coordinator.handle(request, offset)));
        }
      }

      /** The request arrives in time, never, or when later ones have been answered. */
      private void lose(Request request, String offset) {
        int fate = random.nextInt(3);
        if (fate == 0) {
          coordinator.handle(request, offset);
        } else if (fate == 1 && mayBeLate.test(request)) {
          after(random.nextInt(300), () -> coordinator.handle(request, offset));
        }
        answer(
            Answer.failed(
                random.nextBoolean() ? ErrorCode.NETWORK_EXCEPTION : ErrorCode.NOT_COORDINATOR,
                "no clear answer"));
      }

      private void answer(Answer answer) {
        after(1 + random.nextInt(5), () -> then(() -> core.onAnswer(answer, nowMs)));
      }
    }
  }
}
