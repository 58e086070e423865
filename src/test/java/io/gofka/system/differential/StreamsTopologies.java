package io.gofka.system.differential;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionGlobalStore;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionSubtopology;

/** The topologies that members of streams groups send, valid and nearly valid. */
record StreamsTopologies(Session session, Draw draw) {
  static final int EPOCH = 1;

  // Types of the nodes in a description.
  private static final int SOURCE = 1;
  private static final int PROCESSOR = 2;
  private static final int SINK = 3;

  void createTopics() {
    session.cluster().createTopic(session.name("a"), 1, Map.of());
    session.cluster().createTopic(session.name("log"), 1, Map.of());
    session.cluster().createTopic(session.name("b"), 2, Map.of());
    session.createTopic(session.name("wide"), 6, Map.of());
  }

  Topology stateless(String source) {
    return of(reading("0", source));
  }

  Topology oneStatefulTask() {
    return of(
        reading("0", "a")
            .setStateChangelogTopics(List.of(new TopicInfo().setName(session.name("log")))));
  }

  private static Topology of(Subtopology... parts) {
    return new Topology().setEpoch(EPOCH).setSubtopologies(List.of(parts));
  }

  private Subtopology reading(String id, String... sources) {
    return new Subtopology()
        .setSubtopologyId(id)
        .setSourceTopics(Stream.of(sources).map(session::name).toList());
  }

  /** Two subtopologies with a repartition topic between them. */
  Topology repartitioning(String groupId) {
    TopicInfo between = internal(groupId + "-repartition").setPartitions(draw.oneOf(0, 0, 1, 2));
    Subtopology writer =
        reading("0", draw.mostly("a", "unknown")).setRepartitionSinkTopics(List.of(between.name()));
    Subtopology reader =
        draw.oneOf(reading("1"), reading("1", "b")).setRepartitionSourceTopics(List.of(between));
    if (!reader.sourceTopics().isEmpty() && draw.oneIn(2)) {
      reader
          .copartitionGroups()
          .add(
              new CopartitionGroup()
                  .setSourceTopics(List.of((short) 0))
                  .setRepartitionSourceTopics(List.of((short) 0)));
    }
    if (draw.oneIn(2)) {
      reader
          .stateChangelogTopics()
          .add(internal(draw.oneOf(groupId + "-changelog", session.name("log"))));
    }
    if (draw.oneIn(3)) {
      draw.<Runnable>oneOf(
              () ->
                  writer.setSourceTopics(
                      List.of(draw.oneOf("", "a b", Topic.GROUP_METADATA_TOPIC_NAME))),
              () -> writer.setSourceTopics(List.of()),
              () -> writer.setSourceTopicRegex(List.of("a.*")),
              () -> writer.setRepartitionSinkTopics(List.of()),
              () -> writer.stateChangelogTopics().add(internal(session.name("a"))),
              () ->
                  writer.stateChangelogTopics().add(internal(groupId + "-fixed").setPartitions(1)),
              () ->
                  writer
                      .copartitionGroups()
                      .add(new CopartitionGroup().setSourceTopics(List.of((short) 5))))
          .run();
    }
    return of(writer, reader);
  }

  private TopicInfo internal(String name) {
    return new TopicInfo()
        .setName(name)
        .setReplicationFactor(draw.oneOf(0, 1, -1).shortValue())
        .setTopicConfigs(
            draw.times(
                draw.between(0, 1),
                () -> new KeyValue().setKey("cleanup.policy").setValue("compact")));
  }

  static Stream<String> internalTopics(Topology topology) {
    return topology.subtopologies().stream()
        .flatMap(
            it ->
                Stream.concat(
                    it.repartitionSourceTopics().stream(), it.stateChangelogTopics().stream()))
        .map(TopicInfo::name);
  }

  TopologyDescription description(boolean hasWrongNodeType) {
    var source =
        node("read", SOURCE)
            .setSourceTopics(List.of(session.name("a")))
            .setSuccessors(List.of(draw.mostly("count", "unknown")));
    var processor =
        node("count", hasWrongNodeType ? draw.oneOf(0, 4, PROCESSOR) : PROCESSOR)
            .setStores(List.of("counts"))
            .setSuccessors(List.of("write"));
    var sink = node("write", SINK).setSinkTopic(draw.oneOf(session.name("out"), null));
    var description = new TopologyDescription();
    description
        .subtopologies()
        .add(
            new TopologyDescriptionSubtopology()
                .setSubtopologyId("0")
                .setNodes(draw.mostly(List.of(source, processor, sink), List.of())));
    if (draw.oneIn(2)) {
      description
          .globalStores()
          .add(
              new TopologyDescriptionGlobalStore()
                  .setSource(hasWrongNodeType ? sink : source)
                  .setProcessor(processor));
    }
    return description;
  }

  private static TopologyDescriptionNode node(String name, int type) {
    return new TopologyDescriptionNode().setName(name).setNodeType((byte) type).setSinkTopic(null);
  }
}
