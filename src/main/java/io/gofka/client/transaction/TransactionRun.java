package io.gofka.client.transaction;

import io.gofka.client.Sender;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.UserContext;
import io.gofka.client.send.TransactionalProducer.Scopes;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.UniEmitter;
import io.vertx.core.AsyncResult;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One subscription to {@link io.gofka.client.Gofka#transaction}. The work is called, and the
 * subscriber is answered, on the subscriber's context; the transaction is on the client's loop.
 */
final class TransactionRun<T> {
  private final ClientLoop loop;
  private final UserContext context;
  private final Function<Sender, Uni<T>> work;
  private final UniEmitter<? super T> subscriber;

  // Only on the client's event loop.
  private Transaction transaction;
  private T result;

  private volatile boolean isOver;
  private volatile Cancellable running = () -> {};

  TransactionRun(ClientLoop loop, Function<Sender, Uni<T>> work, UniEmitter<? super T> subscriber) {
    this.loop = loop;
    this.context = loop.callersContext();
    this.work = work;
    this.subscriber = subscriber;
  }

  /**
   * @param begin called on the client's event loop
   */
  void start(Supplier<Transaction> begin) {
    subscriber.onTermination(this::stop);
    onLoop(
        () -> {
          if (isOver) {
            return;
          }
          try {
            transaction = begin.get();
          } catch (IllegalStateException closed) {
            loop.deliver(context, () -> subscriber.fail(closed));
            return;
          }
          transaction.ended().onComplete(this::onEnded);
          transaction.begun().onSuccess(scopes -> loop.deliver(context, () -> callWork(scopes)));
        });
  }

  private void callWork(Scopes scopes) {
    if (isOver) {
      return;
    }
    running =
        scopes
            .open()
            .<T>run(work)
            .subscribe()
            .with(
                item -> onLoop(() -> commit(item)),
                failure -> onLoop(() -> transaction.abort(failure)));
    if (isOver) {
      running.cancel(); // Another thread has cancelled meanwhile.
    }
  }

  private void commit(T item) {
    result = item;
    if (!isOver) {
      transaction.commit();
    }
  }

  private void onEnded(AsyncResult<Void> end) {
    T item = result;
    Runnable answer =
        end.succeeded() ? () -> subscriber.complete(item) : () -> subscriber.fail(end.cause());
    // Never at once: a subscriber that begins its next transaction here would deepen the stack.
    onLoopLater(() -> loop.deliver(context, answer));
  }

  /** The subscriber has its answer, or has cancelled. */
  private void stop() {
    isOver = true;
    running.cancel();
    onLoop(
        () -> {
          if (transaction != null && !transaction.ended().isComplete()) {
            transaction.abort(new CancellationException("the subscriber has cancelled"));
          }
        });
  }

  private void onLoop(Runnable task) {
    loop.deliver(loop.context(), task);
  }

  private void onLoopLater(Runnable task) {
    loop.context().runOnContext(v -> task.run());
  }
}
