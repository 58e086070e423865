package io.gofka.client.consume;

import io.gofka.client.ConsumerEvent.Assigned;
import io.gofka.client.ConsumerEvent.Failed;
import io.gofka.client.ConsumerEvent.Revoked;
import io.gofka.client.ConsumerEvent.Stuck;
import io.gofka.client.ConsumerStatus;
import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.GofkaException;
import io.gofka.client.NotAcknowledged;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Failures;
import io.gofka.client.consume.order.HandlerTask;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.consume.order.Task;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.client.queue.AckType;
import io.gofka.client.queue.QueueClient;
import io.gofka.client.queue.QueueCore;
import io.gofka.client.queue.QueueEffect;
import io.gofka.client.queue.QueueEffect.AckFailed;
import io.gofka.client.queue.QueueEffect.HandlerFailed;
import io.gofka.client.queue.QueueTask;
import io.gofka.client.queue.ShareRequest;
import io.gofka.client.value.Place;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One consumer of a queue: its connections and its handlers, around the decisions of {@link
 * QueueCore}. Confined to the client's event loop.
 */
final class QueueShell implements Shell, QueueClient.Listener {
  private static final int TICK_MS = 1_000;

  /** Of each step after the handlers: the last acknowledgements, the listener, leaving. */
  private static final long STEP_MS = 5_000;

  private final ClientLoop loop;
  private final ConsumerPlan plan;
  private final ClusterAccess cluster;
  private final ConsumerEvents events;
  private final long handlersMs;
  private final QueueCore core;
  private final QueueClient client;
  private final Waits waits;

  /** What handlers and subscribers report. Reports that come together share a request. */
  private final Relay<Runnable> reports;

  private final Promise<Void> closed = Promise.promise();
  private final Health health = new Health();
  private Handlers handlers;
  private Handlers deadLetters;
  private Set<TopicPartition> assigned = Set.of();
  private long timer = -1;
  private long timerAtMs = Long.MAX_VALUE;
  private boolean isScheduled;
  private volatile boolean hasJoined;
  private boolean hasLeft;

  /**
   * @param handlersMs how long running handlers may take when the consumer fails
   */
  QueueShell(
      ClientLoop loop,
      ConsumerPlan plan,
      HandlingRules rules,
      ClusterAccess cluster,
      ConsumerEvents events,
      long handlersMs) {
    this.loop = loop;
    this.plan = plan;
    this.cluster = cluster;
    this.events = events;
    this.handlersMs = handlersMs;
    this.core = new QueueCore(rules, plan.policy(), cluster.backoff(), new Random());
    this.client = cluster.queue(this);
    this.waits = new Waits(loop);
    this.reports = new Relay<>(loop.own(), all -> then(() -> all.forEach(Runnable::run)));
  }

  /** See {@link QueueCore#keepLocks}. Has to be called before {@link #begin}. */
  void keepLocks(long maxRecords) {
    core.keepLocks(maxRecords);
  }

  @Override
  public ConsumerObserver observer() {
    return events.observer();
  }

  @Override
  public ClusterAccess cluster() {
    return cluster;
  }

  @Override
  public void begin(Handlers forRecords, Handlers forDeadLetters) {
    handlers = forRecords;
    deadLetters = forDeadLetters;
    join();
  }

  private void join() {
    if (health.isClosing) {
      return; // A subscriber may cancel before anything has begun.
    }
    Optional<String> topic = plan.policy().deadLetterTopic();
    (topic.isPresent() ? cluster.topic(topic.get()) : Future.succeededFuture())
        .onSuccess(found -> client.join())
        .onFailure(
            cause -> {
              if (Failures.toUser(cause) instanceof GofkaException.Unavailable) {
                loop.pause(cluster.backoff().constantMs(TICK_MS)).onSuccess(over -> join());
              } else {
                onFailed(cause);
              }
            });
  }

  // ---- events

  @Override
  public Consumer<Outcome> outcomes() {
    return outcome -> {
      if (outcome.failure().isEmpty()) {
        acknowledge(outcome.task(), AckType.ACCEPT);
      } else {
        reports.pass(
            () -> core.onFailed((QueueTask) outcome.task(), outcome.failure().get(), nowMs()));
      }
    };
  }

  /** May be called from any thread. */
  void acknowledge(Task task, AckType type) {
    if (!closed.future().isComplete()) { // Afterwards, the event loop may be gone.
      reports.pass(() -> core.onDone((QueueTask) task, type, nowMs()));
    }
  }

  @Override
  public void onPartitions(Set<TopicPartition> now, Map<Integer, Set<TopicIdPartition>> byLeader) {
    if (!health.isClosing) {
      tellAssignment(now, "the queue no longer assigns them to this member");
      then(() -> core.onLeaders(byLeader));
    }
  }

  private Future<Void> tellAssignment(Set<TopicPartition> now, String reason) {
    Set<TopicPartition> added = new HashSet<>(now);
    added.removeAll(assigned);
    Set<TopicPartition> gone = new HashSet<>(assigned);
    gone.removeAll(now);
    assigned = now;
    health.partitions = ConsumerShell.publicNames(now);
    hasJoined = true;
    if (!added.isEmpty()) {
      events.tell(new Assigned(ConsumerShell.publicNames(added)));
    }
    return gone.isEmpty()
        ? Future.succeededFuture()
        : events.tell(new Revoked(ConsumerShell.publicNames(gone), false, reason));
  }

  @Override
  public void onFailed(Throwable cause) {
    close(Optional.of(cause), handlersMs);
  }

  @Override
  public void addHandlers(long more) {
    then(() -> core.addDemand(more));
  }

  @Override
  public ConsumerStatus status() {
    State inGroup = hasJoined ? State.RUNNING : State.STARTING;
    return health.status(inGroup, closed.future(), cluster.isReached());
  }

  @Override
  public void pause() {
    health.isPaused = true;
    then(core::pause);
  }

  @Override
  public void resume() {
    health.isPaused = false;
    then(core::resume);
  }

  @Override
  public void seek(Place place) {
    throw new IllegalStateException(
        "a member of a queue has no position of its own; to move the queue, close its consumers"
            + " and use Admin.planReset");
  }

  // ---- what the core decides

  /** Tells the core, and asks it what to do once the whole turn of the event loop is known. */
  private void then(Runnable event) {
    guard(event);
    if (!isScheduled && !hasLeft) {
      isScheduled = true;
      loop.context().runOnContext(v -> guard(this::work));
    }
  }

  @SuppressWarnings("CatchingThrowable")
  private void guard(Runnable task) {
    try {
      task.run();
    } catch (Throwable bug) { // Otherwise, the consumer would just stand still.
      close(Optional.of(new IllegalStateException("the client can't go on: " + bug, bug)), 0);
    }
  }

  private void work() {
    isScheduled = false;
    if (hasLeft) {
      return;
    }
    long nowMs = nowMs();
    core.next(nowMs).forEach(this::perform);
    waits.check();
    long dueMs = Math.min(core.nextDeadlineMs(nowMs), nowMs + TICK_MS);
    if (dueMs < timerAtMs && !hasLeft) {
      loop.vertx().cancelTimer(timer);
      timerAtMs = dueMs;
      timer = loop.vertx().setTimer(Math.max(1, dueMs - nowMs), due -> then(this::onTimer));
    }
  }

  private void onTimer() {
    timerAtMs = Long.MAX_VALUE;
    long nowMs = nowMs();
    core.findStuck(nowMs).ifPresent(task -> events.tell(stuck(task, nowMs)));
    health.stuck = core.oldestStuck(nowMs).stream().map(task -> stuck(task, nowMs)).toList();
  }

  private static Stuck stuck(QueueTask task, long nowMs) {
    StoredRecord first = task.stored(0);
    return new Stuck(
        new io.gofka.client.TopicPartition(first.topic(), first.partition()),
        first.offset(),
        Duration.ofMillis(nowMs - task.begunAtMs()));
  }

  private void perform(QueueEffect effect) {
    switch (effect) {
      case ShareRequest request ->
          client
              .send(request)
              .onSuccess(answer -> then(() -> core.onAnswer(request, answer, nowMs())))
              .onFailure(cause -> then(() -> core.onFailure(request, cause, nowMs())));
      case QueueTask task ->
          (task.kind() == HandlerTask.Kind.DEAD_LETTER ? deadLetters : handlers).begin(task);
      case HandlerFailed failed -> {
        events.tell(failed.failure(), plan.policy());
        if (failed.failure().next() == NextStep.STOP) {
          onFailed(failed.failure().cause());
        }
      }
      case AckFailed failed ->
          events.tell(
              new Failed(
                  ConsumerShell.publicName(failed.partition().topicPartition()),
                  failed.offsets().get(0),
                  failed.deliveryCount(),
                  new NotAcknowledged(failed.offsets(), failed.cause().getMessage())));
    }
  }

  // ---- the end

  @Override
  public Future<Void> close(Optional<Throwable> failure, long maxMs) {
    if (!health.isClosing) {
      health.isClosing = true;
      failure.ifPresent(events::logStop);
      String reason = failure.isEmpty() ? "the consumer is closed" : "the consumer has failed";
      then(core::drain);
      waits
          .until(() -> !core.isRunningTasks(), maxMs)
          .onComplete(finished -> then(core::abandon))
          .eventually(() -> waits.until(core::isClosed, STEP_MS))
          .eventually(() -> waits.within(tellAssignment(Set.of(), reason), STEP_MS))
          .eventually(this::leave)
          .onComplete(
              done ->
                  failure.ifPresentOrElse(
                      cause -> closed.fail(Failures.toUser(cause)), () -> closed.complete()));
    }
    return closed.future().otherwiseEmpty();
  }

  private Future<Void> leave() {
    hasLeft = true;
    loop.vertx().cancelTimer(timer);
    return waits.within(client.close(), STEP_MS);
  }

  @Override
  public Future<Void> closed() {
    return closed.future();
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
