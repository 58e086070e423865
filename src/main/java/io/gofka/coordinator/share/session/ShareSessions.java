package io.gofka.coordinator.share.session;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.partition.message.ShareMember;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The share sessions of one broker, at most one for each member. A session is never evicted for
 * another one, since its member may hold records. Confined to one thread.
 */
final class ShareSessions {
  /** Of a partition in a session. */
  static final int PARTITION_BYTES = 64;

  /**
   * Partitions of one session that the broker doesn't know. They have to stay in the session,
   * because the client may have heard of them first, and doesn't name them again.
   */
  static final int MAX_UNKNOWN_PARTITIONS = 100;

  /**
   * @param partitions to fetch from; none when the request has closed the session
   * @param connectionLost whether the request has replaced a session of another connection. The
   *     member's records are released then, as if the broker had already seen that one close
   */
  record Accepted(List<PartitionId> partitions, boolean connectionLost) {}

  private static final class Session {
    private long connectionId;
    private int nextEpoch = 1;
    private List<PartitionId> partitions = List.of();
  }

  private final int maxSessions;
  private final int maxPartitions;
  private final Map<ShareMember, Session> sessions = new HashMap<>();
  private final Map<Long, Set<ShareMember>> byConnection = new HashMap<>();
  private int partitionCount;

  ShareSessions(int maxSessions, int maxPartitions) {
    this.maxSessions = maxSessions;
    this.maxPartitions = maxPartitions;
  }

  /**
   * A refused request changes nothing.
   *
   * @throws ApiException SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH,
   *     SHARE_SESSION_LIMIT_REACHED
   */
  Accepted onRequest(SessionRequest request) {
    Session session = sessions.get(request.member());
    if (request.epoch() == SessionRequest.OPEN) {
      return open(request, session);
    }
    if (session == null) {
      throw new ApiException(
          ErrorCode.SHARE_SESSION_NOT_FOUND,
          "member " + request.member().memberId() + " has no share session; open one with epoch 0");
    }
    if (request.epoch() == SessionRequest.CLOSE) {
      remove(request.member());
      return new Accepted(List.of(), false);
    }
    if (request.epoch() != session.nextEpoch) {
      throw new ApiException(
          ErrorCode.INVALID_SHARE_SESSION_EPOCH,
          "the share session epoch is " + request.epoch() + ", expected is " + session.nextEpoch);
    }
    update(request, session, changed(session.partitions, request));
    session.nextEpoch = after(request.epoch());
    return new Accepted(session.partitions, false);
  }

  /** Ends the sessions of a connection; returns the members whose records are to be released. */
  List<ShareMember> onConnectionClosed(long connectionId) {
    List<ShareMember> members = List.copyOf(byConnection.getOrDefault(connectionId, Set.of()));
    members.forEach(this::remove);
    return members;
  }

  /** Epochs wrap around to 1, since 0 and -1 have a meaning. */
  static int after(int epoch) {
    return epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
  }

  private Accepted open(SessionRequest request, Session earlier) {
    if (earlier == null && sessions.size() >= maxSessions) {
      throw new ApiException(
          ErrorCode.SHARE_SESSION_LIMIT_REACHED,
          "this broker has "
              + maxSessions
              + " share sessions; raise group.share.max.share.sessions");
    }
    boolean connectionLost = earlier != null && earlier.connectionId != request.connectionId();
    Session session = earlier == null ? new Session() : earlier;
    update(request, session, changed(List.of(), request));
    session.nextEpoch = after(SessionRequest.OPEN);
    return new Accepted(session.partitions, connectionLost);
  }

  private static List<PartitionId> changed(List<PartitionId> before, SessionRequest request) {
    if (request.added().isEmpty() && request.forgotten().isEmpty()) {
      return before;
    }
    Set<PartitionId> partitions = new LinkedHashSet<>(before);
    partitions.addAll(request.added());
    request.forgotten().forEach(partitions::remove);
    checkUnknown(partitions, request);
    return List.copyOf(partitions);
  }

  /** A session whose topic was deleted can go on, as long as it adds no unknown partition. */
  private static void checkUnknown(Set<PartitionId> partitions, SessionRequest request) {
    Predicate<PartitionId> isUnknown = request.exists().negate();
    if (request.added().stream().filter(isUnknown).anyMatch(partitions::contains)
        && partitions.stream().filter(isUnknown).count() > MAX_UNKNOWN_PARTITIONS) {
      throw new ApiException(
          ErrorCode.SHARE_SESSION_LIMIT_REACHED,
          "the share session would have more than "
              + MAX_UNKNOWN_PARTITIONS
              + " partitions that this broker doesn't know; refresh the metadata");
    }
  }

  private void update(SessionRequest request, Session session, List<PartitionId> partitions) {
    int total = partitionCount - session.partitions.size() + partitions.size();
    if (total > maxPartitions) {
      throw new ApiException(
          ErrorCode.SHARE_SESSION_LIMIT_REACHED,
          "the share sessions of this broker would have "
              + total
              + " partitions, allowed are "
              + maxPartitions
              + "; use fewer members, more brokers or a larger heap");
    }
    partitionCount = total;
    session.partitions = partitions;
    boolean isNew = sessions.put(request.member(), session) == null;
    if (isNew || session.connectionId != request.connectionId()) {
      unbind(request.member(), session);
      session.connectionId = request.connectionId();
      byConnection
          .computeIfAbsent(session.connectionId, id -> new LinkedHashSet<>())
          .add(request.member());
    }
  }

  private void remove(ShareMember member) {
    Session session = sessions.remove(member);
    partitionCount -= session.partitions.size();
    unbind(member, session);
  }

  private void unbind(ShareMember member, Session session) {
    Set<ShareMember> members = byConnection.get(session.connectionId);
    if (members != null && members.remove(member) && members.isEmpty()) {
      byConnection.remove(session.connectionId);
    }
  }
}
