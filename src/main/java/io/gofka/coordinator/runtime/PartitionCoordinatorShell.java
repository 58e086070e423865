package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.runtime.CoordinatorCore.Request;
import io.gofka.coordinator.runtime.Effect.Answer;
import io.gofka.coordinator.runtime.Effect.Append;
import io.gofka.coordinator.runtime.Effect.AppendAt;
import io.gofka.coordinator.runtime.Effect.AppendInTransaction;
import io.gofka.coordinator.runtime.Effect.AppendMarker;
import io.gofka.coordinator.runtime.Effect.Ask;
import io.gofka.coordinator.runtime.Effect.AskBroker;
import io.gofka.coordinator.runtime.Effect.Refusal;
import io.gofka.coordinator.runtime.Effect.Reload;
import io.gofka.coordinator.runtime.Effect.Report;
import io.gofka.coordinator.runtime.Effect.Write;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The coordinator of one partition that this broker leads: loads the log into a state machine, then
 * carries out its decisions. Part of {@link CoordinatorVerticle}, on its context.
 *
 * <p>LOADING → ACTIVE → CLOSED, or LOADING → UNREADABLE → CLOSED when the log can't be read. It is
 * used once: when leadership is gained again, or when the outcome of an append isn't known, the
 * owner makes another one, which loads what the log really has.
 *
 * <p>There is one append at a time. Writes that arrive meanwhile are sent together in the next one,
 * so that a busy partition needs only one append, and possibly one flush, per round trip. A batch
 * belongs to at most one producer, so each write of a transaction and each marker is sent alone.
 */
final class PartitionCoordinatorShell<R, M extends StateMachine<R>> {
  private static final Logger LOG = Loggers.of(PartitionCoordinatorShell.class);

  /** No write is added to a batch of this size, because encoding must not block the event loop. */
  private static final int MAX_GATHERED_BYTES = 64 * 1024;

  /** Time until a load is tried again: doubled with each failure, up to {@link #LOAD_RETRY_MS}. */
  private static final int FIRST_LOAD_RETRY_MS = 10;

  private static final int LOAD_RETRY_MS = 100;

  /** Time until records are tried again for which too few replicas were in sync. */
  private static final int APPEND_RETRY_MS = 100;

  private static final int FAILURES_PER_WARNING = 50;

  private enum State {
    LOADING,
    ACTIVE,
    UNREADABLE,
    CLOSED
  }

  private final Vertx vertx;
  private final Bus bus;
  private final BrokerBus brokers;
  private final Clock clock;
  private final CoordinatorLogShell<R> log;
  private final Supplier<CoordinatorCore<R, M>> newCore;
  private final Consumer<Future<?>> onGivenUp;
  private CoordinatorCore<R, M> core;
  private final Backoff loadBackoff = Backoff.withoutJitter(FIRST_LOAD_RETRY_MS, LOAD_RETRY_MS);
  private State state = State.LOADING;
  private final Map<Long, Promise<Object>> parked = new HashMap<>();
  private long nextRequestId;
  private final Deque<Write<R>> queue = new ArrayDeque<>();
  private int maxGatheredWrites = Integer.MAX_VALUE;
  private boolean appendInFlight;
  private int numRetries;
  private long numBatches;
  private long lastCommittedBatch;
  private Future<?> lastAppend = Future.succeededFuture();
  private long timerId = -1;
  private long timerDueMs;

  /**
   * @param newCore makes one that has seen no record yet
   * @param onGivenUp called at most once, when memory and log may differ: this one is closed then.
   *     Gets {@link #lastAppend}: what is loaded before that has ended may lack its records.
   */
  PartitionCoordinatorShell(
      Vertx vertx,
      Bus bus,
      int brokerId,
      Clock clock,
      CoordinatorLogShell<R> log,
      Supplier<CoordinatorCore<R, M>> newCore,
      Consumer<Future<?>> onGivenUp) {
    this.vertx = vertx;
    this.bus = bus;
    this.brokers = new BrokerBus(bus, brokerId);
    this.clock = clock;
    this.log = log;
    this.newCore = newCore;
    this.onGivenUp = onGivenUp;
  }

  // ---- loading

  /** Begins to load the log, unless this is closed already. */
  void load() {
    if (state != State.LOADING) {
      return;
    }
    CoordinatorCore<R, M> fresh = newCore.get();
    long beganMs = now().nowMs();
    log.load(fresh.machine(), this::loading)
        .onComplete(
            numRecords -> {
              if (state == State.LOADING) {
                core = fresh;
                state = State.ACTIVE;
                logLoaded(numRecords, now().nowMs() - beganMs);
                perform(active -> active.onLoaded(now()));
              }
            },
            cause -> {
              if (state == State.LOADING) {
                onLoadFailed(cause);
              }
            });
  }

  /**
   * The log shard may learn of the leadership later than this, so the first failures are normal.
   */
  private void onLoadFailed(Throwable cause) {
    if (cause instanceof UnreadableLogException) {
      state = State.UNREADABLE;
      LOG.error(
          "Coordinator of {} cannot be loaded, and its requests are refused: {}",
          log,
          cause.getMessage());
      return;
    }
    long retryMs = loadBackoff.nextMs();
    if (!(cause instanceof ApiException) && loadBackoff.tries() % FAILURES_PER_WARNING == 1) {
      LOG.error("Coordinator of {} cannot be loaded because of a bug", log, cause);
    } else if (loadBackoff.tries() % FAILURES_PER_WARNING == 0) {
      LOG.warn("Coordinator of {} cannot be loaded: {}", log, cause.getMessage());
    }
    vertx.setTimer(retryMs, id -> load());
  }

  private void logLoaded(long numRecords, long tookMs) {
    String line = "Coordinator of {} loaded {} records in {} ms";
    if (numRecords > 0) {
      LOG.info(line, log, numRecords, tookMs);
    } else {
      LOG.debug(line, log, numRecords, tookMs); // Fifty such lines tell a new user nothing.
    }
  }

  boolean loading() {
    return state == State.LOADING;
  }

  boolean closed() {
    return state == State.CLOSED;
  }

  /**
   * Ends this coordinator.
   *
   * @param error for all requests that wait
   */
  void close(ErrorCode error) {
    state = State.CLOSED;
    if (timerId >= 0) {
      vertx.cancelTimer(timerId);
    }
    queue.clear();
    List<Promise<Object>> waiting = new ArrayList<>(parked.values());
    parked.clear();
    ApiException refused = new ApiException(error, "the coordinator of " + log + " is closed");
    waiting.forEach(promise -> promise.fail(refused));
  }

  // ---- serving

  /** Completes when the core answers. */
  @SuppressWarnings("unchecked") // The core answers each request with the type of its address.
  <A> Future<A> request(Request<R, M> request) {
    ensureActive();
    long requestId = nextRequestId++;
    Promise<Object> promise = Promise.promise();
    parked.put(requestId, promise);
    perform(active -> active.onRequest(requestId, request, now()));
    return (Future<A>) promise.future();
  }

  /** See {@link StateMachine#heapUse}; nothing until the log is loaded. */
  HeapUse heapUse() {
    return core == null ? HeapUse.NONE : core.machine().heapUse();
  }

  /** What the state machine knows; changes nothing. */
  <A> A query(Function<M, A> question) {
    ensureActive();
    return question.apply(core.machine());
  }

  List<Spare> spare() {
    return state == State.ACTIVE ? core.machine().spare() : List.of();
  }

  /** Passes on an event that needs no answer. */
  void tell(BiConsumer<M, Step<R>> event) {
    performIfActive(active -> active.onEvent(event, now()));
  }

  private void performIfActive(Function<CoordinatorCore<R, M>, List<Effect<R>>> event) {
    if (state == State.ACTIVE) {
      perform(event);
    }
  }

  private void ensureActive() {
    if (state != State.ACTIVE) {
      throw new ApiException(
          switch (state) {
            case LOADING -> ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            case UNREADABLE -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
            default -> ErrorCode.NOT_COORDINATOR;
          },
          "the coordinator of " + log + " is " + state);
    }
  }

  private void perform(Function<CoordinatorCore<R, M>, List<Effect<R>>> event) {
    try {
      List<Effect<R>> effects = event.apply(core);
      // The client that gets an answer may send its next request at once, so the appends of this
      // event are queued first.
      for (Effect<R> effect : effects) {
        if (effect instanceof Write<R> write) {
          queue.add(write);
        }
      }
      for (Effect<R> effect : effects) {
        if (state == State.ACTIVE) {
          perform(effect);
        }
      }
      flush();
      armTimer();
    } catch (RuntimeException bug) {
      // The state in memory may be incomplete; the one in the log isn't.
      LOG.error("Coordinator of {} is closed because of a bug", log, bug);
      giveUp(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    }
  }

  private void perform(Effect<R> effect) {
    switch (effect) {
      case Answer<R> answer -> take(answer.requestId()).complete(answer.reply());
      case Report<R> report -> {
        if (report.warning()) {
          LOG.warn("{}", report.line());
        } else {
          LOG.info("{}", report.line());
        }
      }
      case Refusal<R> refusal -> take(refusal.requestId()).fail(refusal.reason());
      case Ask<R, ?, ?> ask -> ask(ask);
      case AskBroker<R, ?, ?> ask -> ask(ask);
      case Reload<R> reload -> giveUp(reload.error());
      case Write<R> _ -> {} // Queued before the other effects.
    }
  }

  private Promise<Object> take(long requestId) {
    Promise<Object> waiting = parked.remove(requestId);
    if (waiting == null) {
      throw new IllegalStateException("request " + requestId + " is answered twice");
    }
    return waiting;
  }

  private <Q, A> void ask(Ask<R, Q, A> ask) {
    passOn(bus.request(ask.address(), ask.message()), ask.reply());
  }

  private <Q, A> void ask(AskBroker<R, Q, A> ask) {
    passOn(brokers.request(ask.brokerId(), ask.address(), ask.message()), ask.reply());
  }

  private <A> void passOn(Future<A> outcome, Step.Reply<R, A> reply) {
    outcome.onComplete(
        answer -> performIfActive(active -> active.onReply(reply, answer, now())),
        cause -> {
          ErrorCode error = CoordinatorLogShell.error(cause);
          performIfActive(active -> active.onNoReply(reply, error, now()));
        });
  }

  private void giveUp(ErrorCode error) {
    if (state != State.CLOSED) {
      close(error);
      onGivenUp.accept(lastAppend);
    }
  }

  // ---- writing

  private void flush() {
    if (appendInFlight || queue.isEmpty() || state != State.ACTIVE) {
      return;
    }
    if (queue.peek() instanceof AppendMarker<R> marker) {
      queue.remove();
      appendInFlight = true;
      lastAppend =
          log.append(marker.marker())
              .onSuccess(written -> onMarkerOutcome(marker.writeId(), written));
      return;
    }
    RecordBatchBuilder batch = log.newBatch();
    List<Write<R>> writes;
    try {
      writes = takeInto(batch);
    } catch (RuntimeException bug) {
      batch.release();
      throw bug;
    }
    appendInFlight = true;
    numBatches++;
    OptionalLong offset =
        writes.get(0) instanceof AppendAt<R> at
            ? OptionalLong.of(at.offset())
            : OptionalLong.empty();
    lastAppend = log.append(batch, offset).onSuccess(error -> onAppended(writes, error));
  }

  /** Moves the first write of the queue into the batch, and those that may share it. */
  private List<Write<R>> takeInto(RecordBatchBuilder batch) {
    long timestampMs = now().timestampMs();
    if (queue.peek() instanceof AppendInTransaction<R> write) {
      ProducerIdAndEpoch producer = write.producer();
      batch
          .producer(producer.producerId(), producer.epoch(), RecordBatch.NO_SEQUENCE)
          .transactional();
      log.add(batch, write.records(), timestampMs);
      return List.of(queue.remove());
    }
    if (queue.peek() instanceof AppendAt<R> write) {
      log.add(batch, write.records(), timestampMs);
      return List.of(queue.remove());
    }
    List<Write<R>> writes = new ArrayList<>();
    while (queue.peek() instanceof Append<R> write
        && writes.size() < maxGatheredWrites
        && batch.sizeInBytes() < MAX_GATHERED_BYTES) {
      writes.add(queue.remove());
      log.add(batch, write.records(), timestampMs);
    }
    return writes;
  }

  /**
   * Becomes true when a batch is committed that is sent to the log after this call. That proves
   * that no other broker led the partition at the time of the call.
   */
  BooleanSupplier laterCommit() {
    long sent = numBatches;
    return () -> lastCommittedBatch > sent;
  }

  /** Completes when nothing is on its way to the log, once this is closed. */
  Future<?> lastAppend() {
    return lastAppend;
  }

  private void onAppended(List<Write<R>> writes, ErrorCode error) {
    if (state != State.ACTIVE) {
      return; // All requests that waited have failed already.
    }
    AppendOutcome outcome = AppendOutcome.of(error);
    logFailure(writes.size(), error);
    switch (outcome.fate()) {
      case COMMITTED -> {
        numRetries = 0;
        lastCommittedBatch = numBatches;
        writes.forEach(
            write -> performIfActive(active -> active.onAppended(write.writeId(), now())));
      }
      case REFUSED -> {
        if (outcome.error() == ErrorCode.MESSAGE_TOO_LARGE && writes.size() > 1) {
          // Either one write is too large, or the topic allows only smaller batches.
          maxGatheredWrites = writes.size() / 2;
          putBack(writes);
        } else {
          if (outcome.error() == ErrorCode.MESSAGE_TOO_LARGE) {
            maxGatheredWrites = Integer.MAX_VALUE; // It was this write, not how many there were.
          }
          if (refuse(writes, outcome.error())) {
            numRetries++;
            vertx.setTimer(APPEND_RETRY_MS, id -> goOn());
            return;
          }
        }
      }
      case UNKNOWN -> giveUp(outcome.error());
    }
    // Only now, so that all records that result from these outcomes are sent together.
    goOn();
  }

  private void onMarkerOutcome(long writeId, Written written) {
    if (state != State.ACTIVE) {
      return;
    }
    AppendOutcome outcome = AppendOutcome.of(written.error());
    if (outcome.fate() == AppendOutcome.Fate.UNKNOWN) {
      logFailure(1, written.error());
      giveUp(outcome.error());
    } else {
      // The transaction's coordinator repeats a refused marker, and logs the error.
      performIfActive(active -> active.onMarkerOutcome(writeId, written, now()));
    }
    goOn();
  }

  private void logFailure(int numWrites, ErrorCode error) {
    if (error != ErrorCode.NONE
        && error != ErrorCode.OFFSET_OUT_OF_RANGE
        && !AppendOutcome.isAboutProducer(error)
        && numRetries % FAILURES_PER_WARNING == 0) {
      LOG.warn("Coordinator of {}: {} writes ended with {}", log, numWrites, error);
    }
  }

  /**
   * Reports the writes as refused, up to the first one that has to be tried again. That one and all
   * later ones are put back into the queue, because outcomes must come in order.
   *
   * @return whether there are writes to be tried again
   */
  private boolean refuse(List<Write<R>> writes, ErrorCode error) {
    int at = 0;
    while (at < writes.size()
        && !(writes.get(at) instanceof Append<R> append
            && append.applied()
            && error == ErrorCode.COORDINATOR_NOT_AVAILABLE)) {
      long writeId = writes.get(at).writeId();
      performIfActive(active -> active.onAppendRefused(writeId, error, now()));
      at++;
    }
    putBack(writes.subList(at, writes.size()));
    return at < writes.size();
  }

  private void putBack(List<Write<R>> writes) {
    for (int i = writes.size() - 1; i >= 0; i--) {
      queue.addFirst(writes.get(i));
    }
  }

  private void goOn() {
    appendInFlight = false;
    performIfActive(active -> List.of());
  }

  // ---- time

  private void armTimer() {
    if (state != State.ACTIVE) {
      return;
    }
    OptionalLong next = core.nextDeadlineMs();
    if (next.isEmpty() || (timerId >= 0 && timerDueMs <= next.getAsLong())) {
      return; // A timer that comes too early costs less than a new one with each heartbeat.
    }
    if (timerId >= 0) {
      vertx.cancelTimer(timerId);
    }
    timerDueMs = next.getAsLong();
    long delayMs = Math.max(1, timerDueMs - now().nowMs());
    timerId = vertx.setTimer(delayMs, id -> onTimer());
  }

  private void onTimer() {
    timerId = -1;
    performIfActive(active -> active.onTick(now()));
  }

  private Moment now() {
    return new Moment(clock.nowMs(), clock.timestampMs());
  }
}
