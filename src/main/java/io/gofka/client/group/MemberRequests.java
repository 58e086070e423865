package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Remedy;
import io.gofka.client.group.ConsumerProtocol.Assignment;
import io.gofka.client.group.ConsumerProtocol.Subscribed;
import io.gofka.client.group.MemberEffect.Heartbeat;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.MemberEffect.Join;
import io.gofka.client.group.MemberEffect.Sync;
import io.gofka.client.group.assign.Assignor;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.HeartbeatRequest;
import io.gofka.protocol.message.HeartbeatResponse;
import io.gofka.protocol.message.JoinGroupRequest;
import io.gofka.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.gofka.protocol.message.JoinGroupResponse;
import io.gofka.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.gofka.protocol.message.LeaveGroupRequest;
import io.gofka.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.gofka.protocol.message.LeaveGroupResponse;
import io.gofka.protocol.message.SyncGroupRequest;
import io.gofka.protocol.message.SyncGroupRequest.SyncGroupRequestAssignment;
import io.gofka.protocol.message.SyncGroupResponse;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** The requests of one member to its coordinator, in all versions, and what the answers say. */
final class MemberRequests {
  private static final Logger LOG = Loggers.of(MemberRequests.class);

  /** Kafka's brokers don't take longer ones. */
  private static final int MAX_REASON_CHARS = 255;

  private final Membership membership;
  private final GroupSettings settings;

  /** Takes the name and place of {@link Assignor#COOPERATIVE_STICKY}, whose rules it follows. */
  private final Optional<OwnAssignor> own;

  MemberRequests(Membership membership, GroupSettings settings, Optional<OwnAssignor> own) {
    this.own = own;
    this.membership = membership;
    this.settings = settings;
  }

  private String instanceId() {
    return membership.instanceId().orElse(null);
  }

  /** Whether the same request may succeed later. */
  static boolean isTemporary(Throwable cause) {
    if (cause instanceof ClientException failure) {
      return failure.kind().isTemporary();
    }
    // After a rebalance, members ask again in a new generation.
    return cause instanceof ApiException refused
        && Remedy.of(ApiKey.OFFSET_FETCH, refused.errorCode()) != Remedy.GIVE_UP;
  }

  /** The same, but without errors that only another generation or epoch cures. */
  static boolean isCuredByWaiting(Throwable cause) {
    return cause instanceof ApiException refused
        ? Remedy.isTemporary(refused.errorCode())
        : isTemporary(cause);
  }

  // ---- joining

  Call<JoinGroupResponse> join(Join join, Set<String> topics, Optional<Assignor> preferred) {
    Subscribed subscribed =
        new Subscribed(
            topics, join.owned(), join.previous(), join.generationId(), membership.rack());
    Optional<ByteBuf> userData = own.map(OwnAssignor::userData);
    return new Call<>(
        ApiKey.JOIN_GROUP,
        version ->
            new JoinGroupRequest()
                .groupId(membership.group())
                .sessionTimeoutMs(settings.sessionTimeoutMs())
                .rebalanceTimeoutMs(settings.rebalanceTimeoutMs())
                .memberId(join.memberId())
                .groupInstanceId(version < 5 ? null : instanceId())
                .protocolType(ConsumerProtocol.TYPE)
                .protocols(
                    userData
                        .map(data -> ownProtocol(subscribed, data))
                        .orElseGet(() -> protocols(subscribed, preferred)))
                .reason(version < 8 ? null : shortened(join.reason())),
        JoinGroupResponse.class,
        settings.rebalanceTimeoutMs());
  }

  private List<JoinGroupRequestProtocol> ownProtocol(Subscribed subscribed, ByteBuf userData) {
    return List.of(
        new JoinGroupRequestProtocol()
            .name(own.orElseThrow().protocolName())
            .metadata(ConsumerProtocol.subscription(subscribed, userData.duplicate())));
  }

  /** A member votes for the first of its assignors that all members have. */
  private static List<JoinGroupRequestProtocol> protocols(
      Subscribed subscribed, Optional<Assignor> preferred) {
    return Stream.concat(preferred.stream(), Arrays.stream(Assignor.values()))
        .distinct()
        .map(
            assignor ->
                new JoinGroupRequestProtocol()
                    .name(assignor.protocolName())
                    .metadata(ConsumerProtocol.subscription(assignor, subscribed)))
        .toList();
  }

  private static String shortened(String reason) {
    return reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
  }

  /**
   * @throws ApiException when the group uses an assignor that this member doesn't know
   */
  Joined joined(JoinGroupResponse response) {
    Assignor assignor =
        own.isPresent()
            ? Assignor.COOPERATIVE_STICKY
            : Assignor.of(response.protocolName())
                .orElseThrow(
                    () ->
                        new ApiException(
                            ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                            "the group uses the unknown assignor " + response.protocolName()));
    boolean leads = response.memberId().equals(response.leader());
    List<Subscriber> members = new ArrayList<>();
    response.members().forEach(member -> members.add(subscriber(assignor, member)));
    return new Joined(
        response.memberId(),
        response.generationId(),
        assignor,
        response.leader(),
        leads && !response.skipAssignment(),
        members);
  }

  /** A member whose subscription can't be read gets nothing; the others must go on. */
  private Subscriber subscriber(Assignor assignor, JoinGroupResponseMember member) {
    Optional<String> instanceId = Optional.ofNullable(member.groupInstanceId());
    try {
      return own.isPresent()
          ? ConsumerProtocol.subscriber(member.memberId(), instanceId, member.metadata())
          : ConsumerProtocol.subscriber(assignor, member.memberId(), instanceId, member.metadata());
    } catch (WireException unreadable) {
      LOG.warn(
          "Group {}: member {} gets no partitions, because its subscription can't be read: {}",
          membership.group(),
          member.memberId(),
          unreadable.getMessage());
      return new Subscriber(member.memberId(), instanceId, Set.of(), Set.of(), Set.of(), -1);
    }
  }

  // ---- the other requests

  Call<SyncGroupResponse> sync(Sync sync) {
    List<SyncGroupRequestAssignment> assignments = new ArrayList<>();
    sync.assignments()
        .forEach(
            (memberId, bytes) ->
                assignments.add(
                    new SyncGroupRequestAssignment().memberId(memberId).assignment(bytes)));
    return new Call<>(
        ApiKey.SYNC_GROUP,
        version ->
            new SyncGroupRequest()
                .groupId(membership.group())
                .generationId(sync.identity().generationId())
                .memberId(sync.identity().memberId())
                .groupInstanceId(version < 3 ? null : instanceId())
                .protocolType(version < 5 ? null : ConsumerProtocol.TYPE)
                .protocolName(
                    version < 5
                        ? null
                        : own.map(OwnAssignor::protocolName).orElse(sync.assignor().protocolName()))
                .assignments(assignments),
        SyncGroupResponse.class,
        settings.rebalanceTimeoutMs());
  }

  /**
   * @throws WireException when it can't be read
   */
  Assignment assignment(SyncGroupResponse response) {
    return own.isPresent()
        ? ConsumerProtocol.ownAssignment(response.assignment())
        : ConsumerProtocol.assignment(response.assignment());
  }

  Call<HeartbeatResponse> heartbeat(Heartbeat heartbeat) {
    Identity identity = heartbeat.identity();
    return new Call<>(
        ApiKey.HEARTBEAT,
        version ->
            new HeartbeatRequest()
                .groupId(membership.group())
                .generationId(identity.generationId())
                .memberId(identity.memberId())
                .groupInstanceId(version < 3 ? null : instanceId()),
        HeartbeatResponse.class);
  }

  Call<LeaveGroupResponse> leave(String memberId, String reason) {
    return new Call<>(
        ApiKey.LEAVE_GROUP,
        version ->
            version < 3
                ? new LeaveGroupRequest().groupId(membership.group()).memberId(memberId)
                : new LeaveGroupRequest()
                    .groupId(membership.group())
                    .members(
                        List.of(
                            new MemberIdentity()
                                .memberId(memberId)
                                .reason(version < 5 ? null : shortened(reason)))),
        LeaveGroupResponse.class);
  }
}
