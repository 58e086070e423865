package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.cluster.ConfigAlteration.Outcome;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.vertx.core.Future;
import java.util.List;

/**
 * IncrementalAlterConfigs, key 44, versions 0 and 1: set, take away, append to and subtract from
 * single settings (KIP-339), levels of this broker's loggers included (KIP-412).
 */
public final class IncrementalAlterConfigsHandler
    implements ApiHandler<IncrementalAlterConfigsRequest> {
  private final BrokerContext broker;
  private final BrokerLoggers loggers;

  public IncrementalAlterConfigsHandler(BrokerContext broker, BrokerLoggers loggers) {
    this.broker = broker;
    this.loggers = loggers;
  }

  @Override
  public Future<Reply> handle(IncrementalAlterConfigsRequest request, RequestContext context) {
    ConfigAlteration<AlterConfigsResource> alteration =
        new ConfigAlteration<>(
            broker,
            context,
            loggers,
            request.validateOnly(),
            resources -> store(resources, request.validateOnly(), context));
    for (AlterConfigsResource resource : request.resources()) {
      alteration.add(
          resource,
          resource.resourceType(),
          resource.resourceName(),
          () -> Alteration.of(resource));
    }
    return alteration
        .carryOut()
        .map(
            outcomes -> {
              IncrementalAlterConfigsResponse response = new IncrementalAlterConfigsResponse();
              for (int i = 0; i < outcomes.size(); i++) {
                response
                    .responses()
                    .add(
                        answer(request.resources().get(i))
                            .errorCode(outcomes.get(i).errorCode())
                            .errorMessage(outcomes.get(i).message()));
              }
              return Reply.of(response);
            });
  }

  private Future<List<Outcome>> store(
      List<AlterConfigsResource> resources, boolean validateOnly, RequestContext context) {
    return broker
        .askController(
            Commands.INCREMENTAL_ALTER_CONFIGS,
            new IncrementalAlterConfigsRequest().resources(resources).validateOnly(validateOnly),
            Command.DEFAULT_TIMEOUT_MS,
            context)
        .map(
            response ->
                response.responses().stream()
                    .map(result -> new Outcome(result.errorCode(), result.errorMessage()))
                    .toList());
  }

  private static AlterConfigsResourceResponse answer(AlterConfigsResource resource) {
    return new AlterConfigsResourceResponse()
        .resourceType(resource.resourceType())
        .resourceName(resource.resourceName());
  }

  @Override
  public ApiMessage errorResponse(IncrementalAlterConfigsRequest request, ApiException error) {
    IncrementalAlterConfigsResponse response = new IncrementalAlterConfigsResponse();
    for (AlterConfigsResource resource : request.resources()) {
      response
          .responses()
          .add(
              answer(resource)
                  .errorCode(error.errorCode().code())
                  .errorMessage(error.getMessage()));
    }
    return response;
  }
}
