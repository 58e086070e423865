package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteAclsResponse;
import io.gofka.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.vertx.core.Future;
import java.util.Collections;

/**
 * DeleteAcls, key 31, versions 1 to 3: delete the ACLs that filters select. v2 flexible; v3 the
 * resource type USER.
 */
final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequest> {
  private final BrokerContext node;

  DeleteAclsHandler(BrokerContext node) {
    this.node = node;
  }

  @Override
  public Future<Reply> handle(DeleteAclsRequest request, RequestContext context) {
    AclApis.require(node, context, Operation.ALTER);
    return AclApis.change(node, context, Commands.DELETE_ACLS, request);
  }

  @Override
  public ApiMessage errorResponse(DeleteAclsRequest request, ApiException error) {
    DeleteAclsFilterResult result =
        new DeleteAclsFilterResult()
            .errorCode(error.errorCode().code())
            .errorMessage(error.getMessage());
    return new DeleteAclsResponse()
        .filterResults(Collections.nCopies(request.filters().size(), result));
  }
}
