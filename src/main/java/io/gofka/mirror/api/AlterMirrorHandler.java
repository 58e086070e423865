package io.gofka.mirror.api;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.vertx.core.Future;

/**
 * AlterMirror, Gofka's own key 20000, version 0: create, change or remove a mirror. For an empty
 * cluster id this broker asks the source, which shows that address and login work from here.
 */
final class AlterMirrorHandler implements ApiHandler<AlterMirrorRequest> {
  private final BrokerContext broker;

  AlterMirrorHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AlterMirrorRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    Future<String> sourceId =
        request.source() != null && "".equals(request.sourceClusterId())
            ? broker.bus().request(MirrorAddresses.MIRROR_SOURCE_ID, request)
            : Future.succeededFuture(request.sourceClusterId());
    return sourceId
        .map(request::sourceClusterId)
        .compose(
            complete ->
                broker.askController(
                    Commands.ALTER_MIRROR, complete, Command.DEFAULT_TIMEOUT_MS, context))
        .map(Reply::of);
  }
}
