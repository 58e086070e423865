package io.gofka.broker.api.topic;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.gofka.protocol.message.ElectLeadersResponse;
import io.gofka.protocol.message.ElectLeadersResponse.PartitionResult;
import io.gofka.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.vertx.core.Future;

/**
 * ElectLeaders, key 43, versions 0 to 2: let partitions elect a leader (KIP-460). v0 elects
 * preferred leaders; v1 unclean ones, too, and an error for the request as a whole; v2 flexible.
 */
public final class ElectLeadersHandler implements ApiHandler<ElectLeadersRequest> {
  private static final short FIRST_WITH_TYPE_AND_ERROR = 1;

  private final BrokerContext broker;

  public ElectLeadersHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ElectLeadersRequest request, RequestContext context) {
    return Future.succeededFuture(request)
        .compose(
            asked -> {
              broker.requireOnCluster(context, Operation.ALTER);
              return broker.askController(
                  Commands.ELECT_LEADERS, asked, asked.timeoutMs(), context);
            })
        .<Reply>map(Reply::of)
        .recover(
            cause ->
                cause instanceof ApiException refused
                        && context.apiVersion() >= FIRST_WITH_TYPE_AND_ERROR
                    ? Future.succeededFuture(
                        Reply.of(
                            errorResponse(request, refused).errorCode(refused.errorCode().code())))
                    : Future.failedFuture(cause));
  }

  /** The error of each partition; from v1 on, {@link #handle} adds that of the whole request. */
  @Override
  public ElectLeadersResponse errorResponse(ElectLeadersRequest request, ApiException error) {
    ElectLeadersResponse response = new ElectLeadersResponse();
    if (request.topicPartitions() == null) {
      return response;
    }
    for (TopicPartitions topic : request.topicPartitions()) {
      ReplicaElectionResult result = new ReplicaElectionResult().topic(topic.topic());
      for (int index : topic.partitions()) {
        result
            .partitionResult()
            .add(
                new PartitionResult()
                    .partitionId(index)
                    .errorCode(error.errorCode().code())
                    .errorMessage(error.getMessage()));
      }
      response.replicaElectionResults().add(result);
    }
    return response;
  }
}
