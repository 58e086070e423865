package io.gofka.broker.api.scrub;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.LogAddresses;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.GiveUpRecordsRequest;
import io.gofka.protocol.message.GiveUpRecordsRequest.ConfirmedRange;
import io.gofka.protocol.message.GiveUpRecordsResponse;
import io.gofka.protocol.message.GiveUpRecordsResponse.LostRange;
import io.vertx.core.Future;

/**
 * GiveUpRecords, Gofka's own key 20072, version 0: names the damaged offsets of a partition that
 * have no good copy, and begins to give up the confirmed offsets. It needs Alter on the cluster
 * and, like DeleteRecords, Delete on the topic.
 */
public final class GiveUpRecordsHandler implements ApiHandler<GiveUpRecordsRequest> {
  private final BrokerContext broker;

  public GiveUpRecordsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(GiveUpRecordsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    broker.require(context, Operation.DELETE, ResourceType.TOPIC, request.topic());
    TopicIdPartition partition = partitionOf(request);
    var question =
        new GiveUpRecords(
            partition, request.confirmed().stream().map(GiveUpRecordsHandler::range).toList());
    return broker
        .bus()
        .request(LogAddresses.LOG_GIVE_UP.at(broker.shards().of(partition)), question)
        .map(lost -> Reply.of(response(lost)));
  }

  private TopicIdPartition partitionOf(GiveUpRecordsRequest request) {
    int index = request.partition();
    return broker
        .image()
        .get()
        .topic(request.topic())
        .filter(topic -> index >= 0 && index < topic.partitions().size())
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "the broker knows no partition "
                        + ClientName.shown(request.topic())
                        + "-"
                        + index))
        .partition(index);
  }

  private static OffsetRange range(ConfirmedRange range) {
    try {
      return new OffsetRange(range.startOffset(), range.endOffset());
    } catch (IllegalArgumentException empty) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, empty.getMessage());
    }
  }

  private static GiveUpRecordsResponse response(GiveUpRecords.Lost lost) {
    return new GiveUpRecordsResponse()
        .errorCode((lost.refusal().isEmpty() ? ErrorCode.NONE : ErrorCode.POLICY_VIOLATION).code())
        .errorMessage(lost.refusal().orElse(null))
        .lost(
            lost.ranges().stream()
                .map(
                    it ->
                        new LostRange()
                            .startOffset(it.startOffset())
                            .endOffset(it.endOffset())
                            .hasUnfittingCopy(lost.unfitting().contains(it))
                            .isMissing(lost.areMissing()))
                .toList());
  }
}
