package io.gofka.client.facade;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Verticles;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.internals.CloseHooks;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.AsyncResult;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import org.slf4j.Logger;

/**
 * Closes a client, once: its consumers, whose handlers may still send; then its producer; then its
 * connections, and the Vert.x that it has made. What isn't done in time is given up.
 */
final class Lifecycle {
  private static final Logger LOG = Loggers.of(Lifecycle.class);

  /** Time for everything. */
  static final int CLOSE_MS = 30_000;

  /** How much longer a caller waits, in case that the event loop is no longer running. */
  private static final int MARGIN_MS = 1_000;

  /** What is closed, each within a time in ms. */
  record Parts(
      LongFunction<Future<Void>> consumers,
      LongFunction<Future<Void>> producer,
      LongFunction<Future<Void>> connections) {}

  private final ClientLoop loop;
  private final boolean ownsVertx;
  private final Parts parts;
  private final int closeMs;
  private final AtomicBoolean begun = new AtomicBoolean();
  private final Promise<Void> done = Promise.promise();
  private final Closeable onVertxClose = completion -> closeAfterVerticles().onComplete(completion);

  /**
   * @param ownsVertx whether nobody else uses the Vert.x of the client; then its threads are
   *     daemons
   */
  Lifecycle(ClientLoop loop, boolean ownsVertx, Parts parts, int closeMs) {
    this.loop = loop;
    this.ownsVertx = ownsVertx;
    this.parts = parts;
    this.closeMs = closeMs;
    if (ownsVertx) {
      keepProgramAlive();
    } else {
      CloseHooks.of(loop.vertx()).add(onVertxClose);
    }
  }

  /**
   * A program that only consumes runs until it closes the client. The threads of Vert.x can't do
   * that, since a handler that never ends would keep the program alive afterwards, too.
   */
  private void keepProgramAlive() {
    CompletableFuture<Void> closed = done.future().toCompletionStage().toCompletableFuture();
    Thread keeper = new Thread(closed::join, "gofka-client");
    keeper.setDaemon(false);
    keeper.start();
  }

  /** Verticles may use the client in their {@code stop()}. */
  private Future<Void> closeAfterVerticles() {
    return Verticles.undeployAll(loop.vertx()).compose(undeployed -> close());
  }

  /** Tells each subscriber on its own context. */
  Uni<Void> whenClosed() {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              Executor subscriber =
                  isOwn(Vertx.currentContext()) ? Runnable::run : loop.lateAnswers();
              done.future().onComplete(closed -> subscriber.execute(() -> emitter.complete(null)));
            });
  }

  /** Begins to close, if that hasn't begun yet. */
  Future<Void> close() {
    if (begun.compareAndSet(false, true)) {
      long deadlineMs = Clock.SYSTEM.nowMs() + closeMs;
      loop.call(() -> closeParts(deadlineMs)).eventually(this::closeVertx).onComplete(this::onDone);
    }
    return done.future();
  }

  private Future<Void> closeParts(long deadlineMs) {
    return step(parts.consumers, deadlineMs - closeMs / 6, "consumers")
        .compose(
            next -> {
              loop.close();
              return step(parts.producer, deadlineMs - closeMs / 30, "the producer");
            })
        .compose(next -> step(parts.connections, deadlineMs, "the connections"));
  }

  /** The next step is done whatever happens to this one. */
  private Future<Void> step(LongFunction<Future<Void>> part, long deadlineMs, String name) {
    long leftMs = Math.max(1, deadlineMs - Clock.SYSTEM.nowMs());
    Promise<Void> over = Promise.promise();
    long timer =
        loop.vertx()
            .setTimer(
                leftMs,
                late -> {
                  if (over.tryComplete()) {
                    LOG.warn("Client: closing {} took too long, and is given up", name);
                  }
                });
    Future<Void> closing;
    try {
      closing = part.apply(leftMs - leftMs / 20); // So that it can give up by itself.
    } catch (RuntimeException failure) {
      closing = Future.failedFuture(failure);
    }
    closing.onComplete(
        result -> {
          loop.vertx().cancelTimer(timer);
          if (over.tryComplete() && result.failed()) {
            LOG.warn("Client: closing {} has failed", name, result.cause());
          }
        });
    return over.future();
  }

  private Future<Void> closeVertx() {
    if (ownsVertx) {
      return loop.vertx().close();
    }
    CloseHooks.of(loop.vertx()).remove(onVertxClose);
    return Future.succeededFuture();
  }

  private void onDone(AsyncResult<Void> result) {
    if (result.failed()) {
      LOG.warn("Client: closing has failed", result.cause());
    }
    loop.close();
    done.tryComplete();
  }

  /** Waits until everything is closed. An interrupt doesn't end that, since data is at stake. */
  void await() {
    CompletableFuture<Void> closed = done.future().toCompletionStage().toCompletableFuture();
    long deadlineMs = Clock.SYSTEM.nowMs() + closeMs + MARGIN_MS;
    boolean interrupted = false;
    while (!closed.isDone() && Clock.SYSTEM.nowMs() < deadlineMs) {
      try {
        closed.get(deadlineMs - Clock.SYSTEM.nowMs(), TimeUnit.MILLISECONDS);
      } catch (InterruptedException again) {
        interrupted = true;
      } catch (ExecutionException | TimeoutException over) {
        break;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!closed.isDone()) {
      LOG.warn("Client: its event loop is blocked, so it can't be closed in order");
      closeVertx().onComplete(this::onDone);
    }
  }

  /** Whether the calling thread may wait. A handler can't wait for its own end. */
  boolean mayBlock() {
    return ClientLoop.mayWait()
        && Infrastructure.canCallerThreadBeBlocked()
        && !isOwn(Vertx.currentContext());
  }

  /** Whether a context ends with the client. */
  @SuppressWarnings("ReferenceEquality") // The very instance of Vert.x.
  private boolean isOwn(Context context) {
    return ownsVertx && context != null && context.owner() == loop.vertx();
  }
}
