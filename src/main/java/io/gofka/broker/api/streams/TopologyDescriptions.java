package io.gofka.broker.api.streams;

import io.gofka.broker.api.group.HeartbeatFields;
import io.gofka.coordinator.group.streams.topology.TopologyDescription;
import io.gofka.coordinator.group.streams.topology.TopologyDescription.Node;
import io.gofka.protocol.message.StreamsGroupDescribeResponse;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionGlobalStore;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionNode;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopologyDescriptionSubtopology;
import io.gofka.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import java.util.List;
import java.util.Optional;

/** A topology description as members send it, and as StreamsGroupDescribe returns it. */
final class TopologyDescriptions {
  private TopologyDescriptions() {}

  static TopologyDescription read(
      StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescription sent) {
    return new TopologyDescription(
        sent.subtopologies().stream()
            .map(
                part ->
                    new TopologyDescription.Subtopology(
                        part.subtopologyId(),
                        part.nodes().stream().map(TopologyDescriptions::read).toList()))
            .toList(),
        sent.globalStores().stream()
            .map(store -> globalStore(read(store.source()), read(store.processor())))
            .toList());
  }

  private static TopologyDescription.GlobalStore globalStore(Node source, Node processor) {
    HeartbeatFields.require(
        source.type() == Node.SOURCE && processor.type() == Node.PROCESSOR,
        "A global store needs a source node and a processor node.");
    return new TopologyDescription.GlobalStore(source, processor);
  }

  private static Node read(
      StreamsGroupTopologyDescriptionUpdateRequest.TopologyDescriptionNode node) {
    HeartbeatFields.require(
        node.nodeType() >= Node.SOURCE && node.nodeType() <= Node.SINK,
        "NodeType is " + node.nodeType() + ", but must be 1 (source), 2 (processor) or 3 (sink).");
    return new Node(
        node.name(),
        node.nodeType(),
        List.copyOf(node.sourceTopics()),
        Optional.ofNullable(node.sinkTopic()),
        List.copyOf(node.stores()),
        List.copyOf(node.successors()));
  }

  static StreamsGroupDescribeResponse.TopologyDescription write(TopologyDescription description) {
    return new StreamsGroupDescribeResponse.TopologyDescription()
        .subtopologies(
            description.subtopologies().stream()
                .map(
                    part ->
                        new TopologyDescriptionSubtopology()
                            .subtopologyId(part.id())
                            .nodes(part.nodes().stream().map(TopologyDescriptions::write).toList()))
                .toList())
        .globalStores(
            description.globalStores().stream()
                .map(
                    store ->
                        new TopologyDescriptionGlobalStore()
                            .source(write(store.source()))
                            .processor(write(store.processor())))
                .toList());
  }

  private static TopologyDescriptionNode write(Node node) {
    return new TopologyDescriptionNode()
        .name(node.name())
        .nodeType(node.type())
        .sourceTopics(node.sourceTopics())
        .sinkTopic(node.sinkTopic().orElse(null))
        .stores(node.stores())
        .successors(node.successors());
  }
}
