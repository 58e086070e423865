package io.gofka.broker.api.share;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.CurrentLeaders;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.session.SessionRequest;
import io.gofka.protocol.message.ShareAcknowledgeRequest;
import io.gofka.protocol.message.ShareAcknowledgeRequest.AcknowledgePartition;
import io.gofka.protocol.message.ShareAcknowledgeRequest.AcknowledgeTopic;
import io.gofka.protocol.message.ShareAcknowledgeResponse;
import io.gofka.protocol.message.ShareAcknowledgeResponse.LeaderIdAndEpoch;
import io.gofka.protocol.message.ShareAcknowledgeResponse.NodeEndpoint;
import io.gofka.protocol.message.ShareAcknowledgeResponse.PartitionData;
import io.gofka.protocol.message.ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * ShareAcknowledge, key 79, versions 1 and 2: acknowledge records of a share group without fetching
 * (KIP-932). v2 renews locks (KIP-1222).
 */
public final class ShareAcknowledgeHandler implements ApiHandler<ShareAcknowledgeRequest> {
  private final BrokerContext broker;
  private final ShareMembers members;

  public ShareAcknowledgeHandler(BrokerContext broker, ShareMembers members) {
    this.broker = broker;
    this.members = members;
  }

  @Override
  public void connectionClosed(long connectionId) {
    members.onConnectionClosed(connectionId);
  }

  @Override
  public Future<Reply> handle(ShareAcknowledgeRequest request, RequestContext client) {
    ShareMember member = members.identify(request.groupId(), request.memberId(), client);
    int epoch = request.shareSessionEpoch();
    if (epoch == SessionRequest.OPEN) {
      throw new ApiException(
          ErrorCode.INVALID_SHARE_SESSION_EPOCH, "only ShareFetch can open a share session");
    }
    Acknowledgements acknowledgements = acknowledgements(request);
    var valid =
        new AcknowledgeRecords(member, acknowledgements.check(new ShareTopics(broker, client)));
    var session =
        new SessionRequest(
            member,
            client.connection().id(),
            epoch,
            List.of(),
            List.of(),
            ShareTopics.existing(broker));
    return members
        .inSession(session, partitions -> members.acknowledge(valid))
        .map(
            reply ->
                Reply.of(
                    response(acknowledgements.outcomes(reply.results()), client)
                        .acquisitionLockTimeoutMs(reply.lockDurationMs())));
  }

  private static Acknowledgements acknowledgements(ShareAcknowledgeRequest request) {
    Acknowledgements all = new Acknowledgements(request.isRenewAck());
    for (AcknowledgeTopic topic : request.topics()) {
      for (AcknowledgePartition partition : topic.partitions()) {
        all.add(
            new PartitionId(topic.topicId(), partition.partitionIndex()),
            partition.acknowledgementBatches().stream()
                .map(
                    batch ->
                        new Acknowledgements.Sent(
                            batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                .toList());
      }
    }
    return all;
  }

  private ShareAcknowledgeResponse response(
      Map<PartitionId, Acknowledgements.Outcome> outcomes, RequestContext client) {
    CurrentLeaders leaders = new CurrentLeaders(broker, client);
    Map<UUID, ShareAcknowledgeTopicResponse> topics = new LinkedHashMap<>();
    outcomes.forEach(
        (id, outcome) -> {
          CurrentLeaders.Leader leader = leaders.after(id, outcome.error());
          topics
              .computeIfAbsent(
                  id.topicId(), topicId -> new ShareAcknowledgeTopicResponse().topicId(topicId))
              .partitions()
              .add(
                  new PartitionData()
                      .partitionIndex(id.partition())
                      .errorCode(outcome.error().code())
                      .errorMessage(outcome.message().orElse(null))
                      .currentLeader(
                          new LeaderIdAndEpoch()
                              .leaderId(leader.id())
                              .leaderEpoch(leader.epoch())));
        });
    ShareAcknowledgeResponse response = new ShareAcknowledgeResponse();
    response.responses().addAll(topics.values());
    for (CurrentLeaders.Node node : leaders.nodes()) {
      response
          .nodeEndpoints()
          .add(
              new NodeEndpoint()
                  .nodeId(node.id())
                  .host(node.endpoint().host())
                  .port(node.endpoint().port())
                  .rack(node.rack().orElse(null)));
    }
    return response;
  }
}
