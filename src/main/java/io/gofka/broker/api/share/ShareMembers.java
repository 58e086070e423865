package io.gofka.broker.api.share;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.group.GroupApis;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.epoch.RecordSizes;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.session.SessionRequest;
import io.gofka.platform.bus.Address;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The members of share groups that are connected to one data loop: who may send requests, their
 * share sessions, and the end of these when a connection closes. Confined to that loop.
 */
public final class ShareMembers {
  /** The length of a UUID as text, which is what clients use. */
  private static final int MAX_MEMBER_ID_LENGTH = 36;

  /** Names requests for {@link AcquireRecords.EndWait}; unique in the process. */
  private static final AtomicLong ACQUIRE_IDS = new AtomicLong();

  /** A connection that has used a share session. It has one request at a time. */
  private static final class Connection {
    private boolean busy;
    private boolean closed;
    private Optional<AcquireRecords> acquiring = Optional.empty();
  }

  private final BrokerContext broker;
  private final Map<Long, Connection> connections = new HashMap<>();

  public ShareMembers(BrokerContext broker) {
    this.broker = broker;
  }

  /**
   * The sender of a request. As in Kafka, the group coordinator isn't asked whether it is a member.
   *
   * @throws ApiException UNSUPPORTED_VERSION, INVALID_REQUEST, GROUP_AUTHORIZATION_FAILED
   */
  ShareMember identify(String groupId, String memberId, RequestContext client) {
    GroupApis.require(GroupType.SHARE, broker);
    if (groupId == null || groupId.isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "the request has no group id");
    }
    broker.require(client, Operation.READ, ResourceType.GROUP, groupId);
    // No share group has a longer id, and each id is kept in memory for minutes.
    if (groupId.length() > RecordSizes.MAX_ID_BYTES) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the group id has more than " + RecordSizes.MAX_ID_BYTES + " bytes");
    }
    checkMemberId(memberId);
    return new ShareMember(groupId, memberId);
  }

  static void checkMemberId(String memberId) {
    if (memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_LENGTH) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the member id must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters");
    }
  }

  /**
   * Carries out a request if its share session accepts it. If the request closes the session, the
   * member's records are released afterwards, so that its acknowledgements still find them locked.
   *
   * @param work is given the partitions of the session
   */
  <R> Future<R> inSession(SessionRequest request, Function<List<PartitionId>, Future<R>> work) {
    long id = request.connectionId();
    Connection connection = connections.computeIfAbsent(id, first -> new Connection());
    connection.busy = true;
    return broker
        .bus()
        .request(ShareAddresses.SHARE_SESSION, request)
        .compose(
            partitions ->
                request.epoch() == SessionRequest.CLOSE
                    ? work.apply(partitions).eventually(() -> release(request.member()))
                    : work.apply(connection.closed ? List.of() : partitions))
        .andThen(
            done -> {
              connection.busy = false;
              connection.acquiring = Optional.empty();
              if (connection.closed) {
                endSessions(id);
              }
            });
  }

  /** To be called by the work of {@link #inSession}. The wait ends when the connection closes. */
  Future<AcquireRecords.Reply> acquire(
      long connectionId,
      ShareMember member,
      List<AcknowledgeRecords.Partition> acknowledgements,
      List<TopicIdPartition> partitions,
      AcquireRecords.Limits limits) {
    AcquireRecords request =
        new AcquireRecords(
            ACQUIRE_IDS.incrementAndGet(), member, acknowledgements, partitions, limits);
    connections.get(connectionId).acquiring = Optional.of(request);
    return ask(ShareAddresses.SHARE_ACQUIRE, member, request);
  }

  Future<AcknowledgeRecords.Reply> acknowledge(AcknowledgeRecords request) {
    return ask(ShareAddresses.SHARE_ACKNOWLEDGE, request.member(), request);
  }

  /**
   * The sessions of a closed connection end after its last request, whose acknowledgements count,
   * and whose records have to be released, too.
   */
  void onConnectionClosed(long connectionId) {
    Connection connection = connections.get(connectionId);
    if (connection == null || connection.closed) {
      return;
    }
    connection.closed = true;
    if (connection.busy) {
      connection.acquiring.ifPresent(this::endWait);
    } else {
      endSessions(connectionId);
    }
  }

  // The next three fail only while the broker stops, which ends all waits, sessions and locks.

  private void endWait(AcquireRecords waiting) {
    var end = new AcquireRecords.EndWait(waiting.acquireId());
    ask(ShareAddresses.SHARE_END_WAIT, waiting.member(), end).otherwiseEmpty();
  }

  private void endSessions(long connectionId) {
    connections.remove(connectionId);
    broker.bus().request(ShareAddresses.SHARE_CONNECTION_CLOSED, connectionId).otherwiseEmpty();
  }

  private Future<Void> release(ShareMember member) {
    return ask(ShareAddresses.SHARE_RELEASE, member, new ReleaseRecords(member)).otherwiseEmpty();
  }

  private <Q, R> Future<R> ask(Address<Q, R> address, ShareMember member, Q message) {
    return broker.bus().request(address.at(member.shard(broker.shards())), message);
  }
}
