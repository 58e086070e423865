package io.gofka.broker.api.topic;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * AlterPartitionReassignments, key 45, versions 0 and 1: move partitions to other replicas, or
 * cancel that (KIP-455). v1 may forbid that the number of replicas changes (KIP-860).
 *
 * <p>The answer comes when the moves are accepted; ListPartitionReassignments tells how far they
 * are.
 */
public final class AlterPartitionReassignmentsHandler
    implements ApiHandler<AlterPartitionReassignmentsRequest> {
  private final BrokerContext broker;

  public AlterPartitionReassignmentsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AlterPartitionReassignmentsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    return broker
        .askController(
            Commands.ALTER_PARTITION_REASSIGNMENTS, request, request.timeoutMs(), context)
        .map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(AlterPartitionReassignmentsRequest request, ApiException error) {
    List<ReassignableTopicResponse> topics = new ArrayList<>();
    for (var topic : request.topics()) {
      ReassignableTopicResponse answer = new ReassignableTopicResponse().name(topic.name());
      topics.add(answer);
      for (var partition : topic.partitions()) {
        answer
            .partitions()
            .add(
                new ReassignablePartitionResponse()
                    .partitionIndex(partition.partitionIndex())
                    .errorCode(error.errorCode().code())
                    .errorMessage(error.getMessage()));
      }
    }
    return new AlterPartitionReassignmentsResponse()
        .responses(topics)
        .allowReplicationFactorChange(request.allowReplicationFactorChange())
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
