package io.gofka.streams.topology;

import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.http.Variables;
import io.gofka.streams.state.StateFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** An application that has been described. Can't be changed, and may be used by all threads. */
public final class Topology {
  private final String name;
  private final List<Node> nodes;
  private final List<Graph.Name> names;
  private final List<TypedTopic<?, ?>> globalTables;
  private final Map<String, Integer> wantedPartitions;
  private final HandlerPolicy policy;
  private final Set<String> trustedTopics;
  private final TimeSettings time;
  private final List<Subtopology> subtopologies;
  private final Map<String, Node> readers = new HashMap<>();
  private final Map<Node, List<Source<?, ?>>> sourcesBefore = new HashMap<>();
  private final Map<String, Node> writers = new HashMap<>();
  private final Map<Source<?, ?>, List<Source<?, ?>>> copartitioned = new HashMap<>();
  private final Set<Node> needingTime;
  private final TimedOutputs outputs;
  private final JoinPlan joins;
  private final Placement placement;
  private final Graces graces;

  Topology(
      String name,
      List<Node> nodes,
      List<Graph.Name> names,
      List<TypedTopic<?, ?>> globalTables,
      Map<String, Integer> wantedPartitions,
      HandlerPolicy policy,
      Set<String> trustedTopics,
      TimeSettings time) {
    this.name = name;
    this.nodes = nodes;
    this.names = names;
    this.globalTables = globalTables;
    this.wantedPartitions = wantedPartitions;
    this.policy = policy;
    this.trustedTopics = trustedTopics;
    this.time = time;
    DisjointSets<Node> connected = new DisjointSets<>(nodes);
    for (Node node : nodes) {
      Set<Source<?, ?>> before = new LinkedHashSet<>();
      node.source()
          .ifPresent(
              source -> {
                before.add(source);
                readers.put(source.topicName(), node);
              });
      for (Node.Input input : node.inputs()) {
        connected.join(input.node(), node);
        before.addAll(sourcesBefore.get(input.node()));
      }
      sourcesBefore.put(node, List.copyOf(before));
    }
    this.subtopologies = connected.all().stream().map(Subtopology::new).toList();
    nodes.forEach(node -> node.writesTo().ifPresent(topic -> writers.put(topic, node)));
    findCopartitioned();
    this.needingTime = nodesUpTo(node -> node.isTimed);
    this.outputs = new TimedOutputs(this);
    this.graces = new Graces(this);
    this.placement = new Placement(this, names);
    this.joins = new JoinPlan(this);
    sources().stream().filter(Source::isInternal).forEach(this::addWaitingState);
  }

  private void addWaitingState(Source<?, ?> source) {
    String state = source.name() + InternalTopics.WAITING;
    reader(source).state =
        joins.needsState(reader(source))
            ? new StateSpec(state, InternalTopics.changelog(name, state), StateFormat.TIMED)
            : null;
  }

  public Graces graces() {
    return graces;
  }

  public Placement placement() {
    return placement;
  }

  public JoinPlan joins() {
    return joins;
  }

  private void findCopartitioned() {
    DisjointSets<Source<?, ?>> groups = new DisjointSets<>(sources());
    for (Node node : nodes) {
      if (node.needsKeysTogether()) {
        sourcesBefore(node).forEach(source -> groups.join(sourcesBefore(node).get(0), source));
      }
    }
    groups.all().forEach(group -> group.forEach(source -> copartitioned.put(source, group)));
  }

  /** Some nodes, and all whose time reaches them. */
  Set<Node> nodesUpTo(Predicate<Node> isLast) {
    Set<Node> found = new HashSet<>();
    for (int i = nodes.size() - 1; i >= 0; i--) {
      Node node = nodes.get(i);
      if (isLast.test(node) || repartitionReader(node).filter(found::contains).isPresent()) {
        found.add(node);
      }
      if (found.contains(node)) {
        node.inputs().stream()
            .filter(input -> !input.isLookup())
            .forEach(input -> found.add(input.node()));
      }
    }
    return found;
  }

  /** Of the application, and of its group. */
  public String name() {
    return name;
  }

  public List<Subtopology> subtopologies() {
    return subtopologies;
  }

  public List<Source<?, ?>> sources() {
    return new Subtopology(nodes).sources();
  }

  public List<StateSpec> states() {
    return new Subtopology(nodes).states();
  }

  public List<TypedTopic<?, ?>> globalTables() {
    return globalTables;
  }

  public HandlerPolicy policy() {
    return policy;
  }

  /** See {@link io.gofka.streams.Streams#trustPartitioning}. */
  boolean isTrusted(Source<?, ?> source) {
    return trustedTopics.contains(source.topicName());
  }

  public TimeSettings time() {
    return time;
  }

  /** Adds the settings that system properties and environment variables can give. */
  public Topology withDefaultsOf(Variables variables) {
    TimeSettings changed =
        time.withDefaultsOf(variables)
            .ignoring(
                namesIn(variables, "gofka.streams.ignore.writers", "GOFKA_STREAMS_IGNORE_WRITERS"));
    Set<String> trusted = new HashSet<>(trustedTopics);
    trusted.addAll(
        namesIn(variables, "gofka.streams.trust.partitioning", "GOFKA_STREAMS_TRUST_PARTITIONING"));
    return changed.equals(time) && trusted.equals(trustedTopics)
        ? this
        : new Topology(
            name, nodes, names, globalTables, wantedPartitions, policy, trusted, changed);
  }

  private static List<String> namesIn(Variables variables, String property, String variable) {
    Variables.Variable list = variables.first(property, variable).orElse(null);
    List<String> found = list == null ? List.of() : List.of(list.value().split("\\s*,\\s*", -1));
    if (!found.stream().allMatch(each -> each.matches("[\\w.-]+"))) {
      throw new IllegalArgumentException(
          "%s takes names, separated by commas; not '%s'".formatted(list.name(), list.value()));
    }
    return found;
  }

  public TimedOutputs outputs() {
    return outputs;
  }

  /** The user's topics that must exist: inputs, global tables, outputs, dead letters. */
  public NavigableSet<String> userTopics() {
    NavigableSet<String> topics = new TreeSet<>();
    sources().stream()
        .filter(source -> !source.isInternal())
        .forEach(source -> topics.add(source.topicName()));
    globalTables.forEach(table -> topics.add(table.name()));
    nodes.stream()
        .filter(node -> repartitionReader(node).isEmpty())
        .forEach(node -> node.writesTo().ifPresent(topics::add));
    policy.deadLetterTopic().ifPresent(topics::add);
    return topics;
  }

  public boolean hasNode(Predicate<Node> test) {
    return nodes.stream().anyMatch(test);
  }

  /** The node that reads an input. */
  public Node reader(Source<?, ?> source) {
    return readers.get(source.topicName());
  }

  /** The node that reads the repartition topic which this one writes. */
  public Optional<Node> repartitionReader(Node writer) {
    return writer.writesTo().map(readers::get).filter(reader -> reader.source.isInternal());
  }

  /** Whether a window, a join of streams, {@code sorted} or {@code process} is or follows it. */
  public boolean needsTime(Node node) {
    return needingTime.contains(node);
  }

  /**
   * The user's topics whose time counts. Until a task has read a record of one of them, no time
   * follows the wall clock.
   */
  public List<String> timedInputs() {
    return userInputs(this::needsTime);
  }

  /** The {@link #timedInputs}, and those whose time only the readers of an output need. */
  public List<String> inputsWithTime() {
    return userInputs(reader -> needsTime(reader) || outputs.follow(reader));
  }

  private List<String> userInputs(Predicate<Node> test) {
    return sources().stream()
        .filter(source -> !source.isInternal())
        .map(Source::topicName)
        .filter(topic -> test.test(readers.get(topic)))
        .toList();
  }

  /** The inputs of its subtopology from which a node gets records or rows. */
  public List<Source<?, ?>> sourcesBefore(Node node) {
    return sourcesBefore.get(node);
  }

  /** An input, and those that must have each key in the same partition. */
  List<Source<?, ?>> copartitioned(Source<?, ?> source) {
    return copartitioned.get(source);
  }

  /** Of these, the one whose codec and partitioner count: a topic of the user, if there is one. */
  Source<?, ?> model(Source<?, ?> source) {
    List<Source<?, ?>> group = copartitioned(source);
    return group.stream().filter(each -> !each.isInternal()).findFirst().orElse(group.get(0));
  }

  /** The node that writes a repartition topic. */
  Node writer(Source<?, ?> internal) {
    return writers.get(internal.topicName());
  }

  List<Node> nodes() {
    return nodes;
  }

  Optional<Integer> wantedPartitions(Source<?, ?> source) {
    return Optional.ofNullable(source.isInternal() ? wantedPartitions.get(source.name()) : null);
  }

  public Graph graph() {
    List<Graph.Vertex> vertices = new ArrayList<>();
    for (int i = 0; i < subtopologies.size(); i++) {
      for (Node node : subtopologies.get(i).nodes()) {
        vertices.add(
            new Graph.Vertex(
                node.id(),
                i,
                node.label(),
                node.inputs().stream().map(input -> input.node().id()).toList(),
                node.source().map(Source::topicName).orElse(""),
                node.writesTo().orElse(""),
                node.state().map(StateSpec::changelog).orElse("")));
      }
    }
    return new Graph(
        name,
        vertices,
        names.stream().map(this::withPartitioner).toList(),
        globalTables.stream().map(TypedTopic::name).toList());
  }

  /**
   * A join with a topic that has a partitioner moves the keys of a repartition topic. State behind
   * that notes the topic, so that no version adds or drops such a join unnoticed.
   */
  private Graph.Name withPartitioner(Graph.Name plain) {
    return nodes.stream()
        .filter(node -> node.state != null && node.state.name().equals(plain.name()))
        .flatMap(node -> sourcesBefore(node).stream())
        .filter(Source::isInternal)
        .map(this::model)
        .filter(model -> model.topic().partitioner().isPresent())
        .map(model -> "partitioned like " + model.name())
        .map(how -> plain.windows().isEmpty() ? how : plain.windows() + ", " + how)
        .map(
            text ->
                new Graph.Name(plain.name(), plain.kind(), text, plain.follows(), plain.codecs()))
        .findFirst()
        .orElse(plain);
  }
}
