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
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UnregisterBrokerResponse;
import io.vertx.core.Future;

/** UnregisterBroker, key 64, version 0: forget a broker that won't come back. */
public final class UnregisterBrokerHandler implements ApiHandler<UnregisterBrokerRequest> {
  private final BrokerContext broker;

  public UnregisterBrokerHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(UnregisterBrokerRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    return broker
        .askController(Commands.UNREGISTER_BROKER, request, Command.DEFAULT_TIMEOUT_MS, context)
        .map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(UnregisterBrokerRequest request, ApiException error) {
    return new UnregisterBrokerResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage());
  }
}
