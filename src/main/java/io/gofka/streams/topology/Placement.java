package io.gofka.streams.topology;

import io.gofka.streams.operator.TableView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where keys that a producer has placed meet keys that the application has placed. Results there
 * are right only if the producer has followed the {@link Partitioning}.
 */
public final class Placement {
  /**
   * Records of the user's topics on their way to such a meeting.
   *
   * @param table the stored rows, if the records are changes of a table
   */
  public record Entry(List<Source<?, ?>> sources, Optional<TableView<?, ?, ?>> table) {
    public String topics() {
      return sources.stream().map(Source::name).collect(Collectors.joining(" and "));
    }
  }

  private record Port(Node node, int number) {}

  private final Topology topology;
  private final Map<Port, Entry> entries = new HashMap<>();
  private final Set<Node> visited = new HashSet<>();

  Placement(Topology topology) {
    this.topology = topology;
    topology.nodes().stream()
        .filter(node -> node.needsKeysTogether() && hasInternalSource(node))
        .forEach(this::findEntries);
  }

  private boolean hasInternalSource(Node node) {
    return topology.sourcesBefore(node).stream().anyMatch(Source::isInternal);
  }

  private void findEntries(Node node) {
    if (!visited.add(node)) {
      return;
    }
    for (int port = 0; port < node.inputs().size(); port++) {
      Node.Input input = node.inputs().get(port);
      if (hasInternalSource(input.node())) {
        findEntries(input.node());
      } else if (input.isLookup()) {
        // No records come by a lookup, so they are checked as they enter the table.
        for (int before = 0; before < input.node().inputs().size(); before++) {
          entries.put(new Port(input.node(), before), entryOf(input));
        }
      } else {
        entries.put(new Port(node, port), entryOf(input));
      }
    }
  }

  private Entry entryOf(Node.Input input) {
    return new Entry(
        topology.sourcesBefore(input.node()),
        Optional.ofNullable(input.node().tables.get(input.output())).map(DescribedTable::view));
  }

  /** Empty where the keys that come to this input of a node need no check. */
  public Optional<Entry> entryAt(Node node, int port) {
    return Optional.ofNullable(entries.get(new Port(node, port)));
  }
}
