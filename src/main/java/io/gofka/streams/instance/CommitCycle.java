package io.gofka.streams.instance;

import io.gofka.common.Backoff;
import io.gofka.streams.task.SealedBatch;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides when tasks seal their batches, and which batches go into a transaction. Pure; times are
 * monotonic.
 *
 * <pre>
 * UNSETTLED -> INITIALIZING -> IDLE -> COLLECTING -> COMMITTING -> IDLE, or UNSETTLED
 *                                      COLLECTING -> IDLE, when no task could seal
 * </pre>
 */
final class CommitCycle {
  static final long TASK_BYTES = 4 << 20;
  static final long ALL_BYTES = 64 << 20;

  /** For a task whose function blocks. It goes with a later transaction. */
  static final long SEAL_WAIT_MS = 50;

  /** A transaction that fails after so long may have timed out. */
  static final long SLOW_MS = 1_000;

  static final long HALVED_FOR_MS = 300_000;
  private static final int MAX_HALVINGS = 6;

  /** The longest pause between two commits, unless the program sets an interval. */
  static final long DEFAULT_INTERVAL_MS = 100;

  /**
   * Results wait this long for each input record of the last transaction. So below 500 records per
   * second the pause shrinks, and above that rate it grows to the default interval.
   */
  static final long PAUSE_PER_RECORD_MS = 2;

  sealed interface Effect {}

  /** The task takes no more input until it has sealed its batch. */
  record Seal(TaskId task) implements Effect {}

  record Commit(List<SealedBatch> batches) implements Effect {}

  /** Initializes the producer, which ends the transaction that it has left open. */
  record Initialize() implements Effect {}

  private enum Phase {
    UNSETTLED,
    INITIALIZING,
    IDLE,
    COLLECTING,
    COMMITTING
  }

  private record Sealed(SealedBatch batch, long bytes) {}

  private final OptionalLong commitEveryMs;
  private final Backoff pauses = Backoff.withoutJitter(20, 2_000);

  /** The bytes of the open batches that have something. */
  private final Map<TaskId, Long> open = new LinkedHashMap<>();

  private final Set<TaskId> leaving = new HashSet<>();

  /** Have been asked, and haven't sealed; the awaited ones haven't had their turn yet. */
  private final Set<TaskId> asked = new HashSet<>();

  private final Set<TaskId> awaited = new HashSet<>();
  private final Map<TaskId, Sealed> sealed = new LinkedHashMap<>();
  private final Map<TaskId, Sealed> committing = new LinkedHashMap<>();
  private Phase phase = Phase.UNSETTLED;
  private long bytes;
  private long beganAtMs;
  private long nextAtMs = Long.MIN_VALUE;
  private long nextResultsAtMs = Long.MIN_VALUE;
  private long inputRecords;
  private int halvings;
  private long halvedAtMs;

  /**
   * @param commitEveryMs empty when the pause between commits follows the load
   */
  CommitCycle(OptionalLong commitEveryMs) {
    this.commitEveryMs = commitEveryMs;
  }

  /** A task has taken so many input records since its last turn. */
  void onProcessed(long records) {
    inputRecords += records;
  }

  /** Tells what the open batch of a task has. */
  void onTurn(TaskId task, boolean hasSomething, long batchBytes) {
    Long before = hasSomething ? open.put(task, batchBytes) : open.remove(task);
    bytes += (hasSomething ? batchBytes : 0) - (before == null ? 0 : before);
  }

  /** The task is to be given away, so its batches don't wait. */
  void onLeaving(TaskId task) {
    leaving.add(task);
  }

  void onSealed(SealedBatch batch, long batchBytes) {
    sealed.put(batch.task(), new Sealed(batch, batchBytes));
    bytes += batchBytes;
    asked.remove(batch.task());
    awaited.remove(batch.task());
  }

  /** It was asked to seal, and waits for calls. */
  void onDraining(TaskId task) {
    awaited.remove(task);
  }

  /** What it has in the transaction that is under way stays there. */
  void onDropped(TaskId task) {
    onTurn(task, false, 0);
    leaving.remove(task);
    asked.remove(task);
    awaited.remove(task);
    Sealed dropped = sealed.remove(task);
    bytes -= dropped == null ? 0 : dropped.bytes();
  }

  void onInitialized() {
    phase = Phase.IDLE;
  }

  void onCommitted(long nowMs) {
    endTransaction(Phase.IDLE);
    pauses.reset();
    if (nowMs - halvedAtMs >= HALVED_FOR_MS) {
      halvings = 0;
    }
  }

  /** The tasks of the transaction must be dropped. */
  void onFailed(long nowMs) {
    endTransaction(Phase.UNSETTLED);
    nextAtMs = nowMs + pauses.nextMs();
    nextResultsAtMs = nextAtMs;
    if (nowMs - beganAtMs >= SLOW_MS) {
      halvings = Math.min(halvings + 1, MAX_HALVINGS);
      halvedAtMs = nowMs;
    }
  }

  private void endTransaction(Phase next) {
    committing.values().forEach(each -> bytes -= each.bytes());
    committing.clear();
    phase = next;
  }

  /** Whether no transaction of this instance can still change what is committed of a task. */
  boolean isSettled(TaskId task) {
    return phase != Phase.UNSETTLED && phase != Phase.INITIALIZING && !committing.containsKey(task);
  }

  /** By how much the batches may grow. Without room, tasks take no input. */
  long roomBytes() {
    return (ALL_BYTES >> halvings) - bytes;
  }

  /** Call it after each event, and at {@link #wakeAtMs}. */
  List<Effect> decide(long nowMs) {
    List<Effect> effects = new ArrayList<>();
    if (phase == Phase.UNSETTLED && nowMs >= nextAtMs) {
      phase = Phase.INITIALIZING;
      effects.add(new Initialize());
    }
    if (phase == Phase.IDLE && nowMs >= wakeAtMs()) {
      phase = Phase.COLLECTING;
      beganAtMs = nowMs;
      for (TaskId task : open.keySet()) {
        if (!sealed.containsKey(task) && asked.add(task)) {
          awaited.add(task);
          effects.add(new Seal(task));
        }
      }
    }
    if (phase == Phase.COLLECTING && (awaited.isEmpty() || nowMs >= wakeAtMs())) {
      awaited.clear();
      phase = sealed.isEmpty() ? Phase.IDLE : Phase.COMMITTING;
      if (phase == Phase.COMMITTING) {
        planNextCommit();
        committing.putAll(sealed);
        sealed.clear();
        effects.add(new Commit(committing.values().stream().map(Sealed::batch).toList()));
      }
    }
    return effects;
  }

  private void planNextCommit() {
    long byLoadMs = Math.min(Math.max(inputRecords, 1) * PAUSE_PER_RECORD_MS, DEFAULT_INTERVAL_MS);
    nextAtMs = beganAtMs + commitEveryMs.orElse(DEFAULT_INTERVAL_MS);
    nextResultsAtMs = beganAtMs + commitEveryMs.orElse(byLoadMs);
    inputRecords = 0;
  }

  /** {@link Long#MAX_VALUE} when only an event can bring something to do. */
  long wakeAtMs() {
    return switch (phase) {
      case UNSETTLED -> nextAtMs;
      case IDLE -> nextRoundAtMs();
      case COLLECTING -> beganAtMs + SEAL_WAIT_MS;
      case INITIALIZING, COMMITTING -> Long.MAX_VALUE;
    };
  }

  private long nextRoundAtMs() {
    long atMs = Long.MAX_VALUE;
    for (Sealed each : sealed.values()) {
      atMs = Math.min(atMs, dueAtMs(each.batch().task(), each.bytes()));
    }
    for (Map.Entry<TaskId, Long> each : open.entrySet()) {
      if (!asked.contains(each.getKey())) {
        atMs = Math.min(atMs, dueAtMs(each.getKey(), each.getValue()));
      }
    }
    return atMs;
  }

  private long dueAtMs(TaskId task, long batchBytes) {
    if (roomBytes() <= 0 || batchBytes >= TASK_BYTES >> halvings || leaving.contains(task)) {
      return Long.MIN_VALUE;
    }
    // A batch of only offsets and marks is in no hurry.
    return batchBytes > 0 ? nextResultsAtMs : nextAtMs;
  }
}
