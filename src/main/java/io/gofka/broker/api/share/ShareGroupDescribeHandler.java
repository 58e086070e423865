package io.gofka.broker.api.share;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.SimpleAssignor;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DescribeShareGroups;
import io.gofka.coordinator.group.share.DescribeShareGroups.Described;
import io.gofka.coordinator.group.share.DescribeShareGroups.DescribedMember;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ShareGroupDescribeRequest;
import io.gofka.protocol.message.ShareGroupDescribeResponse;
import io.gofka.protocol.message.ShareGroupDescribeResponse.Assignment;
import io.gofka.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.gofka.protocol.message.ShareGroupDescribeResponse.Member;
import io.gofka.protocol.message.ShareGroupDescribeResponse.TopicPartitions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/**
 * ShareGroupDescribe, key 77, version 1 (KIP-932). A group with partitions of a topic that the
 * client may not describe is refused.
 */
public final class ShareGroupDescribeHandler implements ApiHandler<ShareGroupDescribeRequest> {
  private final BrokerContext broker;

  public ShareGroupDescribeHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(ShareGroupDescribeRequest request, RequestContext context) {
    GroupApis.require(GroupType.SHARE, broker);
    return GroupApis.describe(
            broker,
            context,
            request.groupIds(),
            groupId -> refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED, null),
            allowed ->
                broker
                    .bus()
                    .request(GroupAddresses.SHARE_GROUP_DESCRIBE, new DescribeShareGroups(allowed)),
            group -> answer(group, request.includeAuthorizedOperations(), context))
        .map(groups -> Reply.of(new ShareGroupDescribeResponse().groups(groups)));
  }

  private DescribedGroup answer(Described group, boolean operations, RequestContext context) {
    if (group.error() != ErrorCode.NONE) {
      return refused(group.groupId(), group.error(), group.errorMessage());
    }
    List<Member> members = group.members().stream().map(this::member).toList();
    boolean visible =
        members.stream()
            .flatMap(member -> member.assignment().topicPartitions().stream())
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
            .assignorName(SimpleAssignor.NAME)
            .members(members);
    return operations
        ? answer.authorizedOperations(
            AuthorizedOperations.of(broker, context, ResourceType.GROUP, group.groupId()))
        : answer;
  }

  private Member member(DescribedMember member) {
    Profile.Client client = member.profile().client();
    return new Member()
        .memberId(member.memberId())
        .memberEpoch(member.memberEpoch())
        .rackId(client.rackId().orElse(null))
        .clientId(client.clientId())
        .clientHost(client.clientHost())
        .subscribedTopicNames(List.copyOf(member.profile().topics()))
        .assignment(assignment(member.assigned()));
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
  public ApiMessage errorResponse(ShareGroupDescribeRequest request, ApiException error) {
    return new ShareGroupDescribeResponse()
        .groups(
            request.groupIds().stream()
                .map(groupId -> refused(groupId, error.errorCode(), error.getMessage()))
                .toList());
  }

  private static DescribedGroup refused(String groupId, ErrorCode error, String message) {
    return new DescribedGroup().groupId(groupId).errorCode(error.code()).errorMessage(message);
  }
}
