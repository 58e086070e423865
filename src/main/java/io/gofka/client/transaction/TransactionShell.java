package io.gofka.client.transaction;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.send.SendSettings;
import io.gofka.client.send.TransactionalProducer;
import io.gofka.client.transaction.TransactionEffect.Added;
import io.gofka.client.transaction.TransactionEffect.Ask;
import io.gofka.client.transaction.TransactionEffect.Begun;
import io.gofka.client.transaction.TransactionEffect.Discard;
import io.gofka.client.transaction.TransactionEffect.Ended;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Runs {@link TransactionCore} for one transactional id: gives transactions their turn, sends the
 * requests, sets the timer. Confined to the client's event loop.
 */
public final class TransactionShell {
  /** Transactions that may wait for their turn. */
  static final int MAX_WAITING = 100_000;

  private static final long NO_TIMER = -1;

  private final ClientLoop loop;
  private final String id;
  private final int waitMs;
  private final TransactionCore core;
  private final CoordinatorRequests requests;
  private final TransactionalProducer producer;
  private final Set<Transaction> waiting = new LinkedHashSet<>();
  private final Promise<Void> finished = Promise.promise();
  private Transaction current;
  private Optional<ConsumedOffsets> offsets = Optional.empty();
  private boolean isClosing;
  private boolean working;
  private boolean moreWork;
  private long timer = NO_TIMER;
  private long timerMs = Long.MAX_VALUE;

  TransactionShell(Cluster cluster, String id, SendSettings sending, TransactionSettings settings) {
    this.loop = cluster.loop();
    this.id = id;
    this.waitMs = sending.deliveryTimeoutMs();
    this.core =
        new TransactionCore(
            id, settings, waitMs, cluster.settings().backoff(), new SplittableRandom());
    this.requests = new CoordinatorRequests(cluster, id, settings);
    this.producer = new TransactionalProducer(cluster, sending, this::onNewPartitions);
  }

  /** A transaction that begins after those before it have ended. */
  public Transaction begin() {
    Transaction transaction = new Transaction(this, nowMs());
    if (isClosing) {
      transaction.ended.fail(new IllegalStateException("the client is closed"));
    } else if (waiting.size() >= MAX_WAITING) {
      transaction.ended.fail(
          new GofkaException.Unavailable(
              "too many transactions wait for the id " + id + ": limit how many run at once",
              null,
              false));
    } else {
      waiting.add(transaction);
      work();
    }
    return transaction;
  }

  /** Whether all further transactions fail, because another producer has the id. */
  public boolean isFenced() {
    return core.isFenced();
  }

  void commit(Transaction transaction, Optional<ConsumedOffsets> consumed) {
    if (transaction != current) {
      return;
    }
    offsets = consumed;
    if (consumed.isPresent()) {
      core.commitWithOffsets(nowMs());
    } else {
      core.commit(nowMs());
    }
    work();
  }

  void abort(Transaction transaction, Throwable cause) {
    if (transaction == current) {
      core.abort(cause, nowMs());
      work();
    } else if (waiting.remove(transaction)) {
      transaction.ended.fail(cause);
    }
  }

  private void onNewPartitions(Set<TopicPartition> partitions) {
    core.onNewPartitions(partitions, nowMs());
    work();
  }

  /** Does what the core wants. An effect that ends at once may call this again. */
  private void work() {
    moreWork = true;
    if (working || finished.future().isComplete()) {
      return;
    }
    working = true;
    try {
      while (moreWork) {
        moreWork = false;
        if (current == null && !waiting.isEmpty()) {
          current = waiting.iterator().next();
          waiting.remove(current);
          core.begin(nowMs());
        }
        core.next(nowMs()).forEach(this::perform);
      }
    } finally {
      working = false;
    }
    wakeAt(core.nextMs());
    if (isClosing && core.isIdle()) {
      finished.tryComplete();
    }
  }

  private void wakeAt(long dueMs) {
    if (dueMs >= timerMs) {
      return;
    }
    loop.vertx().cancelTimer(timer);
    timerMs = dueMs;
    long nowMs = nowMs();
    timer =
        loop.vertx()
            .setTimer(
                dueMs <= nowMs ? 1 : dueMs - nowMs,
                due -> {
                  timerMs = Long.MAX_VALUE;
                  work();
                });
  }

  private void perform(TransactionEffect effect) {
    switch (effect) {
      case Ask ask ->
          requests
              .send(ask.request(), offsets)
              .onSuccess(
                  answer -> {
                    core.onAnswer(answer, nowMs());
                    work();
                  });
      case Begun begun -> current.begun.complete(producer.begin(begun.identity()));
      case Added(Set<TopicPartition> partitions) -> producer.onAdded(partitions);
      case Ended(Optional<Throwable> failure) -> onEnded(failure);
      case Discard _ ->
          producer
              .discard()
              .onSuccess(
                  quiet -> {
                    core.onDiscarded();
                    work();
                  });
    }
  }

  private void onEnded(Optional<Throwable> failure) {
    Transaction over = current;
    current = null;
    moreWork = true;
    failure.ifPresentOrElse(over.ended::fail, over.ended::complete);
    if (!over.begun().isComplete() && failure.orElse(null) instanceof GofkaException.Unavailable) {
      // Those that have waited as long for the coordinator must not each wait that time again.
      long dueMs = nowMs() - waitMs;
      waiting.stream()
          .takeWhile(next -> next.createdMs <= dueMs)
          .toList()
          .forEach(late -> abort(late, failure.get()));
    }
  }

  /**
   * Lets the transactions end that have begun or wait. After two thirds of the time they are
   * aborted, so that readers don't have to wait for the coordinator's time-out.
   */
  public Future<Void> close(long timeoutMs) {
    isClosing = true;
    long abort = loop.vertx().setTimer(Math.max(1, timeoutMs * 2 / 3), late -> abortAll());
    long end = loop.vertx().setTimer(Math.max(1, timeoutMs), late -> finished.tryComplete());
    work();
    return finished
        .future()
        .compose(
            over -> {
              List.of(abort, end, timer).forEach(loop.vertx()::cancelTimer);
              failWaiting();
              if (current != null) {
                current.ended.tryFail(closedEarly(core.isCommitting()));
              }
              return producer.close().eventually(requests::close);
            });
  }

  private void abortAll() {
    failWaiting();
    if (current != null) {
      abort(current, closedEarly(false));
    }
  }

  private void failWaiting() {
    List.copyOf(waiting).forEach(transaction -> abort(transaction, closedEarly(false)));
  }

  private GofkaException closedEarly(boolean outcomeUnknown) {
    return new GofkaException.Unavailable(
        "the client was closed before the transaction with the id " + id + " had ended",
        null,
        outcomeUnknown);
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
