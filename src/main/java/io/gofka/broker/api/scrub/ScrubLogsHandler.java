package io.gofka.broker.api.scrub;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ScrubLogs;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.ScrubLogsRequest;
import io.gofka.protocol.message.ScrubLogsResponse;
import io.vertx.core.Future;

/**
 * ScrubLogs, Gofka's own key 20070, version 0: begins to verify this broker's replicas. It needs
 * Alter on the cluster, because the scrub reads the disks without a throttle.
 */
public final class ScrubLogsHandler implements ApiHandler<ScrubLogsRequest> {
  private final BrokerContext broker;

  public ScrubLogsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ScrubLogsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    return new TopicShards(broker)
        .ask(LogAddresses.LOG_SCRUB, request.topic(), ScrubLogs::new)
        .map(begun -> Reply.of(new ScrubLogsResponse()));
  }
}
