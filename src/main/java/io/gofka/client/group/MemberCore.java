package io.gofka.client.group;

import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.group.ConsumerProtocol.Assignment;
import io.gofka.client.group.ConsumerProtocol.Mark;
import io.gofka.client.group.MemberEffect.Begin;
import io.gofka.client.group.MemberEffect.Compare;
import io.gofka.client.group.MemberEffect.Fail;
import io.gofka.client.group.MemberEffect.ForgetCoordinator;
import io.gofka.client.group.MemberEffect.Heartbeat;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.MemberEffect.Join;
import io.gofka.client.group.MemberEffect.Lose;
import io.gofka.client.group.MemberEffect.Plan;
import io.gofka.client.group.MemberEffect.Start;
import io.gofka.client.group.MemberEffect.Stop;
import io.gofka.client.group.MemberEffect.Sync;
import io.gofka.client.group.MemberEffect.Tell;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Decides what a member of a consumer group does, in the classic protocol. Events go in with the
 * time, effects come out, to be carried out in their order. Its states:
 *
 * <ul>
 *   <li>NEW → JOINING
 *   <li>JOINING: JoinGroup is sent, or will be after a pause → SYNCING when all members have joined
 *   <li>SYNCING: the leader computes the assignment, the others wait for it → STABLE, or JOINING
 *       when another rebalance comes between
 *   <li>STABLE: heartbeats → JOINING for a rebalance, or first PREPARING
 *   <li>PREPARING: gives up all partitions, because the group uses an eager assignor → JOINING
 *   <li>ENDED: left or failed; can be reached from all states, and isn't left any more
 * </ul>
 *
 * <p>With the assignor {@code cooperative-sticky}, or a leader of this client, a member keeps its
 * partitions through all of these states, gives away only what is assigned to others, and then
 * joins again, so that they get it (KIP-429). With another client's leader and an eager assignor,
 * all members give up everything for each rebalance.
 *
 * <p>A member loses all partitions at once when the coordinator no longer knows the member or its
 * generation. While the coordinator can't be reached, it keeps them: nobody else can tell either,
 * and the coordinator refuses its commits if others have them.
 */
final class MemberCore implements ProtocolCore {
  private enum State {
    NEW,
    JOINING,
    SYNCING,
    STABLE,
    PREPARING,
    ENDED
  }

  private final GroupSettings settings;
  private final Refusals refusals;
  private final Turns turns;
  private final Ownership ownership;
  private final List<MemberEffect> effects = new ArrayList<>();

  private State state = State.NEW;
  private long nowMs;
  private String memberId = "";

  /** The latest generation in which it got an assignment; -1 for none. */
  private int generationId = -1;

  private Assignment assignment = Assignment.NONE;
  private Joined joined;
  private Planned planned;

  /** Whether it must give up all partitions before it joins again. */
  private boolean eager;

  /** The latest leader that has left to each member what it still had. */
  private String gentleLeaderId = "";

  /** Partitions that it said to have when it joined; nobody else can get them before it joins. */
  private Set<TopicPartition> claimed = Set.of();

  /** When it no longer waits for others to join again after giving partitions away. */
  private long patienceEndsMs = Long.MAX_VALUE;

  /** When it has sent the latest heartbeat or SyncGroup that was answered as one of a member. */
  private long confirmedMs;

  private long sentMs;

  /** Until this time, no other member can have got the partitions that it has. */
  private long ownsUntilMs = Long.MIN_VALUE;

  /** Why it joins, in words. */
  private String reason = "it has started";

  /** Why it has to join again. */
  private Optional<String> newReason = Optional.empty();

  MemberCore(GroupSettings settings, Refusals refusals, RandomGenerator random) {
    this(new Ownership(), settings, refusals, RetryBackoff.UNSET, random);
  }

  MemberCore(
      Ownership ownership,
      GroupSettings settings,
      Refusals refusals,
      RetryBackoff backoff,
      RandomGenerator random) {
    this.ownership = ownership;
    this.settings = settings;
    this.refusals = refusals;
    this.turns = new Turns(settings.heartbeatIntervalMs(), backoff, random);
  }

  // ---- questions

  /** Who commits offsets now; empty while the group has no generation in which that is allowed. */
  @Override
  public Optional<Identity> committer() {
    boolean allowed = state == State.STABLE || state == State.PREPARING || state == State.JOINING;
    return allowed && generationId >= 0
        ? Optional.of(new Identity(memberId, generationId))
        : Optional.empty();
  }

  Ownership ownership() {
    return ownership;
  }

  /** Whether the group can't have gone on without this member because it was silent. */
  boolean isConfirmed(long now) {
    return now < ownsUntilMs;
  }

  @Override
  public List<Subscriber> followers() {
    return state == State.STABLE ? joined.members() : List.of();
  }

  @Override
  public String memberId() {
    return memberId;
  }

  @Override
  public long nextDeadlineMs() {
    return switch (state) {
      case STABLE -> Math.min(turns.dueMs(), patienceEndsMs);
      case ENDED -> Long.MAX_VALUE;
      default -> turns.dueMs();
    };
  }

  // ---- events

  @Override
  public List<MemberEffect> start(long now) {
    if (state == State.NEW) {
      nowMs = now;
      become(State.JOINING);
    }
    return onTick(now);
  }

  @Override
  public List<MemberEffect> onTick(long now) {
    return step(now, () -> {});
  }

  @Override
  public List<MemberEffect> joinAgain(String why, long now) {
    return step(now, () -> newReason = Optional.of(why));
  }

  /** The request has no answer, or the assignment can't be computed now. */
  @Override
  public List<MemberEffect> onNoAnswer(int toTurn, long now) {
    return answer(toTurn, now, this::tryAgain);
  }

  /** The coordinator has given it an id, with which it has to join again (KIP-394). */
  List<MemberEffect> onMemberId(int toTurn, String id, long now) {
    return answer(
        toTurn,
        now,
        () -> {
          memberId = id;
          turns.startOver(now);
        });
  }

  List<MemberEffect> onJoined(int toTurn, Joined answer, long now) {
    return answer(
        toTurn,
        now,
        () -> {
          if (joined != null
              && answer.generationId() > joined.generationId() + 1
              && !hasStayedInConsumerGroup(answer)) {
            // The group waits for dynamic members only. In a generation without this one, others
            // may have got what it has had since its latest join.
            lose("the group has been rebalanced without this member");
          }
          joined = answer;
          memberId = answer.memberId();
          become(State.SYNCING);
        });
  }

  /**
   * In a group of the consumer protocol there is no leader, and the generation is the member epoch,
   * which skips numbers. Partitions move without the member only when its session has ended.
   */
  private boolean hasStayedInConsumerGroup(Joined answer) {
    return answer.leaderId().isEmpty() && nowMs - confirmedMs < settings.sessionTimeoutMs() / 2;
  }

  List<MemberEffect> onPlanned(int toTurn, Planned plan, long now) {
    return answer(toTurn, now, () -> sync(turns.begin(), plan));
  }

  List<MemberEffect> onSynced(int toTurn, Assignment answer, long now) {
    return answer(toTurn, now, () -> synced(answer));
  }

  List<MemberEffect> onHeartbeat(int toTurn, long now) {
    return answer(
        toTurn,
        now,
        () -> {
          confirm();
          turns.heartbeatLater(now);
        });
  }

  @Override
  public List<MemberEffect> onRefused(int toTurn, ErrorCode error, long now) {
    return answer(toTurn, now, () -> refused(error));
  }

  @Override
  public List<MemberEffect> onCommitRefused(Identity committer, ErrorCode error, long now) {
    boolean current = state != State.JOINING && committer().equals(Optional.of(committer));
    // A group that has expired or was deleted has no members.
    ErrorCode cause = error == ErrorCode.GROUP_ID_NOT_FOUND ? ErrorCode.UNKNOWN_MEMBER_ID : error;
    return current ? step(now, () -> refused(cause)) : List.of();
  }

  /** Whether it has its share of a generation, and knows of no rebalance. */
  boolean isStable() {
    return state == State.STABLE;
  }

  /** The group has offsets for the topics of {@link Begin}. */
  List<MemberEffect> onBegun(Identity leader, long now) {
    boolean current = state == State.STABLE && committer().equals(Optional.of(leader));
    return current
        ? joinAgain("the group can begin with " + Names.some(planned.beginning()), now)
        : List.of();
  }

  @Override
  public List<MemberEffect> onStopped(int number, long now) {
    return step(now, () -> stopped(ownership.onStopped(number)));
  }

  @Override
  public void end() {
    ownership.loseAll();
    become(State.ENDED);
  }

  // ---- decisions

  private List<MemberEffect> answer(int toTurn, long now, Runnable event) {
    return turns.end(toTurn) ? step(now, event) : List.of();
  }

  private List<MemberEffect> step(long now, Runnable event) {
    if (state == State.ENDED) {
      return List.of();
    }
    nowMs = now;
    event.run();
    if (state == State.STABLE) {
      reasonToRejoin().ifPresent(this::rejoin);
    }
    if (state == State.PREPARING && ownership.isEmpty()) {
      become(State.JOINING);
    }
    if (state != State.ENDED && now >= turns.dueMs()) {
      send(turns.begin());
    }
    List<MemberEffect> decided = List.copyOf(effects);
    effects.clear();
    return decided;
  }

  /** What comes next in this state is due at once. */
  private void become(State next) {
    state = next;
    turns.startOver(nowMs);
  }

  private void send(int turn) {
    sentMs = nowMs;
    switch (state) {
      case JOINING -> join(turn);
      case SYNCING -> {
        if (joined.assigns()) {
          effects.add(new Plan(turn, joined.assignor(), memberId, joined.members()));
        } else {
          sync(turn, new Planned(Map.of(), Set.of()));
        }
      }
      case STABLE, PREPARING ->
          effects.add(new Heartbeat(turn, new Identity(memberId, generationId)));
      case NEW, ENDED -> throw new IllegalStateException("nothing is due in state " + state);
    }
  }

  private void join(int turn) {
    claimed = ownership.held();
    reason = newReason.orElse(reason);
    newReason = Optional.empty();
    effects.add(new Join(turn, memberId, generationId, claimed, assignment.partitions(), reason));
  }

  private void sync(int turn, Planned plan) {
    planned = plan;
    Identity next = new Identity(memberId, joined.generationId());
    effects.add(new Sync(turn, next, joined.assignor(), plan.assignments()));
  }

  /** No rebalance had begun when the request was sent, so both timeouts run from then or later. */
  private void confirm() {
    confirmedMs = sentMs;
    ownsUntilMs = sentMs + Math.min(settings.sessionTimeoutMs(), settings.rebalanceTimeoutMs());
  }

  private void synced(Assignment answer) {
    confirm();
    become(State.STABLE);
    if (generationId < 0 && !joined.assigns()) {
      compareWithEarlier(answer);
    }
    generationId = joined.generationId();
    assignment = answer;
    eager = joined.assignor().isEager() && !answer.is(Mark.GENTLE);
    if (answer.is(Mark.GENTLE)) {
      gentleLeaderId = joined.leaderId();
    }
    if (eager) {
      loseToEagerLeader();
    }
    turns.beginHeartbeats(nowMs);
    patienceEndsMs = answer.is(Mark.UNFINISHED) ? nowMs + patienceMs() : Long.MAX_VALUE;
    carryOut(
        ownership.assign(answer.partitions()), "the group no longer assigns them to this member");
    answer.userData().ifPresent(userData -> effects.add(new Tell(userData)));
    if (!planned.beginning().isEmpty()) {
      effects.add(new Begin(new Identity(memberId, generationId), planned.beginning()));
    }
  }

  /**
   * The first assignment may be the one from before the member was restarted. Until KIP-814, a
   * leader isn't told then that it still is one, so that nobody would lead the group.
   */
  private void compareWithEarlier(Assignment answer) {
    if (answer.is(Mark.LEADER) && !joined.leaderId().equals(memberId)) {
      newReason = Optional.of("it has led the group before its restart");
    } else if (!answer.topics().equals(TopicsChecksum.UNKNOWN)) {
      effects.add(new Compare(answer.topics()));
    }
  }

  /**
   * Partitions without an owner need another rebalance. Usually, whoever gives them away begins it.
   * A static leader that was restarted meanwhile must do it itself.
   */
  private int patienceMs() {
    boolean isBack = !joined.assigns() && !joined.members().isEmpty();
    return isBack ? 0 : settings.rebalanceTimeoutMs();
  }

  private void stopped(Ownership.Change change) {
    carryOut(change, "");
    if (!change.starting().isEmpty()) {
      assignment.userData().ifPresent(userData -> effects.add(new Tell(userData)));
    }
  }

  private void carryOut(Ownership.Change change, String why) {
    if (!change.stopping().isEmpty()) {
      effects.add(new Stop(change.number(), change.stopping(), why));
    }
    if (!change.starting().isEmpty()) {
      effects.add(new Start(change.number(), change.starting(), assignment.is(Mark.BEGUN)));
    }
  }

  private Optional<String> reasonToRejoin() {
    if (newReason.isPresent()) {
      return newReason;
    }
    if (nowMs >= patienceEndsMs) {
      return Optional.of("partitions have had no owner since the latest rebalance");
    }
    Set<TopicPartition> givenAway = ownership.givenAway(claimed);
    return givenAway.isEmpty() || ownership.isStopping()
        ? Optional.empty()
        : Optional.of("it has given away " + Names.some(givenAway));
  }

  private void rejoin(String why) {
    newReason = Optional.of(why);
    patienceEndsMs = Long.MAX_VALUE;
    if (eager && !ownership.isEmpty()) {
      become(State.PREPARING);
      turns.heartbeatLater(nowMs);
      carryOut(
          ownership.assign(Set.of()),
          "the group is rebalanced, and its assignor "
              + joined.assignor().protocolName()
              + " needs all partitions for that");
    } else {
      become(State.JOINING);
    }
  }

  private void refused(ErrorCode error) {
    switch (error) {
      case REBALANCE_IN_PROGRESS -> onRebalance();
      case UNKNOWN_MEMBER_ID -> {
        startOver("the session of this member is over");
        memberId = "";
      }
      case ILLEGAL_GENERATION -> startOver("the group has been rebalanced without this member");
      default -> {
        Remedy remedy = Remedy.of(error);
        if (remedy == Remedy.FIND_COORDINATOR) {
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

  private void onRebalance() {
    switch (state) {
      case STABLE -> {
        confirmedMs = sentMs;
        rejoin("the group is rebalanced");
      }
      case SYNCING -> endSync();
      case PREPARING -> turns.heartbeatLater(nowMs);
      default -> tryAgain();
    }
  }

  /**
   * A member that waits for its assignment joins again: another coordinator may not know the
   * generation.
   */
  private void tryAgain() {
    if (state == State.SYNCING) {
      endSync();
    }
    turns.retryLater(nowMs);
  }

  /** Joins again without an assignment. Others may have got theirs all the same. */
  private void endSync() {
    boolean gentle = joined.assigns() || joined.leaderId().equals(gentleLeaderId);
    if (joined.assignor().isEager() && !gentle) {
      loseToEagerLeader();
    }
    become(State.JOINING);
  }

  private void loseToEagerLeader() {
    lose(
        "the group has changed to the assignor "
            + joined.assignor().protocolName()
            + ", which moves partitions at once");
  }

  private void startOver(String why) {
    lose(why);
    generationId = -1;
    newReason = Optional.of(why);
    become(State.JOINING);
    turns.retryLater(nowMs);
  }

  private void lose(String why) {
    Set<TopicPartition> lost = ownership.loseAll();
    if (!lost.isEmpty()) {
      effects.add(new Lose(lost, why));
    }
  }

  private void fail(ErrorCode error) {
    ApiException cause = refusals.explain(error);
    lose(cause.getMessage());
    effects.add(new Fail(cause));
    become(State.ENDED);
  }

  @Override
  public String toString() {
    return memberId + " is " + state + " in generation " + generationId + " with " + ownership;
  }
}
