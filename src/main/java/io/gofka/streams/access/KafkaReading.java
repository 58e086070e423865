package io.gofka.streams.access;

import io.gofka.client.Header;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.fetch.FetchListener;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.fetch.Fetcher;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A {@link Fetcher} whose records are handed on in lists, as long as their partition isn't paused.
 */
final class KafkaReading implements Reading, FetchListener {
  private static final int MAX_PIECE_RECORDS = 2_000;
  private static final int MAX_PIECE_BYTES = 256 * 1024;

  /** One partition, from a seek to the next. */
  private static final class Cursor {
    final TopicPartition partition;

    /** Behind all that has been handed on. */
    long position;

    boolean isPaused;

    /** The last answer, without its records; null before the first. */
    Fetched answer;

    Cursor(TopicPartition partition, long position) {
      this.partition = partition;
      this.position = position;
    }
  }

  /** Takes records until it is full. */
  private static final class Piece implements Predicate<StoredRecord> {
    final List<StoredRecord> records = new ArrayList<>();
    long bytes;

    @Override
    public boolean test(StoredRecord record) {
      records.add(record);
      bytes += length(record.key()) + length(record.value());
      for (Header header : record.headers()) {
        bytes += header.name().length() + length(header.value());
      }
      return records.size() < MAX_PIECE_RECORDS && bytes < MAX_PIECE_BYTES;
    }

    private static int length(byte[] bytes) {
      return bytes == null ? 0 : bytes.length;
    }
  }

  private final Threads threads;
  private final Reading.Listener listener;
  private final Fetcher fetcher;
  private final Map<TopicPartition, Cursor> cursors = new HashMap<>();

  KafkaReading(
      Cluster cluster, FetchSettings settings, Threads threads, Reading.Listener listener) {
    this.threads = threads;
    this.listener = listener;
    this.fetcher = new Fetcher(cluster, settings, this);
  }

  @Override
  public void seek(TopicPartition partition, long offset) {
    cursors.put(partition, new Cursor(partition, offset));
    fetcher.seek(partition, offset);
    fetcher.waitFor(partition);
  }

  @Override
  public void pause(TopicPartition partition) {
    Cursor cursor = cursors.get(partition);
    if (cursor != null) {
      cursor.isPaused = true;
    }
  }

  @Override
  public void resume(TopicPartition partition) {
    Cursor cursor = cursors.get(partition);
    if (cursor != null && cursor.isPaused) {
      cursor.isPaused = false;
      threads.onLoop(() -> handOn(cursor, false));
    }
  }

  @Override
  public void remove(TopicPartition partition) {
    cursors.remove(partition);
    fetcher.remove(partition);
  }

  Future<Void> close() {
    cursors.clear();
    return fetcher.close();
  }

  @Override
  public void onRecords(TopicPartition partition) {
    // They are handed on with the ends of the log, which follow.
  }

  @Override
  public void onAnswered(
      TopicPartition partition, long lastStableOffset, long highWatermark, long askedAtMs) {
    Cursor cursor = cursors.get(partition);
    Now now = threads.now();
    long agoMs = now.nowMs() - askedAtMs;
    var asked = new Now(askedAtMs, now.timestampMs() - agoMs);
    cursor.answer =
        new Fetched(partition, List.of(), cursor.position, lastStableOffset, highWatermark, asked);
    handOn(cursor, true);
  }

  /**
   * One piece in each turn of the loop, so that heartbeats and other partitions come between.
   *
   * @param isNew whether the answer has just come, so that it counts even without records
   */
  private void handOn(Cursor cursor, boolean isNew) {
    TopicPartition partition = cursor.partition;
    if (cursors.get(partition) != cursor || cursor.isPaused) {
      return;
    }
    Piece piece = new Piece();
    if (fetcher.take(partition, piece)) {
      threads.onLoop(() -> handOn(cursor, false));
    } else {
      fetcher.waitFor(partition);
    }
    long position = fetcher.position(partition);
    if (isNew || position != cursor.position) {
      cursor.position = position;
      Fetched last = cursor.answer;
      listener.onFetched(
          new Fetched(
              partition,
              piece.records,
              position,
              last.lastStableOffset(),
              last.highWatermark(),
              last.asked()));
    }
  }

  @Override
  public void onRetry(TopicPartition partition) {
    listener.onFetchFailed(partition);
  }

  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    listener.onOutOfRange(partition, offset);
  }

  @Override
  public void onFailure(TopicPartition partition, Throwable cause) {
    listener.onFailure(partition, Failures.toUser(cause));
  }
}
