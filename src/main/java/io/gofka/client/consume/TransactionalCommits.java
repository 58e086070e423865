package io.gofka.client.consume;

import io.gofka.client.GofkaException;
import io.gofka.client.Sender;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.consume.order.Consumption;
import io.gofka.client.consume.order.CycleEffect;
import io.gofka.client.consume.order.CycleEffect.Abort;
import io.gofka.client.consume.order.CycleEffect.Begin;
import io.gofka.client.consume.order.CycleEffect.Commit;
import io.gofka.client.consume.order.CycleEffect.Dispatch;
import io.gofka.client.consume.order.CycleEffect.Rewind;
import io.gofka.client.consume.order.CycleEffect.Settled;
import io.gofka.client.consume.order.HandlerFailure;
import io.gofka.client.consume.order.HandlerTask;
import io.gofka.client.consume.order.PartitionStay;
import io.gofka.client.consume.order.TransactionCycle;
import io.gofka.client.group.Committer;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.send.SendScope;
import io.gofka.client.send.TransactionalProducer.Scopes;
import io.gofka.client.transaction.ConsumedOffsets;
import io.gofka.client.transaction.Transaction;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Runs {@link TransactionCycle}: commits the offsets of a consumer in the transactions in which its
 * handlers send. Confined to the client's event loop.
 */
final class TransactionalCommits implements Committing {
  private static final Logger LOG = Loggers.of(TransactionalCommits.class);
  private static final long NO_TIMER = -1;

  /** Time to abort what is open when the consumer has stopped. */
  private static final long CLOSE_MS = 3_000;

  /** How often a commit waits for the ids of its topics. */
  private static final long TOPIC_CHECK_MS = 1_000;

  /** Runs one call of a handler in a transaction. May be used from any thread. */
  @FunctionalInterface
  interface Calls {
    Uni<?> run(Function<Sender, ? extends Uni<?>> call);
  }

  private final ClientLoop loop;
  private final String group;
  private final Consumption consumption;
  private final TransactionAccess access;
  private final Positions positions;
  private final Runnable dispatch;
  private final Consumer<Throwable> onFailure;
  private final TransactionCycle cycle;
  private Promise<Void> settled = Promise.promise();
  private Transaction transaction;
  private Scopes scopes;
  private Optional<ConsumedOffsets> committing = Optional.empty();
  private boolean isStopped;
  private boolean working;
  private boolean moreWork;
  private long nextTopicCheckMs = Long.MIN_VALUE;
  private long timer = NO_TIMER;
  private long timerMs = Long.MAX_VALUE;

  /**
   * @param dispatch starts handlers soon
   * @param onFailure gets what another transaction would not cure
   */
  TransactionalCommits(
      ClientLoop loop,
      String group,
      Consumption consumption,
      TransactionAccess access,
      Positions positions,
      Runnable dispatch,
      Consumer<Throwable> onFailure) {
    this.loop = loop;
    this.group = group;
    this.consumption = consumption;
    this.access = access;
    this.positions = positions;
    this.dispatch = dispatch;
    this.onFailure = onFailure;
    this.cycle = new TransactionCycle(consumption, access.maxOpenMs());
  }

  /** For the calls of a task that starts now. They fail with a {@link CallFailure}. */
  Calls calls() {
    Scopes open = scopes;
    return call -> {
      SendScope scope = open.open();
      return scope.run(call).onFailure().transform(cause -> CallFailure.of(open, scope, cause));
    };
  }

  @Override
  public void onStarted(List<HandlerTask> tasks, long nowMs) {
    if (!isStopped) {
      cycle.onStarted(tasks, nowMs);
      work();
    }
  }

  @SuppressWarnings("ReferenceEquality") // The very transaction.
  @Override
  public Optional<HandlerFailure> onFailed(
      HandlerTask task, int done, Throwable failure, long nowMs) {
    if (!(failure instanceof CallFailure call)) { // The handler was not called.
      return Optional.of(consumption.onFailed(task, done, failure, nowMs));
    }
    boolean isCurrent = call.transaction == scopes;
    if (call.isUnavailable) {
      consumption.onOver(task, done, nowMs);
      if (isCurrent) {
        cycle.onSendsFailed(call.getCause().getMessage());
      }
      return Optional.empty();
    }
    HandlerFailure failed = consumption.onFailed(task, done, call.getCause(), nowMs);
    if (isCurrent) {
      cycle.onFailed(task, done, failed.next(), call.hasSent, nowMs);
    }
    return Optional.of(failed);
  }

  @Override
  public void maybeCommit(long nowMs) {
    // Positions also advance without handlers: past markers, aborted records, and by a seek.
    if (cycle.isBetweenTransactions()) {
      cycle.requestCommit();
    }
    work();
  }

  @Override
  public Future<Void> commit() {
    if (isStopped) {
      return Future.succeededFuture();
    }
    Future<Void> next = settled.future();
    nextTopicCheckMs = Long.MIN_VALUE; // It may be the last commit, which no later one corrects.
    cycle.requestCommit();
    work();
    return next;
  }

  @Override
  public Future<Void> prepareMove() {
    return cycle.isBetweenTransactions() ? Future.succeededFuture() : commit();
  }

  @Override
  public void stop() {
    isStopped = true;
    cycle.stop();
    loop.vertx().cancelTimer(timer);
    if (transaction != null) {
      transaction.abort(new CancellationException("the consumer has stopped"));
    }
    settled.tryComplete();
  }

  @Override
  public Future<Void> close() {
    stop();
    return access.close(CLOSE_MS);
  }

  /** Does what the cycle wants. An effect that ends at once may call this again. */
  private void work() {
    moreWork = true;
    if (working) {
      return;
    }
    working = true;
    try {
      while (moreWork && !isStopped) {
        moreWork = false;
        cycle.next(nowMs()).forEach(this::perform);
      }
    } finally {
      working = false;
    }
    wakeAt(cycle.nextMs());
  }

  private void wakeAt(long dueMs) {
    if (isStopped || dueMs >= timerMs) {
      return;
    }
    loop.vertx().cancelTimer(timer);
    timerMs = dueMs;
    timer =
        loop.vertx()
            .setTimer(
                Math.max(1, dueMs - nowMs()),
                due -> {
                  timerMs = Long.MAX_VALUE;
                  work();
                });
  }

  private void perform(CycleEffect effect) {
    if (isStopped) {
      return;
    }
    switch (effect) {
      case Begin _ -> begin();
      case Dispatch _ -> dispatch.run();
      case Commit commit -> commit(commit.offsets());
      case Abort(String reason) -> transaction.abort(new CancellationException(reason));
      case Rewind(Map<PartitionStay, Long> offsets) -> offsets.forEach(positions::begin);
      case Settled _ -> {
        Promise<Void> over = settled;
        settled = Promise.promise();
        over.complete();
      }
    }
  }

  private void begin() {
    committing = Optional.empty();
    transaction = access.begin();
    transaction
        .begun()
        .onSuccess(
            open -> {
              scopes = open;
              then(cycle::onBegun);
            });
    transaction.ended().onSuccess(done -> then(cycle::onCommitted)).onFailure(this::onEnded);
  }

  private void then(Runnable event) {
    if (!isStopped) {
      event.run();
      work();
    }
  }

  private void commit(Map<PartitionStay, Long> done) {
    if (done.isEmpty()) {
      transaction.commit();
      return;
    }
    Map<TopicPartition, StartingPoint> offsets = new TreeMap<>();
    done.forEach((stay, offset) -> offsets.put(stay.partition(), stay.pointAt(offset)));
    // By this text, the offsets tell afterwards whether this very transaction was committed.
    String metadata = ("transaction " + UUID.randomUUID() + " " + access.metadata()).strip();
    Map<TopicPartition, String> ofEach = new TreeMap<>();
    offsets.keySet().forEach(partition -> ofEach.put(partition, metadata));
    committing = Optional.of(new ConsumedOffsets(group, offsets, ofEach, () -> committer(offsets)));
    ConsumedOffsets consumed = committing.get();
    Transaction open = transaction;
    maybeCheckTopics(offsets.keySet()).onSuccess(checked -> open.commit(consumed));
  }

  /** A transaction only names its topics, so the broker can't refuse offsets of a deleted one. */
  private Future<Void> maybeCheckTopics(Set<TopicPartition> partitions) {
    if (nowMs() < nextTopicCheckMs) {
      return Future.succeededFuture();
    }
    nextTopicCheckMs = nowMs() + TOPIC_CHECK_MS;
    return access.checkTopics(partitions);
  }

  private Committer committer(Map<TopicPartition, StartingPoint> offsets) {
    if (!cycle.isIntact()) {
      throw new ApiException(
          ErrorCode.ILLEGAL_GENERATION, "a partition has moved before its offset was committed");
    }
    return access.committer(offsets);
  }

  private void onEnded(Throwable cause) {
    if (isStopped) {
      return;
    }
    if (cause instanceof GofkaException.Unavailable failure && failure.outcomeUnknown()) {
      LOG.warn("group {}: {}; its offsets will tell", group, cause.getMessage());
      findOutcome();
    } else if (isTemporary(cause)) {
      LOG.warn(
          "group {}: a transaction is aborted, and its records are handled again: {}",
          group,
          cause.getMessage());
      then(() -> cycle.onAborted(nowMs()));
    } else {
      stop();
      onFailure.accept(cause);
    }
  }

  /** A member is fenced by its group; a transactional id that is fenced just begins anew. */
  private static boolean isTemporary(Throwable cause) {
    return cause instanceof CancellationException
        || cause instanceof GofkaException.Unavailable
        || (cause instanceof GofkaException.Fenced fenced
            && !fenced.code().equals(Optional.of(ErrorCode.FENCED_INSTANCE_ID.toString())));
  }

  /** The group's coordinator answers only after the transaction has ended, one way or the other. */
  private void findOutcome() {
    ConsumedOffsets offsets = committing.orElseThrow();
    positions.<Set<String>>keepAsking(
        () -> !isStopped,
        () -> access.committedMetadata(offsets.offsets().keySet()),
        stored ->
            then(
                stored.stream().anyMatch(offsets.metadata()::containsValue)
                    ? cycle::onCommitted
                    : () -> cycle.onAborted(nowMs())));
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
