package io.gofka.client.consume;

import io.gofka.client.ConsumerEvent.Stuck;
import io.gofka.client.ConsumerStatus;
import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.TopicPartition;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What other threads may know of a consumer. Its shell writes it, on the client's event loop. */
final class Health {
  volatile Set<TopicPartition> partitions = Set.of();
  volatile Set<TopicPartition> pausedPartitions = Set.of();
  volatile List<Stuck> stuck = List.of();
  volatile boolean isPaused;
  volatile boolean isClosing;

  private record Status(
      State state,
      Optional<Throwable> failure,
      boolean isConnected,
      Set<TopicPartition> partitions,
      Set<TopicPartition> pausedPartitions,
      List<Stuck> stuck)
      implements ConsumerStatus {}

  /**
   * @param inGroup starting, running or rebalancing
   */
  ConsumerStatus status(State inGroup, Future<Void> closed, boolean isConnected) {
    if (closed.isComplete()) {
      State end = closed.failed() ? State.FAILED : State.CLOSED;
      return new Status(
          end, Optional.ofNullable(closed.cause()), false, Set.of(), Set.of(), List.of());
    }
    boolean all = isPaused;
    State open = all && inGroup == State.RUNNING ? State.PAUSED : inGroup;
    Set<TopicPartition> assigned = partitions;
    Set<TopicPartition> paused =
        all
            ? assigned
            : pausedPartitions.stream()
                .filter(assigned::contains)
                .collect(Collectors.toUnmodifiableSet());
    return new Status(
        isClosing ? State.CLOSING : open, Optional.empty(), isConnected, assigned, paused, stuck);
  }
}
