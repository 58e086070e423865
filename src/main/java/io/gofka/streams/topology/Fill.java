package io.gofka.streams.topology;

import io.gofka.streams.state.StateFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a table that an upgrade adds gets the rows from before the upgrade. The topic {@code
 * APP.NAME.fillstate} has the progress, and exists only for such a table. That topic is a changelog
 * of the tasks that have the rows, so the group gives those tasks to no older version.
 *
 * @param node in the tasks that have the rows
 * @param inputs the topics from which the rows come
 * @param feeds none for the table of a topic, which is read from the beginning
 */
public record Fill(
    String name, String changelog, Node node, List<Source<?, ?>> inputs, List<Feed<?, ?>> feeds) {
  /** For each name that could need a fill. */
  public static List<Fill> possibleIn(Topology topology) {
    List<Fill> fills = new ArrayList<>();
    for (Graph.Name name : topology.graph().names()) {
      of(topology, name, InternalTopics.fill(topology.name(), name.name())).ifPresent(fills::add);
      if (name.kind() == NameKind.FOREIGN_KEY_JOIN) {
        of(topology, name, InternalTopics.rightFill(topology.name(), name.name()))
            .ifPresent(fills::add);
      }
    }
    return fills;
  }

  private static Optional<Fill> of(Topology topology, Graph.Name name, String changelog) {
    List<Feed<?, ?>> feeds =
        topology.nodes().stream()
            .flatMap(node -> node.feeds.stream())
            .filter(feed -> feed.changelog().equals(changelog))
            .toList();
    Stream<Node> nodes =
        name.kind() == NameKind.TABLE
            ? topology.nodes().stream()
                .filter(node -> node.state != null && node.state.name().equals(name.name()))
            : feeds.stream().map(Feed::node);
    return nodes
        .findFirst()
        .map(node -> new Fill(name.name(), changelog, node, topology.sourcesBefore(node), feeds));
  }

  public boolean readsTopicAgain() {
    return feeds.isEmpty();
  }

  StateSpec state() {
    return new StateSpec(name, changelog, StateFormat.TABLE);
  }
}
