package io.gofka.broker.api.share;

import io.gofka.broker.api.CurrentLeaders;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.Payload;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.protocol.message.ShareFetchResponse;
import io.gofka.protocol.message.ShareFetchResponse.AcquiredRecords;
import io.gofka.protocol.message.ShareFetchResponse.LeaderIdAndEpoch;
import io.gofka.protocol.message.ShareFetchResponse.NodeEndpoint;
import io.gofka.protocol.message.ShareFetchResponse.PartitionData;
import io.gofka.protocol.message.ShareFetchResponse.ShareFetchableTopicResponse;
import io.netty.buffer.Unpooled;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Collects the response to a ShareFetch: the partitions with records, errors or acknowledgements,
 * and all partitions of a session that it opens.
 */
final class ShareFetchAnswer {
  private final Map<PartitionId, PartitionData> partitions = new LinkedHashMap<>();

  /** Without records, unless it has some already. */
  void add(PartitionId id) {
    of(id);
  }

  void addRefusal(PartitionId id, ApiException refusal) {
    of(id).errorCode(refusal.errorCode().code()).errorMessage(refusal.getMessage());
  }

  void addOutcome(PartitionId id, Acknowledgements.Outcome outcome) {
    of(id)
        .acknowledgeErrorCode(outcome.error().code())
        .acknowledgeErrorMessage(outcome.message().orElse(null));
  }

  /** Takes over the result's records. */
  void addResult(AcquireRecords.Result result) {
    PartitionData data =
        of(ShareTopics.idOf(result.partition()))
            .errorCode(result.error().code())
            .errorMessage(result.message().orElse(null))
            .records(result.records());
    for (AcquireRecords.Range range : result.acquired()) {
      data.acquiredRecords()
          .add(
              new AcquiredRecords()
                  .firstOffset(range.firstOffset())
                  .lastOffset(range.lastOffset())
                  .deliveryCount((short) range.deliveryCount()));
    }
  }

  private PartitionData of(PartitionId id) {
    return partitions.computeIfAbsent(
        id,
        first ->
            new PartitionData()
                .partitionIndex(id.partition())
                .records(Payload.of(Unpooled.EMPTY_BUFFER)));
  }

  ShareFetchResponse response(CurrentLeaders leaders) {
    Map<UUID, ShareFetchableTopicResponse> topics = new LinkedHashMap<>();
    partitions.forEach(
        (id, data) -> {
          CurrentLeaders.Leader leader =
              leaders.after(
                  id, ErrorCode.of(data.errorCode()), ErrorCode.of(data.acknowledgeErrorCode()));
          data.currentLeader(
              new LeaderIdAndEpoch().leaderId(leader.id()).leaderEpoch(leader.epoch()));
          topics
              .computeIfAbsent(
                  id.topicId(), topicId -> new ShareFetchableTopicResponse().topicId(topicId))
              .partitions()
              .add(data);
        });
    ShareFetchResponse response = new ShareFetchResponse();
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
