package io.gofka.streams.topology;

import io.gofka.client.value.TypedTopic;
import io.gofka.streams.operator.Envelope;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/**
 * A topic that tasks read.
 *
 * @param name the topic's, or what the user has called a repartitioning
 * @param isInternal a repartition topic: its values are {@link Envelope}s
 * @param timestamp takes the timestamp from a value
 */
public record Source<K, V>(
    String name,
    TypedTopic<K, V> topic,
    Kind kind,
    boolean isInternal,
    Optional<Function<? super V, Instant>> timestamp) {
  /** Of records with equal timestamps, those of the first kind are processed first. */
  public enum Kind {
    /** Always first, whatever the timestamps are. */
    LOOKUP_TABLE,
    TABLE,
    /** A user's topic that is read as both, with one offset. */
    STREAM_AND_TABLE,
    STREAM
  }

  public String topicName() {
    return topic.name();
  }

  /** Whether it begins where the user says; all others begin at the earliest offset. */
  public boolean mayStartLater() {
    return kind == Kind.STREAM && !isInternal;
  }
}
