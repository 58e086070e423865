package io.gofka.broker.api.quota;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.QuotaDecisions;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterClientQuotasResponse;
import io.vertx.core.Future;

/**
 * AlterClientQuotas, key 49, versions 0 and 1: set and remove quotas (KIP-546). v1 flexible.
 *
 * <p>An {@code ip} must be an address; Kafka also takes host names.
 */
public final class AlterClientQuotasHandler implements ApiHandler<AlterClientQuotasRequest> {
  private final BrokerContext broker;

  public AlterClientQuotasHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AlterClientQuotasRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER_CONFIGS);
    return broker
        .askController(Commands.ALTER_CLIENT_QUOTAS, request, Command.DEFAULT_TIMEOUT_MS, context)
        .map(Reply::of);
  }

  @Override
  public ApiMessage errorResponse(AlterClientQuotasRequest request, ApiException error) {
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
}
