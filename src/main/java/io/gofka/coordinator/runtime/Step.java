package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One call of a {@link StateMachine}: the time of the event, and the effects that the state machine
 * adds. Only valid during that call.
 *
 * <p>Each request is answered exactly once, by its id, in the step in which it arrived or in a
 * later one. There are two ways to write records:
 *
 * <ul>
 *   <li>{@code commit}: the runtime applies the records to the state immediately, and sends the
 *       answer when they are committed. This is the usual way.
 *   <li>{@link #append}: the runtime doesn't touch the state. The state machine applies the records
 *       itself, usually when they are committed.
 * </ul>
 *
 * <p>Records are written in the order of these calls, and answers that wait for them are sent in
 * the same order. {@link #answer} and {@link #refuse} don't wait: they may overtake earlier
 * answers, and may rest on records that are not committed and will never be. For an answer that
 * must not, use {@link #commit(long, List, Object)} without records.
 *
 * @param <R> the records of the coordinator's topic
 */
public final class Step<R> {
  /**
   * The outcome of a write that the state machine applies itself. Neither method is called if the
   * outcome is unknown or the leadership ends before: this state is dropped then.
   */
  public interface Outcome<R> {
    /** The records are committed: they survive whatever this broker does next. */
    void committed(Step<R> step);

    /**
     * The records are not in the log and never will be.
     *
     * @param error for clients; MESSAGE_TOO_LARGE when the records don't fit into a batch
     */
    void refused(Step<R> step, ErrorCode error);
  }

  /** The outcome of a question to another part of the node. */
  public interface Reply<R, A> {
    void answered(Step<R> step, A answer);

    /**
     * @param error REQUEST_TIMED_OUT when it is unknown whether the question had an effect
     */
    void failed(Step<R> step, ErrorCode error);
  }

  private final CoordinatorCore<R, ?> core;
  private final Moment moment;
  private final List<Effect<R>> effects = new ArrayList<>();

  Step(CoordinatorCore<R, ?> core, Moment moment) {
    this.core = core;
    this.moment = moment;
  }

  public Moment moment() {
    return moment;
  }

  public long nowMs() {
    return moment.nowMs();
  }

  public long timestampMs() {
    return moment.timestampMs();
  }

  // ---- answers

  /**
   * @param reply of the type that the request's address promises
   */
  public void answer(long requestId, Object reply) {
    effects.add(new Effect.Answer<>(requestId, reply));
  }

  /** Lets the request fail. Throwing {@code reason} while the request is handled does the same. */
  public void refuse(long requestId, ApiException reason) {
    effects.add(new Effect.Refusal<>(requestId, reason));
  }

  /**
   * Limits how long the request waits for the log. Answer it with {@link #answerUnlessLate} after
   * this call. Its records may still be committed after {@code whenLate} was sent.
   *
   * @param whenLate the reply if it takes longer than {@link CoordinatorSettings#commitTimeoutMs}
   */
  public void limitWait(long requestId, Object whenLate) {
    core.timeouts().begin(requestId, new Effect.Answer<>(requestId, whenLate), nowMs());
  }

  /** Answers a request with a limited wait, unless it has already been answered as too late. */
  public void answerUnlessLate(long requestId, Object reply) {
    if (core.timeouts().end(requestId)) {
      answer(requestId, reply);
    }
  }

  // ---- records

  /**
   * Applies these records to the state and answers the request when they are committed. The records
   * may belong to any number of keys; all of them will be in the log, or none.
   *
   * <p>The records are replayed before this method returns, so that the next request is judged by
   * the new state. While too few replicas are in sync, they are tried again until the log accepts
   * them. If that or the commit takes longer than {@link CoordinatorSettings#commitTimeoutMs}, the
   * request fails with COORDINATOR_NOT_AVAILABLE, but the records stay in the state and may still
   * be committed.
   *
   * <p>If the records don't fit into a batch, the whole partition has to be loaded again. So check
   * the size of everything that clients can make arbitrarily large.
   *
   * @param records empty for a question about the state: the answer is sent when all earlier
   *     records are committed, because it may rest on them
   * @throws ApiException COORDINATOR_NOT_AVAILABLE when too many writes and questions wait already;
   *     nothing has been changed then
   */
  public void commit(long requestId, List<? extends R> records, Object reply) {
    core.commit(this, requestId, List.copyOf(records), reply);
  }

  /**
   * Applies these records to the state like {@link #commit(long, List, Object)}, but without a
   * request that waits for them. Doesn't check whether there is room; see {@link #checkRoom}.
   *
   * @param whenCommitted called when the records are committed, or, without records, when all
   *     earlier ones are: possibly before this method returns. Not called if the leadership ends or
   *     the partition is loaded again before; so the records must tell the next leader what is left
   *     to do.
   */
  public void commit(List<? extends R> records, Consumer<Step<R>> whenCommitted) {
    core.commit(this, List.copyOf(records), whenCommitted);
  }

  /**
   * Writes these records in one batch, after all earlier ones, without applying them to the state.
   * Doesn't check whether there is room; see {@link #checkRoom}.
   */
  public void append(List<? extends R> records, Outcome<R> outcome) {
    long writeId = core.writes().begin(outcome);
    effects.add(new Effect.Append<>(writeId, List.copyOf(records), false));
  }

  /**
   * Like {@link #append}, for a topic that others write to as well. The records are refused with
   * OFFSET_OUT_OF_RANGE unless the log ends at this offset.
   */
  public void appendAt(long offset, List<? extends R> records, Outcome<R> outcome) {
    effects.add(new Effect.AppendAt<>(core.writes().begin(outcome), offset, List.copyOf(records)));
  }

  /**
   * Like {@link #append}, as part of the producer's transaction. The transaction's coordinator must
   * know of this partition, or it will never send a marker. The log refuses the records with
   * INVALID_PRODUCER_EPOCH if it has a later epoch of the producer.
   */
  public void appendInTransaction(
      ProducerIdAndEpoch producer, List<? extends R> records, Outcome<R> outcome) {
    long writeId = core.writes().begin(outcome);
    effects.add(new Effect.AppendInTransaction<>(writeId, producer, List.copyOf(records)));
  }

  /**
   * Writes a transaction marker after all earlier records, without applying it to the state.
   * Doesn't check whether there is room; see {@link #checkRoom}.
   *
   * @param outcome gets NONE when the marker is committed, or the error with which the log has
   *     refused it. Not called in the same cases as an {@link Outcome}.
   */
  public void appendMarker(PartitionMarker marker, BiConsumer<Step<R>, Written> outcome) {
    effects.add(new Effect.AppendMarker<>(core.writes().beginMarker(outcome), marker));
  }

  /** Whether further writes and questions may be added to those that wait in memory. */
  public boolean hasRoom() {
    return core.numWaiting() < CoordinatorCore.MAX_WAITING;
  }

  /**
   * To be called before a client's request leads to {@link #append}, {@link #ask} or a {@code
   * commit} without its id.
   *
   * @throws ApiException COORDINATOR_NOT_AVAILABLE when too much waits already
   */
  public void checkRoom() {
    if (!hasRoom()) {
      throw new ApiException(
          ErrorCode.COORDINATOR_NOT_AVAILABLE,
          core.numWaiting() + " writes and questions wait for their outcome");
    }
  }

  /**
   * To be called before a client's request lets the state grow.
   *
   * @param what is added, in the plural, for the message
   * @param more what it will add to {@link StateMachine#heapUse}; always admitted unless positive
   * @throws ApiException POLICY_VIOLATION when the broker's memory for it is full
   */
  public void admit(String what, HeapUse more) {
    if (!tryAdmit(what, more)) {
      throw core.memory().refusal(what);
    }
  }

  /** Like {@link #admit}, but returns false when the memory is full. */
  public boolean tryAdmit(String what, HeapUse more) {
    return core.memory().tryAdmit(this, what, more);
  }

  // ---- others

  /**
   * Sends a request to another part of this node, for example to write to a partition that this
   * coordinator doesn't own. It is sent immediately, even if records of this step are not committed
   * yet; to wait for these, call this when they are. The reply comes in a later step. It doesn't
   * come if the leadership ends or the partition is loaded again before. So the records must tell
   * the next leader what is left to do, and doing it twice must be harmless.
   */
  public <Q, A> void ask(Address<Q, A> address, Q message, Reply<R, A> reply) {
    core.onAsked();
    effects.add(new Effect.Ask<>(address, message, reply));
  }

  /** Like {@link #ask}, on any broker: this one or another. */
  public <Q, A> void askBroker(int brokerId, Address<Q, A> address, Q message, Reply<R, A> reply) {
    core.onAsked();
    effects.add(new Effect.AskBroker<>(brokerId, address, message, reply));
  }

  /** A line for the node's log file. */
  public void report(String line) {
    effects.add(new Effect.Report<>(line));
  }

  /** A warning for the node's log file. */
  public void warn(String line) {
    effects.add(new Effect.Report<>(line, true));
  }

  void add(Effect<R> effect) {
    effects.add(effect);
  }

  List<Effect<R>> effects() {
    return List.copyOf(effects);
  }
}
