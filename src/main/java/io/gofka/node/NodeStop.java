package io.gofka.node;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Ends a node, after its broker's controlled shutdown:
 *
 * <ol>
 *   <li>The {@link Stages} stop in the reverse order of their start. The clients' ports close
 *       before the coordinators and logs stop. Each verticle is a deployment, so Vert.x ends its
 *       timers, listeners, sockets and worker pools.
 *   <li>Open calls from outside the node fail, and Vert.x closes.
 *   <li>{@link NodeThreads} waits for running workers, and interrupts them after 5 s. The event
 *       loops end together, when all their queues are empty.
 *   <li>The node stores that the stop was clean, and unlocks its directories.
 * </ol>
 *
 * <p>Replies and results of workers still reach a verticle that has stopped, so that it can release
 * their buffers.
 *
 * <p>A stop that exceeds its time limit closes the ports, fails, and is not stored as clean. The
 * directories stay locked until the last worker has ended, because that worker may still write.
 * {@code gofka server} has a shorter limit, after which it ends its process.
 */
final class NodeStop {
  private static final long LIMIT_SECONDS = 60;
  private static final long GRACE_MS = 5_000;

  private final Stages stages;
  private final Vertx vertx;
  private final NodeDirectories directories;
  private final Set<Promise<?>> openCalls = ConcurrentHashMap.newKeySet();

  // These promises have no context, because they outlive the event loops.
  private final Promise<Boolean> stagesStoppedCleanly = Promise.promise();
  private final Promise<Void> ended = Promise.promise();

  NodeStop(Stages stages, Vertx vertx, NodeDirectories directories) {
    this.stages = stages;
    this.vertx = vertx;
    this.directories = directories;
  }

  /** Makes a call from outside the node, which fails if the node stops before it has answered. */
  <T> Future<T> unlessStopped(Supplier<Future<T>> call) {
    Promise<T> answer = Promise.promise();
    openCalls.add(answer);
    if (stagesStoppedCleanly.future().isComplete()) {
      failOpenCalls();
    } else {
      call.get().onComplete(answer::tryComplete, answer::tryFail);
    }
    return answer.future().onComplete(done -> openCalls.remove(answer));
  }

  private void failOpenCalls() {
    openCalls.forEach(call -> call.tryFail(new IllegalStateException("The node has stopped")));
  }

  /**
   * To be called once.
   *
   * @param epoch of a controlled shutdown, if there was one
   */
  void begin(OptionalLong epoch) {
    afterAtMost(TimeUnit.SECONDS.toMillis(LIMIT_SECONDS), ended.future(), () -> giveUp(GRACE_MS));
    stages.stop().onComplete(clean -> onStagesStopped(clean.succeeded() && clean.result()));
    stagesStoppedCleanly
        .future()
        .andThen(stopped -> failOpenCalls())
        .compose(clean -> vertx.close().map(clean))
        .andThen(
            clean -> release(clean.succeeded() && clean.result() ? epoch : OptionalLong.empty()))
        .onComplete(clean -> ended.tryComplete(), ended::tryFail);
  }

  /** After {@link #giveUp}, the remaining stages may still be stopping. */
  private void onStagesStopped(boolean cleanly) {
    if (!ended.future().failed()) {
      stagesStoppedCleanly.tryComplete(cleanly);
    }
  }

  private void release(OptionalLong cleanEpoch) {
    try (directories) {
      if (!ended.future().failed()) {
        directories.storeCleanEpoch(cleanEpoch);
      }
    }
  }

  /**
   * Does nothing if the stop has ended.
   *
   * @param graceMs for the remaining stages, which need workers to close their files and the port
   *     for discovery
   */
  void giveUp(long graceMs) {
    boolean wasUnderWay =
        ended.tryFail(
            new TimeoutException(
                "The node did not stop within "
                    + LIMIT_SECONDS
                    + " s; a disk may hang. Its directories stay locked until its threads have ended,"
                    + " and its next start recovers the logs."));
    if (wasUnderWay) {
      afterAtMost(graceMs, stages.stopRemaining(), () -> stagesStoppedCleanly.tryComplete(false));
    }
  }

  /** Runs {@code next} when the work or the time has ended. Needs no event loop. */
  private static void afterAtMost(long limitMs, Future<?> work, Runnable next) {
    var _ =
        work.toCompletionStage()
            .toCompletableFuture()
            .orTimeout(limitMs, TimeUnit.MILLISECONDS)
            .whenComplete((done, late) -> next.run());
  }

  Future<Void> ended() {
    return ended.future();
  }
}
