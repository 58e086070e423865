package io.gofka.tools.admin;

import io.gofka.common.TopicPartition;
import java.util.List;

/**
 * A partition that is being moved.
 *
 * @param from brokers that have a replica, each of which may be the leader
 * @param added brokers that get a new replica
 */
public record MovingPartition(TopicPartition partition, List<Integer> from, List<Integer> added) {
  public MovingPartition {
    from = List.copyOf(from);
    added = List.copyOf(added);
  }
}
