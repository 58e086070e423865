package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.AuthorizedOperations;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.gofka.protocol.message.DescribeGroupsResponse.DescribedGroupMember;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * DescribeGroups, key 15, versions 0 to 6. v3 authorized operations; v4 instance ids (KIP-345); v5
 * flexible; v6 a group that doesn't exist is an error, where it was a dead group before, and there
 * are error messages (KIP-1043).
 *
 * <p>Beyond Kafka: a request for one group of any type may ask for its last rebalances, see {@link
 * GofkaField}.
 */
public final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequest> {
  private static final short FIRST_WITH_OPERATIONS = 3;
  private static final short FIRST_WITH_NOT_FOUND = 6;

  private final BrokerContext broker;

  public DescribeGroupsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(DescribeGroupsRequest request, RequestContext context) {
    boolean operations =
        request.includeAuthorizedOperations() && context.apiVersion() >= FIRST_WITH_OPERATIONS;
    DescribeGroupsResponse response = new DescribeGroupsResponse();
    List<String> allowed = new ArrayList<>();
    for (String groupId : request.groups()) {
      if (broker.may(context, Operation.DESCRIBE, ResourceType.GROUP, groupId)) {
        allowed.add(groupId);
      } else {
        response.groups().add(refused(groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED));
      }
    }
    if (allowed.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    return broker
        .bus()
        .request(GroupAddresses.GROUP_DESCRIBE, new DescribeGroups(allowed))
        .map(
            described -> {
              for (DescribeGroups.Described group : described) {
                DescribedGroup answer = answer(group, context);
                if (operations && answer.errorCode() == ErrorCode.NONE.code()) {
                  answer.authorizedOperations(
                      AuthorizedOperations.of(
                          broker, context, ResourceType.GROUP, group.groupId()));
                }
                response.groups().add(answer);
              }
              return response;
            })
        .compose(
            done ->
                request.groups().size() == 1
                        && Flag.ASKS_GROUP_HISTORY.isIn(request.unknownTaggedFields())
                    ? addHistory(response.groups().get(0), context)
                    : Future.succeededFuture())
        .map(done -> Reply.of(response));
  }

  private Future<Void> addHistory(DescribedGroup answer, RequestContext context) {
    return broker
        .bus()
        .request(GroupAddresses.GROUP_STORY, new GroupStory.Ask(List.of(answer.groupId())))
        .map(
            all -> {
              GroupStory.Told told = all.get(0);
              if (told.story().isPresent()) {
                GroupStory story = told.story().get();
                boolean namesTopics =
                    story.namedTopics().stream()
                        .allMatch(
                            topic ->
                                broker.may(context, Operation.DESCRIBE, ResourceType.TOPIC, topic));
                answer.unknownTaggedFields(
                    GofkaField.GROUP_HISTORY.of(
                        HistoryJson.of(told.groupId(), story, namesTopics).encode()));
              } else if (told.error() != ErrorCode.GROUP_ID_NOT_FOUND) {
                answer.errorCode(told.error().code());
              }
              return null;
            });
  }

  private static DescribedGroup answer(DescribeGroups.Described group, RequestContext context) {
    DescribedGroup answer = new DescribedGroup().groupId(group.groupId());
    if (group.error() == ErrorCode.GROUP_ID_NOT_FOUND) {
      answer.groupState(GroupState.DEAD.toString());
      return context.apiVersion() < FIRST_WITH_NOT_FOUND
          ? answer
          : answer.errorCode(group.error().code()).errorMessage(group.errorMessage());
    }
    if (group.error() != ErrorCode.NONE) {
      return answer.errorCode(group.error().code());
    }
    answer
        .groupState(group.state().toString())
        .protocolType(group.protocolType())
        .protocolData(group.protocolName());
    for (DescribeGroups.Member member : group.members()) {
      answer
          .members()
          .add(
              new DescribedGroupMember()
                  .memberId(member.memberId())
                  .groupInstanceId(member.groupInstanceId().orElse(null))
                  .clientId(member.clientId())
                  .clientHost(member.clientHost())
                  .memberMetadata(member.metadata().toByteBuf())
                  .memberAssignment(member.assignment().toByteBuf()));
    }
    return answer;
  }

  @Override
  public ApiMessage errorResponse(DescribeGroupsRequest request, ApiException error) {
    DescribeGroupsResponse response = new DescribeGroupsResponse();
    for (String groupId : request.groups()) {
      response.groups().add(refused(groupId, error.errorCode()));
    }
    return response;
  }

  private static DescribedGroup refused(String groupId, ErrorCode error) {
    return new DescribedGroup().groupId(groupId).errorCode(error.code());
  }
}
