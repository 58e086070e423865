package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Reading;
import io.gofka.streams.task.Fetched;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Shares one {@link Reading}: each partition has its own reader. */
final class Readers implements Reading.Listener {
  interface Reader {
    void onFetched(Fetched answer);

    default void onFetchFailed() {}

    void onOutOfRange(long offset);
  }

  private final Scope scope;
  private final ClusterAccess access;
  private final Map<TopicPartition, Reader> readers = new HashMap<>();
  private final Set<TopicPartition> paused = new HashSet<>();

  /** Made for the first partition. */
  private Reading reading;

  Readers(Scope scope, ClusterAccess access) {
    this.scope = scope;
    this.access = access;
  }

  /** Reads a partition until {@code during} ends. */
  void add(TopicPartition partition, long offset, Reader reader, Scope during) {
    if (reading == null) {
      reading = access.read(this);
    }
    readers.put(partition, reader);
    reading.seek(partition, offset);
    during.atEnd(
        () -> {
          readers.remove(partition);
          paused.remove(partition);
          reading.remove(partition);
        });
  }

  int size() {
    return readers.size();
  }

  void pauseIf(boolean isFull, TopicPartition partition) {
    if (isFull && readers.containsKey(partition) && paused.add(partition)) {
      reading.pause(partition);
    } else if (!isFull && paused.remove(partition)) {
      reading.resume(partition);
    }
  }

  @Override
  public void onFetched(Fetched answer) {
    scope.run(() -> readers.get(answer.partition()).onFetched(answer));
  }

  @Override
  public void onFetchFailed(TopicPartition partition) {
    scope.run(() -> readers.get(partition).onFetchFailed());
  }

  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    scope.run(() -> readers.get(partition).onOutOfRange(offset));
  }

  @Override
  public void onFailure(TopicPartition partition, Throwable cause) {
    scope.run(() -> scope.stopInstance(cause));
  }
}
