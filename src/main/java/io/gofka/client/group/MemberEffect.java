package io.gofka.client.group;

import io.gofka.client.group.assign.Assignor;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.ApiException;
import io.gofka.common.TopicPartition;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a {@link ProtocolCore} wants to be done. The answer to a request brings back its {@code
 * turn}.
 */
sealed interface MemberEffect {
  /**
   * Send JoinGroup.
   *
   * @param owned partitions that the member keeps while the group is rebalanced
   * @param previous partitions of the latest generation
   * @param generationId the latest generation of the member
   * @param reason in words, for the coordinator's log (KIP-800)
   */
  record Join(
      int turn,
      String memberId,
      int generationId,
      Set<TopicPartition> owned,
      Set<TopicPartition> previous,
      String reason)
      implements MemberEffect {}

  /** Compute who gets what: this member leads the group. */
  record Plan(int turn, Assignor assignor, String leaderId, List<Subscriber> members)
      implements MemberEffect {}

  /**
   * Send SyncGroup.
   *
   * @param assignments of all members; empty unless this member leads the group
   */
  record Sync(int turn, Identity identity, Assignor assignor, Map<String, ByteBuf> assignments)
      implements MemberEffect {}

  record Heartbeat(int turn, Identity identity) implements MemberEffect {}

  /**
   * Send ConsumerGroupHeartbeat.
   *
   * @param owned present when the request has to be complete, with subscription and partitions
   */
  record EpochHeartbeat(int turn, Identity identity, Optional<Set<TopicPartition>> owned)
      implements MemberEffect {}

  /**
   * Make the member that has this one's instance id leave, and call {@link
   * EpochMemberCore#onReleased}.
   *
   * @param mayReplace whether that may be another member. If not, the other one has replaced this
   *     one.
   */
  record ReleaseInstanceId(int turn, String memberId, boolean mayReplace) implements MemberEffect {}

  /** What was known of the coordinator is wrong. */
  record ForgetCoordinator() implements MemberEffect {}

  /**
   * Commit the offsets at which the group begins in these topics, for all their partitions. Then
   * call {@link MemberCore#onBegun}.
   */
  record Begin(Identity identity, Set<String> topics) implements MemberEffect {}

  /**
   * Join again if the topics aren't those for which the assignment was computed: a static member
   * may have got the one from before its restart.
   *
   * @param topics their {@link TopicsChecksum} at that time
   */
  record Compare(String topics) implements MemberEffect {}

  /**
   * Find out where to go on in these partitions, and call {@link Ownership#onStarted}.
   *
   * @param begun whether partitions without an offset are read from their beginning
   */
  record Start(int number, Set<TopicPartition> partitions, boolean begun) implements MemberEffect {}

  /** Tell the {@link OwnAssignor} what the member has. */
  record Tell(ByteBuf userData) implements MemberEffect {}

  /** Have the listener finish with these partitions, and call {@link ProtocolCore#onStopped}. */
  record Stop(int number, Set<TopicPartition> partitions, String reason) implements MemberEffect {}

  /** Tell the listener that these partitions have moved already. */
  record Lose(Set<TopicPartition> partitions, String reason) implements MemberEffect {}

  /** The member can't go on. */
  record Fail(ApiException cause) implements MemberEffect {}

  /** Who a member is in a generation, or in an epoch of the consumer protocol. */
  record Identity(String memberId, int generationId) {}
}
