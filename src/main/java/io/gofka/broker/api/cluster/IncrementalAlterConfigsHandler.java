package io.gofka.broker.api.cluster;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse;
import io.gofka.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * IncrementalAlterConfigs, key 44, versions 0 and 1: set, take away, append to and subtract from
 * single settings (KIP-339), levels of this broker's loggers included (KIP-412).
 */
public final class IncrementalAlterConfigsHandler
    extends ConfigAlterationHandler<IncrementalAlterConfigsRequest> {
  public IncrementalAlterConfigsHandler(BrokerContext broker, BrokerLoggers loggers) {
    super(broker, loggers);
  }

  @Override
  List<Asked> resources(IncrementalAlterConfigsRequest request) {
    return request.resources().stream()
        .map(one -> new Asked(one.resourceType(), one.resourceName(), () -> Alteration.of(one)))
        .toList();
  }

  @Override
  boolean validateOnly(IncrementalAlterConfigsRequest request) {
    return request.validateOnly();
  }

  @Override
  Future<List<Outcome>> askController(
      IncrementalAlterConfigsRequest request, List<Integer> positions, RequestContext client) {
    var part =
        new IncrementalAlterConfigsRequest()
            .resources(positions.stream().map(request.resources()::get).toList())
            .validateOnly(request.validateOnly());
    return broker
        .askController(Commands.INCREMENTAL_ALTER_CONFIGS, part, Command.DEFAULT_TIMEOUT_MS, client)
        .map(
            response ->
                response.responses().stream()
                    .map(result -> new Outcome(result.errorCode(), result.errorMessage()))
                    .toList());
  }

  @Override
  ApiMessage response(IncrementalAlterConfigsRequest request, List<Outcome> outcomes) {
    List<AlterConfigsResourceResponse> answers = new ArrayList<>();
    for (int i = 0; i < outcomes.size(); i++) {
      answers.add(
          new AlterConfigsResourceResponse()
              .resourceType(request.resources().get(i).resourceType())
              .resourceName(request.resources().get(i).resourceName())
              .errorCode(outcomes.get(i).errorCode())
              .errorMessage(outcomes.get(i).message()));
    }
    return new IncrementalAlterConfigsResponse().responses(answers);
  }
}
