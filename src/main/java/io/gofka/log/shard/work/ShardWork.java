package io.gofka.log.shard.work;

import io.gofka.common.Loggers;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.shard.table.DiskTaskQueue;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Runs the blocking work of a shard on its workers: the disk tasks of its logs, syncs, and other
 * work. All work belongs to a partition; a failure affects only that partition.
 */
public final class ShardWork {
  private static final Logger LOG = Loggers.of(ShardWork.class);

  /** Minimum time before deleting files is tried again. */
  static final long RETRY_MS = 60_000;

  private final Loop loop;
  private final ShardPools pools;
  private final ShardFailures failures;
  private int underWay;
  private boolean inParallel;
  private Runnable whenIdle = () -> {};

  public ShardWork(Loop loop, ShardPools pools, ShardFailures failures) {
    this.loop = loop;
    this.pools = pools;
    this.failures = failures;
  }

  /**
   * From now on, the disk tasks of different partitions run in parallel, so that their syncs share
   * the commits of the file system's journal. Only for the stop: nothing else may change the
   * partitions' folders then.
   */
  public void runInParallel() {
    inParallel = true;
  }

  /** For work that a stop need not wait for. */
  public ShardPools pools() {
    return pools;
  }

  /** Runs {@code action} once no work is in progress. */
  public void whenIdle(Runnable action) {
    whenIdle = action;
    checkIdle();
  }

  /** Hands the disk tasks of the partition's log to a worker. */
  public void runDiskTasks(ShardPartition partition) {
    runDiskTasks(partition, () -> {}, () -> {});
  }

  /**
   * Hands the disk tasks of the partition's log to a worker.
   *
   * @param done called after all of them, except delayed ones, have succeeded
   * @param otherwise called instead when one of them has failed
   */
  public void runDiskTasks(ShardPartition partition, Runnable done, Runnable otherwise) {
    List<DiskTask> due = new ArrayList<>();
    PartitionLog log = partition.log();
    for (DiskTask task : log.takeDiskTasks()) {
      if (task.delayMs() > 0) {
        loop.after(task.delayMs(), () -> doDelayed(partition, log, task));
      } else {
        due.add(task);
      }
    }
    if (due.isEmpty()) {
      done.run();
      return;
    }
    for (int i = 0; i < due.size(); i++) {
      boolean last = i == due.size() - 1;
      partition
          .diskTasks()
          .add(due.get(i), last ? done : ShardWork::nothing, last ? otherwise : ShardWork::nothing);
    }
    goOn(partition);
  }

  /**
   * Runs one task after all earlier ones.
   *
   * @param done called when it has succeeded
   * @param otherwise called when it, or one before it, has failed
   */
  public void doInOrder(
      ShardPartition partition, DiskTask task, Runnable done, Runnable otherwise) {
    partition.diskTasks().add(task, done, otherwise);
    goOn(partition);
  }

  /**
   * The same in another pool, if no earlier task of the partition waits. Only for a sync: it can
   * overtake the ordered worker, so a change of the folder needs {@link #afterRunningTasks}.
   */
  public void doIn(
      Pool pool, ShardPartition partition, DiskTask sync, Runnable done, Runnable otherwise) {
    boolean isAlone = partition.diskTasks().isEmpty();
    partition.diskTasks().add(sync, done, otherwise);
    goOn(partition, isAlone ? pool : usualPool());
  }

  /** Runs {@code action} once no worker has disk tasks of a partition that is no longer open. */
  public void afterRunningTasks(ShardPartition partition, Runnable action) {
    if (partition.diskTasks().isRunning()) {
      partition.diskTasks().add(ShardWork::nothing, action, action);
    } else {
      action.run();
    }
  }

  /** Runs the queued disk tasks, unless they have to wait. */
  public void goOn(ShardPartition partition) {
    goOn(partition, usualPool());
  }

  private void goOn(ShardPartition partition, Pool pool) {
    if (partition.state().isWhole() && !partition.isHeld() && !partition.diskTasks().isRunning()) {
      run(
          pool,
          partition,
          new TaskRun(false, ShardWork::nothing, each -> failures.onFailure(partition, each)));
    }
  }

  private Pool usualPool() {
    return inParallel ? pools.writes() : pools.ordered();
  }

  /**
   * What happens after the disk tasks were run.
   *
   * @param repair whether they repair the log, and run although writes are refused
   * @param done called when none are left
   */
  private record TaskRun(boolean repair, Runnable done, Consumer<Throwable> failed) {}

  /** How many tasks the worker has completed. */
  private record RunResult(int count, Optional<Throwable> failure) {}

  /** Hands all queued disk tasks of a partition to the worker. */
  private void run(Pool pool, ShardPartition partition, TaskRun run) {
    List<DiskTask> tasks = partition.diskTasks().begin();
    if (tasks.isEmpty()) {
      run.done().run();
      return;
    }
    underWay++;
    Consumer<RunResult> ended = result -> ended(partition, result, run);
    Consumer<Throwable> bug = failure -> ended.accept(new RunResult(0, Optional.of(failure)));
    loop.work(pool, () -> run(tasks), ended, bug);
  }

  /** On the worker thread. */
  private static RunResult run(List<DiskTask> tasks) {
    for (int i = 0; i < tasks.size(); i++) {
      try {
        tasks.get(i).run();
      } catch (IOException | RuntimeException | Error failure) {
        return new RunResult(i, Optional.of(failure));
      }
    }
    return new RunResult(tasks.size(), Optional.empty());
  }

  private void ended(ShardPartition partition, RunResult result, TaskRun run) {
    underWay--;
    DiskTaskQueue queue = partition.diskTasks();
    queue.ended();
    queue.succeeded(result.count());
    if (!partition.isOpen()) {
      queue.discard();
      if (run.repair()) {
        run.done().run(); // The repair of other partitions waits for the end of this one.
      }
    } else if (result.failure().isPresent()) {
      queue.failed();
      run.failed().accept(result.failure().get());
    } else {
      failures.onDiskTasksDone(partition);
      runDiskTasks(partition); // Completed tasks may have led to new ones.
      if (run.repair() && !queue.isRunning()) {
        run(usualPool(), partition, run);
      } else {
        goOn(partition);
      }
    }
    checkIdle();
  }

  /**
   * Runs {@code plan}, and then everything that has been waiting since the failure.
   *
   * @param done called when nothing waits any more
   * @param failed called when the disk has failed again
   */
  public void repair(
      ShardPartition partition, List<DiskTask> plan, Runnable done, Consumer<Throwable> failed) {
    DiskTaskQueue queue = partition.diskTasks();
    queue.addFirst(plan);
    run(usualPool(), partition, new TaskRun(true, done, failed));
  }

  /** Drops the disk tasks of a partition whose log is no longer used. */
  public void abandon(ShardPartition partition) {
    partition.anyLog().ifPresent(log -> log.takeDiskTasks().forEach(DiskTask::discard));
    if (!partition.diskTasks().isRunning()) {
      partition.diskTasks().discard();
    }
  }

  /**
   * Runs a delayed task, which only frees space: when it fails, it is tried again. Nothing waits
   * for it, not even the stop. If the log has moved or was deleted meanwhile, the task is dropped:
   * its file names may belong to another log now, and the space was freed with the folder.
   */
  private void doDelayed(ShardPartition partition, PartitionLog log, DiskTask task) {
    if (partition.isGone() || partition.log() != log) {
      task.discard();
      return;
    }
    loop.work(
        ShardPools.REMOVAL,
        () -> {
          task.run();
          return true;
        },
        done -> {
          task.done();
          if (partition.isOpen()) {
            runDiskTasks(partition); // It may have led to new ones.
          }
        },
        failure -> {
          LOG.warn(
              "{}: failed to delete old files, will retry: {}", partition.id(), failure.toString());
          if (partition.isOpen()) {
            loop.after(Math.max(task.delayMs(), RETRY_MS), () -> doDelayed(partition, log, task));
          } else {
            task.discard();
          }
        });
  }

  /**
   * Runs work for a partition that changes nothing on disk, in {@link ShardPools#reads}. An {@link
   * IOException} counts as a failed read of the partition; any other failure, such as a lack of
   * memory, concerns only this work.
   */
  public <T> void unordered(
      ShardPartition partition, Callable<T> work, Consumer<T> done, Runnable otherwise) {
    unordered(work, done, failure -> failed(partition, failure, otherwise));
  }

  /** The same for inflating records, which must not delay reads. */
  public <T> void inflate(
      ShardPartition partition, Callable<T> work, Consumer<T> done, Runnable otherwise) {
    underWay++;
    loop.work(
        ShardPools.INFLATING,
        work,
        counted(done),
        counted(failure -> failed(partition, failure, otherwise)));
  }

  private void failed(ShardPartition partition, Throwable failure, Runnable otherwise) {
    if (failure instanceof IOException) {
      failures.onReadFailure(partition, failure);
    } else {
      LOG.error("A task for {} has failed", partition.id(), failure);
    }
    otherwise.run();
  }

  /** Runs work in order; the caller handles its failure. */
  public <T> void inOrder(Callable<T> work, Consumer<T> done, Consumer<Throwable> otherwise) {
    underWay++;
    loop.work(pools.ordered(), work, counted(done), counted(otherwise));
  }

  /** Runs work in {@link ShardPools#reads}; the caller handles its failure. */
  public <T> void unordered(Callable<T> work, Consumer<T> done, Consumer<Throwable> otherwise) {
    underWay++;
    loop.work(pools.reads(), work, counted(done), counted(otherwise));
  }

  /** The same for writes, which don't wait for each other. */
  public <T> void write(Callable<T> work, Consumer<T> done, Consumer<Throwable> otherwise) {
    in(pools.writes(), work, done, otherwise);
  }

  /** The same in any pool. */
  public <T> void in(Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> otherwise) {
    underWay++;
    loop.work(pool, work, counted(done), counted(otherwise));
  }

  /**
   * Runs the action after this turn of the event loop; until then it counts as work in progress.
   */
  public void soon(Runnable action) {
    underWay++;
    loop.soon(
        () -> {
          underWay--;
          action.run();
          checkIdle();
        });
  }

  private <T> Consumer<T> counted(Consumer<T> next) {
    return outcome -> {
      underWay--;
      next.accept(outcome);
      checkIdle();
    };
  }

  private void checkIdle() {
    if (underWay == 0) {
      Runnable action = whenIdle;
      whenIdle = () -> {};
      action.run();
    }
  }

  /** Syncs everything that is written and part of the log. */
  void flush(ShardPartition partition) {
    if (!partition.state().isWhole()) {
      return;
    }
    if (partition.isFlushing()) {
      // The flush in progress doesn't include what was written since it began.
      partition.flushAgain(true);
      return;
    }
    partition.flushing(true);
    partition.flushAgain(false);
    try {
      DiskTask flush = partition.log().flush();
      doInOrder(
          partition,
          flush,
          () -> {
            partition.flushing(false);
            if (partition.mustFlushAgain()) {
              flush(partition);
            }
          },
          () -> partition.flushing(false));
    } catch (IOException failure) {
      partition.flushing(false);
      failures.onFailure(partition, failure);
    }
  }

  /** Syncs after {@code flush.ms}. */
  public void flushLater(ShardPartition partition) {
    if (partition.takeFlushTimer()) {
      loop.after(
          partition.config().flushMs(),
          () -> {
            partition.flushTimerFired();
            flush(partition);
          });
    }
  }

  private static void nothing() {}
}
