package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.consumer.ConsumerProfile;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups.Described;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups.DescribedMember;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupDescribeRequest;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse.Assignment;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse.DescribedGroup;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse.Member;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse.TopicPartitions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * ConsumerGroupDescribe, key 69, versions 0 and 1 (KIP-848). v1 the protocol of each member
 * (KIP-1099). A group with partitions of a topic that the client may not describe is refused.
 */
public final class ConsumerGroupDescribeHandler
    implements ApiHandler<ConsumerGroupDescribeRequest> {
  private static final byte CLASSIC_MEMBER = 0;
  private static final byte CONSUMER_MEMBER = 1;

  private final BrokerContext broker;

  public ConsumerGroupDescribeHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(ConsumerGroupDescribeRequest request, RequestContext context) {
    GroupApis.require(GroupType.CONSUMER, broker);
    return GroupApis.describe(
            broker,
            context,
            request.groupIds(),
            groupId -> refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED, null),
            allowed ->
                broker
                    .bus()
                    .request(GroupAddresses.CONSUMER_DESCRIBE, new DescribeConsumerGroups(allowed)),
            group -> answer(group, request.includeAuthorizedOperations(), context))
        .map(groups -> Reply.of(new ConsumerGroupDescribeResponse().groups(groups)));
  }

  private DescribedGroup answer(Described group, boolean operations, RequestContext context) {
    if (group.error() != ErrorCode.NONE) {
      return refused(group.groupId(), group.error(), group.errorMessage());
    }
    List<Member> members = group.members().stream().map(this::member).toList();
    boolean visible =
        members.stream()
            .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
            .flatMap(assignment -> assignment.topicPartitions().stream())
            .map(TopicPartitions::topicName)
            .distinct()
            .allMatch(topic -> broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, topic));
    if (!visible) {
      return refused(
          group.groupId(),
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          "the group reads topics that this client may not describe");
    }
    DescribedGroup answer =
        new DescribedGroup()
            .groupId(group.groupId())
            .groupState(group.state())
            .groupEpoch(group.groupEpoch())
            .assignmentEpoch(group.targetEpoch())
            .assignorName(group.assignor())
            .members(members);
    return operations
        ? answer.authorizedOperations(
            AuthorizedOperations.of(broker, context, ResourceType.GROUP, group.groupId()))
        : answer;
  }

  private Member member(DescribedMember member) {
    ConsumerProfile profile = member.profile();
    return new Member()
        .memberId(member.memberId())
        .memberEpoch(member.memberEpoch())
        .instanceId(profile.client().instanceId().orElse(null))
        .rackId(profile.client().rackId().orElse(null))
        .clientId(profile.client().clientId())
        .clientHost(profile.client().clientHost())
        .subscribedTopicNames(List.copyOf(profile.topics()))
        .subscribedTopicRegex(profile.regex().orElse(""))
        .assignment(assignment(member.assigned()))
        .targetAssignment(assignment(member.target()))
        .memberType(profile.classic().isPresent() ? CLASSIC_MEMBER : CONSUMER_MEMBER);
  }

  /** Without topics that have been deleted. */
  private Assignment assignment(Set<PartitionId> partitions) {
    ClusterImage image = broker.image().get();
    List<PartitionId> existing =
        partitions.stream()
            .filter(partition -> image.topic(partition.topicId()).isPresent())
            .toList();
    return new Assignment()
        .topicPartitions(
            PartitionId.byTopic(
                existing,
                (topicId, indexes) ->
                    new TopicPartitions()
                        .topicId(topicId)
                        .topicName(image.topic(topicId).orElseThrow().name())
                        .partitions(indexes)));
  }

  @Override
  public ApiMessage errorResponse(ConsumerGroupDescribeRequest request, ApiException error) {
    return new ConsumerGroupDescribeResponse()
        .groups(
            request.groupIds().stream()
                .map(groupId -> refused(groupId, error.errorCode(), error.getMessage()))
                .toList());
  }

  private static DescribedGroup refused(String groupId, ErrorCode error, String message) {
    return new DescribedGroup().groupId(groupId).errorCode(error.code()).errorMessage(message);
  }
}
