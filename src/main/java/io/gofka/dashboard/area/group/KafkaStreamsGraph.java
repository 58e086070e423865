package io.gofka.dashboard.area.group;

import io.gofka.coordinator.group.streams.topology.TopologyDescription;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionNode;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionSubtopology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An application of Kafka Streams, in the form in which the page draws Gofka Streams. */
record KafkaStreamsGraph(
    String name,
    String summary,
    List<Subtopology> subtopologies,
    List<String> globalTables,
    List<String> notes) {
  /** More would make the page slow, and can't be read as a picture. */
  private static final int MAX_NODES_AND_EDGES = 4_000;

  private static final Pattern GENERATED =
      Pattern.compile("(?:KSTREAM|KTABLE|COGROUPKSTREAM)-([A-Z-]+)-\\d{10}");

  /**
   * @param operators each after its inputs
   */
  record Subtopology(String name, int tasks, List<Operator> operators) {}

  /**
   * @param name as in the application's log and metrics
   * @param dynamicSink whether a {@code TopicNameExtractor} chooses the topic for each record
   */
  record Operator(
      int id,
      String name,
      String label,
      List<Integer> inputs,
      Optional<String> reads,
      int partitions,
      Optional<String> writes,
      boolean dynamicSink,
      List<String> stores) {}

  /**
   * @param partitions the number of partitions of a topic; 0 if it doesn't exist
   */
  static KafkaStreamsGraph of(DescribedGroup group, ToIntFunction<String> partitions) {
    var description = group.topologyDescription();
    if (description == null) {
      return undrawn(
          group,
          "The graph appears when an instance with Kafka Streams 4.4 or later has sent its topology description.");
    }
    long size =
        description.subtopologies().stream()
            .flatMap(part -> part.nodes().stream())
            .mapToLong(node -> 1L + node.successors().size())
            .sum();
    if (size > MAX_NODES_AND_EDGES) {
      return undrawn(
          group,
          "The graph is too large to draw. kafka-streams-groups.sh --describe --topology prints it.");
    }

    return new KafkaStreamsGraph(
        group.groupId(),
        summary(group),
        description.subtopologies().stream()
            .filter(part -> !part.nodes().isEmpty())
            .map(part -> subtopology(part, partitions))
            .toList(),
        description.globalStores().stream()
            .flatMap(store -> store.source().sourceTopics().stream())
            .toList(),
        List.of());
  }

  private static KafkaStreamsGraph undrawn(DescribedGroup group, String why) {
    return new KafkaStreamsGraph(
        group.groupId(), summary(group), List.of(), List.of(), List.of(why));
  }

  private static String summary(DescribedGroup group) {
    long instances =
        group.members().stream()
            .filter(member -> member.memberEpoch() >= 0)
            .map(member -> member.processId())
            .distinct()
            .count();
    return instances == 0
        ? "Kafka Streams, stopped"
        : "Kafka Streams on " + instances + (instances == 1 ? " instance" : " instances");
  }

  private static Subtopology subtopology(
      TopologyDescriptionSubtopology part, ToIntFunction<String> partitions) {
    Map<String, List<Integer>> inputs = new HashMap<>();
    List<Operator> operators = new ArrayList<>();
    for (TopologyDescriptionNode node : inputsFirst(part.nodes())) {
      int id = operators.size();
      operators.add(
          new Operator(
              id,
              node.name(),
              label(node),
              List.copyOf(inputs.getOrDefault(node.name(), List.of())),
              Optional.of(String.join(", ", node.sourceTopics())).filter(names -> !names.isEmpty()),
              node.sourceTopics().stream().mapToInt(partitions).max().orElse(0),
              Optional.ofNullable(node.sinkTopic()),
              isDynamicSink(node),
              node.stores()));
      node.successors()
          .forEach(next -> inputs.computeIfAbsent(next, first -> new ArrayList<>()).add(id));
    }
    int tasks = operators.stream().mapToInt(Operator::partitions).max().orElse(0);
    return new Subtopology("Subtopology " + part.subtopologyId(), tasks, operators);
  }

  /** Nodes in or behind a cycle, which Kafka Streams never sends, come last. */
  private static List<TopologyDescriptionNode> inputsFirst(List<TopologyDescriptionNode> nodes) {
    Map<String, TopologyDescriptionNode> waiting = new TreeMap<>();
    nodes.forEach(node -> waiting.put(node.name(), node));
    Map<String, Integer> numInputs = new HashMap<>();
    waiting
        .values()
        .forEach(node -> node.successors().forEach(next -> numInputs.merge(next, 1, Integer::sum)));
    Deque<String> ready = new ArrayDeque<>(waiting.keySet());
    ready.removeIf(numInputs::containsKey);
    List<TopologyDescriptionNode> sorted = new ArrayList<>();
    while (!ready.isEmpty()) {
      TopologyDescriptionNode node = waiting.remove(ready.remove());
      sorted.add(node);
      for (String next : node.successors().stream().sorted().toList()) {
        if (numInputs.merge(next, -1, Integer::sum) == 0 && waiting.containsKey(next)) {
          ready.add(next);
        }
      }
    }
    sorted.addAll(waiting.values());
    return sorted;
  }

  private static boolean isDynamicSink(TopologyDescriptionNode node) {
    return node.nodeType() == TopologyDescription.Node.SINK && node.sinkTopic() == null;
  }

  private static String label(TopologyDescriptionNode node) {
    if (!node.sourceTopics().isEmpty()) {
      return String.join(", ", node.sourceTopics());
    }
    if (node.sinkTopic() != null) {
      return "to " + node.sinkTopic();
    }
    if (isDynamicSink(node)) {
      return "to (dynamic topic)";
    }
    Matcher generated = GENERATED.matcher(node.name());
    String what = generated.matches() ? generated.group(1).toLowerCase(Locale.ROOT) : node.name();
    String namedStores =
        node.stores().stream()
            .filter(store -> !GENERATED.matcher(store).lookingAt())
            .collect(Collectors.joining(", "));
    return (what + " " + namedStores).strip();
  }
}
