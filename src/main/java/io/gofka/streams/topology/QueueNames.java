package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.streams.topology.JoinPlan.Delayed;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The names under which delayed records are stored. A new version of an application takes over a
 * queue by its name, and is refused if records wait under a name that it lacks. So a name has to
 * change when the records would reach another branch, or be misread.
 */
final class QueueNames {
  private QueueNames() {}

  static Map<Delayed, String> of(Collection<Delayed> ways, Topology topology) {
    return of(ways, topology, Delayed::codecs);
  }

  /**
   * The names in a version that had no codecs for its computed values. A queue under such a name is
   * continued, so that {@code withCodec} can be added while records wait.
   */
  static Map<Delayed, String> withoutCodecs(Collection<Delayed> ways, Topology topology) {
    return of(
        ways,
        topology,
        way ->
            way.codecs().input().isPresent()
                ? way.codecs()
                : new StreamCodecs<>(way.codecs().key(), way.plainValues(), Optional.empty()));
  }

  private static Map<Delayed, String> of(
      Collection<Delayed> ways, Topology topology, Function<Delayed, StreamCodecs<?, ?>> codecs) {
    Map<Delayed, String> names = new HashMap<>();
    ways.forEach(way -> names.put(way, byPlace(way, topology, codecs)));
    for (List<Delayed> alike : withEqualNames(ways, names::get)) {
      alike.forEach(
          way -> names.merge(way, hash(labelsFrom(way.node(), topology)), String::concat));
    }
    // These branches differ only in their functions.
    for (List<Delayed> alike : withEqualNames(ways, names::get)) {
      alike.forEach(
          way -> names.merge(way, "-" + alike.indexOf(way) + "of" + alike.size(), String::concat));
    }
    return names;
  }

  private static List<List<Delayed>> withEqualNames(
      Collection<Delayed> ways, Function<Delayed, String> name) {
    return ways.stream()
        .sorted(Comparator.comparingInt(way -> way.node().id()))
        .collect(Collectors.groupingBy(name))
        .values()
        .stream()
        .filter(alike -> alike.size() > 1)
        .toList();
  }

  private static String byPlace(
      Delayed way, Topology topology, Function<Delayed, StreamCodecs<?, ?>> codecsOf) {
    if (way.table() == null) {
      StreamCodecs<?, ?> codecs = codecsOf.apply(way);
      Node from = way.input().node();
      return kindOf(codecs)
          + hash(
              List.of(
                  firstInput(from, topology),
                  from.label(),
                  way.node().label() + "/" + way.port(),
                  codecs.input().isPresent() ? "" : nameOf(codecs.value())));
    }
    String codec = nameOf(way.table().codec());
    return way.node().state == null
        ? way.table().name() + hash(List.of(firstInput(way.node(), topology), codec))
        : way.node().state.name() + "/" + way.port() + hash(List.of(way.table().name(), codec));
  }

  private static String kindOf(StreamCodecs<?, ?> codecs) {
    if (codecs.isPlain()) {
      return "plain";
    }
    return codecs.input().isPresent() ? "input" : "stream";
  }

  private static String firstInput(Node node, Topology topology) {
    return topology.sourcesBefore(node).get(0).name();
  }

  private static String nameOf(Codec<?> codec) {
    return KnownCodecs.namesOf(codec).get(0);
  }

  /** The labels of a node and of the nodes that follow it, which name outputs and states. */
  private static List<String> labelsFrom(Node first, Topology topology) {
    Set<Node> reached = new HashSet<>(Set.of(first));
    for (Node node : topology.nodes()) {
      if (node.inputs().stream().anyMatch(input -> reached.contains(input.node()))) {
        reached.add(node);
      }
    }
    return reached.stream().map(Node::label).sorted().toList();
  }

  private static String hash(List<String> parts) {
    return "-" + Integer.toHexString(String.join(">", parts).hashCode());
  }
}
