package io.gofka.streams.topology;

import io.gofka.streams.operator.Times;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How much {@code grace} lies on the ways of records, also across repartition topics. */
public final class Graces {
  /**
   * An operator for which records can be late.
   *
   * @param graceMs the least sum of the graces on a way to it
   */
  public record Ahead(Node operator, long graceMs) {}

  private final Topology topology;
  private final Map<Node, Long> sumsMs = new HashMap<>();

  Graces(Topology topology) {
    this.topology = topology;
    for (Node node : topology.nodes()) {
      sumsMs.put(node, plusOwn(node, before(node).mapToLong(sumsMs::get).max().orElse(0)));
    }
  }

  /** The largest sum of the graces on a way from the user's topics to the output of a node. */
  public long upTo(Node node) {
    return sumsMs.get(node);
  }

  /** The operators at or behind a node for which its records can be late. */
  public List<Ahead> ahead(Node from) {
    Map<Node, Long> leastMs = new HashMap<>(Map.of(from, 0L));
    List<Ahead> found = new ArrayList<>();
    for (Node node : topology.nodes()) {
      before(node)
          .filter(leastMs::containsKey)
          .mapToLong(leastMs::get)
          .min()
          .ifPresent(sumMs -> leastMs.put(node, plusOwn(node, sumMs)));
      if (node.countsLate() && leastMs.containsKey(node)) {
        found.add(new Ahead(node, leastMs.get(node)));
      }
    }
    return found;
  }

  private Stream<Node> before(Node node) {
    return Stream.concat(
        node.source().filter(Source::isInternal).map(topology::writer).stream(),
        node.inputs().stream().filter(input -> !input.isLookup()).map(Node.Input::node));
  }

  private static long plusOwn(Node node, long sumMs) {
    return Math.min(sumMs + node.graceMs, Times.FOREVER_MS);
  }
}
