package io.gofka.coordinator.group.streams.topology;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that an application reads and writes, and how its tasks are divided (KIP-1071).
 *
 * @param epoch set by the application; the higher one is the newer topology
 * @param subtopologies ordered by id; ids that are numbers, as those of Kafka Streams, by value
 */
public record Topology(int epoch, List<Subtopology> subtopologies) {
  private static final Comparator<String> IDS =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  public Topology {
    subtopologies =
        subtopologies.stream().sorted(Comparator.comparing(Subtopology::id, IDS)).toList();
  }

  /**
   * A part of the topology. It has one task for each partition of its largest input topic.
   *
   * @param sourceTopics input that the user creates
   * @param repartitionSinks the repartition topics that it writes
   * @param repartitionSources the repartition topics that it reads
   * @param changelogs one for each state store that has a changelog
   */
  public record Subtopology(
      String id,
      List<String> sourceTopics,
      List<String> repartitionSinks,
      List<InternalTopic> repartitionSources,
      List<InternalTopic> changelogs,
      List<CopartitionGroup> copartitionGroups) {
    public Subtopology {
      sourceTopics = List.copyOf(sourceTopics);
      repartitionSinks = List.copyOf(repartitionSinks);
      repartitionSources = List.copyOf(repartitionSources);
      changelogs = List.copyOf(changelogs);
      copartitionGroups = List.copyOf(copartitionGroups);
    }

    /** The topics that its tasks consume, and commit offsets for. */
    public Stream<String> inputs() {
      return Stream.concat(
          sourceTopics.stream(), repartitionSources.stream().map(InternalTopic::name));
    }

    /** Every topic that it names, possibly several times. */
    public Stream<String> topics() {
      return Stream.of(
              inputs(), repartitionSinks.stream(), changelogs.stream().map(InternalTopic::name))
          .flatMap(names -> names);
    }

    /** Whether a standby task has something to copy. */
    public boolean isStateful() {
      return !changelogs.isEmpty();
    }
  }

  /**
   * A repartition or changelog topic, which the broker creates.
   *
   * @param partitions 0 if the number follows from other topics
   * @param replicationFactor 0 or -1 for the broker's default
   */
  public record InternalTopic(
      String name, int partitions, short replicationFactor, Map<String, String> configs) {
    public InternalTopic {
      configs = Collections.unmodifiableSortedMap(new TreeMap<>(configs));
    }

    public InternalTopic withPartitions(int count) {
      return new InternalTopic(name, count, replicationFactor, configs);
    }
  }

  /**
   * Inputs of a subtopology that must have the same number of partitions, as those of a join.
   *
   * @param sourceTopics indexes into {@link Subtopology#sourceTopics}
   * @param repartitionSources indexes into {@link Subtopology#repartitionSources}
   */
  public record CopartitionGroup(List<Short> sourceTopics, List<Short> repartitionSources) {
    public CopartitionGroup {
      sourceTopics = List.copyOf(sourceTopics);
      repartitionSources = List.copyOf(repartitionSources);
    }
  }

  /** Every topic that it names. */
  public SortedSet<String> topics() {
    return collect(Subtopology::topics);
  }

  /** The topics that the application consumes. */
  public SortedSet<String> inputs() {
    return collect(Subtopology::inputs);
  }

  /** The input that the user creates. */
  public SortedSet<String> sourceTopics() {
    return collect(subtopology -> subtopology.sourceTopics().stream());
  }

  private SortedSet<String> collect(Function<Subtopology, Stream<String>> names) {
    return subtopologies.stream().flatMap(names).collect(Collectors.toCollection(TreeSet::new));
  }
}
