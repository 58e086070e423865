package io.gofka.coordinator.group.streams;

import static io.gofka.protocol.CoordinatorRecords.readValue;

import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.protocol.message.StreamsGroupTopologyValue;
import io.gofka.protocol.message.StreamsGroupTopologyValue.CopartitionGroup;
import io.gofka.protocol.message.StreamsGroupTopologyValue.Subtopology;
import io.gofka.protocol.message.StreamsGroupTopologyValue.TopicConfig;
import io.gofka.protocol.message.StreamsGroupTopologyValue.TopicInfo;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;

/** The value of a {@link TopologyRecord}. */
final class TopologyValues {
  private TopologyValues() {}

  static StreamsGroupTopologyValue of(Topology topology) {
    return new StreamsGroupTopologyValue()
        .epoch(topology.epoch())
        .subtopologies(topology.subtopologies().stream().map(TopologyValues::of).toList());
  }

  private static Subtopology of(Topology.Subtopology part) {
    return new Subtopology()
        .subtopologyId(part.id())
        .sourceTopics(part.sourceTopics())
        .repartitionSinkTopics(part.repartitionSinks())
        .repartitionSourceTopics(
            part.repartitionSources().stream().map(TopologyValues::of).toList())
        .stateChangelogTopics(part.changelogs().stream().map(TopologyValues::of).toList())
        .copartitionGroups(
            part.copartitionGroups().stream()
                .map(
                    group ->
                        new CopartitionGroup()
                            .sourceTopics(group.sourceTopics())
                            .repartitionSourceTopics(group.repartitionSources()))
                .toList());
  }

  private static TopicInfo of(InternalTopic topic) {
    return new TopicInfo()
        .name(topic.name())
        .partitions(topic.partitions())
        .replicationFactor(topic.replicationFactor())
        .topicConfigs(
            topic.configs().entrySet().stream()
                .map(config -> new TopicConfig().key(config.getKey()).value(config.getValue()))
                .toList());
  }

  static Topology topology(ByteBuf bytes) {
    var value = readValue(bytes, StreamsGroupTopologyValue::read);
    return new Topology(
        value.epoch(), value.subtopologies().stream().map(TopologyValues::subtopology).toList());
  }

  private static Topology.Subtopology subtopology(Subtopology part) {
    return new Topology.Subtopology(
        part.subtopologyId(),
        part.sourceTopics(),
        part.repartitionSinkTopics(),
        part.repartitionSourceTopics().stream().map(TopologyValues::topic).toList(),
        part.stateChangelogTopics().stream().map(TopologyValues::topic).toList(),
        part.copartitionGroups().stream()
            .map(
                group ->
                    new Topology.CopartitionGroup(
                        group.sourceTopics(), group.repartitionSourceTopics()))
            .toList());
  }

  private static InternalTopic topic(TopicInfo topic) {
    Map<String, String> configs = new HashMap<>();
    topic.topicConfigs().forEach(config -> configs.put(config.key(), config.value()));
    return new InternalTopic(topic.name(), topic.partitions(), topic.replicationFactor(), configs);
  }
}
