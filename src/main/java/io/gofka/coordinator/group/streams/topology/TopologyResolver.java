package io.gofka.coordinator.group.streams.topology;

import io.gofka.coordinator.group.streams.topology.Topology.CopartitionGroup;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.coordinator.group.streams.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * Works out how many partitions the internal topics of a topology need, and whether the topics that
 * exist fit.
 *
 * <p>The steps have the same order as in Kafka Streams with the classic protocol: repartition
 * topics, then copartition groups, then changelogs. So an application that changes its protocol
 * finds its internal topics correctly partitioned.
 */
public final class TopologyResolver {
  /**
   * Of one group. The coordinator holds every task in memory and assigns them on its event loop.
   */
  static final int MAX_TASKS = 100_000;

  private final Topology topology;
  private final ToIntFunction<String> existing;
  private final Map<String, Integer> partitions = new TreeMap<>();
  private final Map<String, Integer> numTasks = new LinkedHashMap<>();
  private final Map<String, InternalTopic> internalTopics = new TreeMap<>();

  private TopologyResolver(Topology topology, ToIntFunction<String> existing) {
    this.topology = topology;
    this.existing = existing;
  }

  /**
   * @param topology has passed {@link TopologyRules}
   * @param existing the number of partitions of a topic; 0 if it doesn't exist
   */
  public static ResolvedTopology resolve(Topology topology, ToIntFunction<String> existing) {
    return new TopologyResolver(topology, existing).resolve();
  }

  private ResolvedTopology resolve() {
    Set<String> sourceTopics = topology.sourceTopics();
    List<String> missing =
        sourceTopics.stream().filter(topic -> existing.applyAsInt(topic) == 0).toList();
    if (!missing.isEmpty()) {
      return ResolvedTopology.unusable(
          Status.Code.MISSING_SOURCE_TOPICS,
          "Source topics " + Status.summary(missing) + " are missing.");
    }
    sourceTopics.forEach(topic -> partitions.put(topic, existing.applyAsInt(topic)));
    deriveRepartitionTopics(topology, partitions);
    return copartition()
        .or(() -> countTasks(sourceTopics))
        .or(this::compareInternalTopics)
        .map(why -> ResolvedTopology.unusable(Status.Code.INCORRECTLY_PARTITIONED_TOPICS, why))
        .orElseGet(this::withMissingTopics);
  }

  /**
   * Adds the repartition topics: one without a fixed number gets as many partitions as the largest
   * known input of the subtopology that writes it.
   *
   * @param partitions has the source topics
   */
  static void deriveRepartitionTopics(Topology topology, Map<String, Integer> partitions) {
    topology.subtopologies().stream()
        .flatMap(subtopology -> subtopology.repartitionSources().stream())
        .filter(topic -> topic.partitions() > 0)
        .forEach(topic -> partitions.put(topic.name(), topic.partitions()));
    List<Subtopology> waiting = topology.subtopologies();
    int before;
    do {
      before = waiting.size();
      List<Subtopology> unknown = new ArrayList<>();
      for (Subtopology subtopology : waiting) {
        int largest = largestInput(subtopology, partitions);
        if (largest == 0) {
          unknown.add(subtopology);
        } else {
          subtopology.repartitionSinks().forEach(sink -> partitions.putIfAbsent(sink, largest));
        }
      }
      waiting = unknown;
    } while (waiting.size() < before);
  }

  private static int largestInput(Subtopology subtopology, Map<String, Integer> partitions) {
    return subtopology.inputs().mapToInt(name -> partitions.getOrDefault(name, 0)).max().orElse(0);
  }

  // Each of the following steps returns what is incorrectly partitioned.

  private Optional<String> copartition() {
    for (Subtopology subtopology : topology.subtopologies()) {
      for (CopartitionGroup group : subtopology.copartitionGroups()) {
        Optional<String> conflict = copartition(subtopology, group);
        if (conflict.isPresent()) {
          return conflict;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> copartition(Subtopology subtopology, CopartitionGroup group) {
    List<String> fixed = new ArrayList<>();
    List<String> derived = new ArrayList<>();
    group.sourceTopics().forEach(index -> fixed.add(subtopology.sourceTopics().get(index)));
    for (short index : group.repartitionSources()) {
      InternalTopic topic = subtopology.repartitionSources().get(index);
      (topic.partitions() > 0 ? fixed : derived).add(topic.name());
    }
    int count =
        (fixed.isEmpty() ? derived : fixed).stream().mapToInt(partitions::get).max().orElse(0);
    if (fixed.stream().anyMatch(topic -> partitions.get(topic) != count)) {
      List<String> counts =
          fixed.stream().map(topic -> topic + " has " + partitions.get(topic)).toList();
      return Optional.of(
          "Topics that are joined need the same number of partitions, but "
              + Status.summary(counts)
              + ".");
    }
    derived.forEach(topic -> partitions.put(topic, count));
    return Optional.empty();
  }

  private Optional<String> countTasks(Set<String> sourceTopics) {
    long total = 0;
    for (Subtopology subtopology : topology.subtopologies()) {
      int tasks = largestInput(subtopology, partitions);
      numTasks.put(subtopology.id(), tasks);
      total += tasks;
      subtopology.repartitionSources().forEach(topic -> internalTopics.put(topic.name(), topic));
      for (InternalTopic changelog : subtopology.changelogs()) {
        // An optimized topology restores a table from its source topic.
        if (!sourceTopics.contains(changelog.name())) {
          internalTopics.put(changelog.name(), changelog);
          partitions.merge(changelog.name(), tasks, Math::max);
        }
      }
    }
    return total <= MAX_TASKS
        ? Optional.empty()
        : Optional.of(
            "The topics make " + total + " tasks; a group can have at most " + MAX_TASKS + ".");
  }

  private Optional<String> compareInternalTopics() {
    for (String topic : internalTopics.keySet()) {
      int actual = existing.applyAsInt(topic);
      if (actual != 0 && actual != partitions.get(topic)) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "Internal topic %s has %d partitions, but the topology needs %d. Reset the application with kafka-streams-application-reset.sh.",
                topic,
                actual,
                partitions.get(topic)));
      }
    }
    return Optional.empty();
  }

  private ResolvedTopology withMissingTopics() {
    List<InternalTopic> missing =
        internalTopics.values().stream()
            .filter(topic -> existing.applyAsInt(topic.name()) == 0)
            .map(topic -> topic.withPartitions(partitions.get(topic.name())))
            .toList();
    if (missing.isEmpty()) {
      return new ResolvedTopology(Optional.empty(), partitions, numTasks, missing);
    }
    Status status =
        new Status(
            Status.Code.MISSING_INTERNAL_TOPICS,
            "Internal topics are missing: "
                + Status.summary(missing.stream().map(InternalTopic::name).toList()));
    return new ResolvedTopology(Optional.of(status), partitions, Map.of(), missing);
  }
}
