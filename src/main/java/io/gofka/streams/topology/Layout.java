package io.gofka.streams.topology;

import io.gofka.client.GofkaException;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A topology on a cluster: how many partitions each input and each internal topic has, and so which
 * tasks there are. Inputs that reach the same state have the same {@link Partitioning}.
 */
public final class Layout {
  private final Topology topology;
  private final Map<String, Integer> existing;

  /** By the name of an input or a changelog. */
  private final Map<String, Partitioning<?>> partitionings = new HashMap<>();

  private final List<Fill> fills;

  /**
   * @param existing the numbers of partitions of all inputs of the user, and of the internal topics
   *     that exist
   * @throws GofkaException.Refused when they don't fit each other, or the joins
   */
  public Layout(Topology topology, Map<String, Integer> existing) {
    this.topology = topology;
    this.existing = Map.copyOf(existing);
    for (Source<?, ?> source : topology.sources()) {
      int partitions = count(topology.copartitioned(source), new HashSet<>());
      partitionings.put(
          source.topicName(), new Partitioning<>(partitions, topology.model(source).topic()));
    }
    for (Node node : topology.nodes()) {
      List<Source<?, ?>> sources = topology.sourcesBefore(node);
      node.state().ifPresent(state -> place(state, sources.get(0)));
    }
    this.fills =
        Fill.possibleIn(topology).stream()
            .filter(fill -> existing.containsKey(fill.changelog()))
            .toList();
    fills.forEach(fill -> place(fill.state(), fill.inputs().get(0)));
    Optional<String> limit = JoinLimits.find(this);
    if (limit.isPresent()) {
      throw new GofkaException.Refused(
          "A join would see rows of another time: " + limit.get(), null);
    }
  }

  /**
   * The partitions of inputs that are copartitioned: those of one that exists or has been given a
   * number; else those of their state; else the most of the inputs that they come from.
   *
   * @param visited the groups that have asked; a join by a foreign key leads in a circle
   */
  private int count(List<Source<?, ?>> group, Set<String> visited) {
    if (!visited.add(group.get(0).topicName())) {
      return 0;
    }
    List<Source<?, ?>> fixed =
        group.stream()
            .filter(source -> fixedCount(source).isPresent())
            .sorted(Comparator.comparing(Source::isInternal))
            .toList();
    for (Source<?, ?> source : fixed) {
      if (!fixedCount(source).equals(fixedCount(fixed.get(0)))) {
        throw misfit(fixed.get(0), source);
      }
    }
    if (!fixed.isEmpty()) {
      return fixedCount(fixed.get(0)).orElseThrow();
    }
    for (Node node : topology.nodes()) {
      Optional<Integer> stored = node.state().map(state -> existing.get(state.changelog()));
      if (stored.isPresent() && group.contains(topology.sourcesBefore(node).get(0))) {
        return stored.get();
      }
    }
    int largest = 0;
    for (Source<?, ?> internal : group) {
      for (Source<?, ?> source : topology.sourcesBefore(topology.writer(internal))) {
        largest = Math.max(largest, count(topology.copartitioned(source), visited));
      }
    }
    return largest;
  }

  private Optional<Integer> fixedCount(Source<?, ?> source) {
    return Optional.ofNullable(existing.get(source.topicName()))
        .or(() -> topology.wantedPartitions(source));
  }

  private GofkaException misfit(Source<?, ?> one, Source<?, ?> other) {
    String remedy =
        !other.isInternal()
            ? "Add .repartition(name) to " + other.name() + " before the join"
            : existing.containsKey(other.topicName())
                ? "The keys have moved: give %s and the state behind it new names, or compute everything again after: %s"
                    .formatted(
                        other.name(), ShellCommand.of("gofka streams reset %s", topology.name()))
                : "Leave partitions(\"" + other.name() + "\", …) out, and it is made to fit";
    return new GofkaException.Refused(
        "%s has %s partitions and %s has %s, but they are joined by their keys. %s"
            .formatted(
                one.topicName(),
                fixedCount(one).orElseThrow(),
                other.topicName(),
                fixedCount(other).orElseThrow(),
                remedy),
        null);
  }

  private void place(StateSpec state, Source<?, ?> input) {
    Partitioning<?> partitioning = partitionings.get(input.topicName());
    int stored = existing.getOrDefault(state.changelog(), partitioning.partitions());
    if (stored != partitioning.partitions()) {
      throw new GofkaException.Refused(
          "%s has %s partitions, but the state %s is stored in %s: the keys have moved. Add .repartition(name) before the state, or compute everything again after: %s"
              .formatted(
                  input.topicName(),
                  partitioning.partitions(),
                  state.name(),
                  stored,
                  ShellCommand.of("gofka streams reset %s", topology.name())),
          null);
    }
    partitionings.put(state.changelog(), partitioning);
  }

  public Topology topology() {
    return topology;
  }

  /** Of an input, a repartition topic or a changelog. */
  public Partitioning<?> partitioning(String topic) {
    return Objects.requireNonNull(partitionings.get(topic), topic);
  }

  public int partitions(String topic) {
    return partitioning(topic).partitions();
  }

  public boolean hasState(String changelog) {
    return topology.states().stream().anyMatch(state -> state.changelog().equals(changelog));
  }

  /** So many tasks have this node, from partition 0 on. After a merge, others may have more. */
  public int tasksWith(Node node) {
    return topology.sourcesBefore(node).stream()
        .mapToInt(source -> partitions(source.topicName()))
        .max()
        .orElseThrow();
  }

  /** So many tasks write to a repartition topic. */
  public int senders(Source<?, ?> internal) {
    return tasksWith(topology.writer(internal));
  }

  public List<TaskId> tasks() {
    return topology.subtopologies().stream()
        .flatMap(
            each ->
                IntStream.range(
                        0, each.nodes().stream().mapToInt(this::tasksWith).max().orElseThrow())
                    .mapToObj(partition -> new TaskId(each.name(), partition)))
        .toList();
  }

  /** The nodes that a task has, each after its inputs. */
  public List<Node> nodes(TaskId task) {
    return topology.subtopologies().stream()
        .filter(each -> each.name().equals(task.subtopology()))
        .flatMap(each -> each.nodes().stream())
        .filter(node -> task.partition() < tasksWith(node))
        .toList();
  }

  /** The partitions that a task reads. */
  public Map<TopicPartition, Source<?, ?>> inputs(TaskId task) {
    Map<TopicPartition, Source<?, ?>> inputs = new LinkedHashMap<>();
    new Subtopology(nodes(task))
        .sources()
        .forEach(
            source -> inputs.put(new TopicPartition(source.topicName(), task.partition()), source));
    return inputs;
  }

  /** The partitions of state that a task has. */
  public Map<TopicPartition, StateSpec> changelogs(TaskId task) {
    Map<TopicPartition, StateSpec> states = new LinkedHashMap<>();
    new Subtopology(nodes(task))
        .states()
        .forEach(
            state -> states.put(new TopicPartition(state.changelog(), task.partition()), state));
    fills(task)
        .forEach(
            fill ->
                states.put(new TopicPartition(fill.changelog(), task.partition()), fill.state()));
    return states;
  }

  /** The fills whose progress a task has, also those that are complete. */
  public List<Fill> fills(TaskId task) {
    return fills.stream().filter(fill -> nodes(task).contains(fill.node())).toList();
  }
}
