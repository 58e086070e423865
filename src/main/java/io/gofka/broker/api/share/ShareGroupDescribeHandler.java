package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.EpochGroupDescribeHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.assign.SimpleAssignor;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup.DescribedMember;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.DescribeShareGroups;
import io.gofka.coordinator.group.share.DescribeShareGroups.Described;
import io.gofka.coordinator.group.share.ShareProfile;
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
public final class ShareGroupDescribeHandler
    extends EpochGroupDescribeHandler<ShareGroupDescribeRequest, Described, DescribedGroup> {
  public ShareGroupDescribeHandler(BrokerContext broker) {
    super(broker, GroupType.SHARE);
  }

  @Override
  protected List<String> groupIds(ShareGroupDescribeRequest request) {
    return request.groupIds();
  }

  @Override
  protected Future<List<Described>> askCoordinator(List<String> groupIds) {
    return broker
        .bus()
        .request(GroupAddresses.SHARE_GROUP_DESCRIBE, new DescribeShareGroups(groupIds));
  }

  @Override
  protected DescribedGroup entry(
      ShareGroupDescribeRequest request, Described group, RequestContext client) {
    List<Member> members = group.members().stream().map(this::member).toList();
    requireDescribe(
        members.stream()
            .flatMap(member -> member.assignment().topicPartitions().stream())
            .map(TopicPartitions::topicName),
        client);
    return new DescribedGroup()
        .groupId(group.groupId())
        .groupState(group.state())
        .groupEpoch(group.groupEpoch())
        .assignmentEpoch(group.targetEpoch())
        .assignorName(SimpleAssignor.NAME)
        .members(members)
        .authorizedOperations(
            authorizedOperations(request.includeAuthorizedOperations(), group, client));
  }

  private Member member(DescribedMember<ShareProfile, PartitionId> member) {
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

  private Assignment assignment(Set<PartitionId> partitions) {
    return new Assignment()
        .topicPartitions(
            byTopic(
                partitions,
                (topic, indexes) ->
                    new TopicPartitions()
                        .topicId(topic.id())
                        .topicName(topic.name())
                        .partitions(indexes)));
  }

  @Override
  protected DescribedGroup refused(String groupId, ErrorCode error, String message) {
    return new DescribedGroup().groupId(groupId).errorCode(error.code()).errorMessage(message);
  }

  @Override
  protected ApiMessage response(List<DescribedGroup> entries) {
    return new ShareGroupDescribeResponse().groups(entries);
  }
}
