package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.AddRaftVoterResponse;
import io.vertx.core.Future;

/**
 * AddRaftVoter, key 80, versions 0 and 1: make a controller that follows the log a voter (KIP-853).
 * v1 can ask for an answer before the change is committed.
 *
 * <p>The listeners in the request are ignored, unlike in Kafka: controllers connect to the address
 * with which each has registered.
 */
public final class AddRaftVoterHandler implements ApiHandler<AddRaftVoterRequest> {
  private final BrokerContext broker;

  public AddRaftVoterHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AddRaftVoterRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    return broker
        .askController(Commands.ADD_RAFT_VOTER, request, request.timeoutMs(), context)
        .map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(AddRaftVoterRequest request, ApiException error) {
    return new AddRaftVoterResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
