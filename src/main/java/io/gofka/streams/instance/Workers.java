package io.gofka.streams.instance;

import io.gofka.streams.access.Threads;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Hands work to worker threads, so many at a time. The work of one {@link Lane} is done in its
 * order, and never at the same time; lanes take turns.
 */
final class Workers {
  private final Threads threads;
  private final Set<Lane> urgent = new LinkedHashSet<>();
  private final Set<Lane> waiting = new LinkedHashSet<>();
  private final Map<TaskId, Lane> ofTasks = new HashMap<>();
  private int free;

  Workers(Threads threads, int parallelism) {
    this.threads = threads;
    this.free = parallelism;
  }

  /** All that touches a task or its state goes through this one, whichever role it has. */
  Lane laneOf(TaskId task) {
    return ofTasks.computeIfAbsent(task, any -> new Lane());
  }

  Lane newLane() {
    return new Lane();
  }

  private void startWork() {
    while (free > 0 && !(urgent.isEmpty() && waiting.isEmpty())) {
      Lane next = (urgent.isEmpty() ? waiting : urgent).iterator().next();
      urgent.remove(next);
      waiting.remove(next);
      free--;
      next.start(next.jobs.remove());
    }
  }

  private record Job<T>(Supplier<Callable<T>> work, Promise<T> done) {}

  final class Lane {
    private final Queue<Job<?>> jobs = new ArrayDeque<>();
    private boolean isWorking;
    private boolean isUrgent;

    <T> Future<T> run(Callable<T> work) {
      return runPrepared(() -> work);
    }

    /**
     * @param work is called on the loop when a worker is free, so that it takes all that has come
     */
    <T> Future<T> runPrepared(Supplier<Callable<T>> work) {
      Promise<T> done = Promise.promise();
      jobs.add(new Job<>(work, done));
      if (!isWorking) {
        queueUp();
      }
      return done.future();
    }

    /** Its next work goes before that of other lanes. */
    void hurry() {
      isUrgent = true;
      if (!isWorking) {
        queueUp();
      }
    }

    private void queueUp() {
      if (!jobs.isEmpty()) {
        (isUrgent ? urgent : waiting).add(this);
      }
      startWork();
    }

    private <T> void start(Job<T> job) {
      isWorking = true;
      isUrgent = false;
      threads
          .onWorker(job.work().get())
          .onComplete(
              result -> {
                job.done().handle(result);
                isWorking = false;
                free++;
                queueUp();
              });
    }
  }
}
