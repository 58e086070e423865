package io.gofka.streams.topology;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The user's topics whose readers an application tells its time, and what leads to them. */
public final class TimedOutputs {
  private final Set<Node> writers;
  private final Set<Node> before = new HashSet<>();
  private final Map<String, Set<String>> inputs = new TreeMap<>();

  TimedOutputs(Topology topology) {
    this.writers =
        topology.nodes().stream()
            .filter(node -> topology.time().writesHeader() && node.writesTo != null)
            .filter(node -> topology.repartitionReader(node).isEmpty())
            .collect(Collectors.toSet());
    for (String topic : writers.stream().map(node -> node.writesTo).distinct().toList()) {
      Set<Node> leading = topology.nodesUpTo(node -> topic.equals(node.writesTo));
      before.addAll(leading);
      inputs.put(topic, Set.copyOf(userInputsAmong(leading)));
    }
  }

  private static List<String> userInputsAmong(Set<Node> nodes) {
    return nodes.stream()
        .flatMap(node -> node.source().stream())
        .filter(source -> !source.isInternal())
        .map(Source::topicName)
        .toList();
  }

  public Set<String> topics() {
    return Collections.unmodifiableSet(inputs.keySet());
  }

  public boolean isWrittenBy(Node node) {
    return writers.contains(node);
  }

  /** Whether the node writes an output, or its time reaches a node that does. */
  public boolean follow(Node node) {
    return before.contains(node);
  }

  /** Whether the time of a user's input reaches an output. False for any other two topics. */
  public boolean dependsOn(String output, String input) {
    return inputs.getOrDefault(output, Set.of()).contains(input);
  }

  /** Whether the application computes an output from that same topic, also by way of others. */
  public boolean isInCycle(String output) {
    Set<String> reached = new HashSet<>(inputs.getOrDefault(output, Set.of()));
    for (int hops = 1; hops < inputs.size(); hops++) {
      List.copyOf(reached).forEach(topic -> reached.addAll(inputs.getOrDefault(topic, Set.of())));
    }
    return reached.contains(output);
  }
}
