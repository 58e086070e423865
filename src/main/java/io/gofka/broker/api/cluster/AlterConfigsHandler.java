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
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import io.vertx.core.Future;
import java.util.List;

/**
 * AlterConfigs, key 33, versions 0 to 2: replace all overrides of a resource. Only old tools ask
 * for it; what a request doesn't name goes back to its default.
 */
public final class AlterConfigsHandler implements ApiHandler<AlterConfigsRequest> {
  private final BrokerContext broker;
  private final BrokerLoggers loggers;

  public AlterConfigsHandler(BrokerContext broker, BrokerLoggers loggers) {
    this.broker = broker;
    this.loggers = loggers;
  }

  @Override
  public Future<Reply> handle(AlterConfigsRequest request, RequestContext context) {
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
              AlterConfigsResponse response = new AlterConfigsResponse();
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
            Commands.ALTER_CONFIGS,
            new AlterConfigsRequest().resources(resources).validateOnly(validateOnly),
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
  public ApiMessage errorResponse(AlterConfigsRequest request, ApiException error) {
    AlterConfigsResponse response = new AlterConfigsResponse();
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
