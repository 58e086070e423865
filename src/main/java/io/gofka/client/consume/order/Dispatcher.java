package io.gofka.client.consume.order;

import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.consume.order.Lanes.Need;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Decides which records handlers get now: in order where the rules say so, the others side by side,
 * and no more than there are handlers for.
 *
 * <p>Without I/O, clock or threads. Each task that was started must come back to {@link #onOver}.
 */
final class Dispatcher {
  /** What a transaction allows to start. */
  enum Gate {
    OPEN,
    /** Only while a record waits before one that is done or running. No new records are taken. */
    GAPS_ONLY,
    CLOSED
  }

  private final HandlingRules rules;
  private final Lanes lanes = new Lanes();
  private final Intake intake;
  private final NextTask nextTask;
  private final Set<HandlerTask> running = new LinkedHashSet<>();
  private long freeHandlers;
  private boolean paused;
  private Gate gate = Gate.OPEN;

  Dispatcher(HandlingRules rules, RecordSource source) {
    this.rules = rules;
    this.intake = new Intake(rules, source, lanes);
    this.nextTask =
        rules
            .lists()
            .<NextTask>map(lists -> new NextList(lists, lanes, intake))
            .orElseGet(() -> new NextRun(rules.order(), lanes, intake));
    this.freeHandlers = rules.handlers();
  }

  void begin(PartitionStay stay) {
    intake.add(stay);
  }

  /** The fetcher has records, where it had none. */
  void onRecords(TopicPartition partition) {
    intake.onRecords(partition);
  }

  /** There is room for more at once. */
  void addHandlers(long more) {
    freeHandlers =
        freeHandlers > HandlingRules.UNLIMITED - more
            ? HandlingRules.UNLIMITED
            : freeHandlers + more;
  }

  /** What to start now, at most {@link Consumption#MAX_STARTS}. */
  List<HandlerTask> start(long nowMs) {
    lanes.wake(nowMs);
    List<HandlerTask> tasks = new ArrayList<>();
    while (!paused && mayPassGate() && tasks.size() < Consumption.MAX_STARTS) {
      HandlerTask task = next(nowMs);
      if (task == null) {
        break;
      }
      task.started = true;
      task.records.forEach(record -> record.onStarted(nowMs));
      running.add(task);
      tasks.add(task);
    }
    return tasks;
  }

  private boolean mayPassGate() {
    if (gate == Gate.GAPS_ONLY && intake.hasGap()) {
      nextTask.hurry();
      return true;
    }
    return gate == Gate.OPEN;
  }

  /** Runs are interrupted when it closes. */
  void gate(Gate next) {
    if (next != gate && next != Gate.OPEN) {
      running.forEach(HandlerTask::interrupt);
    }
    gate = next;
    intake.open(next == Gate.OPEN);
  }

  /** Whether a handler has a record of such a stay. */
  boolean isRunning(Predicate<PartitionStay> counts) {
    return running.stream()
        .anyMatch(task -> task.records.stream().anyMatch(record -> counts.test(record.stay)));
  }

  private HandlerTask next(long nowMs) {
    HandlerTask task = single(Need.DEAD_LETTER, Kind.DEAD_LETTER);
    if (task == null && freeHandlers > 0) {
      task = single(Need.OWN_HANDLER, rules.lists().isPresent() ? Kind.LIST : Kind.EACH);
    }
    if (task == null) {
      task = nextTask.next(freeHandlers > 0, nowMs);
    }
    if (task != null && task.kind != Kind.DEAD_LETTER && freeHandlers != HandlingRules.UNLIMITED) {
      freeHandlers--;
    }
    return task;
  }

  private HandlerTask single(Need need, Kind kind) {
    if (!lanes.isReady(need)) {
      return null;
    }
    HandlerTask task = new HandlerTask(kind);
    lanes.moveFirst(lanes.hold(need, task), task);
    return task;
  }

  /**
   * A task has ended. Its first records are done; the others start again, in their order.
   *
   * @param notBeforeMs when the first of the others may start
   */
  void onOver(HandlerTask task, int done, long notBeforeMs) {
    if (!running.remove(task)) {
      throw new IllegalStateException("a task has ended twice, or was never started");
    }
    if (task.kind != Kind.DEAD_LETTER && rules.order() != Order.NONE) {
      addHandlers(1);
    }
    lanes.giveBack(task, done);
    PendingRecord next = done < task.records.size() ? task.records.get(done) : null;
    Lane failed = next == null || next.stay.isPaused ? null : next.lane;
    for (Lane lane : task.lanes()) {
      if (lane == failed && !lane.waiting.isEmpty()) {
        lanes.rest(lane, notBeforeMs);
      } else {
        lanes.release(lane);
      }
    }
    if (task.kind == Kind.EACH) {
      task.records.get(0).stay.onRun(task.records.size(), done);
    }
    task.records.forEach(record -> intake.standInLine(record.stay.partition));
  }

  /**
   * A partition is about to move: nothing of it is begun any more, except a list that it is part
   * of.
   */
  void onMoving(PartitionStay stay) {
    intake.remove(stay);
    lanes.drop(stay);
    if (paused || (freeHandlers == 0 && rules.order() == Order.NONE)) {
      onMoved(stay); // Nobody would take the list.
    } else {
      nextTask.onMoving(stay);
    }
  }

  /** Once for all partitions that are about to move, since there may be thousands. */
  void interruptMoving() {
    running.stream().filter(HandlerTask::isMoving).forEach(HandlerTask::interrupt);
  }

  /** It has moved: what handlers still have of it no longer counts. */
  void onMoved(PartitionStay stay) {
    intake.remove(stay);
    nextTask.onMoved(stay);
    lanes.drop(stay);
  }

  /** Starts nothing, and interrupts runs. */
  void pause() {
    paused = true;
    running.forEach(HandlerTask::interrupt);
  }

  /** The same for one partition. */
  void pause(PartitionStay stay) {
    stay.isPaused = true;
    nextTask.onMoved(stay);
    lanes.drop(stay);
    running.stream().filter(task -> task.has(stay)).forEach(HandlerTask::interrupt);
  }

  void resume() {
    paused = false;
  }

  void resume(PartitionStay stay) {
    stay.isPaused = false;
    lanes.putBack(stay);
    intake.standInLine(stay.partition);
  }

  boolean isPaused() {
    return paused;
  }

  /** When {@link #start} may have something to do that no other event tells. */
  OptionalLong nextMs() {
    if (paused || gate != Gate.OPEN) {
      return OptionalLong.empty();
    }
    // A list that waits for a handler is started when one becomes free.
    OptionalLong nextList = freeHandlers > 0 ? nextTask.nextMs() : OptionalLong.empty();
    return LongStream.concat(lanes.nextWakeMs().stream(), nextList.stream()).min();
  }

  /** The record for whose handler a partition has to wait, though nothing of it is open. */
  Optional<PendingRecord> blocking(TopicPartition partition) {
    return rules.order() == Order.PARTITION ? lanes.holding(partition) : Optional.empty();
  }
}
