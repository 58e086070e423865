package io.gofka.broker.api.group;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.consumer.ConsumerProfile;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups;
import io.gofka.coordinator.group.consumer.DescribeConsumerGroups.Described;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup.DescribedMember;
import io.gofka.coordinator.group.message.GroupAddresses;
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
    extends EpochGroupDescribeHandler<ConsumerGroupDescribeRequest, Described, DescribedGroup> {
  private static final byte CLASSIC_MEMBER = 0;
  private static final byte CONSUMER_MEMBER = 1;

  public ConsumerGroupDescribeHandler(BrokerContext broker) {
    super(broker, GroupType.CONSUMER);
  }

  @Override
  protected List<String> groupIds(ConsumerGroupDescribeRequest request) {
    return request.groupIds();
  }

  @Override
  protected Future<List<Described>> askCoordinator(List<String> groupIds) {
    return broker
        .bus()
        .request(GroupAddresses.CONSUMER_DESCRIBE, new DescribeConsumerGroups(groupIds));
  }

  @Override
  protected DescribedGroup entry(
      ConsumerGroupDescribeRequest request, Described group, RequestContext client) {
    List<Member> members = group.members().stream().map(this::member).toList();
    requireDescribe(
        members.stream()
            .flatMap(member -> Stream.of(member.assignment(), member.targetAssignment()))
            .flatMap(assignment -> assignment.topicPartitions().stream())
            .map(TopicPartitions::topicName),
        client);
    return new DescribedGroup()
        .groupId(group.groupId())
        .groupState(group.state())
        .groupEpoch(group.groupEpoch())
        .assignmentEpoch(group.targetEpoch())
        .assignorName(group.assignor())
        .members(members)
        .authorizedOperations(
            authorizedOperations(request.includeAuthorizedOperations(), group, client));
  }

  private Member member(DescribedMember<ConsumerProfile, PartitionId> member) {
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
    return new ConsumerGroupDescribeResponse().groups(entries);
  }
}
