package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreateAclsResponse;
import io.gofka.protocol.message.CreateAclsResponse.AclCreationResult;
import io.vertx.core.Future;
import java.util.Collections;

/** CreateAcls, key 30, versions 1 to 3: create ACLs. v2 flexible; v3 the resource type USER. */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequest> {
  private final BrokerContext node;

  CreateAclsHandler(BrokerContext node) {
    this.node = node;
  }

  @Override
  public Future<Reply> handle(CreateAclsRequest request, RequestContext context) {
    AclApis.require(node, context, Operation.ALTER);
    return AclApis.change(node, context, Commands.CREATE_ACLS, request);
  }

  @Override
  public ApiMessage errorResponse(CreateAclsRequest request, ApiException error) {
    AclCreationResult result =
        new AclCreationResult()
            .errorCode(error.errorCode().code())
            .errorMessage(error.getMessage());
    return new CreateAclsResponse()
        .results(Collections.nCopies(request.creations().size(), result));
  }
}
