package io.gofka.broker.api.group;

import static io.gofka.broker.api.group.HeartbeatFields.require;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.consumer.ConsumerHeartbeat;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.platform.config.NamePattern;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupHeartbeatRequest;
import io.gofka.protocol.message.ConsumerGroupHeartbeatResponse;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/**
 * ConsumerGroupHeartbeat, key 68, versions 0 and 1 (KIP-848): a member of a consumer group joins,
 * shows that it is alive, gets its partitions, or leaves. v1 subscription by regular expression;
 * the client chooses its member id (KIP-1082).
 */
public final class ConsumerGroupHeartbeatHandler
    implements ApiHandler<ConsumerGroupHeartbeatRequest> {
  private static final short FIRST_WITH_OWN_MEMBER_ID = 1;
  private static final int UNCHANGED = -1;

  private final BrokerContext broker;

  public ConsumerGroupHeartbeatHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(ConsumerGroupHeartbeatRequest request, RequestContext context) {
    GroupApis.require(GroupType.CONSUMER, broker);
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    Optional<List<String>> topics = Optional.ofNullable(request.subscribedTopicNames());
    HeartbeatFields.requireDescribe(broker, context, topics.orElse(List.of()));
    check(request, context);
    Profile.Client client = HeartbeatFields.client(request.instanceId(), request.rackId(), context);
    ConsumerHeartbeat heartbeat =
        new ConsumerHeartbeat(
            request.groupId(),
            new MemberHeartbeat<>(
                memberId(request), request.memberEpoch(), client.instanceId(), owned(request)),
            client,
            request.rebalanceTimeoutMs() == UNCHANGED
                ? OptionalInt.empty()
                : OptionalInt.of(request.rebalanceTimeoutMs()),
            topics,
            Optional.ofNullable(request.subscribedTopicRegex()),
            Optional.ofNullable(request.serverAssignor()),
            topic -> broker.mayQuietly(context, Operation.DESCRIBE, ResourceType.TOPIC, topic));
    return broker
        .bus()
        .request(GroupAddresses.CONSUMER_HEARTBEAT, heartbeat)
        .map(answer -> Reply.of(response(heartbeat, answer)));
  }

  private static void check(ConsumerGroupHeartbeatRequest request, RequestContext context) {
    int epoch = request.memberEpoch();
    require(!request.groupId().isBlank(), "GroupId can't be empty.");
    require(
        !request.memberId().isBlank()
            || ((epoch == Current.JOINING || epoch == Current.AWAY)
                && context.apiVersion() < FIRST_WITH_OWN_MEMBER_ID),
        "MemberId can't be empty.");
    if (epoch < Current.AWAY) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "MemberEpoch is " + epoch + ", but must be at least " + Current.AWAY + ".");
    }
    require(
        epoch != Current.AWAY || request.instanceId() != null,
        "Only a member with an InstanceId can leave with epoch " + Current.AWAY + ".");
    require(request.rebalanceTimeoutMs() >= UNCHANGED, "RebalanceTimeoutMs can't be negative.");
    if (epoch == Current.JOINING) {
      require(
          request.rebalanceTimeoutMs() != UNCHANGED,
          "A member that joins must send RebalanceTimeoutMs.");
      require(
          request.topicPartitions() != null && request.topicPartitions().isEmpty(),
          "A member that joins must send empty TopicPartitions.");
      require(
          request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null,
          "A member that joins must send SubscribedTopicNames or SubscribedTopicRegex.");
    }
    if (request.subscribedTopicRegex() != null && !request.subscribedTopicRegex().isEmpty()) {
      NamePattern.check(request.subscribedTopicRegex(), "topics");
    }
  }

  private static String memberId(ConsumerGroupHeartbeatRequest request) {
    return request.memberId().isBlank() ? UUID.randomUUID().toString() : request.memberId();
  }

  private static Optional<Set<PartitionId>> owned(ConsumerGroupHeartbeatRequest request) {
    if (request.topicPartitions() == null) {
      return Optional.empty();
    }
    Set<PartitionId> owned = new HashSet<>();
    for (var topic : request.topicPartitions()) {
      topic.partitions().forEach(index -> owned.add(new PartitionId(topic.topicId(), index)));
      require(
          owned.size() <= RecordSizes.MAX_UNITS,
          "TopicPartitions has more partitions than a member can own.");
    }
    return Optional.of(owned);
  }

  private static ConsumerGroupHeartbeatResponse response(
      ConsumerHeartbeat heartbeat, MemberHeartbeat.Answer<PartitionId> answer) {
    var response =
        new ConsumerGroupHeartbeatResponse()
            .memberId(answer.memberId())
            .memberEpoch(answer.memberEpoch())
            .heartbeatIntervalMs(answer.heartbeatIntervalMs());
    if (heartbeat.beat().leaves() || !(answer.changed() || heartbeat.isFull())) {
      return response;
    }
    return response.assignment(
        new ConsumerGroupHeartbeatResponse.Assignment()
            .topicPartitions(
                PartitionId.byTopic(
                    answer.assigned(),
                    (topicId, partitions) ->
                        new ConsumerGroupHeartbeatResponse.TopicPartitions()
                            .topicId(topicId)
                            .partitions(partitions))));
  }

  @Override
  public ApiMessage errorResponse(ConsumerGroupHeartbeatRequest request, ApiException error) {
    return new ConsumerGroupHeartbeatResponse()
        .errorCode(GroupApis.forMember(error.errorCode()).code())
        .errorMessage(error.getMessage());
  }
}
