package io.gofka.streams.access;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.group.Committer;
import io.gofka.client.group.GroupMember;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.Membership;
import io.gofka.client.group.OwnAssignor;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A {@link GroupMember} whose assignor is the instance. */
final class KafkaMember implements Member, OwnAssignor {
  private static final String ASSIGNOR = "gofka-streams";

  private final String group;
  private final Member.Listener listener;
  private final GroupMember member;

  /** The partitions whose offsets it may commit, each with the round in which it got it. */
  private final Map<TopicPartition, Long> ownedSince = new HashMap<>();

  private long round;

  KafkaMember(
      Cluster cluster, Membership membership, GroupSettings settings, Member.Listener listener) {
    this.group = membership.group();
    this.listener = listener;
    this.member =
        new GroupMember(cluster, new OffsetLookup(cluster, true), membership, settings, this);
  }

  void join() {
    member.join();
  }

  @Override
  public boolean isRebalancing() {
    return member.state() == State.REBALANCING;
  }

  @Override
  public boolean isConfirmed() {
    return member.isConfirmed();
  }

  @Override
  public void joinAgain() {
    member.joinAgain("its tasks or their state have changed");
  }

  @Override
  public Future<Void> leave() {
    ownedSince.clear();
    return member.leave();
  }

  Future<Void> close() {
    ownedSince.clear();
    return member.close();
  }

  /**
   * Who commits offsets of these partitions, in whichever generation the member is when it is
   * asked. It refuses once one of them has been away, even if it is back: another member may have
   * committed it meanwhile.
   */
  Supplier<Committer> committerOf(Set<TopicPartition> partitions) {
    long then = round;
    return () -> {
      for (TopicPartition partition : partitions) {
        if (ownedSince.getOrDefault(partition, Long.MAX_VALUE) > then) {
          throw new ApiException(
              ErrorCode.ILLEGAL_GENERATION,
              partition + " has moved before its offset was committed");
        }
      }
      return member.committer(Map.of());
    };
  }

  // ---- What the group asks and tells

  @Override
  public String protocolName() {
    return ASSIGNOR;
  }

  @Override
  public ByteBuf userData() {
    return Unpooled.wrappedBuffer(listener.userData());
  }

  @Override
  public Map<String, Share> assign(List<Subscriber> members, Map<String, Integer> partitionCounts) {
    Map<String, Share> shares = new HashMap<>();
    try {
      listener
          .assign(members.stream().map(KafkaMember::joined).toList(), partitionCounts)
          .forEach(
              (id, its) ->
                  shares.put(
                      id, new Share(its.partitions(), Unpooled.wrappedBuffer(its.userData()))));
    } catch (RuntimeException failure) {
      listener.onFailure(failure); // First, since the member can only tell that it has no plan.
      throw failure;
    }
    return shares;
  }

  private static Joined joined(Subscriber told) {
    return new Joined(
        told.memberId(),
        told.topics(),
        told.owned(),
        told.generationId(),
        ByteBufUtil.getBytes(told.userData()));
  }

  @Override
  public void onShare(Share share) {
    round++;
    share.partitions().forEach(partition -> ownedSince.putIfAbsent(partition, round));
    listener.onAssigned(new Assigned(share.partitions(), ByteBufUtil.getBytes(share.userData())));
  }

  @Override
  public Future<Void> onRevoked(Set<TopicPartition> partitions, String reason) {
    long then = round;
    return listener
        .onRevoked(partitions)
        .andThen(
            done ->
                ownedSince
                    .entrySet()
                    .removeIf(
                        each -> each.getValue() <= then && partitions.contains(each.getKey())));
  }

  @Override
  public void onLost(Set<TopicPartition> partitions, String reason) {
    ownedSince.keySet().removeAll(partitions);
    listener.onLost(partitions);
  }

  @Override
  public void onFailed(Throwable cause) {
    ownedSince.clear();
    listener.onFailure(
        cause instanceof ApiException refused
                && refused.errorCode() == ErrorCode.INCONSISTENT_GROUP_PROTOCOL
            ? new GofkaException.Refused(
                "the group "
                    + group
                    + " is used by something else than this application; stop its members, or give the application another name",
                refused.errorCode().toString())
            : Failures.toUser(cause));
  }
}
