package io.gofka.client.connection;

import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerPool;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The event loop on which a client does everything: connections, batches, groups. Users call from
 * any thread, and get their answers on the context from which they subscribed.
 */
public final class ClientLoop {
  /** One brings a worker verticle its answers; its subscribers may use the others. */
  private static final int ANSWER_THREADS = 4;

  private final ExecutorService worker = ClientThreads.atMost(1, "gofka-client-worker");
  private final Vertx vertx;
  private final Context context;
  private volatile boolean isClosed;

  public ClientLoop(Vertx vertx, Context context) {
    this.vertx = vertx;
    this.context = context;
  }

  public Vertx vertx() {
    return vertx;
  }

  public Context context() {
    return context;
  }

  /** From now on, users' calls are refused. What the client does on this loop itself goes on. */
  public void close() {
    isClosed = true;
  }

  /**
   * @throws IllegalStateException when users' calls are refused
   */
  public void requireOpen() {
    if (isClosed) {
      throw closed();
    }
  }

  private static IllegalStateException closed() {
    return new IllegalStateException("the client is closed");
  }

  /**
   * Runs it on this loop: at once if the caller is there already.
   *
   * @throws IllegalStateException when the client is closed
   */
  public void run(Runnable task) {
    if (isOn(context)) {
      task.run();
    } else {
      requireOpen();
      context.runOnContext(v -> task.run());
    }
  }

  /**
   * Whether this thread runs the tasks of a context. {@link Vertx#currentContext} alone doesn't
   * tell: {@code executeBlocking} sets it for worker threads, too.
   */
  public static boolean isOn(Context context) {
    return ((ContextInternal) context).isRunningOnContext();
  }

  /** Calls on this loop; the future completes there. */
  public <T> Future<T> call(Supplier<Future<T>> question) {
    Promise<T> answer = Promise.promise();
    run(
        () -> {
          try {
            question.get().onComplete(answer);
          } catch (RuntimeException failure) {
            answer.fail(failure);
          }
        });
    return answer.future();
  }

  /**
   * Does work of the client that would hold this loop up, one piece after the other, on a thread
   * that runs no code of users. The future completes on this loop.
   */
  @SuppressWarnings("CatchingThrowable")
  public <T> Future<T> offload(Callable<T> work) {
    Promise<T> done = Promise.promise();
    worker.execute(
        () -> {
          try {
            T result = work.call();
            deliver(context, () -> done.tryComplete(result));
          } catch (Throwable failure) { // Whatever it is: somebody waits for the outcome.
            deliver(context, () -> done.tryFail(failure));
          }
        });
    return done.future();
  }

  /** Completes on this loop after a time. */
  public Future<Void> pause(long ms) {
    Promise<Void> over = Promise.promise();
    vertx.setTimer(Math.max(1, ms), id -> over.complete());
    return over.future();
  }

  /** The context on which a caller wants its handlers called: its own, or this one. */
  public Context handlersContext() {
    Context own = Vertx.currentContext();
    return own == null ? context : own;
  }

  /**
   * The context on which a subscriber gets its answers: also its own, or this one. But a worker
   * verticle may wait for an answer, which its own context would deliver after the wait. It gets
   * its answers on another worker context, whose threads are not those that may all be waiting.
   */
  public Context callersContext() {
    Context own = handlersContext();
    if (own.threadingModel() == ThreadingModel.EVENT_LOOP) {
      return own;
    }
    Context answers = own.get(ClientLoop.class);
    if (answers == null) {
      VertxInternal owner = ((ContextInternal) own).owner();
      answers =
          owner
              .contextBuilder()
              .withThreadingModel(own.threadingModel())
              .withCloseFuture(((ContextInternal) own).closeFuture())
              .withWorkerPool(
                  new WorkerPool(ClientThreads.atMost(ANSWER_THREADS, "gofka-answers"), null))
              .build();
      own.put(ClientLoop.class, answers);
    }
    return answers;
  }

  /**
   * Asks once per subscription, on this loop. Answers on the subscriber's context; failures are
   * translated by {@link Failures#toUser}.
   */
  public <T> Uni<T> uni(Supplier<Future<T>> question) {
    return uni(question, Failures::toUser);
  }

  /** The same with the failures of the client as they are, which tell the cause more exactly. */
  public <T> Uni<T> untranslated(Supplier<Future<T>> question) {
    return uni(question, UnaryOperator.identity());
  }

  private <T> Uni<T> uni(Supplier<Future<T>> question, UnaryOperator<Throwable> translation) {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              if (isClosed) {
                emitter.fail(closed());
                return;
              }
              Context subscriber = callersContext();
              run(
                  () ->
                      call(question)
                          .onComplete(
                              result ->
                                  deliver(
                                      subscriber,
                                      () -> {
                                        if (result.succeeded()) {
                                          emitter.complete(result.result());
                                        } else {
                                          emitter.fail(translation.apply(result.cause()));
                                        }
                                      })));
            });
  }

  /**
   * Runs it on the context of a subscriber: at once if that is this loop. When that context's
   * Vert.x is closed, the calling thread runs it.
   */
  public void deliver(Context subscriber, Runnable answer) {
    if (isOn(subscriber)) {
      answer.run();
      return;
    }
    try {
      subscriber.runOnContext(v -> answer.run());
    } catch (RejectedExecutionException closed) {
      answer.run();
    }
  }
}
