package io.gofka.client.consume.order;

import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.value.CodecFailures;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * What one member of a group does with its partitions: which records handlers get, what follows a
 * failure, and how far offsets may be committed.
 *
 * <p>Without I/O, clock or threads: times are parameters, in monotonic milliseconds. A partition is
 * assigned, begins once its offset is known, is moving while its handlers finish, and has moved.
 */
public final class Consumption {
  /**
   * The most tasks that {@link #start} begins at once, so that a turn of the event loop stays
   * short.
   */
  public static final int MAX_STARTS = 256;

  static final long STUCK_AFTER_MS = 60_000;

  private final RecordSource source;
  private final FailureRule failureRule;
  private final Dispatcher dispatcher;
  private final Map<TopicPartition, PartitionStay> stays = new LinkedHashMap<>();

  /** By name, since a pause outlasts the stays that a seek or an abort replaces. */
  private final Set<TopicPartition> paused = new TreeSet<>();

  public Consumption(HandlingRules rules, HandlerPolicy policy, RecordSource source) {
    this.source = source;
    this.failureRule = new FailureRule(policy);
    this.dispatcher = new Dispatcher(rules, source);
  }

  /** The member has got a partition. */
  public PartitionStay onAssigned(TopicPartition partition) {
    PartitionStay stay = new PartitionStay(partition);
    stay.isPaused = paused.contains(partition);
    stays.put(partition, stay);
    return stay;
  }

  /** The source has the partition's position now, and its records may be handled. */
  public void begin(PartitionStay stay) {
    stay.begin();
    dispatcher.begin(stay);
  }

  /** Whether it still is the one that counts for its partition. */
  public boolean isCurrent(PartitionStay stay) {
    return isKnown(stay) && !stay.ending;
  }

  public Optional<PartitionStay> stay(TopicPartition partition) {
    return Optional.ofNullable(stays.get(partition)).filter(stay -> !stay.ending);
  }

  /** All partitions. */
  public Set<TopicPartition> partitions() {
    return new TreeSet<>(stays.keySet());
  }

  /** All partitions, except those that are about to move. */
  public Set<TopicPartition> staying() {
    Set<TopicPartition> staying = partitions();
    staying.removeIf(partition -> stays.get(partition).ending);
    return staying;
  }

  /** The source has records of the partition, where it had none. */
  public void onRecords(TopicPartition partition) {
    dispatcher.onRecords(partition);
  }

  /** What handlers begin now. Each task must come back to {@link #onOver}. */
  public List<HandlerTask> start(long nowMs) {
    return dispatcher.start(nowMs);
  }

  /** When {@link #start} has something to do that no other event tells. */
  public OptionalLong nextMs() {
    return dispatcher.nextMs();
  }

  /** A task has ended without a failure, maybe before its last record. */
  public void onOver(HandlerTask task, int done, long nowMs) {
    dispatcher.onOver(task, done, nowMs);
  }

  /**
   * A task has failed.
   *
   * @param done so many of its records were handled before
   */
  public HandlerFailure onFailed(HandlerTask task, int done, Throwable cause, long nowMs) {
    PendingRecord failed = task.records.get(done);
    NextStep next = next(task, failed, cause);
    int attempt = failed.failures;
    switch (next) {
      case SKIP -> dispatcher.onOver(task, done + 1, nowMs);
      case TRY_AGAIN -> {
        failed.replayAtMs = nowMs + failed.pauseMs;
        dispatcher.onOver(task, done, failed.replayAtMs);
      }
      default -> dispatcher.onOver(task, done, nowMs);
    }
    return new HandlerFailure(
        failed.stay.partition, failed.offset, Math.max(1, attempt), cause, next);
  }

  private NextStep next(HandlerTask task, PendingRecord failed, Throwable cause) {
    if (task.kind == Kind.LIST && task.records.size() > 1) {
      task.records.forEach(record -> record.alone = true);
      return NextStep.ONE_BY_ONE;
    }
    failed.failures++;
    failed.pauseMs = FailureRule.pauseMs(failed.failures);
    if (failed.stay.ending) {
      return NextStep.MOVES;
    }
    if (failed.givenUpFor != null) {
      if (FailureRule.isTooLarge(cause)) {
        failed.pauseMs = FailureRule.pauseMs(++failed.tooLargeLetters);
      }
      return NextStep.TRY_AGAIN; // The dead letter isn't stored: only then is the record done.
    }
    if (CodecFailures.isOutage(cause)) {
      failed.outages++;
      return NextStep.TRY_AGAIN;
    }
    NextStep next = failureRule.decide(failed.failures - failed.outages, cause);
    if (next == NextStep.DEAD_LETTER) {
      failed.givenUpFor = cause;
    } else if (next == NextStep.TRY_AGAIN) {
      failed.pauseMs =
          failureRule.pauseMs(failed.failures, failed.failures - failed.outages, cause);
    }
    return next;
  }

  /** Partitions are about to move: nothing more of them is begun. Answers with their stays. */
  public List<PartitionStay> onMoving(Collection<TopicPartition> partitions) {
    List<PartitionStay> moving = new ArrayList<>();
    boolean isNews = false;
    for (TopicPartition partition : partitions) {
      PartitionStay stay = stays.get(partition);
      if (stay != null) {
        moving.add(stay);
        if (!stay.ending) {
          stay.end(stay.hasBegun() ? source.position(partition) : 0);
          dispatcher.onMoving(stay);
          isNews = true;
        }
      }
    }
    if (isNews) {
      dispatcher.interruptMoving();
    }
    return moving;
  }

  /** Whether handlers still have records that count. */
  public boolean isHandled(Collection<PartitionStay> moving) {
    return moving.stream().anyMatch(stay -> stay.handled > 0 && isKnown(stay));
  }

  /**
   * Partitions have moved: nothing of these stays counts any more.
   *
   * @return those of which that is news
   */
  public Set<TopicPartition> onMoved(Collection<PartitionStay> moving) {
    Set<TopicPartition> moved = new TreeSet<>();
    for (PartitionStay stay : moving) {
      if (stays.remove(stay.partition, stay)) {
        dispatcher.onMoved(stay);
        moved.add(stay.partition);
      }
    }
    return moved;
  }

  boolean isKnown(PartitionStay stay) {
    return stays.get(stay.partition) == stay;
  }

  void gate(Dispatcher.Gate gate) {
    dispatcher.gate(gate);
  }

  /** Whether a handler has a record that still counts. */
  boolean isRunning() {
    return dispatcher.isRunning(stay -> isKnown(stay) && !stay.isAborted);
  }

  /** Whether a record is done that an offset can't cover, because one before it is not. */
  boolean hasGap() {
    return stays.values().stream().anyMatch(stay -> !stay.isAborted && stay.hasGap());
  }

  /**
   * What was handled of this stay is aborted.
   *
   * @return the stay that replaces it, not yet begun; empty when the partition moves or has moved
   */
  Optional<PartitionStay> restart(PartitionStay aborted, long nowMs) {
    if (!isCurrent(aborted)) {
      aborted.isAborted = true;
      dispatcher.onMoved(aborted);
      return Optional.empty();
    }
    onMoved(onMoving(Set.of(aborted.partition)));
    PartitionStay next = onAssigned(aborted.partition);
    next.continueFrom(aborted, nowMs);
    return Optional.of(next);
  }

  public void addHandlers(long more) {
    dispatcher.addHandlers(more);
  }

  public void pause() {
    dispatcher.pause();
  }

  /** Nothing more of it starts; its open records stay open. Does nothing once it is moving. */
  public void pause(TopicPartition partition) {
    stay(partition).filter(stay -> paused.add(partition)).ifPresent(dispatcher::pause);
  }

  public void resume() {
    dispatcher.resume();
  }

  /** Also after the partition has moved, so that it doesn't come back paused. */
  public void resume(TopicPartition partition) {
    if (paused.remove(partition)) {
      stay(partition).ifPresent(dispatcher::resume);
    }
  }

  /** The partitions that are paused by their names. */
  public Set<TopicPartition> paused() {
    return Set.copyOf(paused);
  }

  /** The offset of the first record that isn't done, in each partition that is read. */
  public Map<TopicPartition, Long> nextOffsets() {
    Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
    for (PartitionStay stay : stays.values()) {
      if (stay.hasBegun() && !stay.isAborted) {
        offsets.put(stay.partition, stay.committable(() -> source.position(stay.partition)));
      }
    }
    return offsets;
  }

  /** How far each partition is done, where the group doesn't have that offset yet. */
  public Map<PartitionStay, Long> uncommitted() {
    Map<PartitionStay, Long> offsets = new LinkedHashMap<>();
    for (PartitionStay stay : stays.values()) {
      if (stay.hasBegun() && !stay.isAborted) {
        long offset = stay.committable(() -> source.position(stay.partition));
        if (offset != stay.committedOffset()) {
          offsets.put(stay, offset);
        }
      }
    }
    return offsets;
  }

  /** Those of {@link #allStuck} that somebody should be told of, each minute. */
  public List<PendingRecord> stuck(long nowMs) {
    List<PendingRecord> stuck = allStuck(nowMs);
    stuck.removeIf(first -> !stays.get(first.partition()).mayTell(first, nowMs));
    return stuck;
  }

  /** Records that have held their partition back for a minute or more. */
  public List<PendingRecord> allStuck(long nowMs) {
    List<PendingRecord> stuck = new ArrayList<>();
    for (PartitionStay stay : stays.values()) {
      stay.first()
          // A handler that never ends may have got the record before the partition moved and came
          // back.
          .or(() -> dispatcher.blocking(stay.partition))
          .filter(
              first ->
                  first.isStarted()
                      || !(dispatcher.isPaused() || stay.isPaused || first.isGathered()))
          .filter(first -> nowMs - first.openSinceMs() >= STUCK_AFTER_MS)
          .ifPresent(stuck::add);
    }
    return stuck;
  }
}
