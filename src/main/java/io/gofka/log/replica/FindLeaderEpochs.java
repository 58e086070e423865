package io.gofka.log.replica;

import io.gofka.common.PartitionId;
import java.util.List;

/**
 * Asks a broker for the latest leader epoch it knows of each partition. Answered with one epoch for
 * each, in the same order; {@link #UNKNOWN} where the broker can't tell.
 */
public record FindLeaderEpochs(List<PartitionId> partitions) {
  /** The broker doesn't know the partition, or its metadata is older than its start. */
  public static final int UNKNOWN = -1;

  /** Maximum number of partitions in one request. */
  public static final int MAX_PARTITIONS = 10_000;

  public FindLeaderEpochs {
    partitions = List.copyOf(partitions);
  }
}
