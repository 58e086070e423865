package io.gofka.broker.api.streams;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups.Described;
import io.gofka.coordinator.group.streams.DescribeStreamsGroups.DescribedMember;
import io.gofka.coordinator.group.streams.StreamsProfile;
import io.gofka.coordinator.group.streams.Task;
import io.gofka.coordinator.group.streams.topology.Topology;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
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
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * StreamsGroupDescribe, key 89, version 0 (KIP-1071). A group whose topology has a topic that the
 * client may not describe is refused.
 */
public final class StreamsGroupDescribeHandler implements ApiHandler<StreamsGroupDescribeRequest> {
  /** For a group whose first member wasn't admitted: Kafka's admin client fails on null. */
  private static final Topology NO_TOPOLOGY = new Topology(0, List.of());

  private final BrokerContext broker;

  public StreamsGroupDescribeHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(StreamsGroupDescribeRequest request, RequestContext context) {
    GroupApis.require(GroupType.STREAMS, broker);
    return GroupApis.describe(
            broker,
            context,
            request.groupIds(),
            groupId -> refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED, null),
            allowed ->
                broker
                    .bus()
                    .request(GroupAddresses.STREAMS_DESCRIBE, new DescribeStreamsGroups(allowed)),
            group -> answer(group, request.includeAuthorizedOperations(), context))
        .map(groups -> Reply.of(new StreamsGroupDescribeResponse().groups(groups)));
  }

  private DescribedGroup answer(Described group, boolean operations, RequestContext context) {
    if (group.error().isPresent()) {
      return refused(
          group.groupId(), group.error().get().errorCode(), group.error().get().getMessage());
    }
    Topology topology = group.topology().orElse(NO_TOPOLOGY);
    if (!topology.topics().stream()
        .allMatch(topic -> broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, topic))) {
      return refused(
          group.groupId(),
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          "the group uses topics that this client may not describe");
    }
    DescribedGroup answer =
        new DescribedGroup()
            .groupId(group.groupId())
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
            .members(group.members().stream().map(StreamsGroupDescribeHandler::member).toList());
    return operations
        ? answer.authorizedOperations(
            AuthorizedOperations.of(broker, context, ResourceType.GROUP, group.groupId()))
        : answer;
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

  private static Member member(DescribedMember member) {
    StreamsProfile profile = member.profile();
    return new Member()
        .memberId(member.memberId())
        .memberEpoch(member.memberEpoch())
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
        .assignment(assignment(member.assigned()))
        .targetAssignment(assignment(member.target()));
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
  public ApiMessage errorResponse(StreamsGroupDescribeRequest request, ApiException error) {
    return new StreamsGroupDescribeResponse()
        .groups(
            request.groupIds().stream()
                .map(groupId -> refused(groupId, error.errorCode(), error.getMessage()))
                .toList());
  }

  private static DescribedGroup refused(String groupId, ErrorCode error, String message) {
    return new DescribedGroup().groupId(groupId).errorCode(error.code()).errorMessage(message);
  }
}
