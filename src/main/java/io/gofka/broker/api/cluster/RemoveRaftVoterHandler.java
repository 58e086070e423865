package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.RemoveRaftVoterResponse;
import io.vertx.core.Future;

/** RemoveRaftVoter, key 81, version 0: remove a controller from the voters (KIP-853). */
public final class RemoveRaftVoterHandler implements ApiHandler<RemoveRaftVoterRequest> {
  private final BrokerContext broker;

  public RemoveRaftVoterHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(RemoveRaftVoterRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    return broker
        .askController(Commands.REMOVE_RAFT_VOTER, request, Command.DEFAULT_TIMEOUT_MS, context)
        .map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(RemoveRaftVoterRequest request, ApiException error) {
    return new RemoveRaftVoterResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
