package io.gofka.coordinator.group.migration;

import static io.gofka.platform.config.ModernGroupKeys.GROUP_CONSUMER_MIGRATION_POLICY;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.classic.ClassicMembership;
import io.gofka.coordinator.group.consumer.ConsumerGroup;
import io.gofka.coordinator.group.consumer.ConsumerProfile;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.MemberTimer;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Step;
import io.gofka.platform.config.GroupConfig.MigrationPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The requests of the classic protocol to a consumer group. A member's generation is its epoch, and
 * no member is the leader. No request waits for other members:
 *
 * <ul>
 *   <li>JoinGroup tells what the member still owns, and moves it one step towards its target.
 *   <li>SyncGroup fetches the result of that step.
 *   <li>Heartbeat answers REBALANCE_IN_PROGRESS when the next step is possible.
 * </ul>
 *
 * <p>Each method throws {@link ApiException} when the request is refused.
 */
final class ClassicMembers {
  private final ClassicMembership classic;

  /**
   * @param classic creates the member ids
   */
  ClassicMembers(ClassicMembership classic) {
    this.classic = classic;
  }

  /** Answered with {@link JoinGroupResult}. */
  void join(Step<GroupRecord> step, ConsumerGroup group, long requestId, JoinGroup join) {
    if (group.config().broker().get(GROUP_CONSUMER_MIGRATION_POLICY) == MigrationPolicy.DISABLED) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
          "group "
              + group.groupId()
              + " uses the consumer protocol, and group.consumer.migration.policy is disabled");
    }
    step.checkRoom();
    if (group.members().find(join.memberId()).isEmpty()
        && join.groupInstanceId().flatMap(group.members()::ofInstance).isEmpty()) {
      group.checkNotFull();
    }
    checkProtocols(group, join);

    String memberId = join.memberId();
    if (memberId.isEmpty()) {
      memberId = classic.newMemberId(join.groupInstanceId().orElse(join.clientId()));
      if (join.firstTakesMemberId() && join.groupInstanceId().isEmpty()) {
        step.answer(requestId, JoinGroupResult.refused(ErrorCode.MEMBER_ID_REQUIRED, memberId));
        return;
      }
    }
    if (!join.memberId().isEmpty() && join.groupInstanceId().isPresent()) {
      member(group, memberId, join.groupInstanceId());
    }
    var subscription = ClassicFormat.subscription(join.protocols(), group.table().image());
    if (!join.memberId().isEmpty()
        && (group.members().find(memberId).isPresent() || !subscription.owned().isEmpty())) {
      // A removed member that still uses partitions has to learn that it has lost them.
      member(group, memberId, join.groupInstanceId());
    }
    var request =
        new MemberHeartbeat<>(
            memberId, Current.JOINING, join.groupInstanceId(), Optional.of(subscription.owned()));
    Member<ConsumerProfile, PartitionId> member =
        group.admit(step, request, known -> profile(join, subscription, known));
    group.reconcile(step, member, request);
    group.stopExpecting(member, MemberTimer.Kind.JOIN);
    group.stopExpecting(member, MemberTimer.Kind.SYNC);
    group.expect(step, member, MemberTimer.Kind.SYNC);
    step.commit(
        requestId,
        List.of(),
        new JoinGroupResult(
            ErrorCode.NONE,
            memberId,
            member.epoch(),
            Optional.of(ClassicFormat.PROTOCOL_TYPE),
            protocolName(member),
            "",
            false,
            List.of()));
  }

  /** The classic members need a protocol in common for when the group becomes classic again. */
  private static void checkProtocols(ConsumerGroup group, JoinGroup join) {
    if (!join.protocolType().equals(ClassicFormat.PROTOCOL_TYPE)
        || firstThatAllSupport(group, join.protocols()).isEmpty()) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
          "the classic members of group " + group.groupId() + " share no protocol with this one");
    }
  }

  /** In linear time: clients choose how long these lists are. */
  static Optional<String> firstThatAllSupport(
      ConsumerGroup group, List<JoinGroup.Protocol> protocols) {
    Set<String> common = names(protocols);
    for (Member<ConsumerProfile, PartitionId> member : group.members().all()) {
      member.profile().classic().ifPresent(own -> common.retainAll(names(own.protocols())));
    }
    return common.stream().findFirst();
  }

  private static Set<String> names(List<JoinGroup.Protocol> protocols) {
    return protocols.stream()
        .map(JoinGroup.Protocol::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** A member keeps its instance id, and its predecessor's vote for an assignor. */
  private static ConsumerProfile profile(
      JoinGroup join, ClassicFormat.Subscription subscription, Optional<ConsumerProfile> known) {
    Optional<String> instanceId =
        known.flatMap(before -> before.client().instanceId()).or(join::groupInstanceId);
    return new ConsumerProfile(
        new Profile.Client(instanceId, subscription.rackId(), join.clientId(), join.clientHost()),
        join.rebalanceTimeoutMs(),
        subscription.topics(),
        Optional.empty(),
        known.flatMap(ConsumerProfile::assignor),
        Optional.of(new ConsumerProfile.Classic(join.sessionTimeoutMs(), join.protocols())));
  }

  /** Answered with {@link SyncGroupResult}. */
  void sync(Step<GroupRecord> step, ConsumerGroup group, long requestId, SyncGroup sync) {
    var member = member(group, sync.memberId(), sync.groupInstanceId());
    checkGeneration(member, sync.generationId());
    Optional<String> type = Optional.of(ClassicFormat.PROTOCOL_TYPE);
    Optional<String> name = protocolName(member);
    if (!sync.protocolType().or(() -> type).equals(type)
        || sync.protocolName().filter(sent -> !supports(member, sent)).isPresent()) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL, "the member has joined with another protocol");
    }
    group.extendSession(step, member);
    group.stopExpecting(member, MemberTimer.Kind.SYNC);
    // Also when a newer target exists: a member that always had to join again first would never
    // get any partitions while others keep joining.
    Bytes assignment =
        ClassicFormat.assignment(
            member.current().assigned().keySet(),
            member.profile().classic().orElseThrow().protocols(),
            group.table().image());
    step.commit(
        requestId,
        List.of(),
        new SyncGroupResult(ErrorCode.NONE, type, sync.protocolName().or(() -> name), assignment));
  }

  /**
   * @return NONE, or REBALANCE_IN_PROGRESS when the member has to join again
   */
  ErrorCode heartbeat(Step<GroupRecord> step, ConsumerGroup group, Heartbeat heartbeat) {
    var member = member(group, heartbeat.memberId(), heartbeat.groupInstanceId());
    checkGeneration(member, heartbeat.generationId());
    group.extendSession(step, member);
    if (step.hasRoom()) {
      group.maybeAssign(step);
    }
    if (!canProceed(group, member)) {
      return ErrorCode.NONE;
    }
    group.expect(step, member, MemberTimer.Kind.JOIN);
    return ErrorCode.REBALANCE_IN_PROGRESS;
  }

  /** An eager member stops reading at each join, so it waits until all its partitions are free. */
  private static boolean canProceed(
      ConsumerGroup group, Member<ConsumerProfile, PartitionId> member) {
    return member.epoch() < group.targetEpoch()
        || switch (member.current().state()) {
          case STABLE -> false;
          case UNREVOKED -> true;
          case UNRELEASED ->
              member.target().stream().noneMatch(p -> group.members().isHeldByOther(member, p));
        };
  }

  /**
   * Answered with {@link LeaveGroup.Result}. Administrators remove members of both protocols so.
   */
  void leave(Step<GroupRecord> step, ConsumerGroup group, long requestId, LeaveGroup leave) {
    step.checkRoom();
    List<LeaveGroup.Left> left = new ArrayList<>();
    // All members are found first, because a request may name a member twice.
    Map<Member<ConsumerProfile, PartitionId>, LeaveGroup.Leaving> found = new LinkedHashMap<>();
    for (LeaveGroup.Leaving each : leave.members()) {
      ErrorCode error = ErrorCode.NONE;
      try {
        found.putIfAbsent(leavingMember(group, each), each);
      } catch (ApiException refused) {
        error = refused.errorCode();
      }
      left.add(new LeaveGroup.Left(each.memberId(), each.groupInstanceId(), error));
    }
    found.forEach(
        (member, leaving) -> {
          boolean itself = !leaving.memberId().isEmpty() && member.profile().classic().isPresent();
          group.remove(
              step,
              member,
              itself ? Cause.Kind.LEFT : Cause.Kind.REMOVED,
              leaving.reason().orElse(""));
        });
    step.commit(requestId, List.of(), new LeaveGroup.Result(ErrorCode.NONE, left));
  }

  private static Member<ConsumerProfile, PartitionId> leavingMember(
      ConsumerGroup group, LeaveGroup.Leaving leaving) {
    String memberId = leaving.memberId();
    if (memberId.isEmpty()) {
      // An administrator knows the instance id only.
      memberId =
          leaving
              .groupInstanceId()
              .flatMap(group.members()::ofInstance)
              .map(Member::memberId)
              .orElse("");
    }
    return group.members().named(memberId, leaving.groupInstanceId());
  }

  private static Member<ConsumerProfile, PartitionId> member(
      ConsumerGroup group, String memberId, Optional<String> instanceId) {
    Member<ConsumerProfile, PartitionId> member = group.members().named(memberId, instanceId);
    if (member.profile().classic().isEmpty()) {
      throw new ApiException(
          ErrorCode.UNKNOWN_MEMBER_ID, "member " + memberId + " uses the consumer protocol");
    }
    return member;
  }

  private static void checkGeneration(Member<?, ?> member, int generationId) {
    if (member.epoch() != generationId) {
      throw new ApiException(
          ErrorCode.ILLEGAL_GENERATION,
          "member " + member.memberId() + " has epoch " + member.epoch() + ", not " + generationId);
    }
  }

  /** Any of its protocols: it may have joined before the upgrade, when the group elected one. */
  private static boolean supports(Member<ConsumerProfile, PartitionId> member, String protocol) {
    return member.profile().classic().flatMap(own -> own.metadata(protocol)).isPresent();
  }

  private static Optional<String> protocolName(Member<ConsumerProfile, PartitionId> member) {
    return member.profile().classic().map(own -> own.protocols().get(0).name());
  }
}
