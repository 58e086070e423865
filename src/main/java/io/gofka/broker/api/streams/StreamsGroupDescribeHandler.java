package io.gofka.broker.api.streams;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.EpochGroupDescribeHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup.DescribedMember;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups.Described;
import io.gofka.coordinator.group.streams.StreamsProfile;
import io.gofka.coordinator.group.streams.Task;
import io.gofka.coordinator.group.streams.TaskOffsets;
import io.gofka.coordinator.group.streams.assign.TaskId;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.coordinator.group.streams.topology.TopologyDescription;
import io.gofka.platform.config.ModernGroupKeys;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.StreamsGroupDescribeRequest;
import io.gofka.protocol.message.StreamsGroupDescribeResponse;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.Assignment;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.Endpoint;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.KeyValue;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.Member;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TaskIds;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TaskOffset;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * StreamsGroupDescribe, key 89, versions 0 and 1 (KIP-1071, KIP-1331). A group whose topology has a
 * topic that the client may not describe is refused.
 */
public final class StreamsGroupDescribeHandler
    extends EpochGroupDescribeHandler<StreamsGroupDescribeRequest, Described, DescribedGroup> {
  /** For a group whose first member wasn't admitted: Kafka's admin client fails on null. */
  private static final Topology NO_TOPOLOGY = new Topology(0, List.of());

  // Values of TopologyDescriptionStatus.
  private static final byte NOT_STORED = 1;
  private static final byte AVAILABLE = 3;

  public StreamsGroupDescribeHandler(BrokerContext broker) {
    super(broker, GroupType.STREAMS);
  }

  @Override
  protected List<String> groupIds(StreamsGroupDescribeRequest request) {
    return request.groupIds();
  }

  @Override
  protected Future<List<Described>> askCoordinator(List<String> groupIds) {
    return broker
        .bus()
        .request(GroupAddresses.STREAMS_DESCRIBE, new DescribeStreamsGroups(groupIds));
  }

  @Override
  protected DescribedGroup entry(
      StreamsGroupDescribeRequest request, Described group, RequestContext client) {
    Topology topology = group.topology().orElse(NO_TOPOLOGY);
    requireDescribe(topology.topics().stream(), client);
    var entry = new DescribedGroup();
    if (request.includeTopologyDescription()) {
      requireDescribe(group.description().stream().flatMap(TopologyDescription::topics), client);
      entry
          .topologyDescription(group.description().map(TopologyDescriptions::write).orElse(null))
          .topologyDescriptionStatus(group.description().isPresent() ? AVAILABLE : NOT_STORED);
    }
    return entry
        .groupId(group.groupId())
        .assignorName(ModernGroupKeys.STREAMS_ASSIGNOR)
        .groupState(group.state())
        .groupEpoch(group.groupEpoch())
        .assignmentEpoch(group.targetEpoch())
        .topology(
            new StreamsGroupDescribeResponse.Topology()
                .epoch(topology.epoch())
                .subtopologies(
                    topology.subtopologies().stream()
                        .map(StreamsGroupDescribeHandler::subtopology)
                        .toList()))
        .members(group.members().stream().map(member -> member(member, group)).toList())
        .authorizedOperations(
            authorizedOperations(request.includeAuthorizedOperations(), group, client));
  }

  private static Subtopology subtopology(Topology.Subtopology part) {
    return new Subtopology()
        .subtopologyId(part.id())
        .sourceTopics(part.sourceTopics())
        .repartitionSinkTopics(part.repartitionSinks())
        .repartitionSourceTopics(topics(part.repartitionSources()))
        .stateChangelogTopics(topics(part.changelogs()));
  }

  private static List<TopicInfo> topics(List<InternalTopic> topics) {
    return topics.stream()
        .map(
            topic ->
                new TopicInfo()
                    .name(topic.name())
                    .partitions(topic.partitions())
                    .replicationFactor(topic.replicationFactor())
                    .topicConfigs(pairs(topic.configs())))
        .toList();
  }

  private static Member member(DescribedMember<StreamsProfile, Task> member, Described group) {
    TaskOffsets reported =
        group.offsetsByMember().getOrDefault(member.memberId(), TaskOffsets.NONE);
    StreamsProfile profile = member.profile();
    return new Member()
        .memberId(member.memberId())
        .memberEpoch(member.memberEpoch())
        .instanceId(profile.client().instanceId().orElse(null))
        .rackId(profile.client().rackId().orElse(null))
        .clientId(profile.client().clientId())
        .clientHost(profile.client().clientHost())
        .topologyEpoch(profile.topologyEpoch())
        .processId(profile.processId())
        .userEndpoint(
            profile
                .endpoint()
                .map(at -> new Endpoint().host(at.host()).port(at.port()))
                .orElse(null))
        .clientTags(pairs(profile.clientTags()))
        .taskOffsets(offsets(reported.offsets()))
        .taskEndOffsets(offsets(reported.endOffsets()))
        .assignment(assignment(member.assigned()))
        .targetAssignment(assignment(member.target()));
  }

  private static List<TaskOffset> offsets(Optional<Map<TaskId, Long>> reported) {
    return reported.orElse(Map.of()).entrySet().stream()
        .map(
            task ->
                new TaskOffset()
                    .subtopologyId(task.getKey().subtopologyId())
                    .partition(task.getKey().partition())
                    .offset(task.getValue()))
        .toList();
  }

  private static Assignment assignment(Set<Task> tasks) {
    BiFunction<String, List<Integer>, TaskIds> ids =
        (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
    return new Assignment()
        .activeTasks(Task.bySubtopology(tasks, Task.Role.ACTIVE, ids))
        .standbyTasks(Task.bySubtopology(tasks, Task.Role.STANDBY, ids));
  }

  private static List<KeyValue> pairs(Map<String, String> map) {
    return map.entrySet().stream()
        .map(pair -> new KeyValue().key(pair.getKey()).value(pair.getValue()))
        .toList();
  }

  @Override
  protected DescribedGroup refused(String groupId, ErrorCode error, String message) {
    return new DescribedGroup().groupId(groupId).errorCode(error.code()).errorMessage(message);
  }

  @Override
  protected ApiMessage response(List<DescribedGroup> entries) {
    return new StreamsGroupDescribeResponse().groups(entries);
  }
}
