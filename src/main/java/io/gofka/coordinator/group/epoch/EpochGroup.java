package io.gofka.coordinator.group.epoch;

import static io.gofka.platform.config.BrokerGroupKeys.GOFKA_GROUP_REBALANCE_HEARTBEAT_INTERVAL_MS;
import static io.gofka.platform.config.GroupConfigs.ASSIGNMENT_INTERVAL_MS;
import static io.gofka.platform.config.GroupConfigs.HEARTBEAT_INTERVAL_MS;
import static io.gofka.platform.config.GroupConfigs.SESSION_TIMEOUT_MS;
import static io.gofka.platform.config.ModernGroupKeys.GROUP_MAX_SIZE;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.FollowGroups.News;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Step;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.GroupConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/**
 * The decisions of a consumer, share or streams group: members join, leave and time out, the target
 * assignment is computed, and members move towards it.
 *
 * <p>The state changes only through records, which are applied at once. One heartbeat may lead to
 * several writes, and the group is consistent after each of them. The caller answers with {@code
 * step.commit(requestId, List.of(), answer)}, so that a member only learns what is committed.
 *
 * @param <P> the profile of a member
 * @param <U> what is assigned; comparable
 */
public abstract class EpochGroup<P extends Profile, U> extends EpochState<P, U> {
  /** Of a new group. Its members need an epoch above 0 even while no assignment can be computed. */
  public static final int FIRST_EPOCH = 1;

  /** So much of the latest news is kept: about one rebalance. */
  private static final int MAX_NEWS = 6;

  /** A busy machine delays heartbeats. */
  private static final long LEAST_MARGIN_MS = 1_000;

  private final GroupTable table;
  private final HeartbeatPace pace = new HeartbeatPace();
  private final Deque<News> news = new ArrayDeque<>(0);
  private OptionalLong assignedMs = OptionalLong.empty();
  private long emptySinceMs = Retention.BEFORE_LOADING;
  private long checkedImageOffset = Long.MIN_VALUE;
  private boolean rebalancing;

  protected EpochGroup(GroupType type, String groupId, GroupTable table) {
    super(type, groupId);
    this.table = table;
  }

  // ---- what differs between the kinds

  /**
   * The target assignment for the members as they are now; a member without units may be missing.
   */
  protected abstract Map<String, Set<U>> assign(ClusterImage image);

  /**
   * Changes whenever {@link #assign} has to run again although no member has changed. Asked once
   * for each image.
   */
  protected abstract long inputHash(ClusterImage image);

  /** Whether a member that changes its profile in this way needs a new target assignment. */
  protected abstract boolean changesAssignment(P before, P after);

  /** The topic or subtopology of a unit. */
  protected abstract Object sourceOf(U unit);

  /**
   * Whether a member may take a unit now. What the member itself holds doesn't count: it has given
   * that up.
   */
  protected boolean isFree(Member<P, U> member, U unit) {
    return !members().isHeldByOther(member, unit);
  }

  /**
   * The unit that keeps a copy of this unit's state. A member exchanges the two in one step, so
   * that its stores stay open and need no restoring.
   */
  protected Optional<U> standbyOf(U unit) {
    return Optional.empty();
  }

  /** What a member should have now: its target may be older than its subscription. */
  protected Set<U> wanted(Member<P, U> member) {
    return member.target();
  }

  /** Such a unit is revoked at once, also while the member still gives up other units. */
  protected boolean isUnsubscribed(Member<P, U> member, U unit) {
    return false;
  }

  /** Whether a target assignment that is needed may be computed now. */
  protected boolean mayAssign(Step<GroupRecord> step) {
    return assignedMs.isEmpty()
        || step.nowMs() - assignedMs.getAsLong()
            >= config().get(ASSIGNMENT_INTERVAL_MS.get(records().type()));
  }

  /**
   * Whether a member with this profile may take the place of the static member with its instance
   * id.
   */
  protected boolean mayReplace(Member<P, U> former, P successor) {
    return former.epoch() == Current.AWAY;
  }

  /**
   * Whether a member will get further units without doing anything; it sends heartbeats more often
   * then.
   */
  protected boolean isWaiting(Member<P, U> member) {
    return needsTarget() || member.current().state() == Current.State.UNRELEASED;
  }

  protected int sessionTimeoutMs(Member<P, U> member) {
    return config().get(SESSION_TIMEOUT_MS.get(records().type()));
  }

  /** A member has been removed. The last thing in its step, so the group may be replaced here. */
  protected void onRemoved(Step<GroupRecord> step) {}

  // ---- heartbeats

  /**
   * The first half of a heartbeat that doesn't leave: checks the member, or adds it, and saves its
   * profile.
   *
   * @param profile makes the member's profile from the one that it has, if any; may throw
   * @throws ApiException UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, FENCED_INSTANCE_ID,
   *     UNRELEASED_INSTANCE_ID, GROUP_MAX_SIZE_REACHED, INVALID_REQUEST, POLICY_VIOLATION; nothing
   *     has changed then
   */
  public final Member<P, U> admit(
      Step<GroupRecord> step, MemberHeartbeat<U> beat, Function<Optional<P>, P> profile) {
    Member<P, U> member = beat.joins() ? join(step, beat, profile) : checked(beat);
    update(step, member, profile.apply(Optional.of(member.profile())));
    extendSession(step, member);
    return member;
  }

  /**
   * The second half: computes the target assignment if that is due, and moves the member towards
   * it.
   */
  public final MemberHeartbeat.Answer<U> reconcile(
      Step<GroupRecord> step, Member<P, U> member, MemberHeartbeat<U> beat) {
    maybeAssign(step);
    Current<U> before = member.current();
    // While a new target is needed, the member's subscription may differ from its target.
    if (needsTarget() || !member.hasReached(targetEpoch())) {
      Current<U> next =
          new Reconciliation<>(
                  targetEpoch(), wanted(member), unit -> isFree(member, unit), this::standbyOf)
              .next(before, beat);
      if (next.state() == Current.State.UNREVOKED) {
        next = next.alsoRevoking(unit -> isUnsubscribed(member, unit));
      }
      if (!next.equals(before)) {
        stopWaitingFor(step, member);
        write(step, List.of(records().current(member.memberId(), next)));
        watchRevocation(step, member);
        maybeSettle(step);
      }
    }
    Current<U> now = member.current();
    boolean changed = now.memberEpoch() != beat.memberEpoch() || !now.equals(before);
    return new MemberHeartbeat.Answer<>(
        member.memberId(),
        now.memberEpoch(),
        intervalMs(step, member),
        now.assigned().keySet(),
        changed);
  }

  /**
   * A heartbeat with a negative epoch. A static member that will come back keeps its units for one
   * session.
   *
   * @throws ApiException UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID
   */
  public final MemberHeartbeat.Answer<U> leave(Step<GroupRecord> step, MemberHeartbeat<U> beat) {
    Member<P, U> member = members().named(beat.memberId(), beat.instanceId());
    if (beat.memberEpoch() == Current.AWAY && beat.instanceId().isPresent()) {
      write(
          step,
          List.of(records().current(member.memberId(), member.current().unusedIn(Current.AWAY))));
      watchRevocation(step, member);
      extendSession(step, member);
      report(
          step, "static member " + beat.instanceId().get() + " has left and keeps its assignment");
    } else {
      remove(step, member, Cause.Kind.LEFT, "");
    }
    return new MemberHeartbeat.Answer<>(beat.memberId(), beat.memberEpoch(), 0, Set.of(), false);
  }

  private Member<P, U> checked(MemberHeartbeat<U> beat) {
    Member<P, U> member = members().named(beat.memberId(), beat.instanceId());
    beat.checkEpoch(member.current());
    return member;
  }

  /**
   * A member that is known joins again if the answer to its join was lost, or it was told it is
   * fenced.
   */
  private Member<P, U> join(
      Step<GroupRecord> step, MemberHeartbeat<U> beat, Function<Optional<P>, P> profileOf) {
    Optional<Member<P, U>> known = members().find(beat.memberId());
    Optional<Member<P, U>> former = beat.instanceId().flatMap(members()::ofInstance);
    if (known.isPresent() && (former.isEmpty() || former.equals(known))) {
      return known.get();
    }
    P profile = profileOf.apply(former.map(Member::profile));
    RecordSizes.check(beat.memberId(), profile);
    if (former.isEmpty()) {
      add(step, beat.memberId(), profile);
    } else if (known.isEmpty() && mayReplace(former.get(), profile)) {
      replace(step, former.get(), beat.memberId(), profile);
    } else {
      throw new ApiException(
          ErrorCode.UNRELEASED_INSTANCE_ID,
          "Static member cannot join the group: the instance id "
              + beat.instanceId().orElseThrow()
              + " is in use by a member at "
              + former.get().profile().client().clientHost()
              + "; close that one, or wait until its session has expired");
    }
    return members().find(beat.memberId()).orElseThrow();
  }

  /**
   * @throws ApiException GROUP_MAX_SIZE_REACHED if no further member may join
   */
  public final void checkNotFull() {
    int maxSize = config().broker().get(GROUP_MAX_SIZE.get(records().type()));
    if (size() >= maxSize) {
      throw new ApiException(
          ErrorCode.GROUP_MAX_SIZE_REACHED,
          "The "
              + type()
              + " group has reached its maximum capacity of "
              + maxSize
              + " members, as many as group."
              + type()
              + ".max.size allows");
    }
  }

  private void add(Step<GroupRecord> step, String memberId, P profile) {
    checkNotFull();
    step.admit("members of groups", HeapUse.ofValues(profile.heapBytes(memberId)));
    nextEpoch(
        step,
        cause(Cause.Kind.JOINED, memberId, profile, ""),
        List.of(records().profile(memberId, profile)));
  }

  private void replace(Step<GroupRecord> step, Member<P, U> former, String memberId, P profile) {
    step.admit("subscriptions", former.growth(memberId, profile));
    boolean differs = changesAssignment(former.profile(), profile);
    List<GroupRecord> written = new ArrayList<>(records().memberTombstones(former.memberId()));
    written.add(records().profile(memberId, profile));
    written.add(records().target(memberId, former.target()));
    written.add(records().current(memberId, former.current().unusedIn(Current.JOINING)));
    cancelTimers(former);
    report(step, "static member " + memberId + " takes the place of " + former.memberId());
    if (differs) {
      nextEpoch(step, cause(Cause.Kind.SUBSCRIPTION_CHANGED, memberId, profile, ""), written);
    } else {
      write(step, written);
    }
  }

  private void update(Step<GroupRecord> step, Member<P, U> member, P profile) {
    if (profile.equals(member.profile())) {
      return;
    }
    RecordSizes.check(member.memberId(), profile);
    step.admit("subscriptions", member.growth(member.memberId(), profile));
    List<GroupRecord> written = List.of(records().profile(member.memberId(), profile));
    if (changesAssignment(member.profile(), profile)) {
      nextEpoch(
          step, cause(Cause.Kind.SUBSCRIPTION_CHANGED, member.memberId(), profile, ""), written);
    } else {
      write(step, written);
    }
  }

  /** Removes a member; its units are free at once. */
  public final void remove(
      Step<GroupRecord> step, Member<P, U> member, Cause.Kind why, String detail) {
    stopWaitingFor(step, member);
    cancelTimers(member);
    List<GroupRecord> written = new ArrayList<>(records().memberTombstones(member.memberId()));
    if (size() == 1) {
      // Its timestamp tells later coordinators since when the group has been empty. If the removal
      // reached the log without it, the retention of the offsets would begin at the last rebalance.
      written.add(records().targetEpoch(groupEpoch() + 1, step.timestampMs()));
    }
    nextEpoch(step, cause(why, member.memberId(), member.profile(), detail), written);
    if (isEmpty()) {
      emptySinceMs = step.nowMs();
      assignedMs = OptionalLong.empty();
      maybeSettle(step);
    }
    onRemoved(step);
  }

  private int intervalMs(Step<GroupRecord> step, Member<P, U> member) {
    GroupConfig config = config();
    return pace.intervalMs(
        config.get(HEARTBEAT_INTERVAL_MS.get(records().type())),
        config.broker().get(GOFKA_GROUP_REBALANCE_HEARTBEAT_INTERVAL_MS),
        size(),
        isWaiting(member),
        step.nowMs());
  }

  // ---- the target assignment

  /** Raises the group epoch, in one write with these records: a new target assignment follows. */
  public final void nextEpoch(
      Step<GroupRecord> step, Cause cause, List<? extends GroupRecord> records) {
    onCause(step, cause);
    List<GroupRecord> written = new ArrayList<>(records);
    written.add(records().groupEpoch(Math.incrementExact(groupEpoch()), savedInputHash()));
    write(step, written);
  }

  /** Computes the target assignment if members or metadata have changed, and that is due. */
  public final void maybeAssign(Step<GroupRecord> step) {
    ClusterImage image = table.image();
    if (!needsTarget() && image.metadataOffset() != checkedImageOffset) {
      checkedImageOffset = image.metadataOffset();
      if (inputHash(image) != savedInputHash()) {
        nextEpoch(step, inputCause(), List.of());
      }
    }
    if (needsTarget() && mayAssign(step)) {
      assignedMs = OptionalLong.of(step.nowMs());
      checkedImageOffset = image.metadataOffset();
      Map<String, Set<U>> targets = assign(image);
      if (!step.tryAdmit("assignments", members().growth(targets))) {
        return; // The members keep their units, and a later heartbeat tries again.
      }
      List<GroupRecord> last = writeTargets(step, targets);
      last.add(records().groupEpoch(groupEpoch(), inputHash(image)));
      last.add(records().targetEpoch(groupEpoch(), step.timestampMs()));
      write(step, last);
    }
  }

  /** Why {@link #inputHash} has changed. */
  protected Cause inputCause() {
    return new Cause(Cause.Kind.TOPICS_CHANGED, "", "", "", "");
  }

  /**
   * Writes the targets that have changed, in several writes if they are large. If only some reach
   * the log, the next coordinator finds the old target epoch and computes all of them again.
   *
   * @return the records for the last write
   */
  private List<GroupRecord> writeTargets(Step<GroupRecord> step, Map<String, Set<U>> targets) {
    List<GroupRecord> written = new ArrayList<>();
    long bytes = 0;
    for (Member<P, U> member : members().all()) {
      Set<U> target = targets.getOrDefault(member.memberId(), Set.of());
      if (!target.equals(member.target())) {
        RecordSizes.Fitting<U> fitting = RecordSizes.fit(target, this::sourceOf);
        if (fitting.units().size() < target.size()) {
          report(
              step,
              "member "
                  + member.memberId()
                  + " can take only "
                  + fitting.units().size()
                  + " of "
                  + target.size()
                  + " partitions; start more members");
        }
        written.add(records().target(member.memberId(), fitting.units()));
        bytes += fitting.sizeBytes() + RecordSizes.of(List.of(groupId(), member.memberId()));
      }
      if (bytes > RecordSizes.MAX_UNITS_BYTES) {
        write(step, written);
        written.clear();
        bytes = 0;
      }
    }
    return written;
  }

  /** Applies these records now, and writes all of them or none. */
  public final void write(Step<GroupRecord> step, List<? extends GroupRecord> records) {
    pace.onChange(step.nowMs());
    step.commit(records, later -> {});
    table.changes().add(groupId());
  }

  public final GroupTable table() {
    return table;
  }

  public final GroupConfig config() {
    return table.config(groupId());
  }

  // ---- time

  @Override
  public void onLoaded(Step<GroupRecord> step) {
    for (String memberId : members().dropIncomplete()) {
      step.commit(records().memberTombstones(memberId), later -> {});
    }
    takeOver(step, Cause.Kind.COORDINATOR_CHANGED);
  }

  /** Starts the timers of members that have come from records: after a load or a conversion. */
  public final void takeOver(Step<GroupRecord> step, Cause.Kind why) {
    for (Member<P, U> member : members().all()) {
      extendSession(step, member);
      watchRevocation(step, member);
    }
    if (!isEmpty() && !isSettled()) {
      onCause(step, Cause.of(why, ""));
    }
  }

  public final void extendSession(Step<GroupRecord> step, Member<P, U> member) {
    table
        .deadlines()
        .arm(timer(member, MemberTimer.Kind.SESSION), step.nowMs() + sessionTimeoutMs(member));
  }

  private void watchRevocation(Step<GroupRecord> step, Member<P, U> member) {
    MemberTimer timer = timer(member, MemberTimer.Kind.REVOCATION);
    if (member.current().state() == Current.State.UNREVOKED) {
      table.deadlines().arm(timer, step.nowMs() + member.profile().rebalanceTimeoutMs());
    } else {
      table.deadlines().cancel(timer);
    }
  }

  /** Removes the member after its rebalance timeout, counted from the first of these calls. */
  public final void expect(Step<GroupRecord> step, Member<P, U> member, MemberTimer.Kind kind) {
    table
        .deadlines()
        .armIfAbsent(timer(member, kind), step.nowMs() + member.profile().rebalanceTimeoutMs());
  }

  public final void stopExpecting(Member<P, U> member, MemberTimer.Kind kind) {
    table.deadlines().cancel(timer(member, kind));
  }

  /** To be called for each member when the group is replaced. */
  public final void cancelTimers(Member<P, U> member) {
    for (MemberTimer.Kind kind : MemberTimer.Kind.values()) {
      table.deadlines().cancel(timer(member, kind));
    }
  }

  private MemberTimer timer(Member<P, U> member, MemberTimer.Kind kind) {
    return new MemberTimer(groupId(), member.memberId(), kind);
  }

  @Override
  public void onDue(Step<GroupRecord> step, GroupTimer timer) {
    if (timer instanceof MemberTimer own) {
      members()
          .find(own.memberId())
          .ifPresent(
              member -> {
                if (own.kind() == MemberTimer.Kind.SESSION) {
                  remove(
                      step,
                      member,
                      Cause.Kind.SESSION_EXPIRED,
                      "no heartbeat for " + sessionTimeoutMs(member) + " ms");
                } else {
                  remove(
                      step,
                      member,
                      Cause.Kind.REBALANCE_TIMED_OUT,
                      "it didn't "
                          + own.kind().awaited
                          + " within "
                          + member.profile().rebalanceTimeoutMs()
                          + " ms");
                }
              });
    }
  }

  @Override
  public long patienceMs(GroupTimer timer) {
    long intervalMs = config().get(HEARTBEAT_INTERVAL_MS.get(records().type()));
    return timer instanceof MemberTimer
        ? intervalMs + Math.max(LEAST_MARGIN_MS, intervalMs / 2)
        : 0;
  }

  @Override
  public final Optional<Retention.Since> emptySince() {
    return isEmpty()
        ? Optional.of(new Retention.Since(emptySinceMs, targetTimestampMs()))
        : Optional.empty();
  }

  // ---- what is told

  private static Cause cause(Cause.Kind kind, String memberId, Profile profile, String detail) {
    return new Cause(
        kind, memberId, profile.client().clientId(), profile.client().clientHost(), detail);
  }

  private void maybeSettle(Step<GroupRecord> step) {
    if (rebalancing && isSettled()) {
      rebalancing = false;
      onSettled(step);
    }
  }

  /** Called before the records of the cause are applied. */
  private void onCause(Step<GroupRecord> step, Cause cause) {
    rebalancing = true;
    report(step, "rebalance because " + cause.text());
    table.stories().onCause(step, groupId(), cause);
  }

  /** The member takes a step towards its target, or is removed. */
  private void stopWaitingFor(Step<GroupRecord> step, Member<P, U> member) {
    if (waitsFor(member)) {
      table.stories().onAwaited(step, groupId(), member.who(), assignedMs.orElse(Long.MIN_VALUE));
    }
  }

  private void onSettled(Step<GroupRecord> step) {
    table.stories().onSettled(step, groupId());
  }

  @Override
  public final List<News> news() {
    return List.copyOf(news);
  }

  @Override
  public final void report(Step<GroupRecord> step, String event) {
    news.add(new News(step.timestampMs(), event));
    if (news.size() > MAX_NEWS) {
      news.remove();
    }
    table.changes().add(groupId());
    step.report("Group " + groupId() + " (" + type() + ", epoch " + groupEpoch() + "): " + event);
  }
}
