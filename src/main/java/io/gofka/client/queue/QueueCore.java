package io.gofka.client.queue;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.consume.order.FailureRule;
import io.gofka.client.consume.order.HandlerFailure;
import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.queue.QueueEffect.HandlerFailed;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Decides what a member of a share group fetches, hands to its handlers and acknowledges. Events go
 * in with the time; after them, {@link #next} returns what has to be done.
 *
 * <p>A record is accepted only after its handler has succeeded. After its first failure it stays
 * locked for a pause and is then released, so that another member may try it. The policy counts the
 * broker's deliveries, so attempts at other members count, too.
 *
 * <p>The broker gives up a record that is released at its delivery limit, and tells members neither
 * that nor the limit. So a delivery that may be the last is not released after a failure: it stays
 * locked, and is tried again here until it succeeds or the policy ends. So does a record whose
 * codec can't work now, until that is over.
 */
public final class QueueCore {
  /** Records in one answer of a broker. */
  private static final int MAX_FETCH = 500;

  /** Records that are locked for this member, unless one list is longer. */
  private static final int MAX_HELD = 10_000;

  /** The same after {@link #keepLocks}: a tenth of a partition's locks, by default. */
  private static final int MAX_KEPT = 200;

  private static final long STUCK_MS = 60_000;

  /** No broker allows a lower {@code share.delivery.count.limit}. */
  private static final int LOWEST_DELIVERY_LIMIT = 2;

  /**
   * What happens after the pause that follows a failure.
   *
   * @param isOutage whether a codec could not work, which must not use up a delivery
   */
  private record Rest(long untilMs, QueueTask failed, boolean isOutage) {}

  private final FailureRule rule;
  private final HandlerPolicy.End end;
  private final RetryBackoff backoff;
  private final RandomGenerator random;
  private final boolean isStream;
  private final Backlog backlog;
  private final Map<Integer, ShareSession> sessions = new TreeMap<>();
  private final Set<QueueTask> running = new LinkedHashSet<>();
  private final PriorityQueue<Rest> resting =
      new PriorityQueue<>(Comparator.comparingLong(Rest::untilMs));
  private final List<QueueEffect> effects = new ArrayList<>();

  /** Handlers without a task, or the demand of a subscriber. */
  private long free;

  private int maxHeld;
  private boolean keepsLocks;

  /** How many more records the subscriber takes in all; only after {@link #keepLocks}. */
  private long recordsLeft;

  private boolean isPaused;
  private boolean isDraining;

  public QueueCore(
      HandlingRules rules, HandlerPolicy policy, RetryBackoff backoff, RandomGenerator random) {
    this.rule = new FailureRule(policy);
    this.end = policy.end();
    this.backoff = backoff;
    this.random = random;
    this.isStream = rules.order() == HandlingRules.Order.NONE;
    this.maxHeld = Math.max(MAX_HELD, rules.maxAhead());
    this.backlog = new Backlog(rules.lists(), rules.handlers());
    this.free = rules.handlers();
  }

  /**
   * For a subscriber that may block, and ends after a number of records. Its locks are renewed. No
   * record beyond that number is acquired, because each release uses up one of its deliveries.
   */
  public void keepLocks(long maxRecords) {
    keepsLocks = true;
    maxHeld = MAX_KEPT;
    recordsLeft = maxRecords;
  }

  // ---- the cluster

  /** The assigned partitions that have a leader, by its id. */
  public void onLeaders(Map<Integer, Set<TopicIdPartition>> partitions) {
    if (!isDraining) {
      partitions
          .keySet()
          .forEach(
              id ->
                  sessions.computeIfAbsent(
                      id, first -> new ShareSession(id, effects::add, backoff, random)));
      sessions.forEach((id, session) -> session.want(partitions.getOrDefault(id, Set.of())));
    }
  }

  public void onAnswer(ShareRequest request, ShareAnswer answer, long nowMs) {
    ShareSession session = sessions.get(request.nodeId());
    List<HeldRecord> acquired = session.onAnswer(request, answer, nowMs);
    acquired.forEach(backlog::add);
    if (!acquired.isEmpty()) {
      backlog.onRoundTrip(session.roundTripMs());
    }
  }

  /** The request has no answer, or the broker has refused all of it. */
  public void onFailure(ShareRequest request, Throwable cause, long nowMs) {
    sessions.get(request.nodeId()).onFailure(cause, nowMs);
  }

  // ---- handlers

  /** A subscriber asks for more. */
  public void addDemand(long more) {
    free = free + more < 0 ? Long.MAX_VALUE : free + more;
  }

  /** The handler has succeeded, the dead letter is stored, or a subscriber has decided. */
  public void onDone(QueueTask task, AckType type, long nowMs) {
    if (type == AckType.RENEW ? running.contains(task) : end(task, nowMs)) {
      acknowledge(task.records, task.kind() == Kind.DEAD_LETTER ? AckType.REJECT : type);
    }
  }

  public void onFailed(QueueTask task, Throwable cause, long nowMs) {
    if (!end(task, nowMs)) {
      return;
    }
    HeldRecord first = task.records.get(0);
    boolean isOutage = CodecFailures.isOutage(cause);
    NextStep step;
    int attempt = first.deliveryCount + first.retries;
    if (task.kind() == Kind.DEAD_LETTER) {
      step = NextStep.TRY_AGAIN;
      attempt = ++task.failures;
      task.tooLargeLetters += FailureRule.isTooLarge(cause) ? 1 : 0;
    } else if (task.size() > 1) {
      step = NextStep.ONE_BY_ONE;
    } else if (isOutage) {
      step = NextStep.TRY_AGAIN;
      first.outages++;
    } else {
      step = rule.decide(attempt - first.outages, cause);
    }
    switch (step) {
      case ONE_BY_ONE -> backlog.addSingles(task.records);
      case TRY_AGAIN -> {
        long pauseMs =
            task.kind() == Kind.DEAD_LETTER
                ? FailureRule.pauseMs(attempt)
                : rule.pauseMs(attempt, attempt - first.outages, cause);
        resting.add(new Rest(nowMs + pauseMs, task, isOutage));
      }
      case DEAD_LETTER -> begin(QueueTask.deadLetter(first, cause), nowMs);
      case SKIP -> acknowledge(task.records, AckType.REJECT);
      case STOP, MOVES -> {
        drain(); // Or the record would be fetched again at once.
        acknowledge(task.records, AckType.RELEASE);
      }
    }
    var partition = new TopicPartition(first.stored.topic(), first.stored.partition());
    effects.add(
        new HandlerFailed(
            new HandlerFailure(partition, first.stored.offset(), attempt, cause, step)));
  }

  private void begin(QueueTask task, long nowMs) {
    task.begunAtMs = nowMs;
    task.reportedAtMs = nowMs;
    running.add(task);
    effects.add(task);
  }

  private boolean end(QueueTask task, long nowMs) {
    // A subscriber's task is forgotten when its lock ends, but a late acknowledgement is reported.
    boolean wasRunning = running.remove(task);
    if (wasRunning && task.kind() != Kind.DEAD_LETTER) {
      backlog.onDone(task.size(), nowMs - task.begunAtMs, nowMs);
      free += isStream ? 0 : 1;
    }
    return wasRunning || isStream;
  }

  private static void acknowledge(List<HeldRecord> records, AckType type) {
    records.forEach(record -> record.session.acknowledge(record, type));
  }

  // ---- the user

  /** Records that wait are released, so that other members get them, except for retries. */
  public void pause() {
    isPaused = true;
  }

  public void resume() {
    isPaused = false;
  }

  /** Fetches and begins nothing any more, and releases what no handler has. */
  public void drain() {
    isDraining = true;
    sessions.values().forEach(session -> session.want(Set.of()));
  }

  public boolean isRunningTasks() {
    return !running.isEmpty();
  }

  /** After {@link #drain}: closes the sessions without waiting for handlers any longer. */
  public void abandon() {
    sessions.values().forEach(ShareSession::abandon);
  }

  public boolean isClosed() {
    return sessions.values().stream().allMatch(ShareSession::isClosed);
  }

  /**
   * The oldest task, if it has run for another minute. Has to be called every second or so, since
   * it also forgets the deliveries that a subscriber has let expire.
   */
  public Optional<QueueTask> findStuck(long nowMs) {
    if (isStream) {
      running.removeIf(task -> task.records.stream().allMatch(HeldRecord::isLost));
    }
    Optional<QueueTask> stuck =
        running.stream().findFirst().filter(task -> nowMs - task.reportedAtMs >= STUCK_MS);
    stuck.ifPresent(task -> task.reportedAtMs = nowMs);
    return stuck;
  }

  /** The oldest task that runs or waits for its next try, if it began a minute ago or more. */
  public Optional<QueueTask> oldestStuck(long nowMs) {
    return Stream.concat(running.stream().limit(1), resting.stream().map(Rest::failed))
        .min(Comparator.comparingLong(task -> task.begunAtMs))
        .filter(task -> nowMs - task.begunAtMs >= STUCK_MS);
  }

  // ---- decisions

  public List<QueueEffect> next(long nowMs) {
    sessions.values().forEach(session -> session.checkLocks(nowMs));
    endRests(nowMs);
    if (isPaused || isDraining) {
      acknowledge(backlog.takeAll(!isDraining), AckType.RELEASE);
    }
    beginTasks(nowMs);
    int maxRecords = maxRecordsOfEachBroker(nowMs);
    if (keepsLocks) {
      askWithinLimit(maxRecords, nowMs);
    } else {
      sessions.values().forEach(session -> session.next(maxRecords, nowMs).ifPresent(effects::add));
    }
    List<QueueEffect> decided = List.copyOf(effects);
    effects.clear();
    return decided;
  }

  /** When fewer records are left than there are brokers, the brokers take turns. */
  private void askWithinLimit(int maxRecords, long nowMs) {
    List<ShareSession> inTurn = new ArrayList<>(sessions.values());
    inTurn.sort(Comparator.comparingLong(ShareSession::fetchedAtMs));
    long unasked =
        recordsLeft - backlog.size() - inTurn.stream().mapToLong(ShareSession::numAsked).sum();
    for (ShareSession session : inTurn) {
      long share = unasked <= 0 ? 0 : 1 + (unasked - 1) / inTurn.size();
      Optional<ShareRequest> request = session.next((int) Math.min(maxRecords, share), nowMs);
      request.ifPresent(effects::add);
      unasked -= request.map(ShareRequest::maxRecords).orElse(0);
    }
  }

  private void endRests(long nowMs) {
    while (!resting.isEmpty() && (isDraining || resting.element().untilMs <= nowMs)) {
      Rest rest = resting.remove();
      QueueTask task = rest.failed;
      // A released record might reach the delivery limit before its dead letter is stored.
      if (task.kind() == Kind.DEAD_LETTER && !isDraining) {
        begin(task, nowMs);
      } else if (isDraining || (!rest.isOutage && mayRelease(task.records.get(0)))) {
        acknowledge(task.records, AckType.RELEASE);
      } else {
        task.records.get(0).retries++;
        backlog.addSingles(task.records);
      }
    }
  }

  private boolean mayRelease(HeldRecord failed) {
    return switch (end) {
      case NONE, DEAD_LETTER, SKIP -> failed.deliveryCount < LOWEST_DELIVERY_LIMIT;
      case STOP -> false; // Stopping releases it, and it needs a delivery after that.
    };
  }

  private void beginTasks(long nowMs) {
    while (free > 0 && !isPaused) {
      Optional<QueueTask> task = backlog.take(nowMs);
      if (task.isEmpty()) {
        return;
      }
      free--;
      recordsLeft -= task.get().size();
      task.get().records.forEach(record -> record.isRenewedAutomatically = !isStream || keepsLocks);
      begin(task.get(), nowMs);
    }
  }

  /**
   * Nobody knows which broker has records, so each is asked for its share, at least for one. The
   * member may get that many more than it wants.
   */
  private int maxRecordsOfEachBroker(long nowMs) {
    long brokers = sessions.values().stream().filter(ShareSession::hasPartitions).count();
    if (isPaused || brokers == 0) {
      return 0;
    }
    long room = maxHeld - sessions.values().stream().mapToLong(ShareSession::numHeld).sum();
    long wanted = Math.max(0, Math.min(room, backlog.wanted(free, nowMs)));
    return (int) Math.min(MAX_FETCH, (wanted + brokers - 1) / brokers);
  }

  /** When {@link #next} has something to do although nothing has happened. */
  public long nextDeadlineMs(long nowMs) {
    long dueMs = free > 0 ? backlog.readyAtMs() : Long.MAX_VALUE;
    if (!resting.isEmpty()) {
      dueMs = Math.min(dueMs, resting.element().untilMs);
    }
    for (ShareSession session : sessions.values()) {
      dueMs = Math.min(dueMs, session.nextDeadlineMs(nowMs));
    }
    return dueMs;
  }
}
