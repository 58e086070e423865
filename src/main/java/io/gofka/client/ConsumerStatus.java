package io.gofka.client;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a consumer does at one moment, for health checks. Can't be changed. */
public interface ConsumerStatus {
  State state();

  /** Why it has stopped by itself; present only when it is {@link State#FAILED}. */
  Optional<Throwable> failure();

  /**
   * Whether the client reaches its cluster: not before the first answer, and not once connections
   * have failed for three seconds without an answer of any broker. It tries again by itself.
   */
  boolean isConnected();

  /** The partitions that are assigned to it. A running member of a large group may have none. */
  Set<TopicPartition> partitions();

  /** Those of them that are paused, by their names or with the whole consumer. */
  Set<TopicPartition> pausedPartitions();

  /**
   * Records that have not been acknowledged for a minute or more: the first one of each partition,
   * or the oldest one of a queue. Renewed every second.
   */
  List<ConsumerEvent.Stuck> stuck();

  /** Of a consumer, or of an instance of Streams. */
  enum State {
    /** It has not joined its group yet. */
    STARTING,
    RUNNING,
    /** It joins again, or gives partitions away. Those that it keeps are still handled. */
    REBALANCING,
    /** After {@link RunningConsumer#pause()}. */
    PAUSED,
    /** It finishes its records and leaves, because it is closed or has failed. */
    CLOSING,
    CLOSED,
    /** It has stopped by itself, and doesn't start again. */
    FAILED
  }
}
