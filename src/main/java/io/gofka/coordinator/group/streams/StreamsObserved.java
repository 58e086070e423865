package io.gofka.coordinator.group.streams;

import io.gofka.coordinator.group.epoch.EpochObserved;
import io.gofka.coordinator.group.story.FailedCreation;
import io.gofka.metadata.image.ClusterImage;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * A streams group for its story. Tasks are named like their ids: {@code 0_} with the numbers of the
 * partitions, and {@code standby 0_}.
 */
final class StreamsObserved extends EpochObserved<Task> {
  private final Optional<GroupTopology> topology;
  private final Optional<FailedCreation> failedCreation;
  private final ClusterImage image;

  StreamsObserved(StreamsGroup group, Optional<GroupTopology> topology) {
    super(group);
    this.topology = topology;
    this.failedCreation = group.failedCreation();
    this.image = group.table().image();
  }

  @Override
  protected EpochObserved.Names<Task> names() {
    return new TaskNames(topology.map(known -> known.inputCounts(image)).orElse(Map.of()));
  }

  @Override
  public Optional<FailedCreation> failedCreation() {
    return failedCreation;
  }

  /**
   * The active tasks; while there can't be any, the input topics that are missing. Changelog topics
   * count as missing only after a creation has failed.
   */
  @Override
  public SortedMap<String, Integer> wanted(ToIntFunction<String> numPartitions) {
    SortedMap<String, Integer> wanted = new TreeMap<>();
    topology.ifPresent(
        known ->
            known.resolved(image).numTasks().forEach((id, count) -> wanted.put(id + "_", count)));
    topics().stream()
        .filter(topic -> numPartitions.applyAsInt(topic) == 0)
        .forEach(topic -> wanted.put(topic, 0));
    if (failedCreation.isPresent()) {
      topology
          .orElseThrow()
          .resolved(image)
          .missingTopics()
          .forEach(topic -> wanted.put(topic.name(), 0));
    }
    return wanted;
  }

  /**
   * @param inputs numbers of partitions by subtopology and topic
   */
  private record TaskNames(Map<String, Map<String, Integer>> inputs)
      implements EpochObserved.Names<Task> {
    @Override
    public Map<String, List<Integer>> numbers(Collection<Task> tasks) {
      Map<String, List<Integer>> numbers = new TreeMap<>();
      Task.bySubtopology(tasks, Task.Role.ACTIVE).forEach((id, own) -> numbers.put(id + "_", own));
      Task.bySubtopology(tasks, Task.Role.STANDBY)
          .forEach((id, own) -> numbers.put("standby " + id + "_", own));
      return numbers;
    }

    @Override
    public Map<String, List<Integer>> partitions(Collection<Task> tasks) {
      Map<String, List<Integer>> partitions = new TreeMap<>();
      for (var own : Task.bySubtopology(tasks, Task.Role.ACTIVE).entrySet()) {
        inputs
            .getOrDefault(own.getKey(), Map.of())
            .forEach(
                (topic, count) ->
                    partitions.put(
                        topic, own.getValue().stream().filter(index -> index < count).toList()));
      }
      return partitions;
    }
  }
}
