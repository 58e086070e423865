package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.status.TimeReader;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.TopicTimes;
import io.gofka.streams.topology.InternalTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Follows the {@code APP.streams} of this or another application into a {@link TimeReader}. */
final class StatusFeed implements Readers.Reader {
  /** A longer gap between two answers from the end of the topic is an outage. */
  private static final long MAX_GAP_MS = 10_000;

  interface Listener {
    void onRecords();

    /** The feed has stopped, because its offset is gone. */
    void onGap();

    /** The feed has stopped. */
    void onFailure(Throwable cause);
  }

  private record Waiter(long offset, Scope during, Runnable next) {}

  final TopicPartition partition;
  private final Set<String> inputs;
  private final Scope scope;
  private final Readers readers;
  private final Listener listener;
  private final List<Waiter> waiters = new ArrayList<>();
  private TimeReader read;

  /** {@code null} while it is stopped. */
  private Scope reading;

  private UUID topicId;
  private long position;
  private long currentSinceMs;
  private long currentUntilMs = Long.MIN_VALUE;

  /**
   * @param inputs the topics whose writers it takes from the notes
   */
  StatusFeed(
      String application, Set<String> inputs, Scope scope, Readers readers, Listener listener) {
    this.partition = new TopicPartition(InternalTopics.streams(application), 0);
    this.inputs = inputs;
    this.scope = scope;
    this.readers = readers;
    this.listener = listener;
    this.read = new TimeReader(inputs);
  }

  /** Reads the topic from its beginning, unless it is following that topic already. */
  void follow(LogEnds log) {
    if (reading == null || !log.topicId().equals(topicId)) {
      stop();
      topicId = log.topicId();
      read = new TimeReader(inputs);
      position = log.logStartOffset();
      reading = scope.inner();
      readers.add(partition, position, this, reading);
    }
  }

  void stop() {
    currentUntilMs = Long.MIN_VALUE;
    if (reading != null) {
      reading.end();
      reading = null;
    }
  }

  TimeReader read() {
    return read;
  }

  void whenAt(long offset, Scope during, Runnable next) {
    if (position >= offset) {
      next.run();
    } else {
      waiters.removeIf(waiter -> waiter.during().hasEnded());
      waiters.add(new Waiter(offset, during, next));
    }
  }

  /** Whether it has lately been at the end of the topic. */
  boolean isCurrent() {
    return scope.now().nowMs() <= currentUntilMs;
  }

  /** Whether an application that was cut off together with this instance has had time to return. */
  boolean isSteady() {
    return isCurrent() && scope.now().nowMs() - currentSinceMs >= TopicTimes.QUIET_MS;
  }

  @Override
  public void onFetched(Fetched answer) {
    position = answer.position();
    if (position >= answer.highWatermark()) {
      currentSinceMs = isCurrent() ? currentSinceMs : scope.now().nowMs();
      currentUntilMs = answer.asked().nowMs() + MAX_GAP_MS;
    }
    if (!answer.records().isEmpty()) {
      long timestampMs = scope.now().timestampMs();
      answer.records().forEach(record -> read.add(record, timestampMs));
      listener.onRecords();
    }
    List<Waiter> due = waiters.stream().filter(waiter -> waiter.offset() <= position).toList();
    waiters.removeIf(waiter -> waiter.offset() <= position);
    due.forEach(waiter -> waiter.during().run(waiter.next()));
  }

  @Override
  public void onOutOfRange(long offset) {
    stop();
    listener.onGap();
  }

  @Override
  public boolean handles(Throwable cause) {
    stop();
    listener.onFailure(cause);
    return true;
  }
}
