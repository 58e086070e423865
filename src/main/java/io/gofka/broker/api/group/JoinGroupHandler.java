package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.JoinGroupRequest;
import io.gofka.protocol.message.JoinGroupResponse;
import io.gofka.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.vertx.core.Future;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * JoinGroup, key 11, versions 0 to 9. v1 rebalance timeout (before, the session timeout counts for
 * both); v4 a new member is given its id first (KIP-394); v5 static members (KIP-345); v6 flexible;
 * v7 protocol type and name in the response (KIP-559); v8 reason (KIP-800); v9 the leader may be
 * told to skip the assignment (KIP-814).
 */
public final class JoinGroupHandler implements ApiHandler<JoinGroupRequest> {
  private static final short FIRST_WITH_MEMBER_ID_FIRST = 4;
  private static final short FIRST_WITH_NULL_PROTOCOL = 7;
  private static final short FIRST_WITH_SKIPPED_ASSIGNMENT = 9;

  private final BrokerContext broker;

  public JoinGroupHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(JoinGroupRequest request, RequestContext context) {
    broker.require(context, Operation.READ, ResourceType.GROUP, request.groupId());
    List<JoinGroup.Protocol> protocols =
        request.protocols().stream()
            .map(
                protocol ->
                    new JoinGroup.Protocol(protocol.name(), Bytes.copyOf(protocol.metadata())))
            .toList();
    JoinGroup join =
        new JoinGroup(
            request.groupId(),
            request.memberId(),
            Optional.ofNullable(request.groupInstanceId()),
            context.clientId(),
            clientHost(context.connection().remote()),
            request.sessionTimeoutMs(),
            request.rebalanceTimeoutMs() < 0
                ? request.sessionTimeoutMs()
                : request.rebalanceTimeoutMs(),
            request.protocolType(),
            protocols,
            context.apiVersion() >= FIRST_WITH_MEMBER_ID_FIRST,
            context.apiVersion() >= FIRST_WITH_SKIPPED_ASSIGNMENT,
            Optional.ofNullable(request.reason()));
    return broker
        .bus()
        .request(GroupAddresses.GROUP_JOIN, join)
        .map(result -> Reply.of(response(result, context)));
  }

  /** With a slash before the address, as in Kafka: tools show it so. */
  static String clientHost(InetSocketAddress remote) {
    return "/"
        + (remote.getAddress() == null
            ? remote.getHostString()
            : remote.getAddress().getHostAddress());
  }

  private static JoinGroupResponse response(JoinGroupResult result, RequestContext context) {
    String none = context.apiVersion() >= FIRST_WITH_NULL_PROTOCOL ? null : "";
    JoinGroupResponse response =
        new JoinGroupResponse()
            .errorCode(result.error().code())
            .generationId(result.generationId())
            .protocolType(result.protocolType().orElse(null))
            .protocolName(result.protocolName().orElse(none))
            .leader(result.leaderId())
            .skipAssignment(result.skipAssignment())
            .memberId(result.memberId());
    for (JoinGroupResult.Member member : result.members()) {
      response
          .members()
          .add(
              new JoinGroupResponseMember()
                  .memberId(member.memberId())
                  .groupInstanceId(member.groupInstanceId().orElse(null))
                  .metadata(member.metadata().toByteBuf()));
    }
    return response;
  }

  @Override
  public ApiMessage errorResponse(JoinGroupRequest request, ApiException error) {
    boolean repeatsId =
        error.errorCode() == ErrorCode.INVALID_GROUP_ID
            || error.errorCode() == ErrorCode.INVALID_SESSION_TIMEOUT;
    // An empty protocol name can be written in all versions, null can't.
    return new JoinGroupResponse()
        .errorCode(error.errorCode().code())
        .protocolName("")
        .memberId(repeatsId ? request.memberId() : "");
  }
}
