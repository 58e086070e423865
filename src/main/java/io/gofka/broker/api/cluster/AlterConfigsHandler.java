package io.gofka.broker.api.cluster;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * AlterConfigs, key 33, versions 0 to 2: replace all overrides of a resource. Only old tools ask
 * for it; what a request doesn't name goes back to its default.
 */
public final class AlterConfigsHandler extends ConfigAlterationHandler<AlterConfigsRequest> {
  public AlterConfigsHandler(BrokerContext broker, BrokerLoggers loggers) {
    super(broker, loggers);
  }

  @Override
  List<Asked> resources(AlterConfigsRequest request) {
    return request.resources().stream()
        .map(one -> new Asked(one.resourceType(), one.resourceName(), () -> Alteration.of(one)))
        .toList();
  }

  @Override
  boolean validateOnly(AlterConfigsRequest request) {
    return request.validateOnly();
  }

  @Override
  Future<List<Outcome>> askController(
      AlterConfigsRequest request, List<Integer> positions, RequestContext client) {
    var part =
        new AlterConfigsRequest()
            .resources(positions.stream().map(request.resources()::get).toList())
            .validateOnly(request.validateOnly());
    return broker
        .askController(Commands.ALTER_CONFIGS, part, Command.DEFAULT_TIMEOUT_MS, client)
        .map(
            response ->
                response.responses().stream()
                    .map(result -> new Outcome(result.errorCode(), result.errorMessage()))
                    .toList());
  }

  @Override
  ApiMessage response(AlterConfigsRequest request, List<Outcome> outcomes) {
    List<AlterConfigsResourceResponse> answers = new ArrayList<>();
    for (int i = 0; i < outcomes.size(); i++) {
      answers.add(
          new AlterConfigsResourceResponse()
              .resourceType(request.resources().get(i).resourceType())
              .resourceName(request.resources().get(i).resourceName())
              .errorCode(outcomes.get(i).errorCode())
              .errorMessage(outcomes.get(i).message()));
    }
    return new AlterConfigsResponse().responses(answers);
  }
}
