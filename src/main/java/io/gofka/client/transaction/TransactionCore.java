package io.gofka.client.transaction;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.send.ProducerIdentity;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.client.transaction.Request.AddOffsets;
import io.gofka.client.transaction.Request.AddPartitions;
import io.gofka.client.transaction.Request.CommitOffsets;
import io.gofka.client.transaction.Request.End;
import io.gofka.client.transaction.Request.Init;
import io.gofka.client.transaction.TransactionEffect.Added;
import io.gofka.client.transaction.TransactionEffect.Ask;
import io.gofka.client.transaction.TransactionEffect.Begun;
import io.gofka.client.transaction.TransactionEffect.Discard;
import io.gofka.client.transaction.TransactionEffect.Ended;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Decides what the producer of one transactional id asks its coordinator, and how each transaction
 * ends. Takes events with the monotonic time (ms); {@link #next} says what to do. One request is in
 * flight at a time. Confined to one thread, without I/O or clock.
 *
 * <ul>
 *   <li>NEEDS_EPOCH → READY by InitProducerId
 *   <li>READY → OPEN when a caller waits
 *   <li>OPEN → ADDING_OFFSETS (version 1 only) → COMMITTING_OFFSETS → COMMITTING; without offsets
 *       directly to COMMITTING; each of them → DISCARDING for an abort
 *   <li>DISCARDING: waits for the Produce requests in flight → ABORTING
 *   <li>COMMITTING, ABORTING → READY, or NEEDS_EPOCH. With version 1, the epoch outlives the
 *       transaction, and a late request could get into the next one. So a new epoch follows each
 *       abort and each request without a clear answer.
 *   <li>FENCED: another producer has the id; can be reached from all states, and is never left
 * </ul>
 *
 * <p>A caller waits for a limited time, but EndTxn is repeated until it is answered: a commit that
 * may have reached the coordinator must not become an abort.
 */
final class TransactionCore {
  /** An abort is certain, so its caller waits only so long to learn whether it was fenced. */
  static final int ABORT_WAIT_MS = 10_000;

  private static final int FIRST_PAUSE_MS = 10;
  private static final int MAX_PAUSE_MS = 1_000;
  private static final long NEVER = Long.MAX_VALUE;

  private enum State {
    NEEDS_EPOCH,
    READY,
    OPEN,
    ADDING_OFFSETS,
    COMMITTING_OFFSETS,
    COMMITTING,
    DISCARDING,
    ABORTING,
    FENCED
  }

  private enum Caller {
    NONE,
    WAITING,
    RUNNING
  }

  private final TransactionSettings settings;
  private final int waitMs;
  private final TransactionFailures failures;
  private final Backoff pauses;

  /**
   * Waiting for the previous transaction to end is routine, so {@code retry.backoff.ms} doesn't
   * apply.
   */
  private final Backoff routinePauses;

  private final Set<TopicPartition> toAdd = new TreeSet<>();
  private List<TransactionEffect> effects = new ArrayList<>();

  private State state = State.NEEDS_EPOCH;
  private Optional<ProducerIdentity> identity = Optional.empty();
  private Optional<Request> inFlight = Optional.empty();
  private long pausedUntilMs = Long.MIN_VALUE;
  private String lastProblem = "";

  private Caller caller = Caller.NONE;
  private long callerDeadlineMs = NEVER;

  /** Whether the coordinator may know of the transaction. */
  private boolean isStarted;

  private long abortAtMs = NEVER;
  private boolean needsNewEpoch;
  private boolean isMaybeCommitted;
  private Throwable abortCause;

  /** Whether InitProducerId is sent though no caller waits. */
  private boolean renewsEpoch;

  /**
   * @param waitMs how long a caller waits for the beginning, and for the commit
   */
  TransactionCore(
      String id,
      TransactionSettings settings,
      int waitMs,
      RetryBackoff backoff,
      RandomGenerator random) {
    this.settings = settings;
    this.waitMs = waitMs;
    this.failures = new TransactionFailures(id, settings);
    this.pauses = backoff.or(FIRST_PAUSE_MS, MAX_PAUSE_MS).begin(random);
    this.routinePauses = new Backoff(FIRST_PAUSE_MS, MAX_PAUSE_MS, random);
  }

  // ---- The caller

  /** A caller wants a transaction. The previous one must have got its {@link Ended}. */
  void begin(long nowMs) {
    if (caller != Caller.NONE) {
      throw new IllegalStateException("a transaction begins inside another one, in state " + state);
    }
    caller = Caller.WAITING;
    callerDeadlineMs = nowMs + waitMs;
  }

  /** The open transaction has its first records for these partitions. */
  void onNewPartitions(Set<TopicPartition> partitions, long nowMs) {
    if (state != State.OPEN) {
      return;
    }
    start(nowMs);
    if (isVersion2()) {
      effects.add(new Added(partitions));
    } else {
      toAdd.addAll(partitions);
    }
  }

  private void start(long nowMs) {
    if (!isStarted) {
      isStarted = true;
      abortAtMs = nowMs + settings.abortAfterMs();
    }
  }

  /** All records are stored. Has no effect when the transaction is being aborted. */
  void commit(long nowMs) {
    if (state == State.OPEN) {
      if (isStarted) {
        becomeCommitting(nowMs);
      } else {
        finish(Optional.empty());
      }
    }
  }

  /** The same, with the offsets of a group. */
  void commitWithOffsets(long nowMs) {
    if (state == State.OPEN) {
      start(nowMs);
      become(isVersion2() ? State.COMMITTING_OFFSETS : State.ADDING_OFFSETS);
    }
  }

  /** Has no effect once the commit may have reached the coordinator. */
  void abort(Throwable cause, long nowMs) {
    if (caller == Caller.WAITING) {
      tell(Optional.of(cause));
    } else if (isAbortable()) {
      discard(cause, nowMs);
    }
  }

  private boolean isAbortable() {
    return switch (state) {
      case OPEN, ADDING_OFFSETS, COMMITTING_OFFSETS -> true;
      case COMMITTING -> !isMaybeCommitted && inFlight.isEmpty();
      default -> false;
    };
  }

  private void discard(Throwable cause, long nowMs) {
    abortCause = cause;
    become(State.DISCARDING);
    if (caller == Caller.RUNNING) {
      callerDeadlineMs = nowMs + Math.min(waitMs, ABORT_WAIT_MS);
    }
    effects.add(new Discard());
  }

  /** No Produce request of the transaction is in flight any more. */
  void onDiscarded() {
    if (state != State.DISCARDING) {
      return;
    }
    if (isStarted) {
      needsNewEpoch = true;
      become(State.ABORTING);
    } else {
      finish(Optional.of(abortCause));
    }
  }

  /** Whether the transaction of the caller may be committed, though nobody has said so. */
  boolean isCommitting() {
    return caller == Caller.RUNNING
        && (isMaybeCommitted || (state == State.COMMITTING && inFlight.isPresent()));
  }

  boolean isFenced() {
    return state == State.FENCED;
  }

  /** Whether no transaction is open or being ended. */
  boolean isIdle() {
    return caller == Caller.NONE
        && (state == State.READY || state == State.NEEDS_EPOCH || state == State.FENCED);
  }

  // ---- Answers

  /** The result of the request in flight. */
  void onAnswer(Answer answer, long nowMs) {
    Request request = inFlight.orElseThrow();
    inFlight = Optional.empty();
    lastProblem = answer.problem();
    if (answer.isInDoubt()) {
      needsNewEpoch = true;
      isMaybeCommitted |= request instanceof End end && end.commit();
    }
    // The group's coordinator has only seen a newer epoch; the abort tells what that means.
    if (answer.isFenced() && !(request instanceof CommitOffsets)) {
      onFenced();
    } else if (isWorthRepeating(request, answer)) {
      boolean isRoutine = answer.error() == ErrorCode.CONCURRENT_TRANSACTIONS;
      pausedUntilMs = nowMs + (isRoutine ? routinePauses : pauses).nextMs();
    } else if (request instanceof Init) {
      onInit(answer, nowMs);
    } else if (request instanceof End end) {
      onEnd(end, answer, nowMs);
    } else if (isAbortable()) { // Otherwise, an abort has begun since the request was sent.
      onAdded(request, answer, nowMs);
    }
  }

  private static boolean isWorthRepeating(Request request, Answer answer) {
    ErrorCode error = answer.error();
    return switch (error) {
      case REBALANCE_IN_PROGRESS -> true;
      // The member may still have its partitions in the next generation of the group. Once it
      // knows that it has lost them, the request is no longer sent.
      case ILLEGAL_GENERATION, STALE_MEMBER_EPOCH, UNKNOWN_MEMBER_ID -> answer.isSent();
      case UNKNOWN_SERVER_ERROR -> request instanceof End;
      default -> Remedy.isTemporary(error);
    };
  }

  private void onFenced() {
    if (caller == Caller.RUNNING) {
      boolean isOwnFailure =
          abortCause != null && !(abortCause instanceof GofkaException.Unavailable);
      effects.add(new Discard());
      tell(
          Optional.of(
              isMaybeCommitted
                  ? failures.outcomeUnknown(failures.fenced().getMessage())
                  : isOwnFailure ? abortCause : failures.fenced()));
    }
    become(State.FENCED);
  }

  private void onInit(Answer answer, long nowMs) {
    renewsEpoch = false;
    if (answer.isDone()) {
      identity = answer.identity();
      become(State.READY);
    } else if (caller == Caller.WAITING) {
      tell(Optional.of(failures.refused(answer)));
      pausedUntilMs = nowMs + FIRST_PAUSE_MS;
    }
  }

  private void onAdded(Request request, Answer answer, long nowMs) {
    if (!answer.isDone()) {
      discard(failures.refused(answer), nowMs);
    } else {
      switch (request) {
        case AddPartitions add -> {
          pauses.reset();
          routinePauses.reset();
          toAdd.removeAll(add.partitions());
          effects.add(new Added(add.partitions()));
        }
        case AddOffsets _ -> become(State.COMMITTING_OFFSETS);
        case Init _, CommitOffsets _, End _ -> becomeCommitting(nowMs);
      }
    }
  }

  private void becomeCommitting(long nowMs) {
    become(State.COMMITTING);
    callerDeadlineMs = nowMs + waitMs;
  }

  private void onEnd(End end, Answer answer, long nowMs) {
    if (end.commit() && !answer.isDone()) {
      discard(
          isMaybeCommitted ? failures.outcomeUnknown(answer.problem()) : failures.refused(answer),
          nowMs);
      return;
    }
    // A refused abort has found nothing to abort; InitProducerId tells whether the id is still
    // ours.
    if (answer.identity().isPresent()) {
      identity = answer.identity();
      needsNewEpoch = false;
    }
    finish(end.commit() ? Optional.empty() : Optional.of(abortCause));
  }

  private void finish(Optional<Throwable> failure) {
    if (caller == Caller.RUNNING) {
      tell(failure);
    }
    // At once: before Kafka 2.5, a later InitProducerId would take the id back from a successor.
    renewsEpoch = needsNewEpoch;
    become(needsNewEpoch ? State.NEEDS_EPOCH : State.READY);
  }

  private void tell(Optional<Throwable> failure) {
    caller = Caller.NONE;
    callerDeadlineMs = NEVER;
    effects.add(new Ended(failure));
  }

  private void become(State next) {
    state = next;
    pauses.reset();
    routinePauses.reset();
    pausedUntilMs = Long.MIN_VALUE;
  }

  private boolean isVersion2() {
    return identity.orElseThrow().version() == TransactionVersion.V2;
  }

  // ---- Time

  /** What to do now. */
  List<TransactionEffect> next(long nowMs) {
    if (caller == Caller.WAITING && state == State.FENCED) {
      tell(Optional.of(failures.fenced()));
    } else if (caller == Caller.WAITING && state == State.READY) {
      open();
    }
    if (nowMs >= abortAtMs && isAbortable()) {
      discard(failures.tooLong(lastProblem), nowMs);
    }
    if (nowMs >= callerDeadlineMs) {
      onCallerDeadline(nowMs);
    }
    if (inFlight.isEmpty() && nowMs >= pausedUntilMs) {
      inFlight = dueRequest();
      inFlight.ifPresent(request -> effects.add(new Ask(request)));
    }
    List<TransactionEffect> now = effects;
    effects = new ArrayList<>();
    return now;
  }

  private void open() {
    become(State.OPEN);
    caller = Caller.RUNNING;
    callerDeadlineMs = NEVER;
    abortAtMs = NEVER;
    abortCause = null;
    isStarted = false;
    needsNewEpoch = false;
    isMaybeCommitted = false;
    toAdd.clear();
    effects.add(new Begun(identity.orElseThrow()));
  }

  private void onCallerDeadline(long nowMs) {
    String problem = lastProblem.isEmpty() ? "the coordinator has not answered" : lastProblem;
    if (caller == Caller.WAITING) {
      tell(Optional.of(failures.notBegun(problem)));
    } else if (state != State.COMMITTING) {
      tell(Optional.of(abortCause));
    } else if (isAbortable()) {
      discard(failures.notCommitted(problem), nowMs);
    } else {
      tell(Optional.of(failures.outcomeUnknown(problem)));
    }
  }

  private Optional<Request> dueRequest() {
    return switch (state) {
      case NEEDS_EPOCH ->
          caller == Caller.WAITING || renewsEpoch
              ? Optional.of(new Init(identity))
              : Optional.empty();
      case OPEN ->
          toAdd.isEmpty()
              ? Optional.empty()
              : identity.map(own -> new AddPartitions(own, new TreeSet<>(toAdd)));
      case ADDING_OFFSETS -> identity.map(AddOffsets::new);
      case COMMITTING_OFFSETS -> identity.map(CommitOffsets::new);
      case COMMITTING -> identity.map(own -> new End(own, true));
      case ABORTING -> identity.map(own -> new End(own, false));
      case READY, DISCARDING, FENCED -> Optional.empty();
    };
  }

  /** When {@link #next} has something to do if nothing else happens before. */
  long nextMs() {
    long next = Math.min(callerDeadlineMs, isAbortable() ? abortAtMs : NEVER);
    return inFlight.isEmpty() && dueRequest().isPresent() ? Math.min(next, pausedUntilMs) : next;
  }
}
