package io.gofka.client.connection;

import io.gofka.client.observe.Observer;
import io.gofka.client.value.CodecWaits;
import io.gofka.common.Clock;
import io.gofka.common.internals.Contexts;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The event loop on which a client does everything: connections, batches, groups. Users call from
 * any thread, and get their answers on the context from which they subscribed, or on their
 * executor.
 */
public final class ClientLoop {
  /** One brings a worker verticle its answers; its subscribers may use the others. */
  private static final int ANSWER_THREADS = 4;

  private final ExecutorService worker = ClientThreads.atMost(1, "gofka-client-worker");
  private final Observer observer;
  private final Vertx vertx;
  private final Context context;
  private final UserContext own;
  private final Optional<HostExecutors> executors;
  private volatile boolean isClosed;

  public ClientLoop(Vertx vertx, Context context) {
    this(vertx, context, Optional.empty(), Observer.NONE);
  }

  /**
   * @param executor of a caller, instead of its Vert.x context; may give {@code null}
   */
  public ClientLoop(
      Vertx vertx,
      Context context,
      Optional<Supplier<? extends Executor>> executor,
      Observer observer) {
    this.observer = observer;
    this.vertx = vertx;
    this.context = context;
    this.own = new VertxContext(context);
    this.executors = executor.map(ofCaller -> new HostExecutors(ofCaller, context, Clock.SYSTEM));
  }

  /** This loop, for what the client asks itself. */
  public UserContext own() {
    return own;
  }

  /** Whether users' code runs on executors of their choice. */
  public boolean hasExecutor() {
    return executors.isPresent();
  }

  /** With an executor, only the client itself calls on this loop. */
  private boolean usesExecutor() {
    return hasExecutor() && !Contexts.isOn(context);
  }

  /** Whether the calling thread may wait until something is closed. */
  public static boolean mayWait() {
    return !CodecWaits.isOnEventLoop() && !HostExecutors.isInTask();
  }

  public Observer observer() {
    return observer;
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
    if (Contexts.isOn(context)) {
      task.run();
    } else {
      requireOpen();
      context.runOnContext(v -> task.run());
    }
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
  @SuppressWarnings("ReferenceEquality") // The very context.
  public UserContext handlersContext() {
    if (usesExecutor()) {
      return executors.orElseThrow().capture();
    }
    Context current = Vertx.currentContext();
    return current == null || current == context ? own : new VertxContext(current);
  }

  /** As {@link #callersContext}, in order with the earlier sends of the caller. */
  public UserContext sendersContext() {
    return usesExecutor() ? executors.orElseThrow().captureSender() : callersContext();
  }

  /**
   * As {@link #callersContext}, for answers that may come when this loop has ended. A subscriber
   * without a context gets them on the thread that has them.
   */
  public Executor lateAnswers() {
    if (!hasExecutor() && Vertx.currentContext() == null) {
      return Runnable::run;
    }
    UserContext subscriber = callersContext();
    return answer -> deliver(subscriber, answer);
  }

  /**
   * The context on which a subscriber gets its answers: also its own, or this one. But a worker
   * verticle may wait for an answer, which its own context would deliver after the wait. It gets
   * its answers on another worker context, whose threads are not those that may all be waiting.
   */
  public UserContext callersContext() {
    UserContext caller = handlersContext();
    return caller instanceof VertxContext ofVertx
            && ofVertx.context().threadingModel() != ThreadingModel.EVENT_LOOP
        ? new VertxContext(answersOfWorker(ofVertx.context()))
        : caller;
  }

  private static Context answersOfWorker(Context own) {
    Context answers = own.get(ClientLoop.class);
    if (answers == null) {
      answers = Contexts.createBeside(own, ClientThreads.atMost(ANSWER_THREADS, "gofka-answers"));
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

  /**
   * As {@link #uni}, and a failure has the client's internal exception as its cause. The commands
   * about nodes, replicas, access and mirrors take their error codes from that cause.
   */
  public <T> Uni<T> uniWithCause(Supplier<Future<T>> question) {
    return uni(question, Failures::toUserWithCause);
  }

  private <T> Uni<T> uni(Supplier<Future<T>> question, UnaryOperator<Throwable> translation) {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              if (isClosed) {
                emitter.fail(closed());
                return;
              }
              UserContext subscriber = callersContext();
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
  @SuppressWarnings("ReferenceEquality") // The very context.
  public void deliver(Context subscriber, Runnable answer) {
    deliver(subscriber == context ? own : new VertxContext(subscriber), answer);
  }

  /** The same for any context. */
  public void deliver(UserContext subscriber, Runnable answer) {
    if (subscriber.isCurrent()) {
      answer.run();
      return;
    }
    try {
      subscriber.execute(answer);
    } catch (RejectedExecutionException closed) {
      answer.run();
    }
  }
}
