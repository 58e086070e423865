package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.log.aside.SetAsideAddresses;
import io.gofka.log.aside.SetAsideAddresses.FolderPath;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.DeleteSetAsideRequest;
import io.gofka.protocol.message.DeleteSetAsideResponse;
import io.vertx.core.Future;

/**
 * DeleteSetAside, Gofka's own key 20052, version 0: deletes a set-aside folder of this broker. It
 * needs Alter on the cluster and, like DeleteRecords, Delete on the topic.
 */
public final class DeleteSetAsideHandler implements ApiHandler<DeleteSetAsideRequest> {
  private final BrokerContext broker;

  public DeleteSetAsideHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DeleteSetAsideRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    var path = new FolderPath(request.directory(), request.folder());
    return broker
        .bus()
        .request(SetAsideAddresses.SET_ASIDE_FIND, path)
        .compose(
            folder -> {
              String topic = FolderTopic.of(folder, broker.image().get()).name();
              broker.require(context, Operation.DELETE, ResourceType.TOPIC, topic);
              return broker.bus().request(SetAsideAddresses.SET_ASIDE_DELETE, path);
            })
        .map(deleted -> Reply.of(new DeleteSetAsideResponse()));
  }
}
