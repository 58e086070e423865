package io.gofka.client.queue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.consume.order.HandlingRules.Lists;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.queue.QueueEffect.AckFailed;
import io.gofka.client.queue.SimulatedLeaders.Slot;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.TopicIdPartition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A {@link QueueCore} with handlers and {@link SimulatedLeaders}, in virtual time. */
final class QueueWorld {
  static final int BROKERS = 3;
  static final int RETRIES = 2;
  private static final long FAULTS_END_MS = 60_000;
  private static final long OUTAGE_FROM_MS = 200;
  private static final long OUTAGE_TO_MS = 4_000;
  private static final long LIMIT_MS = 3_600_000;

  private record Event(long atMs, long number, Runnable action) {}

  final SimulatedLeaders leaders;
  final QueueCore core;
  final int capacity;

  /** Their handlers always fail. */
  final Set<Slot> poison = new HashSet<>();

  final Set<Slot> handled = new HashSet<>();
  final Set<Slot> deadLetters = new HashSet<>();
  final Set<Slot> toldAsNotAcknowledged = new HashSet<>();
  final Set<Slot> handledTwice = new HashSet<>();

  /** How often a handler has failed at a record that was alone in its task. */
  final Map<Slot, Integer> failures = new HashMap<>();

  long mostLocked;

  private final Random random;
  private final boolean hasFaults;
  private final int handlers;
  private final int leastHandlerMs;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
  private long nowMs;
  private long lastEvent;
  private long wakesAtMs = Long.MAX_VALUE;
  private int running;

  QueueWorld(long seed, boolean hasFaults, int leastHandlerMs) {
    this.random = new Random(seed);
    this.hasFaults = hasFaults;
    this.leastHandlerMs = leastHandlerMs;
    this.leaders = new SimulatedLeaders(1 + random.nextInt(3), BROKERS, random);
    this.handlers = 1 + random.nextInt(4);
    Optional<Lists> lists = Optional.of(new Lists(3, 300)).filter(any -> random.nextBoolean());
    this.capacity = handlers * lists.map(Lists::maxRecords).orElse(1);
    this.core =
        new QueueCore(
            new HandlingRules(Order.KEY, handlers, lists),
            HandlerPolicy.of(FailurePolicy.deadLetter("dead").retries(RETRIES)),
            RetryBackoff.UNSET,
            random);
    leaders.slots().filter(slot -> !slot.isGap && random.nextInt(15) == 0).forEach(poison::add);
    after(0, () -> core.onLeaders(leaders.byLeader()));
    for (int i = 0; hasFaults && i < 5; i++) {
      after(random.nextInt(30_000), this::moveLeader);
    }
  }

  private void moveLeader() {
    List<TopicIdPartition> all = List.copyOf(leaders.leaders.keySet());
    leaders.move(all.get(random.nextInt(all.size())), random.nextInt(BROKERS));
    after(random.nextInt(3_000), () -> core.onLeaders(leaders.byLeader()));
  }

  private boolean fails(int oneIn) {
    return hasFaults && nowMs < FAULTS_END_MS && random.nextInt(oneIn) == 0;
  }

  void after(long ms, Runnable action) {
    events.add(new Event(nowMs + ms, ++lastEvent, action));
  }

  void runUntil(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      assertTrue(!events.isEmpty() && nowMs < LIMIT_MS, "the consumer stands still");
      Event event = events.remove();
      nowMs = event.atMs;
      event.action.run();
      core.next(nowMs).forEach(this::perform);
      long dueMs = core.nextDeadlineMs(nowMs);
      assertTrue(dueMs > nowMs, "a deadline that has passed would be a busy loop");
      if (dueMs < wakesAtMs) {
        wakesAtMs = dueMs;
        after(dueMs - nowMs, () -> wakesAtMs = Long.MAX_VALUE);
      }
    }
  }

  /** As the shell closes a consumer whose handlers finish in time. */
  void close() {
    after(0, core::drain);
    long asked = lastEvent;
    runUntil(() -> events.stream().noneMatch(event -> event.number == asked));
    runUntil(() -> !core.isRunningTasks() && core.isClosed());
  }

  private void perform(QueueEffect effect) {
    switch (effect) {
      case ShareRequest request ->
          after(fails(100) ? SimulatedLeaders.LOCK_MS : random.nextInt(20), () -> answer(request));
      case QueueTask task when task.kind() == Kind.DEAD_LETTER ->
          after(random.nextInt(50), () -> store(task));
      case QueueTask task -> {
        assertTrue(++running <= handlers, "too many handlers at once");
        int spreadMs = random.nextInt(30) == 0 ? 3 * SimulatedLeaders.LOCK_MS : 20;
        after(leastHandlerMs + random.nextInt(spreadMs), () -> finish(task));
      }
      case AckFailed failed -> {
        List<Slot> log = leaders.logs.get(failed.partition());
        failed.offsets().forEach(offset -> toldAsNotAcknowledged.add(log.get(offset.intValue())));
      }
      case QueueEffect.HandlerFailed _ -> {}
    }
  }

  private void answer(ShareRequest request) {
    boolean isRequestLost = fails(40);
    ShareAnswer answer = isRequestLost ? null : leaders.answer(request, nowMs);
    mostLocked = Math.max(mostLocked, leaders.numLocked());
    if (isRequestLost || fails(40)) {
      leaders.endSession(request.nodeId());
      after(
          random.nextInt(20),
          () -> core.onFailure(request, new IllegalStateException("no answer"), nowMs));
    } else {
      boolean waits =
          request.fetches() && answer.acquired().isEmpty() && answer.fetchErrors().isEmpty();
      after(waits ? 500 : random.nextInt(20), () -> core.onAnswer(request, answer, nowMs));
    }
  }

  private void store(QueueTask letter) {
    if (fails(3)) {
      core.onFailed(letter, new IllegalStateException("not stored"), nowMs);
    } else if (letter.tooLargeLetters() < letter.stored(0).offset() % 3) {
      Throwable refused = new GofkaException.Refused("too large", "MESSAGE_TOO_LARGE");
      core.onFailed(letter, new IllegalStateException(refused), nowMs);
    } else {
      deadLetters.add(leaders.slot(letter.stored(0)));
      core.onDone(letter, AckType.ACCEPT, nowMs);
    }
  }

  private void finish(QueueTask task) {
    running--;
    List<Slot> slots = task.stored().stream().map(leaders::slot).toList();
    if (hasFaults && nowMs >= OUTAGE_FROM_MS && nowMs < OUTAGE_TO_MS) {
      core.onFailed(task, GofkaException.Unavailable.inCodec("the registry is away", null), nowMs);
    } else if (slots.stream().anyMatch(poison::contains)) {
      if (slots.size() == 1) {
        failures.merge(slots.get(0), 1, Integer::sum);
      }
      core.onFailed(task, new IllegalStateException("poison"), nowMs);
    } else {
      slots.stream().filter(slot -> !handled.add(slot)).forEach(handledTwice::add);
      core.onDone(task, AckType.ACCEPT, nowMs);
    }
  }
}
