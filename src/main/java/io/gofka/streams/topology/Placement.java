package io.gofka.streams.topology;

import io.gofka.streams.operator.TableView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where it matters in which partitions the producers have put their keys. Keys that meet keys of an
 * internal topic must follow the {@link Partitioning}. Keys that only meet keys of the user's
 * topics may follow any rule, if it is always the same.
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

  /**
   * Records of the user's topics that meet only such records, in a join or in the state of their
   * key.
   *
   * @param own the topics from which the records come
   * @param partners the other topics of a join
   * @param tables those that the records look up or join
   * @param keepsStateOfKey whether the records of a key depend on each other, as in an aggregate
   */
  public record Meeting(
      List<Source<?, ?>> own,
      List<Source<?, ?>> partners,
      List<TableView<?, ?, ?>> tables,
      boolean keepsStateOfKey) {
    /** Each once. */
    public List<Source<?, ?>> sources() {
      return Stream.concat(own.stream(), partners.stream()).distinct().toList();
    }

    public List<String> topics() {
      return sources().stream().map(Source::topicName).sorted().toList();
    }
  }

  private record Port(Node node, int number) {}

  private static final Set<NameKind> STATES_OF_KEYS =
      Set.of(NameKind.AGGREGATE, NameKind.WINDOWS, NameKind.PROCESS);

  private final Topology topology;
  private final Map<Port, Meeting> meetings = new LinkedHashMap<>();
  private final Set<String> placedByProducer = new HashSet<>();
  private final Map<Port, Entry> entries = new HashMap<>();
  private final Set<Node> visited = new HashSet<>();
  private final Map<String, NameKind> kinds = new HashMap<>();

  Placement(Topology topology, List<Graph.Name> names) {
    this.topology = topology;
    topology.nodes().stream()
        .filter(node -> node.needsKeysTogether() && hasInternalSource(node))
        .forEach(this::findEntries);
    names.forEach(name -> kinds.put(name.name(), name.kind()));
    for (Node node : topology.nodes()) {
      if (node.needsKeysTogether() && !hasInternalSource(node)) {
        node.state().ifPresent(state -> placedByProducer.add(state.changelog()));
        findMeetings(node, keepsStateOfKey(node));
      }
    }
  }

  private boolean keepsStateOfKey(Node node) {
    return node.state()
        .map(state -> kinds.get(state.name()))
        .filter(STATES_OF_KEYS::contains)
        .isPresent();
  }

  private void findMeetings(Node node, boolean keepsStateOfKey) {
    for (int port = 0; port < node.inputs().size(); port++) {
      List<Node.Input> others = new ArrayList<>(node.inputs());
      Node.Input input = others.remove(port);
      List<Source<?, ?>> own = sourcesOfRecords(input).distinct().toList();
      List<Source<?, ?>> partners =
          others.stream()
              .flatMap(Placement::sourcesOfRecords)
              .distinct()
              .filter(source -> !own.equals(List.of(source)))
              .toList();
      List<TableView<?, ?, ?>> tables = new ArrayList<>();
      others.forEach(other -> tableOf(other).ifPresent(tables::add));
      boolean isTrusted =
          Stream.concat(own.stream(), partners.stream()).allMatch(topology::isTrusted);
      if (!input.isLookup() && !isTrusted && (keepsStateOfKey || !partners.isEmpty())) {
        meetings.put(new Port(node, port), new Meeting(own, partners, tables, keepsStateOfKey));
      }
    }
  }

  /** Without the tables that the records have looked up on their way. */
  private static Stream<Source<?, ?>> sourcesOfRecords(Node.Input input) {
    return Stream.concat(
        input.node().source().stream(),
        input.node().inputs().stream()
            .filter(before -> !before.isLookup())
            .flatMap(Placement::sourcesOfRecords));
  }

  private static Optional<TableView<?, ?, ?>> tableOf(Node.Input input) {
    return Optional.ofNullable(input.node().tables.get(input.output())).map(DescribedTable::view);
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
    return new Entry(topology.sourcesBefore(input.node()), tableOf(input));
  }

  /** Empty where the keys that come to this input of a node need no check. */
  public Optional<Entry> entryAt(Node node, int port) {
    return Optional.ofNullable(entries.get(new Port(node, port)));
  }

  public Optional<Meeting> meetingAt(Node node, int port) {
    return Optional.ofNullable(meetings.get(new Port(node, port)));
  }

  public List<Meeting> meetings() {
    return List.copyOf(meetings.values());
  }

  /** Whether the keys of a state are in the partitions that the producers have chosen. */
  public boolean isByProducer(String changelog) {
    return placedByProducer.contains(changelog);
  }
}
