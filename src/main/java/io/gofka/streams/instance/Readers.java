package io.gofka.streams.instance;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Reading;
import io.gofka.streams.task.Fetched;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shares one {@link Reading}: each partition has its own reader. */
final class Readers implements Reading.Listener {
  private static final long AFTER_GAP_MS = 1_000;

  interface Reader {
    void onFetched(Fetched answer);

    default void onFetchFailed() {}

    void onOutOfRange(long offset);

    /** The partition can't be read any more. Unless this returns true, the instance stops. */
    default boolean handles(Throwable cause) {
      return false;
    }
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

  /**
   * Reads all that any transaction has written to a partition so far, and so waits for those that
   * are open.
   *
   * @param empty makes what collects the records; after a gap, the reading begins anew
   */
  <T> void readAll(
      TopicPartition partition,
      Scope during,
      Supplier<T> empty,
      BiConsumer<T, StoredRecord> add,
      Consumer<T> next) {
    during.ask(
        () -> access.ends(List.of(partition)),
        ends -> {
          ClusterAccess.LogEnds log = ends.get(partition);
          T all = empty.get();
          if (log.logStartOffset() == log.highWatermark()) {
            next.accept(all);
            return;
          }
          Scope toEnd = during.inner();
          Reader reader =
              new Reader() {
                @Override
                public void onFetched(Fetched answer) {
                  answer.records().forEach(record -> add.accept(all, record));
                  if (answer.position() >= log.highWatermark()) {
                    toEnd.end();
                    next.accept(all);
                  }
                }

                @Override
                public void onOutOfRange(long offset) {
                  toEnd.end();
                  during.later(AFTER_GAP_MS, () -> readAll(partition, during, empty, add, next));
                }
              };
          add(partition, log.logStartOffset(), reader, toEnd);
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
    scope.run(
        () -> {
          Reader reader = readers.get(partition);
          if (reader == null || !reader.handles(cause)) {
            scope.stopInstance(cause);
          }
        });
  }
}
