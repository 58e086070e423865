package io.gofka.broker.api.topic;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.vertx.core.Future;

/**
 * ElectByLogs, Gofka's own key 20060, version 0: says why partitions have no leader, and elects
 * leaders without some brokers. The partitions of a topic that the client may not describe are only
 * counted.
 */
public final class ElectByLogsHandler implements ApiHandler<ElectByLogsRequest> {
  private final BrokerContext broker;

  public ElectByLogsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ElectByLogsRequest request, RequestContext context) {
    broker.requireOnCluster(context, request.validateOnly() ? Operation.DESCRIBE : Operation.ALTER);
    if (request.topics() != null) {
      request
          .topics()
          .forEach(
              topic ->
                  broker.require(context, Operation.DESCRIBE, ResourceType.TOPIC, topic.name()));
    }
    return broker
        .askController(Commands.ELECT_BY_LOGS, request, request.timeoutMs(), context)
        .map(response -> Reply.of(withoutHiddenTopics(response, context)));
  }

  private ElectByLogsResponse withoutHiddenTopics(
      ElectByLogsResponse response, RequestContext context) {
    return response.partitions(
        response.partitions().stream()
            .filter(
                it ->
                    broker.mayQuietly(context, Operation.DESCRIBE, ResourceType.TOPIC, it.topic()))
            .toList());
  }
}
