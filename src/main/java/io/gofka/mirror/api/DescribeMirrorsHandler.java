package io.gofka.mirror.api;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.vertx.core.Future;

/**
 * DescribeMirrors, Gofka's own key 20001, version 0: mirrors and the states of their topics, as
 * this broker's metadata has them, with this broker's part of the progress. The client properties
 * are secret, and are left out.
 */
final class DescribeMirrorsHandler implements ApiHandler<DescribeMirrorsRequest> {
  private final BrokerContext broker;

  DescribeMirrorsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeMirrorsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    ClusterImage image = broker.image().get();
    String name = request.name();
    if (name != null && image.mirrors().mirror(name).isEmpty()) {
      throw new ApiException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "there is no mirror '" + ClientName.shown(name) + "'; `gofka mirror` lists all");
    }
    return image.mirrors().byName().isEmpty()
        ? Future.succeededFuture(
            Reply.of(new DescribeMirrorsResponse().metadataOffset(image.metadataOffset())))
        : broker.bus().request(MirrorAddresses.MIRROR_PROGRESS, request).map(Reply::of);
  }
}
