package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One {@link StateMachine}, and the tasks that are the same for all of them: it keeps the records
 * that are on their way to the log, the requests that wait for these records, and their timeouts.
 *
 * <p>Confined to one thread, without I/O or clock: the owner passes in each event with its time and
 * carries out the returned effects in order. First the records of the partition are {@link #replay
 * replayed}, then comes {@link #onLoaded}, then everything else. A request that isn't answered by
 * the effects of its own event is answered by those of a later one.
 *
 * @param <R> the records of the coordinator's topic
 */
public final class CoordinatorCore<R, M extends StateMachine<R>> {
  /** Writes and questions without an outcome; requests that need more of them are refused. */
  static final int MAX_WAITING = 100_000;

  private final M machine;
  private final CoordinatorMemory memory;
  private final PendingWrites<R> writes = new PendingWrites<>();
  private final CommitTimeouts<R> timeouts;

  /** Outcomes that have no records of their own but wait for earlier writes, in order. */
  private final Deque<AfterWrite<R>> afterWrites = new ArrayDeque<>();

  private int numQuestions;

  /** The state has records that the log refused: no answer may be based on it any more. */
  private boolean diverged;

  /**
   * @param writeId of the latest write that this waits for
   */
  private record AfterWrite<R>(long writeId, Step.Outcome<R> outcome) {}

  /** A request for a state machine. */
  public interface Request<R, M> {
    /**
     * @param requestId to answer it with
     * @throws ApiException when it is refused. Effects that the step already has are carried out
     *     all the same, so this must come before any call that answers the request, such as {@link
     *     Step#commit(long, List, Object)}.
     */
    void on(M machine, Step<R> step, long requestId);
  }

  /** Without a limit for the memory. */
  public CoordinatorCore(M machine, long commitTimeoutMs) {
    this(machine, commitTimeoutMs, new CoordinatorMemory(Long.MAX_VALUE, machine::heapUse));
  }

  /**
   * @param commitTimeoutMs how long requests wait until their records are committed; after that
   *     they fail with a retriable error
   */
  public CoordinatorCore(M machine, long commitTimeoutMs, CoordinatorMemory memory) {
    this.machine = machine;
    this.memory = memory;
    this.timeouts = new CommitTimeouts<>(commitTimeoutMs);
  }

  public M machine() {
    return machine;
  }

  // ---- events

  /** A record that is in the log. */
  public void replay(R record) {
    machine.replay(record);
  }

  /** The whole log has been replayed. */
  public List<Effect<R>> onLoaded(Moment moment) {
    memory.onPartitionLoaded();
    return step(moment, machine::onLoaded);
  }

  public List<Effect<R>> onRequest(long requestId, Request<R, M> request, Moment moment) {
    return step(
        moment,
        step -> {
          try {
            request.on(machine, step, requestId);
          } catch (ApiException refused) {
            step.refuse(requestId, refused);
          }
        });
  }

  /** An event that needs no answer. */
  public List<Effect<R>> onEvent(BiConsumer<M, Step<R>> event, Moment moment) {
    return step(moment, step -> event.accept(machine, step));
  }

  /** The records of this write are committed to the log. */
  public List<Effect<R>> onAppended(long writeId, Moment moment) {
    return step(
        moment,
        step -> {
          writes.onAppended(step, writeId);
          maybeGoOn(step);
        });
  }

  /**
   * The records of this write are not in the log and never will be.
   *
   * @param error for the clients; MESSAGE_TOO_LARGE when the records don't fit into a batch
   */
  public List<Effect<R>> onAppendRefused(long writeId, ErrorCode error, Moment moment) {
    return step(
        moment,
        step -> {
          writes.onRefused(step, writeId, error);
          maybeGoOn(step);
        });
  }

  /** The marker of this write is committed, or it is not in the log and never will be. */
  public List<Effect<R>> onMarkerOutcome(long writeId, Written written, Moment moment) {
    return step(
        moment,
        step -> {
          writes.onMarkerOutcome(step, writeId, written);
          maybeGoOn(step);
        });
  }

  public <A> List<Effect<R>> onReply(Step.Reply<R, A> question, A answer, Moment moment) {
    numQuestions--;
    return step(moment, step -> question.answered(step, answer));
  }

  public List<Effect<R>> onNoReply(Step.Reply<R, ?> question, ErrorCode error, Moment moment) {
    numQuestions--;
    return step(moment, step -> question.failed(step, error));
  }

  /** When {@link #onTick} is due next, in monotonic ms. */
  public OptionalLong nextDeadlineMs() {
    return Deadlines.earliest(timeouts.nextDeadlineMs(), machine.nextDeadlineMs());
  }

  public List<Effect<R>> onTick(Moment moment) {
    return step(
        moment,
        step -> {
          machine.onTick(step);
          timeouts.onTick(step);
        });
  }

  private List<Effect<R>> step(Moment moment, Consumer<Step<R>> event) {
    Step<R> step = new Step<>(this, moment);
    event.accept(step);
    return step.effects();
  }

  // ---- what steps do

  CommitTimeouts<R> timeouts() {
    return timeouts;
  }

  CoordinatorMemory memory() {
    return memory;
  }

  PendingWrites<R> writes() {
    return writes;
  }

  void onAsked() {
    numQuestions++;
  }

  int numWaiting() {
    return writes.size() + afterWrites.size() + numQuestions;
  }

  void commit(Step<R> step, long requestId, List<R> records, Object reply) {
    if (records.isEmpty() && writes.size() == 0) {
      step.answer(requestId, reply);
      return;
    }
    step.checkRoom();
    ApiException late =
        new ApiException(
            ErrorCode.COORDINATOR_NOT_AVAILABLE, "the records are not committed yet; try again");
    timeouts.begin(requestId, new Effect.Refusal<>(requestId, late), step.nowMs());
    apply(
        step,
        records,
        new Step.Outcome<>() {
          @Override
          public void committed(Step<R> later) {
            later.answerUnlessLate(requestId, reply);
          }

          @Override
          public void refused(Step<R> later, ErrorCode error) {
            if (timeouts.end(requestId)) {
              later.refuse(requestId, new ApiException(error, "the log refused the records"));
            }
          }
        });
  }

  void commit(Step<R> step, List<R> records, Consumer<Step<R>> whenCommitted) {
    apply(
        step,
        records,
        new Step.Outcome<>() {
          @Override
          public void committed(Step<R> later) {
            whenCommitted.accept(later);
          }

          @Override
          public void refused(Step<R> later, ErrorCode error) {}
        });
  }

  private void apply(Step<R> step, List<R> records, Step.Outcome<R> outcome) {
    if (records.isEmpty()) {
      afterWrites.add(new AfterWrite<>(writes.lastWriteId(), outcome));
      maybeGoOn(step);
      return;
    }
    records.forEach(machine::replay);
    long writeId =
        writes.begin(
            new Step.Outcome<>() {
              @Override
              public void committed(Step<R> later) {
                outcome.committed(later);
              }

              @Override
              public void refused(Step<R> later, ErrorCode error) {
                outcome.refused(later, error);
                // Later requests have been judged by a state with these records in it.
                diverged = true;
                later.add(new Effect.Reload<>(ErrorCode.COORDINATOR_NOT_AVAILABLE));
              }
            });
    step.add(new Effect.Append<>(writeId, records, true));
  }

  /** Completes the {@link #afterWrites} whose earlier writes all have an outcome now. */
  private void maybeGoOn(Step<R> step) {
    while (!diverged
        && !afterWrites.isEmpty()
        && afterWrites.peek().writeId < writes.firstWriteId()) {
      afterWrites.remove().outcome.committed(step);
    }
  }
}
