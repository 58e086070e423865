package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.DescribeNodesRequest;
import io.vertx.core.Future;

/**
 * DescribeNodes, Gofka's own key 20030, version 0: release, clock, disks, certificates and ports of
 * every node. It needs DescribeConfigs on the cluster. The details of a node need Alter, because
 * its metrics name all topics and groups.
 */
public final class DescribeNodesHandler implements ApiHandler<DescribeNodesRequest> {
  private final BrokerContext broker;

  public DescribeNodesHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeNodesRequest request, RequestContext context) {
    broker.requireOnCluster(
        context, request.detailsOf() == null ? Operation.DESCRIBE_CONFIGS : Operation.ALTER);
    return broker.bus().request(DescriptionAddresses.DESCRIBE_NODES, request).map(Reply::of);
  }
}
