package io.gofka.log.replica;

import java.util.List;
import java.util.UUID;

/**
 * Asks a broker for the latest leader epoch it knows of each partition. Answered with one epoch for
 * each, in the same order; {@link #UNKNOWN} where the broker can't tell.
 */
public record FindLeaderEpochs(List<Partition> partitions) {
  /** The broker doesn't know the partition, or its metadata is older than its start. */
  public static final int UNKNOWN = -1;

  /** Maximum number of partitions in one request. */
  public static final int MAX_PARTITIONS = 10_000;

  /** A partition of the topic with this id. */
  public record Partition(UUID topicId, int partition) {}

  /** The same question for another broker. */
  public record Elsewhere(int brokerId, FindLeaderEpochs question) {}

  public FindLeaderEpochs {
    partitions = List.copyOf(partitions);
  }
}
