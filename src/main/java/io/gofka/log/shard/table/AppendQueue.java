package io.gofka.log.shard.table;

import io.gofka.log.partition.PartitionLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The appends of one partition that are waiting to be written, in order of arrival. At most one
 * write is in progress; appends that arrive meanwhile are written together afterwards.
 */
public final class AppendQueue {
  /** Appends that may wait; further ones are refused. */
  public static final int MAX_WAITING = 10_000;

  /**
   * An append that is in the log, and waits until it is durable.
   *
   * @param led the role in which its offsets were assigned
   */
  public record Unsynced(PartitionLog log, Optional<LedPartition> led, Parked parked) {}

  private final Deque<Unsynced> unsynced = new ArrayDeque<>(0);
  private final ArrayDeque<QueuedAppend> waiting = new ArrayDeque<>(0);
  private List<Runnable> afterWriting = List.of();
  private boolean writing;
  private long bytesToSync;

  public boolean isFull() {
    return waiting.size() + unsynced.size() >= MAX_WAITING;
  }

  /** In the order of their arrival. */
  public Deque<Unsynced> unsynced() {
    return unsynced;
  }

  /** An append is in the log, and waits for a sync of the segment. */
  public void addBytesToSync(int sizeBytes) {
    bytesToSync += sizeBytes;
  }

  /** The size of the appends that wait for the sync that begins now. */
  public long takeBytesToSync() {
    long taken = bytesToSync;
    bytesToSync = 0;
    return taken;
  }

  public void add(QueuedAppend append) {
    waiting.add(append);
  }

  /** Whether the first waiting append has been checked. */
  public boolean hasNext() {
    QueuedAppend next = waiting.peek();
    while (next != null && next.isAnswered()) {
      waiting.remove();
      next = waiting.peek();
    }
    return next != null && next.isChecked();
  }

  public QueuedAppend next() {
    return waiting.element();
  }

  public void removeNext() {
    waiting.remove();
  }

  /** Removes all waiting appends, except those that a worker is still checking. */
  public List<QueuedAppend> removeChecked() {
    List<QueuedAppend> checked = new ArrayList<>();
    for (QueuedAppend each : waiting) {
      if (each.isChecked()) {
        checked.add(each);
      }
    }
    waiting.removeAll(checked);
    return checked;
  }

  public boolean isWriting() {
    return writing;
  }

  /** A write begins: no other may start. */
  public void beginWriting() {
    writing = true;
  }

  /** The write has ended, successfully or not. */
  public void endWriting() {
    writing = false;
    List<Runnable> due = afterWriting;
    afterWriting = List.of();
    due.forEach(Runnable::run);
  }

  /**
   * Runs {@code action} when no write is in progress: now, or as soon as the current one has ended.
   */
  public void whenNotWriting(Runnable action) {
    if (!writing) {
      action.run();
      return;
    }
    if (afterWriting.isEmpty()) {
      afterWriting = new ArrayList<>(1);
    }
    afterWriting.add(action);
  }
}
