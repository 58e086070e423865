package io.gofka.coordinator.group.streams.topology;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processors of an application of Kafka Streams (KIP-1331). It is only shown, and nothing is
 * decided by it, so its names need not fit together.
 */
public record TopologyDescription(List<Subtopology> subtopologies, List<GlobalStore> globalStores) {
  public record Subtopology(String id, List<Node> nodes) {}

  public record GlobalStore(Node source, Node processor) {}

  /**
   * @param type {@link #SOURCE}, {@link #PROCESSOR} or {@link #SINK}
   */
  public record Node(
      String name,
      byte type,
      List<String> sourceTopics,
      Optional<String> sinkTopic,
      List<String> stores,
      List<String> successors) {
    public static final byte SOURCE = 1;
    public static final byte PROCESSOR = 2;
    public static final byte SINK = 3;

    Stream<String> topics() {
      return Stream.concat(sourceTopics.stream(), sinkTopic.stream());
    }
  }

  /** Unlike the topics of a {@link Topology}, these include outputs and global tables. */
  public Stream<String> topics() {
    return nodes().flatMap(Node::topics);
  }

  /** Every text that it holds. */
  public Stream<String> names() {
    return Stream.of(
            subtopologies.stream().map(Subtopology::id),
            nodes().map(Node::name),
            topics(),
            nodes().flatMap(node -> node.stores().stream()),
            nodes().flatMap(node -> node.successors().stream()))
        .flatMap(names -> names);
  }

  private Stream<Node> nodes() {
    return Stream.concat(
        subtopologies.stream().flatMap(part -> part.nodes().stream()),
        globalStores.stream().flatMap(store -> Stream.of(store.source(), store.processor())));
  }
}
