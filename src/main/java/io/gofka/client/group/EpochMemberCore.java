package io.gofka.client.group;

import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.group.MemberEffect.EpochHeartbeat;
import io.gofka.client.group.MemberEffect.Fail;
import io.gofka.client.group.MemberEffect.ForgetCoordinator;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.MemberEffect.Lose;
import io.gofka.client.group.MemberEffect.ReleaseInstanceId;
import io.gofka.client.group.MemberEffect.Start;
import io.gofka.client.group.MemberEffect.Stop;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Decides what a member of a consumer group does in the consumer protocol (KIP-848), where the
 * coordinator assigns partitions in its answers to heartbeats. Its states:
 *
 * <ul>
 *   <li>NEW → JOINING
 *   <li>JOINING: sends heartbeats with epoch 0 → MEMBER
 *   <li>MEMBER: reports a partition as its own until the listener has finished with it and its
 *       offset is committed → JOINING, without partitions, when the coordinator fences it
 *   <li>ENDED: left or failed; can be reached from all states
 * </ul>
 *
 * <p>The coordinator doesn't tell its session timeout. As in the classic protocol, a member keeps
 * its partitions while the coordinator can't be reached, so that an outage of the coordinator
 * doesn't stop the group. If others have got them meanwhile, records are handled twice but none is
 * skipped: the coordinator refuses the old epoch, and the member drops all partitions with their
 * uncommitted offsets before it gets a new one.
 */
final class EpochMemberCore implements ProtocolCore {
  private enum State {
    NEW,
    JOINING,
    MEMBER,
    ENDED
  }

  /**
   * A successful answer to a heartbeat.
   *
   * @param assignment empty when it is the same as before
   * @param hasUnknownTopics whether partitions are left out of the assignment because their topic
   *     ids are not known yet
   */
  record Answer(
      int epoch,
      int intervalMs,
      Optional<Set<TopicPartition>> assignment,
      boolean hasUnknownTopics) {}

  private final String memberId;
  private final Ownership ownership;
  private final Refusals refusals;
  private final Turns turns;
  private final List<MemberEffect> effects = new ArrayList<>();

  private State state = State.NEW;
  private long nowMs;
  private int epoch;
  private boolean hasJoinedOnce;
  private Set<TopicPartition> assigned = Set.of();

  /** The partitions that the latest complete heartbeat has reported. */
  private Set<TopicPartition> reported = Set.of();

  /** A complete heartbeat has all fields, and its answer has the assignment. */
  private boolean needsCompleteHeartbeat = true;

  private int sinceCompleteHeartbeat;
  private boolean isUrgent;
  private boolean isPausing;

  /**
   * @param memberId stays the same when the member joins again (KIP-1082)
   */
  EpochMemberCore(
      String memberId,
      Ownership ownership,
      GroupSettings settings,
      Refusals refusals,
      RetryBackoff backoff,
      RandomGenerator random) {
    this.memberId = memberId;
    this.ownership = ownership;
    this.refusals = refusals;
    this.turns = new Turns(settings.heartbeatIntervalMs(), backoff, random);
  }

  // ---- questions

  @Override
  public Optional<Identity> committer() {
    return state == State.MEMBER ? Optional.of(new Identity(memberId, epoch)) : Optional.empty();
  }

  @Override
  public String memberId() {
    return state == State.JOINING || state == State.MEMBER ? memberId : "";
  }

  @Override
  public List<Subscriber> followers() {
    return List.of();
  }

  @Override
  public long nextDeadlineMs() {
    return state == State.ENDED ? Long.MAX_VALUE : turns.dueMs();
  }

  // ---- events

  @Override
  public List<MemberEffect> start(long now) {
    if (state == State.NEW) {
      state = State.JOINING;
      turns.startOver(now);
    }
    return onTick(now);
  }

  @Override
  public List<MemberEffect> onTick(long now) {
    return step(now, () -> {});
  }

  @Override
  public List<MemberEffect> joinAgain(String why, long now) {
    return step(now, this::reportAtOnce);
  }

  List<MemberEffect> onHeartbeat(int toTurn, Answer answer, long now) {
    return answer(toTurn, now, () -> accepted(answer));
  }

  /** The instance id is free, or will be soon. */
  List<MemberEffect> onReleased(int toTurn, long now) {
    return answer(toTurn, now, this::tryAgain);
  }

  @Override
  public List<MemberEffect> onNoAnswer(int toTurn, long now) {
    return answer(toTurn, now, this::tryAgain);
  }

  @Override
  public List<MemberEffect> onRefused(int toTurn, ErrorCode error, long now) {
    return answer(toTurn, now, () -> refused(error));
  }

  @Override
  public List<MemberEffect> onCommitRefused(Identity committer, ErrorCode error, long now) {
    if (!committer().equals(Optional.of(committer))) {
      return List.of();
    }
    // The next heartbeat tells the new epoch, or that the partitions have moved.
    return step(
        now, error == ErrorCode.STALE_MEMBER_EPOCH ? this::reportAtOnce : () -> refused(error));
  }

  @Override
  public List<MemberEffect> onStopped(int number, long now) {
    return step(now, () -> carryOut(ownership.onStopped(number)));
  }

  @Override
  public void end() {
    ownership.loseAll();
    state = State.ENDED;
  }

  // ---- decisions

  private List<MemberEffect> answer(int toTurn, long now, Runnable event) {
    return turns.end(toTurn) ? step(now, event) : List.of();
  }

  private List<MemberEffect> step(long now, Runnable event) {
    if (state == State.NEW || state == State.ENDED) {
      return List.of();
    }
    nowMs = now;
    event.run();
    Set<TopicPartition> held = ownership.held();
    if (!held.equals(reported)) {
      reportAtOnce(); // Other members wait for what this one has given up.
    }
    boolean isEarly = isUrgent && !isPausing && !turns.isAwaiting();
    if (state != State.ENDED && (isEarly || now >= turns.dueMs())) {
      heartbeat(held);
    }
    List<MemberEffect> decided = List.copyOf(effects);
    effects.clear();
    return decided;
  }

  private void reportAtOnce() {
    needsCompleteHeartbeat = true;
    isUrgent = true;
  }

  private void heartbeat(Set<TopicPartition> held) {
    if (needsCompleteHeartbeat
        || ++sinceCompleteHeartbeat == GroupSettings.HEARTBEATS_PER_COMPLETE_HEARTBEAT) {
      needsCompleteHeartbeat = true;
      sinceCompleteHeartbeat = 0;
    }
    effects.add(
        new EpochHeartbeat(
            turns.begin(),
            new Identity(memberId, epoch),
            needsCompleteHeartbeat ? Optional.of(held) : Optional.empty()));
    reported = held;
    needsCompleteHeartbeat = false;
    isUrgent = false;
    isPausing = false;
  }

  private void accepted(Answer answer) {
    Set<TopicPartition> next = answer.assignment().orElse(assigned);
    boolean hasChanged = answer.epoch() != epoch || !next.equals(assigned);
    if (answer.epoch() != epoch && !next.containsAll(ownership.held())) {
      // The coordinator raises the epoch only when it regards revoked partitions as given up, as
      // after a delayed heartbeat. A commit with the new epoch would overwrite their next owner's.
      lose("the group has been rebalanced without this member");
    }
    state = State.MEMBER;
    hasJoinedOnce = true;
    epoch = answer.epoch();
    if (hasChanged) {
      assigned = next;
      carryOut(ownership.assign(next));
      turns.shortenHeartbeats();
    }
    needsCompleteHeartbeat |= answer.hasUnknownTopics();
    turns.heartbeatWithin(answer.intervalMs(), nowMs);
  }

  private void carryOut(Ownership.Change change) {
    if (!change.stopping().isEmpty()) {
      effects.add(
          new Stop(
              change.number(),
              change.stopping(),
              "the group no longer assigns them to this member"));
    }
    if (!change.starting().isEmpty()) {
      effects.add(new Start(change.number(), change.starting(), false));
    }
  }

  private void refused(ErrorCode error) {
    switch (error) {
      case UNKNOWN_MEMBER_ID -> startOver("the session of this member is over");
      case FENCED_MEMBER_EPOCH, ILLEGAL_GENERATION ->
          startOver("the group has been rebalanced without this member");
      case UNRELEASED_INSTANCE_ID ->
          effects.add(new ReleaseInstanceId(turns.begin(), memberId, !hasJoinedOnce));
      case GROUP_ID_NOT_FOUND -> {
        if (state == State.MEMBER) {
          startOver("the session of this member is over");
        } else {
          fail(error); // The group is of another type.
        }
      }
      default -> {
        if (Remedy.of(error) == Remedy.FIND_COORDINATOR) {
          effects.add(new ForgetCoordinator());
        }
        if (Remedy.isTemporary(error)) {
          tryAgain();
        } else {
          fail(error);
        }
      }
    }
  }

  /** The lost answer may have had an assignment or a new epoch. */
  private void tryAgain() {
    needsCompleteHeartbeat = true;
    isPausing = true;
    turns.retryLater(nowMs);
  }

  private void startOver(String why) {
    lose(why);
    state = State.JOINING;
    epoch = 0;
    turns.startOver(nowMs);
    tryAgain();
  }

  private void lose(String why) {
    assigned = Set.of();
    Set<TopicPartition> lost = ownership.loseAll();
    if (!lost.isEmpty()) {
      effects.add(new Lose(lost, why));
    }
  }

  private void fail(ErrorCode error) {
    ApiException cause = refusals.explain(error);
    lose(cause.getMessage());
    effects.add(new Fail(cause));
    state = State.ENDED;
  }

  @Override
  public String toString() {
    return memberId + " is " + state + " in epoch " + epoch + " with " + ownership;
  }
}
