package io.gofka.broker.api;

import io.gofka.common.ApiException;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.QuotaDecisions;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ApiRequest;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterClientQuotasResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.gofka.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterControllerRequest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/**
 * The APIs that need one permission on the cluster and nothing else from this node: the request
 * goes to the active controller as it is, and its response to the client.
 *
 * @param <Q> request
 */
public final class ForwardingHandler<Q extends ApiMessage> implements ApiHandler<Q> {
  private final BrokerContext broker;
  private final Operation operation;
  private final Command<Q, ? extends ApiMessage> command;
  private final ToIntFunction<Q> timeoutMs;
  private final BiFunction<Q, ApiException, ApiMessage> errorResponse;

  private ForwardingHandler(
      BrokerContext broker,
      Operation operation,
      Command<Q, ? extends ApiMessage> command,
      ToIntFunction<Q> timeoutMs,
      BiFunction<Q, ApiException, ApiMessage> errorResponse) {
    this.broker = broker;
    this.operation = operation;
    this.command = command;
    this.timeoutMs = timeoutMs;
    this.errorResponse = errorResponse;
  }

  @Override
  public Future<Reply> handle(Q request, RequestContext context) {
    broker.requireOnCluster(context, operation);
    return broker
        .askController(command, request, timeoutMs.applyAsInt(request), context)
        .map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(Q request, ApiException error) {
    return errorResponse.apply(request, error);
  }

  /**
   * AlterPartitionReassignments, key 45, versions 0 and 1: move partitions to other replicas, or
   * cancel that (KIP-455). v1 may forbid that the number of replicas changes (KIP-860).
   *
   * <p>The answer comes when the moves are accepted; ListPartitionReassignments tells how far they
   * are.
   */
  public static ApiHandler<AlterPartitionReassignmentsRequest> alterPartitionReassignments(
      BrokerContext broker) {
    return new ForwardingHandler<>(
        broker,
        Operation.ALTER,
        Commands.ALTER_PARTITION_REASSIGNMENTS,
        AlterPartitionReassignmentsRequest::timeoutMs,
        ForwardingHandler::refused);
  }

  private static ApiMessage refused(
      AlterPartitionReassignmentsRequest request, ApiException error) {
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
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }

  /**
   * AlterClientQuotas, key 49, versions 0 and 1: set and remove quotas (KIP-546). v1 flexible.
   *
   * <p>An {@code ip} must be an address; Kafka also takes host names.
   */
  public static ApiHandler<AlterClientQuotasRequest> alterClientQuotas(BrokerContext broker) {
    return new ForwardingHandler<>(
        broker,
        Operation.ALTER_CONFIGS,
        Commands.ALTER_CLIENT_QUOTAS,
        request -> Command.DEFAULT_TIMEOUT_MS,
        ForwardingHandler::refused);
  }

  private static ApiMessage refused(AlterClientQuotasRequest request, ApiException error) {
    AlterClientQuotasResponse response = new AlterClientQuotasResponse();
    for (AlterClientQuotasRequest.EntryData entry : request.entries()) {
      response
          .entries()
          .add(
              QuotaDecisions.resultFor(entry)
                  .errorCode(error.errorCode().code())
                  .errorMessage(error.getMessage()));
    }
    return response;
  }

  /** UnregisterBroker, key 64, version 0: forget a broker that won't come back. */
  public static ApiHandler<UnregisterBrokerRequest> unregisterBroker(BrokerContext broker) {
    return new ForwardingHandler<>(
        broker,
        Operation.ALTER,
        Commands.UNREGISTER_BROKER,
        request -> Command.DEFAULT_TIMEOUT_MS,
        ApiRequest::errorResponse);
  }

  /** UnregisterController, key 94, version 0: forget a controller that has left the quorum. */
  public static ApiHandler<UnregisterControllerRequest> unregisterController(BrokerContext broker) {
    return new ForwardingHandler<>(
        broker,
        Operation.ALTER,
        Commands.UNREGISTER_CONTROLLER,
        request -> Command.DEFAULT_TIMEOUT_MS,
        ApiRequest::errorResponse);
  }

  /**
   * AddRaftVoter, key 80, versions 0 and 1: make a controller that follows the log a voter
   * (KIP-853). v1 can ask for an answer before the change is committed.
   *
   * <p>The listeners in the request are ignored, unlike in Kafka: controllers connect to the
   * address with which each has registered.
   */
  public static ApiHandler<AddRaftVoterRequest> addRaftVoter(BrokerContext broker) {
    return new ForwardingHandler<>(
        broker,
        Operation.ALTER,
        Commands.ADD_RAFT_VOTER,
        AddRaftVoterRequest::timeoutMs,
        ApiRequest::errorResponse);
  }

  /** RemoveRaftVoter, key 81, version 0: remove a controller from the voters (KIP-853). */
  public static ApiHandler<RemoveRaftVoterRequest> removeRaftVoter(BrokerContext broker) {
    return new ForwardingHandler<>(
        broker,
        Operation.ALTER,
        Commands.REMOVE_RAFT_VOTER,
        request -> Command.DEFAULT_TIMEOUT_MS,
        ApiRequest::errorResponse);
  }
}
