package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.DeleteGroups;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DeleteGroupsRequest;
import io.gofka.protocol.message.DeleteGroupsResponse;
import io.gofka.protocol.message.DeleteGroupsResponse.DeletableGroupResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * DeleteGroups, key 42, versions 0 to 3: forgets groups without members, with their offsets
 * (KIP-229). v2 flexible; v3 error messages.
 */
public final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequest> {
  private final BrokerContext broker;

  public DeleteGroupsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(DeleteGroupsRequest request, RequestContext context) {
    DeleteGroupsResponse response = new DeleteGroupsResponse();
    List<String> groupIds = new ArrayList<>();
    for (String groupId : new LinkedHashSet<>(request.groupsNames())) {
      if (broker.may(context, Operation.DELETE, ResourceType.GROUP, groupId)) {
        groupIds.add(groupId);
      } else {
        response.results().add(result(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED));
      }
    }
    if (groupIds.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    return broker
        .bus()
        .request(GroupAddresses.GROUP_DELETE, new DeleteGroups(groupIds))
        .map(
            codes -> {
              for (int i = 0; i < codes.size(); i++) {
                response.results().add(result(groupIds.get(i), codes.get(i)));
              }
              return Reply.of(response);
            });
  }

  @Override
  public ApiMessage errorResponse(DeleteGroupsRequest request, ApiException error) {
    DeleteGroupsResponse response = new DeleteGroupsResponse();
    for (String groupId : new LinkedHashSet<>(request.groupsNames())) {
      response.results().add(result(groupId, error.errorCode()).errorMessage(error.getMessage()));
    }
    return response;
  }

  private static DeletableGroupResult result(String groupId, ErrorCode error) {
    return new DeletableGroupResult()
        .groupId(groupId)
        .errorCode(error.code())
        .errorMessage(
            switch (error) {
              case NON_EMPTY_GROUP -> "The group is not empty. Stop its members first.";
              case GROUP_ID_NOT_FOUND -> "The group id does not exist.";
              default -> null;
            });
  }
}
