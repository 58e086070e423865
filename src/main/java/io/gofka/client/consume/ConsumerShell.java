package io.gofka.client.consume;

import io.gofka.client.ConsumerEvent.Assigned;
import io.gofka.client.ConsumerEvent.Revoked;
import io.gofka.client.ConsumerEvent.Stuck;
import io.gofka.client.ConsumerStatus;
import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Failures;
import io.gofka.client.consume.order.Consumption;
import io.gofka.client.consume.order.HandlerFailure;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.consume.order.PartitionStay;
import io.gofka.client.consume.order.PendingRecord;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.group.MemberListener;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.client.value.Place;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * One consumer: its member of the group, its fetcher and its handlers, around the decisions of
 * {@link Consumption}. Confined to the client's event loop.
 */
final class ConsumerShell implements Shell, MemberListener, FetchListener {
  private static final Logger LOG = Loggers.of(ConsumerShell.class);

  private static final long TICK_MS = 1_000;
  private static final long NO_TIMER = -1;

  /** Of each step after the handlers: the last commit, the listener, leaving the group. */
  private static final long STEP_MS = 5_000;

  /** Whether offsets are committed in transactions. */
  enum Guarantee {
    AT_LEAST_ONCE,
    EXACTLY_ONCE
  }

  private final ClientLoop loop;
  private final ConsumerPlan plan;
  private final String group;
  private final ClusterAccess cluster;
  private final ClusterAccess.Member member;
  private final ClusterAccess.Partitions partitions;
  private final ConsumerEvents events;
  private final Consumption consumption;
  private final Waits waits;
  private final Committing commits;
  private final Positions positions;
  private final TaskStarter tasks;
  private final LagGauges lags;
  private final long handlersMs;
  private final Promise<Void> closed = Promise.promise();
  private final Health health = new Health();
  private final AtomicInteger revocations = new AtomicInteger();

  /** Partitions that wait for a commit before they begin to move. */
  private final List<Set<TopicPartition>> aboutToMove = new ArrayList<>();

  private long ticks = NO_TIMER;

  /**
   * @param handlersMs how long running handlers may take before their partition moves
   */
  ConsumerShell(
      ClientLoop loop,
      ConsumerPlan plan,
      HandlingRules rules,
      Guarantee guarantee,
      ClusterAccess cluster,
      ConsumerEvents events,
      long handlersMs) {
    this.loop = loop;
    this.plan = plan;
    this.group = plan.group().orElseThrow();
    this.cluster = cluster;
    this.events = events;
    this.handlersMs = handlersMs;
    this.member = cluster.member(this);
    this.partitions = cluster.partitions(this);
    this.consumption = new Consumption(rules, plan.policy(), partitions);
    this.waits = new Waits(loop);
    this.lags =
        new LagGauges(observer().meters(), some -> partitions.find(some, new Place.Latest()));
    this.positions =
        new Positions(
            loop,
            cluster.backoff(),
            group,
            consumption,
            member,
            partitions,
            events,
            this::onFailed);
    this.commits =
        guarantee == Guarantee.EXACTLY_ONCE
            ? new TransactionalCommits(
                loop,
                group,
                consumption,
                member.transactions(),
                positions,
                this::dispatch,
                this::onFailed)
            : new Commits(group, consumption, member);
    this.tasks =
        new TaskStarter(loop, consumption, commits, waits, this::onHandlerFailure, this::onBug);
  }

  private void dispatch() {
    tasks.schedule();
  }

  /** For the handler calls of a task that starts now, with {@link Guarantee#EXACTLY_ONCE}. */
  TransactionalCommits.Calls transactionCalls() {
    return ((TransactionalCommits) commits).calls();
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
  public Consumer<Outcome> outcomes() {
    return tasks.outcomes();
  }

  @Override
  public void begin(Handlers handlers, Handlers deadLetters) {
    if (health.isClosing) {
      return; // A subscriber may cancel before anything has begun.
    }
    tasks.begin(handlers, deadLetters);
    ticks = loop.vertx().setPeriodic(TICK_MS, id -> onTick());
    Optional<String> deadLetterTopic = plan.policy().deadLetterTopic();
    if (deadLetterTopic.isEmpty()) {
      member.join();
    } else {
      positions.keepAsking(
          () -> true, () -> cluster.topic(deadLetterTopic.get()), found -> member.join());
    }
  }

  private void onTick() {
    long nowMs = Clock.SYSTEM.nowMs();
    commits.maybeCommit(nowMs);
    if (loop.observer().hasMeters()) {
      lags.onTick(consumption.nextOffsets(), nowMs);
    }
    health.stuck = consumption.allStuck(nowMs).stream().map(each -> stuck(each, nowMs)).toList();
    if (!health.stuck.isEmpty()) {
      consumption.stuck(nowMs).forEach(each -> events.tell(stuck(each, nowMs)));
    }
  }

  private static Stuck stuck(PendingRecord record, long nowMs) {
    Duration since = Duration.ofMillis(nowMs - record.openSinceMs());
    return new Stuck(publicName(record.partition()), record.offset(), since);
  }

  @Override
  public ConsumerStatus status() {
    State inGroup = revocations.get() > 0 ? State.REBALANCING : member.state();
    return health.status(inGroup, closed.future(), cluster.isReached());
  }

  @Override
  public void onAssigned(Map<TopicPartition, StartingPoint> points) {
    if (health.isClosing || points.isEmpty()) {
      return;
    }
    points.forEach(positions::begin);
    health.partitions = publicNames(consumption.partitions());
    events.tell(new Assigned(publicNames(points.keySet())));
    commits.maybeCommit(Clock.SYSTEM.nowMs());
  }

  @Override
  public Future<Void> onRevoked(Set<TopicPartition> moving, String reason) {
    revocations.incrementAndGet();
    return prepareAndGiveAway(moving, reason, handlersMs)
        .andThen(moved -> revocations.decrementAndGet());
  }

  @SuppressWarnings("ReferenceEquality") // Another move may have an equal set.
  private Future<Void> prepareAndGiveAway(Set<TopicPartition> moving, String reason, long maxMs) {
    long endMs = Clock.SYSTEM.nowMs() + maxMs;
    Set<TopicPartition> notLost = new HashSet<>(moving);
    aboutToMove.add(notLost);
    return waits
        .within(commits.prepareMove(), maxMs)
        .compose(
            prepared -> {
              aboutToMove.removeIf(each -> each == notLost);
              return giveAway(notLost, reason, Math.max(0, endMs - Clock.SYSTEM.nowMs()));
            });
  }

  /** Handlers finish, then offsets are committed, then the listener knows; each with an end. */
  private Future<Void> giveAway(Set<TopicPartition> moving, String reason, long maxMs) {
    List<PartitionStay> stays = beginMoving(moving);
    return waits
        .until(() -> !consumption.isHandled(stays), maxMs)
        .compose(finished -> waits.within(commits.commit(), STEP_MS))
        .compose(committed -> waits.within(tellRevoked(stays, false, reason), STEP_MS));
  }

  private List<PartitionStay> beginMoving(Set<TopicPartition> moving) {
    List<PartitionStay> stays = consumption.onMoving(moving);
    moving.forEach(partitions::remove);
    tasks.schedule(); // A list with records of theirs may have to start now.
    return stays;
  }

  private Future<Void> tellRevoked(List<PartitionStay> stays, boolean lost, String reason) {
    Set<TopicPartition> moved = consumption.onMoved(stays);
    health.partitions = publicNames(consumption.partitions());
    resume(moved);
    waits.check();
    return moved.isEmpty()
        ? Future.succeededFuture()
        : events.tell(new Revoked(publicNames(moved), lost, reason));
  }

  @Override
  public void onLost(Set<TopicPartition> lost, String reason) {
    aboutToMove.forEach(moving -> moving.removeAll(lost));
    tellRevoked(beginMoving(lost), true, reason);
  }

  @Override
  public void onFailed(Throwable cause) {
    close(Optional.of(cause), handlersMs);
  }

  @Override
  public void onRecords(TopicPartition partition) {
    consumption.onRecords(partition);
    tasks.schedule();
  }

  @Override
  public void onAnswered(
      TopicPartition partition, long endOffset, long highWatermark, long askedAtMs) {
    if (loop.observer().hasMeters()) {
      lags.onEnd(partition, endOffset, askedAtMs);
    }
  }

  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    positions.onOutOfRange(partition, offset);
  }

  @Override
  public void onTruncated(TopicPartition partition, long offset, long endOffset) {
    positions.onTruncated(partition, offset, endOffset);
  }

  @Override
  public void onFailure(TopicPartition partition, Throwable cause) {
    LOG.error("group {}: {} can't be read", group, partition);
    close(Optional.of(cause), handlersMs);
  }

  private void onHandlerFailure(HandlerFailure failure) {
    events.tell(failure, plan.policy());
    if (failure.next() == NextStep.STOP) {
      close(Optional.of(failure.cause()), handlersMs);
    }
  }

  private void onBug(Throwable bug) {
    commits.stop();
    close(Optional.of(new IllegalStateException("the client can't go on: " + bug, bug)), 0);
  }

  @Override
  public void addHandlers(long more) {
    consumption.addHandlers(more);
    tasks.schedule();
  }

  @Override
  public void pause() {
    health.isPaused = true;
    consumption.pause();
  }

  @Override
  public void resume() {
    health.isPaused = false;
    consumption.resume();
    tasks.schedule();
  }

  void pause(Set<TopicPartition> named) {
    named.forEach(consumption::pause);
    onPausesChanged();
  }

  void resume(Set<TopicPartition> named) {
    named.forEach(consumption::resume);
    onPausesChanged();
  }

  private void onPausesChanged() {
    health.pausedPartitions = publicNames(consumption.paused());
    tasks.schedule();
  }

  @Override
  public void seek(Place place) {
    loop.run(() -> seek(consumption.partitions(), place));
  }

  void seek(Set<TopicPartition> named, Place place) {
    if (!health.isClosing) {
      positions.seek(named, place);
      tasks.schedule();
    }
  }

  @Override
  public Future<Void> close(Optional<Throwable> failure, long maxMs) {
    if (health.isClosing) {
      return closed.future().otherwiseEmpty();
    }
    health.isClosing = true;
    positions.close();
    failure.ifPresent(events::logStop);
    String reason = failure.isEmpty() ? "the consumer is closed" : "the consumer has failed";
    Future.succeededFuture()
        .compose(
            begun ->
                failure.isEmpty()
                    ? prepareAndGiveAway(consumption.partitions(), reason, maxMs)
                    : giveAway(consumption.partitions(), reason, maxMs))
        .eventually(() -> waits.within(commits.close(), STEP_MS))
        .eventually(() -> waits.within(member.leave(), STEP_MS))
        .eventually(() -> waits.within(partitions.close(), STEP_MS))
        .onComplete(
            done -> {
              loop.vertx().cancelTimer(ticks);
              tasks.close();
              failure.ifPresentOrElse(
                  cause -> closed.fail(Failures.toUser(cause)), () -> closed.complete());
            });
    return closed.future().otherwiseEmpty();
  }

  @Override
  public Future<Void> closed() {
    return closed.future();
  }

  static io.gofka.client.TopicPartition publicName(TopicPartition partition) {
    return new io.gofka.client.TopicPartition(partition.topic(), partition.partition());
  }

  static Set<io.gofka.client.TopicPartition> publicNames(Collection<TopicPartition> partitions) {
    return partitions.stream()
        .map(ConsumerShell::publicName)
        .collect(Collectors.toUnmodifiableSet());
  }
}
