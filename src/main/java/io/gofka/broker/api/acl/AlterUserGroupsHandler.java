package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.AlterUserGroupsRequest;
import io.vertx.core.Future;

/** AlterUserGroups, Gofka's own key 20040, version 0: change the members of user groups. */
final class AlterUserGroupsHandler implements ApiHandler<AlterUserGroupsRequest> {
  private final BrokerContext broker;

  AlterUserGroupsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AlterUserGroupsRequest request, RequestContext context) {
    AclApis.require(broker, context, Operation.ALTER);
    return AclApis.change(broker, context, Commands.ALTER_USER_GROUPS, request);
  }
}
