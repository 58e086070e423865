package io.gofka.streams.topology;

import java.util.List;

/**
 * Nodes between which records go without a topic. A task is one partition of it.
 *
 * @param nodes each after its inputs
 */
public record Subtopology(List<Node> nodes) {
  /** That of its first input. */
  public String name() {
    return sources().get(0).name();
  }

  public List<Source<?, ?>> sources() {
    return nodes.stream().flatMap(node -> node.source().stream()).toList();
  }

  public List<StateSpec> states() {
    return nodes.stream().flatMap(node -> node.state().stream()).toList();
  }
}
