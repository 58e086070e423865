package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.log.aside.FolderPage;
import io.gofka.log.aside.SetAsideAddresses;
import io.gofka.log.aside.SetAsideAddresses.FolderPath;
import io.gofka.log.aside.SetAsideAddresses.ReadFolder;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideResponse;
import io.vertx.core.Future;

/**
 * ReadSetAside, Gofka's own key 20051, version 0: one page of a set-aside folder's batches. It
 * needs Describe on the cluster and Read on the topic. A deleted topic also needs Alter on the
 * cluster, because the ACLs for its name may be meant for a new topic.
 */
public final class ReadSetAsideHandler implements ApiHandler<ReadSetAsideRequest> {
  private final BrokerContext broker;

  public ReadSetAsideHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ReadSetAsideRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    var path = new FolderPath(request.directory(), request.folder());
    var from = new FolderPage.Cursor(request.file(), request.position(), request.offset());
    return broker
        .bus()
        .request(SetAsideAddresses.SET_ASIDE_FIND, path)
        .compose(
            folder -> {
              authorize(FolderTopic.of(folder, broker.image().get()), context);
              return broker
                  .bus()
                  .request(SetAsideAddresses.SET_ASIDE_READ, new ReadFolder(path, from));
            })
        .map(page -> Reply.of(response(page)));
  }

  private void authorize(FolderTopic topic, RequestContext context) {
    broker.require(context, Operation.READ, ResourceType.TOPIC, topic.name());
    if (!topic.exists()) {
      broker.requireOnCluster(context, Operation.ALTER);
    }
  }

  private static ReadSetAsideResponse response(FolderPage page) {
    var response =
        new ReadSetAsideResponse().batches(page.batches()).damage(page.damage().orElse(null));
    return page.next()
        .map(
            next ->
                response
                    .nextFile(next.file())
                    .nextPosition(next.position())
                    .nextOffset(next.offset()))
        .orElse(response);
  }
}
