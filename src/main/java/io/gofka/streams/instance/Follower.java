package io.gofka.streams.instance;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.task.Fetched;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/** Reads a partition of a changelog or of a global table into the store, until its scope ends. */
final class Follower implements Readers.Reader {
  /** So often a checkpoint is written although only its time has changed. */
  private static final long RENEW_EVERY_MS = 60_000;

  interface Target {
    /** On a worker. Repeated after {@code Unavailable}. */
    void write(List<StoredRecord> records, Checkpoint checkpoint);

    void onProgress();

    /** The partition can't be followed from here; see {@link Checkpoints}. */
    void onGap();
  }

  private final TopicPartition partition;
  private final Scope scope;
  private final Readers readers;
  private final Workers.Lane lane;
  private final Target target;
  private List<StoredRecord> unwritten = new ArrayList<>();
  private Checkpoint fetched;
  private Checkpoint stored;
  private long lastStableOffset;
  private long tombstonesKeptMs;
  private boolean hasReachedEnd;
  private boolean isWriting;

  Follower(
      TopicPartition partition, Scope scope, Readers readers, Workers.Lane lane, Target target) {
    this.partition = partition;
    this.scope = scope;
    this.readers = readers;
    this.lane = lane;
    this.target = target;
  }

  /**
   * @param keptMs for how long the topic keeps tombstones
   */
  void start(Checkpoint from, LogEnds log, long keptMs) {
    tombstonesKeptMs = keptMs;
    fetched = from;
    stored = from;
    lastStableOffset = log.lastStableOffset();
    readers.add(partition, from.offset(), this, scope);
  }

  /** All before it is in the store. */
  long offset() {
    return stored.offset();
  }

  long lag() {
    return Math.max(0, lastStableOffset - offset());
  }

  @Override
  public void onFetched(Fetched answer) {
    long keptMs = Checkpoints.whileReading(tombstonesKeptMs, hasReachedEnd);
    if (Checkpoints.isTooOld(fetched, keptMs, answer.asked().timestampMs())) {
      target.onGap();
      return;
    }
    unwritten.addAll(answer.records());
    fetched = Checkpoints.after(fetched, answer);
    lastStableOffset = answer.lastStableOffset();
    hasReachedEnd |= answer.position() >= lastStableOffset;
    maybeWrite();
  }

  @Override
  public void onOutOfRange(long offset) {
    target.onGap();
  }

  private void maybeWrite() {
    if (!isWriting
        && (fetched.offset() != stored.offset()
            || fetched.timestampMs() - stored.timestampMs() >= RENEW_EVERY_MS)) {
      List<StoredRecord> records = unwritten;
      Checkpoint checkpoint = fetched;
      unwritten = new ArrayList<>();
      isWriting = true;
      scope.ask(
          () -> lane.run(Executors.callable(() -> target.write(records, checkpoint))),
          done -> {
            isWriting = false;
            stored = checkpoint;
            maybeWrite();
            target.onProgress();
          });
    }
    readers.pauseIf(!unwritten.isEmpty(), partition);
  }
}
