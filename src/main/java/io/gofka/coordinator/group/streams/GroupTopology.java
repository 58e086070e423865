package io.gofka.coordinator.group.streams;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.epoch.TopicInputs;
import io.gofka.coordinator.group.streams.topology.ResolvedTopology;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.coordinator.group.streams.topology.Topology.Subtopology;
import io.gofka.coordinator.group.streams.topology.TopologyResolver;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.metadata.image.ClusterImage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The topology of one group. It is resolved again only when one of its topics has changed. */
final class GroupTopology {
  /** A subtopology or an internal topic with its collections, declared and resolved. */
  private static final int PART_BYTES = 400;

  private final long heapBytes;
  private final Topology topology;
  private final SortedSet<String> topics;
  private final Map<String, Subtopology> byId = new HashMap<>();
  private final Map<String, String> idByInput = new HashMap<>();
  private OptionalLong imageOffset = OptionalLong.empty();
  private long topicsHash;
  private Optional<ResolvedTopology> resolved = Optional.empty();

  GroupTopology(Topology topology) {
    this.topology = topology;
    this.heapBytes = heapBytes(topology);
    this.topics = topology.topics();
    for (Subtopology subtopology : topology.subtopologies()) {
      byId.put(subtopology.id(), subtopology);
      subtopology.inputs().forEach(topic -> idByInput.put(topic, subtopology.id()));
    }
  }

  Topology declared() {
    return topology;
  }

  ResolvedTopology resolved(ClusterImage image) {
    topicsHash(image);
    if (resolved.isEmpty()) {
      resolved =
          Optional.of(
              TopologyResolver.resolve(
                  topology, name -> image.topic(name).map(t -> t.partitions().size()).orElse(0)));
    }
    return resolved.get();
  }

  /** Changes when one of its topics is created, deleted or gets more partitions. */
  long topicsHash(ClusterImage image) {
    if (!imageOffset.equals(OptionalLong.of(image.metadataOffset()))) {
      imageOffset = OptionalLong.of(image.metadataOffset());
      long hash = TopicInputs.hash(topics, image);
      if (hash != topicsHash) {
        topicsHash = hash;
        resolved = Optional.empty();
      }
    }
    return topicsHash;
  }

  Set<String> inputs() {
    return Collections.unmodifiableSet(idByInput.keySet());
  }

  /** The ids of the subtopologies that have state. */
  Set<String> stateful() {
    return byId.values().stream()
        .filter(Subtopology::isStateful)
        .map(Subtopology::id)
        .collect(Collectors.toSet());
  }

  /** The active task that consumes a partition. */
  Optional<Task> readerOf(TopicPartition partition) {
    return Optional.ofNullable(idByInput.get(partition.topic()))
        .map(id -> new Task(Task.Role.ACTIVE, id, partition.partition()));
  }

  /** The input partitions of the tasks in one role, by topic. */
  Map<String, List<Integer>> inputsOf(Collection<Task> tasks, Task.Role role, ClusterImage image) {
    Map<String, Integer> counts = resolved(image).partitions();
    Map<String, List<Integer>> inputs = new TreeMap<>();
    Task.bySubtopology(tasks, role)
        .forEach(
            (id, partitions) -> {
              for (String topic : byId.get(id).inputs().toList()) {
                // A subtopology has as many tasks as its largest input has partitions.
                int count = counts.getOrDefault(topic, 0);
                inputs.put(topic, partitions.stream().filter(index -> index < count).toList());
              }
            });
    inputs.values().removeIf(List::isEmpty);
    return inputs;
  }

  /** The numbers of partitions of the input topics, by subtopology id and topic. */
  Map<String, Map<String, Integer>> inputCounts(ClusterImage image) {
    Map<String, Integer> counts = resolved(image).partitions();
    Map<String, Map<String, Integer>> inputs = new HashMap<>();
    idByInput.forEach(
        (topic, id) ->
            inputs
                .computeIfAbsent(id, first -> new HashMap<>())
                .put(topic, counts.getOrDefault(topic, 0)));
    return inputs;
  }

  /** The topology with the numbers of partitions that its internal topics need. */
  Topology described(ClusterImage image) {
    Map<String, Integer> counts = resolved(image).partitions();
    return new Topology(
        topology.epoch(),
        topology.subtopologies().stream()
            .map(
                part ->
                    new Subtopology(
                        part.id(),
                        part.sourceTopics(),
                        part.repartitionSinks(),
                        withCounts(part.repartitionSources(), counts),
                        withCounts(part.changelogs(), counts),
                        part.copartitionGroups()))
            .toList());
  }

  private static List<InternalTopic> withCounts(
      List<InternalTopic> topics, Map<String, Integer> counts) {
    return topics.stream()
        .map(topic -> topic.withPartitions(counts.getOrDefault(topic.name(), topic.partitions())))
        .toList();
  }

  long heapBytes() {
    return heapBytes;
  }

  /** An estimate of the memory that a group needs for this topology. */
  static long heapBytes(Topology topology) {
    long bytes = 0;
    for (Subtopology part : topology.subtopologies()) {
      bytes +=
          PART_BYTES + HeapSizes.ofText(part.id()) + 2 * HeapSizes.ofNames(part.topics().toList());
      for (InternalTopic topic :
          Stream.concat(part.repartitionSources().stream(), part.changelogs().stream()).toList()) {
        bytes +=
            PART_BYTES
                + HeapSizes.ofNames(topic.configs().keySet())
                + HeapSizes.ofNames(topic.configs().values());
      }
      for (Topology.CopartitionGroup group : part.copartitionGroups()) {
        bytes +=
            HeapSizes.NAME_BYTES
                * (1L + group.sourceTopics().size() + group.repartitionSources().size());
      }
    }
    return bytes;
  }
}
