package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.DescribeUserGroupsRequest;
import io.gofka.protocol.message.DescribeUserGroupsResponse;
import io.gofka.protocol.message.DescribeUserGroupsResponse.DescribedUserGroup;
import io.vertx.core.Future;

/** DescribeUserGroups, Gofka's own key 20041, version 0: the user groups that the cluster lists. */
final class DescribeUserGroupsHandler implements ApiHandler<DescribeUserGroupsRequest> {
  private final BrokerContext broker;

  DescribeUserGroupsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeUserGroupsRequest request, RequestContext context) {
    AclApis.require(broker, context, Operation.DESCRIBE);
    ClusterImage image = broker.image().get();
    // With many members this takes too long for an event loop.
    return broker.vertx().executeBlocking(() -> Reply.of(describe(image)));
  }

  private static DescribeUserGroupsResponse describe(ClusterImage image) {
    DescribeUserGroupsResponse response = new DescribeUserGroupsResponse();
    image
        .membersByGroup()
        .forEach(
            (name, users) ->
                response.groups().add(new DescribedUserGroup().name(name).users(users)));
    return response;
  }
}
