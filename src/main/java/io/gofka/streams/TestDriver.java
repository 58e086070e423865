package io.gofka.streams;

import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.streams.driver.Driver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Runs the tasks of an application on the calling thread, with topics in memory and a wall clock
 * that stands still. Each method returns when all that follows from it is committed; calls of
 * {@code mapAsync} are waited for, 10 seconds at most.
 *
 * <p>A failure policy applies without its pauses. Without a policy, or with {@code stop()}, the
 * method throws what has failed. Operator, topic and offset are in its message, or in a suppressed
 * exception.
 *
 * <p>Where an instance stops because a key is in another partition than the records that it has to
 * meet, {@link #send} throws the same failure.
 *
 * <p>{@link #send} and {@link #take} throw {@link IllegalArgumentException} for a topic that the
 * application neither reads nor writes.
 *
 * <p>{@link Streams#idleAfter} is 10 seconds here unless the application sets it, so that {@link
 * #advance} closes windows by the wall clock. An instance without that setting closes them only by
 * later records.
 */
public interface TestDriver extends Queries {
  /** With three partitions in each topic. */
  static TestDriver start(Streams app, Instant now) {
    return start(app, now, 3);
  }

  static TestDriver start(Streams app, Instant now, int partitions) {
    return new Driver(app, now, partitions);
  }

  /** A record without a timestamp gets the time of the wall clock. */
  void send(NewRecord record);

  /** Moves the wall clock. */
  void advance(Duration duration);

  /** What has been written to a topic since the last call, in that order. */
  <K, V> List<StreamRecord<K, V>> take(Topic<K, V> topic);

  /**
   * Forgets all local state, and goes on with this application from the topics: the same one, or
   * its next version.
   */
  void restart(Streams app);

  StreamsStatus status();
}
