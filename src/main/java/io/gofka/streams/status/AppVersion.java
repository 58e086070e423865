package io.gofka.streams.status;

import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Subtopology;
import io.gofka.streams.topology.Topology;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One version of an application, as the record {@code version/HASH} has it.
 *
 * @param hash of the graph; the same for programs that differ only in their functions
 * @param graph as it was read, it has no vertices if they are too many or too deep to be shown
 * @param partitions of each input, repartition topic and changelog
 * @param parts the subtopologies, at their {@link Graph.Vertex#subtopology}
 * @param timed the ids of the vertices whose time counts: {@link Topology#needsTime}
 */
public record AppVersion(
    String hash,
    Graph graph,
    Map<String, Integer> partitions,
    List<Part> parts,
    List<Integer> timed) {
  /** A subtopology: its {@link Subtopology#name}, and how many tasks it has. */
  public record Part(String name, int tasks) {}

  public static AppVersion of(Layout layout) {
    Topology topology = layout.topology();
    Map<String, Integer> partitions = new TreeMap<>();
    topology
        .sources()
        .forEach(in -> partitions.put(in.topicName(), layout.partitions(in.topicName())));
    topology
        .states()
        .forEach(state -> partitions.put(state.changelog(), layout.partitions(state.changelog())));
    List<Part> parts =
        topology.subtopologies().stream()
            .map(
                part ->
                    new Part(
                        part.name(),
                        part.nodes().stream().mapToInt(layout::tasksWith).max().orElseThrow()))
            .toList();
    List<Integer> timed =
        topology.subtopologies().stream()
            .flatMap(part -> part.nodes().stream())
            .filter(topology::needsTime)
            .map(Node::id)
            .toList();
    Graph graph = topology.graph();
    return new AppVersion(hashOf(graph), graph, partitions, parts, timed);
  }

  /** Sixteen hexadecimal digits. */
  public static String hashOf(Graph graph) {
    UUID digest = UUID.nameUUIDFromBytes(VersionJson.of(graph).toBuffer().getBytes());
    return HexFormat.of().toHexDigits(digest.getMostSignificantBits());
  }
}
