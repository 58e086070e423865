package io.gofka.coordinator.group.classic;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.classic.ClassicGroup.InitialDelay;
import io.gofka.coordinator.group.classic.ClassicTimer.Kind;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.JoinGroupResult.Member;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a group of the classic protocol gets from one generation to the next: all members join, the
 * leader computes the assignment, and each member fetches its part. Part of {@link
 * GroupCoordinator}.
 *
 * <p>A parked request is answered exactly once: with the outcome, with the error of whatever came
 * between, or because a later request of the same member has taken its place.
 */
final class ClassicRebalance {
  /**
   * A new member sends no heartbeats before its first generation. After this time, the group no
   * longer waits for it: the client may have been stopped.
   */
  static final int NEW_MEMBER_JOIN_TIMEOUT_MS = 300_000;

  /** Minimum time between two attempts to complete a join, however short the members' timeouts. */
  private static final int MIN_JOIN_AGAIN_MS = 1_000;

  private final GroupSettings settings;
  private final Deadlines<GroupTimer> deadlines;
  private final Stories stories;

  ClassicRebalance(GroupSettings settings, Deadlines<GroupTimer> deadlines, Stories stories) {
    this.settings = settings;
    this.deadlines = deadlines;
    this.stories = stories;
  }

  // ---- the story

  /** To be called before the rebalance that this causes or prolongs. */
  void onCause(Step<GroupRecord> step, ClassicGroup group, Cause cause) {
    stories.onCause(step, group.groupId(), cause);
  }

  /** The member joins again, sends the assignment, or is removed. */
  void stopWaitingFor(Step<GroupRecord> step, ClassicGroup group, ClassicMember member) {
    if (group.waitsFor(member)) {
      stories.onAwaited(step, group.groupId(), member.who(), group.stateSinceMs());
    }
  }

  // ---- joining

  /** A member came or changed: a rebalance begins, or the one under way may be complete. */
  void rebalance(Step<GroupRecord> step, ClassicGroup group, String reason) {
    if (group.is(GroupState.PREPARING_REBALANCE)) {
      maybeCompleteJoin(step, group);
    } else {
      prepare(step, group, reason);
    }
  }

  private void prepare(Step<GroupRecord> step, ClassicGroup group, String reason) {
    if (group.is(GroupState.COMPLETING_REBALANCE)) {
      failSyncs(step, group, ErrorCode.REBALANCE_IN_PROGRESS);
    }
    group.pendingSyncs().clear();
    deadlines.cancel(timer(Kind.SYNC, group));
    boolean first = group.is(GroupState.EMPTY);
    group.become(GroupState.PREPARING_REBALANCE, step.moment());
    group.report(step, "rebalance because " + reason);
    int delayMs = settings.groupInitialRebalanceDelayMs();
    if (first && delayMs > 0) {
      int remainingMs = Math.max(group.rebalanceTimeoutMs() - delayMs, 0);
      group.setInitialDelay(Optional.of(new InitialDelay(remainingMs, false)));
      deadlines.arm(timer(Kind.JOIN, group), step.nowMs() + delayMs);
    } else {
      deadlines.arm(timer(Kind.JOIN, group), step.nowMs() + group.rebalanceTimeoutMs());
      maybeCompleteJoin(step, group);
    }
  }

  /** Ends the join phase if all members have joined and there is no initial delay. */
  void maybeCompleteJoin(Step<GroupRecord> step, ClassicGroup group) {
    if (group.is(GroupState.PREPARING_REBALANCE)
        && group.initialDelay().isEmpty()
        && group.allHaveJoined()) {
      completeJoin(step, group);
    }
  }

  /** The time to join is over. */
  void onJoinTimeout(Step<GroupRecord> step, ClassicGroup group) {
    Optional<InitialDelay> delay = group.initialDelay();
    if (delay.isPresent() && delay.get().memberAdded() && delay.get().remainingMs() > 0) {
      int delayMs = Math.min(settings.groupInitialRebalanceDelayMs(), delay.get().remainingMs());
      group.setInitialDelay(
          Optional.of(new InitialDelay(delay.get().remainingMs() - delayMs, false)));
      deadlines.arm(timer(Kind.JOIN, group), step.nowMs() + delayMs);
    } else {
      completeJoin(step, group);
    }
  }

  private void completeJoin(Step<GroupRecord> step, ClassicGroup group) {
    for (ClassicMember member : List.copyOf(group.members())) {
      // A static member keeps its place until its session is over: it may just be restarting.
      if (!member.awaitsJoin() && member.groupInstanceId().isEmpty()) {
        remove(
            step,
            group,
            member,
            member.who().cause(Cause.Kind.REBALANCE_TIMED_OUT, "it did not join again"),
            "it did not join again within the rebalance timeout");
      } else {
        stopWaitingFor(step, group, member);
      }
    }
    group.setInitialDelay(Optional.empty());
    if (group.size() > 0 && !group.electJoinedLeader()) {
      // Only static members that are away: without a leader there is no generation.
      int againMs = Math.max(group.rebalanceTimeoutMs(), MIN_JOIN_AGAIN_MS);
      deadlines.arm(timer(Kind.JOIN, group), step.nowMs() + againMs);
      return;
    }
    deadlines.cancel(timer(Kind.JOIN, group));
    group.beginNextGeneration(step.moment());
    if (group.is(GroupState.EMPTY)) {
      saveEmpty(step, group);
      return;
    }
    group.report(step, "joined by " + group.size() + " members");
    for (ClassicMember member : group.members()) {
      answerJoin(step, group, member, generation(group, member));
      member.joined();
      group.pendingSyncs().add(member.memberId());
    }
    deadlines.arm(timer(Kind.SYNC, group), step.nowMs() + group.rebalanceTimeoutMs());
  }

  /** The answer for this member: only the leader gets the metadata of the others. */
  static JoinGroupResult generation(ClassicGroup group, ClassicMember member) {
    return new JoinGroupResult(
        ErrorCode.NONE,
        member.memberId(),
        group.generationId(),
        group.protocolType(),
        group.protocolName(),
        group.leaderId().orElse(""),
        false,
        group.isLeader(member.memberId()) ? subscriptions(group) : List.of());
  }

  /** The metadata of all members for the elected protocol. */
  static List<Member> subscriptions(ClassicGroup group) {
    List<Member> subscriptions = new ArrayList<>();
    for (ClassicMember member : group.members()) {
      subscriptions.add(
          new Member(
              member.memberId(),
              member.groupInstanceId(),
              member.metadata(group.protocolName().orElse(""))));
    }
    return subscriptions;
  }

  private void saveEmpty(Step<GroupRecord> step, ClassicGroup group) {
    group.report(step, "no members are left");
    stories.onSettled(step, group.groupId());
    step.append(
        List.of(new GroupMetadataRecord(group.groupId(), Optional.of(group.metadata(Map.of())))),
        new Step.Outcome<>() {
          @Override
          public void committed(Step<GroupRecord> later) {}

          @Override
          public void refused(Step<GroupRecord> later, ErrorCode error) {
            // The next coordinator would load the former members, and remove them after a timeout.
            group.report(later, "that it is empty could not be saved: " + error);
          }
        });
  }

  // ---- syncing

  /** Saves the leader's assignment. The members get it when it is committed to the log. */
  void assign(Step<GroupRecord> step, ClassicGroup group, Map<String, Bytes> assignments) {
    group.setAssignmentInFlight(true);
    int generationId = group.generationId();
    step.append(
        List.of(new GroupMetadataRecord(group.groupId(), Optional.of(group.metadata(assignments)))),
        new Step.Outcome<>() {
          @Override
          public void committed(Step<GroupRecord> later) {
            if (awaited()) {
              settle(later, group, assignments);
            }
          }

          @Override
          public void refused(Step<GroupRecord> later, ErrorCode error) {
            if (awaited()) {
              failSyncs(later, group, error);
              onCause(later, group, Cause.of(Cause.Kind.NOT_SAVED, error.toString()));
              prepare(later, group, "the assignment could not be saved: " + error);
            }
          }

          private boolean awaited() {
            // In a later rebalance, all members have to join again; the next generation's
            // record will replace this one.
            return group.is(GroupState.COMPLETING_REBALANCE)
                && group.generationId() == generationId;
          }
        });
  }

  private void settle(Step<GroupRecord> step, ClassicGroup group, Map<String, Bytes> assignments) {
    group.setAssignmentInFlight(false);
    group.become(GroupState.STABLE, step.moment());
    group.report(step, "assignment by " + group.leaderId().orElse("no leader"));
    for (ClassicMember member : group.members()) {
      member.assign(assignments.getOrDefault(member.memberId(), Bytes.EMPTY));
      answerSync(step, group, member, assignment(group, member));
    }
    stories.onSettled(step, group.groupId());
  }

  static SyncGroupResult assignment(ClassicGroup group, ClassicMember member) {
    return new SyncGroupResult(
        ErrorCode.NONE, group.protocolType(), group.protocolName(), member.assignment());
  }

  private void failSyncs(Step<GroupRecord> step, ClassicGroup group, ErrorCode error) {
    group.setAssignmentInFlight(false);
    for (ClassicMember member : group.members()) {
      member.assign(Bytes.EMPTY);
      answerSync(step, group, member, SyncGroupResult.refused(error));
    }
  }

  /** The member has asked for its assignment in time. */
  void synced(ClassicGroup group, ClassicMember member) {
    group.pendingSyncs().remove(member.memberId());
    if (group.pendingSyncs().isEmpty()) {
      deadlines.cancel(timer(Kind.SYNC, group));
    }
  }

  /** The time to ask for the assignment is over: removes members that have not. */
  void onSyncTimeout(Step<GroupRecord> step, ClassicGroup group) {
    List<String> late = List.copyOf(group.pendingSyncs());
    for (String memberId : late) {
      ClassicMember member = group.member(memberId);
      remove(
          step,
          group,
          member,
          member.who().cause(Cause.Kind.REBALANCE_TIMED_OUT, "it did not ask for its assignment"),
          "it did not ask for its assignment within the rebalance timeout");
    }
    if (!late.isEmpty()) {
      rebalance(step, group, late.size() + " members did not ask for their assignment");
    }
  }

  // ---- leaving

  /** Removes a member. Call {@link #afterRemoval} next. */
  void remove(
      Step<GroupRecord> step,
      ClassicGroup group,
      ClassicMember member,
      Cause cause,
      String reason) {
    group.report(step, "member " + member + " is removed because " + reason);
    onCause(step, group, cause);
    stopWaitingFor(step, group, member);
    answerJoin(step, group, member, JoinGroupResult.refused(ErrorCode.UNKNOWN_MEMBER_ID, ""));
    answerSync(step, group, member, SyncGroupResult.refused(ErrorCode.UNKNOWN_MEMBER_ID));
    deadlines.cancel(session(group, member.memberId()));
    group.remove(member);
  }

  /** Members were removed: their partitions must be assigned to others. */
  void afterRemoval(Step<GroupRecord> step, ClassicGroup group, String reason) {
    switch (group.state()) {
      case STABLE, COMPLETING_REBALANCE -> prepare(step, group, reason);
      case PREPARING_REBALANCE -> maybeCompleteJoin(step, group);
      case EMPTY, DEAD -> {}
    }
  }

  /** Answers all parked requests and stops the timers. Writes under way have no effect any more. */
  void abandon(Step<GroupRecord> step, ClassicGroup group) {
    ErrorCode error = ErrorCode.REBALANCE_IN_PROGRESS;
    for (ClassicMember member : group.members()) {
      answerJoin(step, group, member, JoinGroupResult.refused(error, member.memberId()));
      answerSync(step, group, member, SyncGroupResult.refused(error));
      deadlines.cancel(session(group, member.memberId()));
    }
    deadlines.cancel(timer(Kind.JOIN, group));
    deadlines.cancel(timer(Kind.SYNC, group));
    group.become(GroupState.DEAD, step.moment());
  }

  // ---- answers and sessions

  /** Answers the parked join of a member, if there is one, and begins its session. */
  void answerJoin(
      Step<GroupRecord> step, ClassicGroup group, ClassicMember member, JoinGroupResult result) {
    OptionalLong join = member.takeJoin();
    if (join.isPresent()) {
      group.joinTaken();
      step.answer(join.getAsLong(), result);
      beginSession(step, group, member);
    }
  }

  /** Answers the parked sync of a member, if there is one, and begins its session. */
  void answerSync(
      Step<GroupRecord> step, ClassicGroup group, ClassicMember member, SyncGroupResult result) {
    OptionalLong sync = member.takeSync();
    if (sync.isPresent()) {
      step.answer(sync.getAsLong(), result);
      beginSession(step, group, member);
    }
  }

  /** The member has sent a request: its session timeout begins again. */
  void beginSession(Step<GroupRecord> step, ClassicGroup group, ClassicMember member) {
    deadlines.arm(session(group, member.memberId()), step.nowMs() + member.sessionTimeoutMs());
  }

  void beginFirstSession(Step<GroupRecord> step, ClassicGroup group, ClassicMember member) {
    deadlines.arm(session(group, member.memberId()), step.nowMs() + NEW_MEMBER_JOIN_TIMEOUT_MS);
  }

  static GroupTimer session(ClassicGroup group, String memberId) {
    return new ClassicTimer(Kind.SESSION, group.groupId(), memberId);
  }

  private static GroupTimer timer(Kind kind, ClassicGroup group) {
    return new ClassicTimer(kind, group.groupId(), "");
  }
}
