package io.gofka.streams.access;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientThreads;
import io.gofka.client.connection.UserContext;
import io.gofka.client.facade.Dependents;
import io.gofka.common.Clock;
import io.gofka.common.internals.Contexts;
import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** The event loop of a client, and worker threads that nobody else uses. */
final class ClientThreading implements Threads {
  private final ClientLoop loop;
  private final Dependents dependents;
  private final UserContext callers;

  /** The instance limits how many run at a time. They end when they are idle. */
  private final Executor workers = ClientThreads.oneForEachTask("gofka-streams");

  ClientThreading(ClientLoop loop, Dependents dependents, UserContext callers) {
    this.loop = loop;
    this.dependents = dependents;
    this.callers = callers;
  }

  @Override
  public Now now() {
    return Now.of(Clock.SYSTEM);
  }

  @Override
  public void onLoop(Runnable action) {
    enqueue(loop.own(), action);
  }

  /** When Vert.x is closed, the calling thread runs it, so that a late question is refused. */
  private static void enqueue(UserContext context, Runnable action) {
    try {
      context.execute(action);
    } catch (RejectedExecutionException closed) {
      action.run();
    }
  }

  @Override
  public Runnable later(long delayMs, Runnable action) {
    long timer = Contexts.setTimer(loop.context(), Math.max(1, delayMs), id -> action.run());
    return () -> loop.vertx().cancelTimer(timer);
  }

  @Override
  public <T> Future<T> onWorker(Callable<T> work) {
    Promise<T> done = Promise.promise();
    workers.execute(() -> dependents.work(() -> call(work, done)));
    return done.future();
  }

  @SuppressWarnings("CatchingThrowable")
  private <T> void call(Callable<T> work, Promise<T> done) {
    try {
      T result = work.call();
      onLoop(() -> done.complete(result));
    } catch (Throwable failure) { // Whatever it is: the instance waits for the outcome.
      onLoop(() -> done.fail(failure));
    }
  }

  @Override
  public void onCallersContext(Runnable action) {
    enqueue(callers, () -> dependents.work(action));
  }

  @Override
  public boolean mayWait() {
    return ClientLoop.mayWait() && !dependents.isWorking();
  }

  @Override
  public Executor ofSubscriber() {
    return loop.lateAnswers();
  }

  @Override
  public UUID randomId() {
    return UUID.randomUUID();
  }
}
