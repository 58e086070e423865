package io.gofka.log.shard.table;

import io.gofka.log.disk.DiskTask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The disk tasks of one partition, run by a worker in order. When one fails, those behind it are
 * not run, because they depend on it. They stay in the queue until the log is repaired, except
 * those that can't be run again.
 */
public final class DiskTaskQueue {
  /**
   * @param kept whether it stays in the queue when it, or one before it, fails; tasks that can't be
   *     run again never do
   */
  private record Entry(DiskTask task, boolean kept, Runnable done, Runnable otherwise) {}

  private final Deque<Entry> entries = new ArrayDeque<>(0);
  private boolean running;

  /**
   * @param done called after it has succeeded
   * @param otherwise called instead when it, or one before it, has failed
   */
  public void add(DiskTask task, Runnable done, Runnable otherwise) {
    entries.addLast(new Entry(task, true, done, otherwise));
  }

  /** Puts tasks before all others, in the given order; if one fails, they are not kept. */
  public void addFirst(List<DiskTask> tasks) {
    for (int i = tasks.size() - 1; i >= 0; i--) {
      entries.addFirst(new Entry(tasks.get(i), false, () -> {}, () -> {}));
    }
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public boolean isRunning() {
    return running;
  }

  /** All current tasks, for the worker; {@link #succeeded} and {@link #ended} have to follow. */
  public List<DiskTask> begin() {
    if (running) {
      throw new IllegalStateException("disk tasks are running already");
    }
    running = !entries.isEmpty();
    return entries.stream().map(Entry::task).toList();
  }

  /** The worker has finished, successfully or not. */
  public void ended() {
    running = false;
  }

  /** The first {@code count} tasks have succeeded. */
  public void succeeded(int count) {
    List<Entry> succeeded = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      succeeded.add(entries.removeFirst());
    }
    for (Entry entry : succeeded) {
      entry.task().done();
      entry.done().run();
    }
  }

  /** The first task has failed: calls {@code otherwise} for it and for those behind it. */
  public void failed() {
    List<Entry> stopped = List.copyOf(entries);
    entries.clear();
    for (Entry entry : stopped) {
      if (entry.kept() && entry.task().isRepeatable()) {
        entries.addLast(new Entry(entry.task(), true, () -> {}, () -> {}));
      } else {
        entry.task().discard();
      }
    }
    stopped.forEach(entry -> entry.otherwise().run());
  }

  /** None of the tasks will ever be run. */
  public void discard() {
    List<Entry> stopped = List.copyOf(entries);
    entries.clear();
    stopped.forEach(entry -> entry.task().discard());
    stopped.forEach(entry -> entry.otherwise().run());
  }
}
