package io.gofka.streams.instance;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.Task;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Brings one partition to its task, and pauses it while the task has enough of it. */
final class TaskInput implements Readers.Reader {
  private static final long ALL_BYTES = 32 << 20;
  private static final long PARTITION_BYTES = 1 << 20;
  private static final int EVENT_BYTES = 256;

  /** While other partitions are busy, answers without news come far more often than they help. */
  private static final long WITHOUT_NEWS_EVERY_MS = 100;

  private final TopicPartition partition;
  private final RunningTask task;
  private final Readers readers;
  private final Predicate<Fetched> mayLackTombstones;

  /** The last answer that the task has got, if it had no records. */
  private Fetched quiet;

  // Of what waits for the next turn, what is in the current one, and what the task had before.
  private long newBytes;
  private long inTurnBytes;
  private long waitingBytes;

  TaskInput(
      TopicPartition partition,
      RunningTask task,
      Readers readers,
      Predicate<Fetched> mayLackTombstones) {
    this.mayLackTombstones = mayLackTombstones;
    this.partition = partition;
    this.task = task;
    this.readers = readers;
  }

  @Override
  public void onFetched(Fetched answer) {
    if (mayLackTombstones.test(answer)) {
      task.openAgain();
      return;
    }
    if (quiet != null
        && answer.position() == quiet.position()
        && answer.lastStableOffset() == quiet.lastStableOffset()
        && answer.highWatermark() == quiet.highWatermark()
        && answer.asked().nowMs() - quiet.asked().nowMs() < WITHOUT_NEWS_EVERY_MS) {
      return;
    }
    quiet = answer.records().isEmpty() ? answer : null;
    for (StoredRecord record : answer.records()) {
      newBytes += Fetched.sizeOf(record);
    }
    pass(each -> each.onFetched(answer));
  }

  @Override
  public void onFetchFailed() {
    pass(each -> each.onFetchFailed(partition));
  }

  @Override
  public void onOutOfRange(long offset) {
    task.openAgain();
  }

  private void pass(Consumer<Task> event) {
    newBytes += EVENT_BYTES;
    task.tell(event);
    pauseIfFull();
    task.wake();
  }

  void onTurnBegun() {
    inTurnBytes = newBytes;
    newBytes = 0;
  }

  void onTurnEnded(long leftBytes) {
    inTurnBytes = 0;
    waitingBytes = leftBytes;
    pauseIfFull();
  }

  private void pauseIfFull() {
    long limitBytes = Math.min(PARTITION_BYTES, ALL_BYTES / Math.max(1, readers.size()));
    readers.pauseIf(newBytes + inTurnBytes + waitingBytes >= limitBytes, partition);
  }
}
