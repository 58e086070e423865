package io.gofka.coordinator.group.classic;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.LeaveGroup.Left;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.table.GroupChanges;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadata;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.group.table.HeapSizes;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles the requests of members of the classic protocol: joining, fetching the assignment,
 * heartbeats and leaving; also the end of their sessions. Part of {@link GroupCoordinator}. Source:
 * KIP-62, KIP-134, KIP-345 (static members), KIP-394 (member ids first), KIP-559, KIP-800, KIP-814.
 */
public final class ClassicMembership {
  /**
   * Maximum number of member ids of one group with which no client has joined yet. Each is kept for
   * a session timeout, so that first joins could otherwise fill the memory.
   */
  static final int MAX_PENDING_MEMBERS = 10_000;

  /** Longer client names are shortened in member ids, so that these fit into a record. */
  static final int MAX_MEMBER_ID_PREFIX = 255;

  private final GroupSettings settings;
  private final Deadlines<GroupTimer> deadlines;
  private final ClassicRebalance rebalance;
  private final MemberIds memberIds;
  private final GroupChanges changes;

  /** Creates unique member ids. */
  public interface MemberIds {
    /**
     * @param prefix the name by which administrators recognise the member
     */
    String next(String prefix);
  }

  public ClassicMembership(
      GroupSettings settings,
      Deadlines<GroupTimer> deadlines,
      MemberIds memberIds,
      GroupChanges changes,
      Stories stories) {
    this.settings = settings;
    this.deadlines = deadlines;
    this.rebalance = new ClassicRebalance(settings, deadlines, stories);
    this.memberIds = memberIds;
    this.changes = changes;
  }

  GroupChanges changes() {
    return changes;
  }

  /** A new group without members. */
  public ClassicGroup newGroup(String groupId, Moment moment) {
    return new ClassicGroup(groupId, moment, this);
  }

  /** A group from the log, with its members and their assignment. */
  public ClassicGroup savedGroup(String groupId, GroupMetadata saved) {
    return new ClassicGroup(groupId, saved, this);
  }

  /** The sessions of the members of a saved group begin. */
  void onLoaded(Step<GroupRecord> step, ClassicGroup group) {
    group.members().forEach(member -> rebalance.beginSession(step, group, member));
    if (group.size() > settings.groupMaxSize()) {
      rebalance.onCause(step, group, Cause.of(Cause.Kind.SETTINGS_CHANGED, "group.max.size"));
      rebalance.rebalance(step, group, "it has more members than it may have now");
    } else if (group.wasSavedWithoutLeader()) {
      rebalance.onCause(step, group, Cause.of(Cause.Kind.PROTOCOL_CHANGED, "to classic"));
      rebalance.rebalance(step, group, "it was converted from a consumer group");
    }
  }

  /** The group is replaced by a consumer group, in which its members join again. */
  void dissolve(Step<GroupRecord> step, ClassicGroup group) {
    group.report(step, "converted to a consumer group"); // Before its state becomes Dead.
    rebalance.abandon(step, group);
  }

  void onDue(Step<GroupRecord> step, ClassicGroup group, ClassicTimer timer) {
    switch (timer.kind()) {
      case SESSION -> onSessionTimeout(step, group, timer.memberId());
      case JOIN -> rebalance.onJoinTimeout(step, group);
      case SYNC -> rebalance.onSyncTimeout(step, group);
    }
  }

  // ---- joining

  /**
   * Answers at once or parks the request.
   *
   * @throws ApiException when the join is refused
   */
  public void join(Step<GroupRecord> step, ClassicGroup group, long requestId, JoinGroup join) {
    checkSize(step, group, join);
    if (!group.fits(join.protocolType(), join.protocols())) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
          "the members of group " + group.groupId() + " share no protocol with the new one");
    }
    step.admit("members of groups", growth(group, join));
    if (join.memberId().isEmpty()) {
      if (join.groupInstanceId().isPresent()) {
        joinStatic(step, group, requestId, join);
      } else {
        joinDynamic(step, group, requestId, join);
      }
    } else if (group.isPending(join.memberId()) && join.groupInstanceId().isEmpty()) {
      add(step, group, requestId, join, join.memberId());
    } else {
      rejoin(step, group, requestId, join);
    }
  }

  private static HeapUse growth(ClassicGroup group, JoinGroup join) {
    String memberId = formerMemberId(group, join).orElse(join.memberId());
    long bytes = new ClassicMember(memberId, join).heapBytes();
    return HeapUse.ofValues(
        group.has(memberId)
            ? bytes - group.member(memberId).heapBytes()
            : bytes + HeapSizes.ofText(join.protocolType()));
  }

  private static HeapUse growth(ClassicGroup group, SyncGroup sync) {
    long bytes = 0;
    for (ClassicMember member : group.members()) {
      bytes +=
          sync.assignments().getOrDefault(member.memberId(), Bytes.EMPTY).size()
              - member.assignment().size();
    }
    return HeapUse.ofValues(bytes);
  }

  /**
   * group.max.size: in a rebalance, the first to join stay; at other times, the present members.
   */
  private void checkSize(Step<GroupRecord> step, ClassicGroup group, JoinGroup join) {
    String memberId = formerMemberId(group, join).orElse(join.memberId());
    boolean member = group.has(memberId);
    boolean accepted =
        switch (group.state()) {
          case EMPTY, DEAD -> true;
          case PREPARING_REBALANCE ->
              (member && group.member(memberId).awaitsJoin())
                  || group.numAwaitingJoin() < settings.groupMaxSize();
          case COMPLETING_REBALANCE, STABLE -> member || group.size() < settings.groupMaxSize();
        };
    if (!accepted) {
      if (member) {
        ClassicMember surplus = group.member(memberId);
        String reason = "the group is full";
        rebalance.remove(
            step, group, surplus, surplus.who().cause(Cause.Kind.REMOVED, reason), reason);
        rebalance.afterRemoval(step, group, "a member too many was removed");
      }
      throw new ApiException(
          ErrorCode.GROUP_MAX_SIZE_REACHED,
          "group " + group.groupId() + " has " + settings.groupMaxSize() + " members already");
    }
  }

  /** The previous member id of a static member that joins again without one. */
  private static Optional<String> formerMemberId(ClassicGroup group, JoinGroup join) {
    return join.memberId().isEmpty()
        ? join.groupInstanceId().flatMap(group::memberIdOfInstance)
        : Optional.empty();
  }

  private void joinDynamic(
      Step<GroupRecord> step, ClassicGroup group, long requestId, JoinGroup join) {
    String memberId = newMemberId(join.clientId());
    if (!join.firstTakesMemberId()) {
      add(step, group, requestId, join, memberId);
      return;
    }
    if (group.numPending() >= MAX_PENDING_MEMBERS) {
      throw new ApiException(
          ErrorCode.GROUP_MAX_SIZE_REACHED,
          "group " + group.groupId() + " has given out too many member ids that are not in use");
    }
    group.addPending(memberId);
    deadlines.arm(
        ClassicRebalance.session(group, memberId), step.nowMs() + join.sessionTimeoutMs());
    step.answer(requestId, JoinGroupResult.refused(ErrorCode.MEMBER_ID_REQUIRED, memberId));
  }

  /** A new member id that begins with this name. */
  public String newMemberId(String name) {
    return memberIds.next(name.substring(0, Math.min(name.length(), MAX_MEMBER_ID_PREFIX)));
  }

  private void joinStatic(
      Step<GroupRecord> step, ClassicGroup group, long requestId, JoinGroup join) {
    String instanceId = join.groupInstanceId().orElseThrow();
    String memberId = newMemberId(instanceId);
    Optional<String> formerId = formerMemberId(group, join);
    if (formerId.isEmpty()) {
      add(step, group, requestId, join, memberId);
    } else {
      replace(step, group, requestId, join, group.member(formerId.get()), memberId);
    }
  }

  private void add(
      Step<GroupRecord> step, ClassicGroup group, long requestId, JoinGroup join, String memberId) {
    ClassicMember member = new ClassicMember(memberId, join);
    group.add(member, join.protocolType());
    group.parkJoin(member, requestId);
    group
        .initialDelay()
        .ifPresent(
            delay ->
                group.setInitialDelay(
                    Optional.of(new ClassicGroup.InitialDelay(delay.remainingMs(), true))));
    rebalance.beginFirstSession(step, group, member);
    // After MEMBER_ID_REQUIRED, clients only give that error as their reason.
    String detail = join.memberId().isEmpty() ? join.reason().orElse("") : "";
    rebalance.onCause(step, group, member.who().cause(Cause.Kind.JOINED, detail));
    rebalance.rebalance(step, group, "member " + member + " joins" + because(join.reason()));
  }

  /** A static member is back under a new id: nothing needs to move if it finds what it had. */
  private void replace(
      Step<GroupRecord> step,
      ClassicGroup group,
      long requestId,
      JoinGroup join,
      ClassicMember former,
      String memberId) {
    Optional<String> formerLeaderId = group.leaderId();
    rebalance.stopWaitingFor(step, group, former);
    rebalance.answerJoin(
        step,
        group,
        former,
        JoinGroupResult.refused(ErrorCode.FENCED_INSTANCE_ID, former.memberId()));
    rebalance.answerSync(
        step, group, former, SyncGroupResult.refused(ErrorCode.FENCED_INSTANCE_ID));
    deadlines.cancel(ClassicRebalance.session(group, former.memberId()));
    ClassicMember successor = new ClassicMember(memberId, join);
    group.replace(former, successor);
    group.report(step, "static member " + successor + " takes the place of " + former.memberId());
    if (former.joinedOnce()) {
      successor.joined();
      rebalance.beginSession(step, group, successor);
    } else {
      rebalance.beginFirstSession(step, group, successor);
    }
    switch (group.state()) {
      case STABLE -> {
        if (group.electProtocol().equals(group.protocolName().orElse(""))) {
          saveReplacement(step, group, requestId, join, successor, formerLeaderId);
        } else {
          group.parkJoin(successor, requestId);
          rebalance.onCause(
              step,
              group,
              successor.who().cause(Cause.Kind.JOINED, "a static member, with another assignor"));
          rebalance.rebalance(step, group, "static member " + successor + " changed the protocol");
        }
      }
      case COMPLETING_REBALANCE, PREPARING_REBALANCE -> {
        group.parkJoin(successor, requestId);
        rebalance.onCause(
            step, group, successor.who().cause(Cause.Kind.JOINED, "a static member is back"));
        rebalance.rebalance(step, group, "static member " + successor + " is back");
      }
      case EMPTY, DEAD ->
          throw new IllegalStateException("a group that is " + group.state() + " has members");
    }
  }

  /** The generation continues with the new id, once it is committed to the log. */
  private void saveReplacement(
      Step<GroupRecord> step,
      ClassicGroup group,
      long requestId,
      JoinGroup join,
      ClassicMember successor,
      Optional<String> formerLeaderId) {
    group.parkJoin(successor, requestId);
    boolean leads = group.isLeader(successor.memberId());
    // A leader that doesn't know that it may skip the assignment must not learn that it leads.
    boolean skips = leads && join.canSkipAssignment();
    JoinGroupResult current = ClassicRebalance.generation(group, successor);
    JoinGroupResult result =
        new JoinGroupResult(
            ErrorCode.NONE,
            successor.memberId(),
            current.generationId(),
            current.protocolType(),
            current.protocolName(),
            (skips ? group.leaderId() : formerLeaderId).orElse(""),
            skips,
            skips ? current.members() : List.of());
    step.append(
        List.of(
            new GroupMetadataRecord(
                group.groupId(), Optional.of(group.metadata(group.assignments())))),
        new Step.Outcome<>() {
          @Override
          public void committed(Step<GroupRecord> later) {
            if (awaited()) {
              rebalance.answerJoin(later, group, successor, result);
            }
          }

          @Override
          public void refused(Step<GroupRecord> later, ErrorCode error) {
            // The new id stays: its owner joins again by the instance id, and that is saved then.
            if (awaited()) {
              rebalance.answerJoin(later, group, successor, JoinGroupResult.refused(error, ""));
            }
          }

          private boolean awaited() {
            // In a rebalance that began meanwhile the parked join counts for the next generation.
            return group.is(GroupState.STABLE)
                && group.generationId() == result.generationId()
                && group.has(successor.memberId());
          }
        });
  }

  private void rejoin(Step<GroupRecord> step, ClassicGroup group, long requestId, JoinGroup join) {
    ClassicMember member = group.validMember(join.memberId(), join.groupInstanceId());
    boolean unchanged = member.wants(join.protocols());
    switch (group.state()) {
      case COMPLETING_REBALANCE -> {
        if (unchanged) {
          // The member has not received the answer to its last join.
          answerAtOnce(step, group, member, requestId, ClassicRebalance.generation(group, member));
        } else {
          update(step, group, member, requestId, join, "member " + member + " changed");
        }
      }
      case STABLE -> {
        if (group.isLeader(member.memberId())) {
          // How a leader tells that what is to be divided has changed.
          update(step, group, member, requestId, join, "leader " + member + " joins again");
        } else if (unchanged) {
          answerAtOnce(step, group, member, requestId, ClassicRebalance.generation(group, member));
        } else {
          update(step, group, member, requestId, join, "member " + member + " changed");
        }
      }
      case PREPARING_REBALANCE -> update(step, group, member, requestId, join, "");
      case EMPTY, DEAD ->
          throw new IllegalStateException("a group that is " + group.state() + " has members");
    }
  }

  private void answerAtOnce(
      Step<GroupRecord> step,
      ClassicGroup group,
      ClassicMember member,
      long requestId,
      JoinGroupResult result) {
    step.answer(requestId, result);
    if (!member.awaitsJoin()) {
      rebalance.beginSession(step, group, member);
    }
  }

  private void update(
      Step<GroupRecord> step,
      ClassicGroup group,
      ClassicMember member,
      long requestId,
      JoinGroup join,
      String reason) {
    rebalance.stopWaitingFor(step, group, member);
    if (group.usesConsumerProtocol() && !member.subscribesAsIn(join)) {
      rebalance.onCause(
          step,
          group,
          member.who().cause(Cause.Kind.SUBSCRIPTION_CHANGED, join.reason().orElse("")));
    } else if (!group.is(GroupState.PREPARING_REBALANCE)) {
      rebalance.onCause(
          step, group, member.who().cause(Cause.Kind.REJOINED, join.reason().orElse("")));
    }
    // The member has given up on an earlier request, or it would not have sent another.
    rebalance.answerJoin(
        step,
        group,
        member,
        JoinGroupResult.refused(ErrorCode.REBALANCE_IN_PROGRESS, member.memberId()));
    member.update(join);
    group.parkJoin(member, requestId);
    rebalance.rebalance(step, group, reason + because(join.reason()));
  }

  private static String because(Optional<String> reason) {
    return reason.filter(text -> !text.isEmpty()).map(text -> ": " + text).orElse("");
  }

  // ---- syncing

  /**
   * Answers at once or parks the request.
   *
   * @throws ApiException when the sync is refused
   */
  public void sync(Step<GroupRecord> step, ClassicGroup group, long requestId, SyncGroup sync) {
    ClassicMember member = group.validMember(sync.memberId(), sync.groupInstanceId());
    checkGeneration(group, sync.generationId());
    if (differs(sync.protocolType(), group.protocolType())
        || differs(sync.protocolName(), group.protocolName())) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
          "group "
              + group.groupId()
              + " uses "
              + group.protocolName().orElse("no protocol")
              + ", not "
              + sync.protocolName().orElse("none"));
    }
    switch (group.state()) {
      case COMPLETING_REBALANCE -> {
        boolean assigns = group.isLeader(member.memberId()) && !group.assignmentInFlight();
        if (assigns) {
          step.admit("assignments", growth(group, sync));
        }
        rebalance.answerSync(
            step, group, member, SyncGroupResult.refused(ErrorCode.REBALANCE_IN_PROGRESS));
        member.parkSync(requestId);
        rebalance.synced(group, member);
        if (assigns) {
          rebalance.stopWaitingFor(step, group, member);
          rebalance.assign(step, group, sync.assignments());
        }
      }
      case STABLE -> {
        step.answer(requestId, ClassicRebalance.assignment(group, member));
        rebalance.beginSession(step, group, member);
        rebalance.synced(group, member);
      }
      case PREPARING_REBALANCE ->
          step.answer(requestId, SyncGroupResult.refused(ErrorCode.REBALANCE_IN_PROGRESS));
      case EMPTY, DEAD ->
          throw new IllegalStateException("a group that is " + group.state() + " has members");
    }
  }

  private static boolean differs(Optional<String> sent, Optional<String> known) {
    return sent.isPresent() && !sent.equals(known);
  }

  private static void checkGeneration(ClassicGroup group, int generationId) {
    if (group.generationId() != generationId) {
      throw new ApiException(
          ErrorCode.ILLEGAL_GENERATION,
          "group "
              + group.groupId()
              + " is at generation "
              + group.generationId()
              + ", not "
              + generationId);
    }
  }

  // ---- being alive

  /**
   * @return NONE, or REBALANCE_IN_PROGRESS when the member shall join again
   * @throws ApiException when the heartbeat is refused
   */
  public ErrorCode heartbeat(Step<GroupRecord> step, ClassicGroup group, Heartbeat heartbeat) {
    ClassicMember member = group.validMember(heartbeat.memberId(), heartbeat.groupInstanceId());
    checkGeneration(group, heartbeat.generationId());
    member.patience().onHeartbeat(step.nowMs());
    rebalance.beginSession(step, group, member);
    return group.is(GroupState.PREPARING_REBALANCE)
        ? ErrorCode.REBALANCE_IN_PROGRESS
        : ErrorCode.NONE;
  }

  /**
   * Checks whether a client may commit offsets for the group, and extends its session if it is a
   * member.
   *
   * @throws ApiException when it may not
   */
  void commitOffsets(Step<GroupRecord> step, ClassicGroup group, CommitOffsets commit) {
    if (group.is(GroupState.EMPTY) && commit.generationId() < 0) {
      return; // A consumer that assigns itself, or an administrator who resets offsets.
    }
    if (!commit.namesMember()) {
      throw new ApiException(
          ErrorCode.UNKNOWN_MEMBER_ID,
          "group " + group.groupId() + " has members, and only these may commit for it");
    }
    ClassicMember member = group.validMember(commit.memberId(), commit.groupInstanceId());
    checkGeneration(group, commit.generationId());
    if (group.is(GroupState.COMPLETING_REBALANCE)) {
      throw new ApiException(
          ErrorCode.REBALANCE_IN_PROGRESS,
          "group " + group.groupId() + " is in a rebalance: its members join again, then commit");
    }
    rebalance.beginSession(step, group, member);
  }

  /**
   * Producers from before KIP-447 name no member. A rebalance is no reason to refuse: the next
   * owner of a partition waits for the end of the transaction.
   *
   * @throws ApiException UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION
   */
  void checkCommitInTransaction(ClassicGroup group, CommitOffsets commit) {
    if (commit.namesMember() && !(group.is(GroupState.EMPTY) && commit.generationId() < 0)) {
      group.validMember(commit.memberId(), commit.groupInstanceId());
      checkGeneration(group, commit.generationId());
    }
  }

  /** No request came from this member, or with this pending id, during its session timeout. */
  private void onSessionTimeout(Step<GroupRecord> step, ClassicGroup group, String memberId) {
    if (group.removePending(memberId)) {
      group.report(
          step, "no client has joined with the member id " + memberId + " that it was given");
      rebalance.maybeCompleteJoin(step, group);
      return;
    }
    if (!group.has(memberId)) {
      return;
    }
    ClassicMember member = group.member(memberId);
    boolean awaitsAnswer = member.awaitsJoin() || member.awaitsSync();
    if (awaitsAnswer && member.joinedOnce()) {
      return; // It sends no heartbeats while it waits. Its next session begins with the answer.
    }
    rebalance.remove(
        step,
        group,
        member,
        member.joinedOnce()
            ? member.who().cause(Cause.Kind.SESSION_EXPIRED, member.sessionTimeoutMs() + " ms")
            : member.who().cause(Cause.Kind.REMOVED, "its first rebalance took too long"),
        member.joinedOnce()
            ? "it sent no heartbeat for " + member.sessionTimeoutMs() + " ms"
            : "its first rebalance took too long");
    rebalance.afterRemoval(step, group, "the session of member " + memberId + " is over");
  }

  // ---- leaving

  public LeaveGroup.Result leave(Step<GroupRecord> step, ClassicGroup group, LeaveGroup leave) {
    int sizeBefore = group.size();
    List<Left> left = new ArrayList<>();
    for (LeaveGroup.Leaving member : leave.members()) {
      left.add(new Left(member.memberId(), member.groupInstanceId(), leave(step, group, member)));
    }
    if (left.stream().anyMatch(member -> member.error() == ErrorCode.NONE)) {
      if (group.size() == sizeBefore
          && !group.isEmpty()
          && !group.is(GroupState.PREPARING_REBALANCE)) {
        rebalance.onCause(step, group, Cause.of(Cause.Kind.LEFT, "before it had joined"));
      }
      rebalance.afterRemoval(step, group, "members left");
    }
    return new LeaveGroup.Result(ErrorCode.NONE, left);
  }

  private ErrorCode leave(Step<GroupRecord> step, ClassicGroup group, LeaveGroup.Leaving leaving) {
    String memberId = leaving.memberId();
    if (group.removePending(memberId)) {
      deadlines.cancel(ClassicRebalance.session(group, memberId));
      return ErrorCode.NONE;
    }
    if (memberId.isEmpty() && leaving.groupInstanceId().isPresent()) {
      // An administrator knows the instance, not the id that the member has been given.
      memberId = group.memberIdOfInstance(leaving.groupInstanceId().get()).orElse("");
    }
    try {
      ClassicMember member = group.validMember(memberId, leaving.groupInstanceId());
      Cause.Kind kind = leaving.memberId().isEmpty() ? Cause.Kind.REMOVED : Cause.Kind.LEFT;
      rebalance.remove(
          step,
          group,
          member,
          member.who().cause(kind, leaving.reason().orElse("")),
          "it leaves" + because(leaving.reason()));
      return ErrorCode.NONE;
    } catch (ApiException refused) {
      return refused.errorCode();
    }
  }
}
