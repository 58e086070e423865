package io.gofka.coordinator.group.streams.topology;

import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A topology together with the topics that exist.
 *
 * @param problem why no task can run; empty when they can
 * @param partitions of every topic, by name, whether it exists or not; empty when they don't follow
 *     from the source topics
 * @param numTasks by subtopology id; empty while there is a problem
 * @param missingTopics the internal topics to create, each with its number of partitions
 */
public record ResolvedTopology(
    Optional<Status> problem,
    Map<String, Integer> partitions,
    Map<String, Integer> numTasks,
    List<InternalTopic> missingTopics) {

  static ResolvedTopology unusable(Status.Code code, String detail) {
    return new ResolvedTopology(
        Optional.of(new Status(code, detail)), Map.of(), Map.of(), List.of());
  }

  public boolean isReady() {
    return problem.isEmpty();
  }
}
