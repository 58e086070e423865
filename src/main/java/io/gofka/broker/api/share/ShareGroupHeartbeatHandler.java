package io.gofka.broker.api.share;

import static io.gofka.broker.api.group.HeartbeatFields.require;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.broker.api.group.HeartbeatFields;
import io.gofka.common.ApiException;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.ShareHeartbeat;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.ShareGroupHeartbeatRequest;
import io.gofka.protocol.message.ShareGroupHeartbeatResponse;
import io.gofka.protocol.message.ShareGroupHeartbeatResponse.Assignment;
import io.gofka.protocol.message.ShareGroupHeartbeatResponse.TopicPartitions;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * ShareGroupHeartbeat, key 76, version 1 (KIP-932): a member of a share group joins, shows that it
 * is alive, gets its partitions, or leaves.
 */
public final class ShareGroupHeartbeatHandler implements ApiHandler<ShareGroupHeartbeatRequest> {
  private final BrokerContext broker;

  public ShareGroupHeartbeatHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(ShareGroupHeartbeatRequest request, RequestContext context) {
    GroupApis.require(GroupType.SHARE, broker);
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    ShareMembers.checkMemberId(request.memberId());
    Optional<List<String>> topics = Optional.ofNullable(request.subscribedTopicNames());
    HeartbeatFields.requireDescribe(broker, context, topics.orElse(List.of()));
    check(request);
    ShareHeartbeat heartbeat =
        new ShareHeartbeat(
            request.groupId(),
            request.memberId(),
            request.memberEpoch(),
            HeartbeatFields.client(null, request.rackId(), context),
            topics,
            Flag.STARTS_AT_EARLIEST.isIn(request.unknownTaggedFields()));
    return broker
        .bus()
        .request(GroupAddresses.SHARE_GROUP_HEARTBEAT, heartbeat)
        .map(answer -> Reply.of(response(heartbeat, answer)));
  }

  private static void check(ShareGroupHeartbeatRequest request) {
    int epoch = request.memberEpoch();
    List<String> topics = request.subscribedTopicNames();
    require(!request.groupId().isBlank(), "GroupId can't be empty.");
    require(!request.memberId().isBlank(), "MemberId can't be empty.");
    require(
        epoch >= Current.LEAVING,
        "MemberEpoch is " + epoch + ", but must be at least " + Current.LEAVING + ".");
    require(
        epoch != Current.JOINING || (topics != null && !topics.isEmpty()),
        "A member that joins must send SubscribedTopicNames.");
  }

  /** A member that sends its topics may have had an error, and expects its assignment again. */
  private static ShareGroupHeartbeatResponse response(
      ShareHeartbeat heartbeat, MemberHeartbeat.Answer<PartitionId> answer) {
    var response =
        new ShareGroupHeartbeatResponse()
            .memberId(answer.memberId())
            .memberEpoch(answer.memberEpoch())
            .heartbeatIntervalMs(answer.heartbeatIntervalMs());
    if (heartbeat.memberEpoch() == Current.LEAVING
        || !(answer.changed() || heartbeat.topics().isPresent())) {
      return response;
    }
    return response.assignment(
        new Assignment()
            .topicPartitions(
                PartitionId.byTopic(
                    answer.assigned(),
                    (topicId, partitions) ->
                        new TopicPartitions().topicId(topicId).partitions(partitions))));
  }

  @Override
  public ApiMessage errorResponse(ShareGroupHeartbeatRequest request, ApiException error) {
    return new ShareGroupHeartbeatResponse()
        .errorCode(GroupApis.forMember(error.errorCode()).code())
        .errorMessage(error.getMessage());
  }
}
