package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.group.ConsumerProtocol.Assignment;
import io.gofka.client.group.ConsumerProtocol.Mark;
import io.gofka.client.group.MemberEffect.Begin;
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
import io.gofka.client.group.assign.Assignor;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.client.value.Place;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemberCoreTest {
  private static final GroupSettings SETTINGS = new GroupSettings(45_000, 3_000, 60_000);
  private static final Membership MEMBERSHIP =
      new Membership(
          "billing",
          Optional.of("i1"),
          new Subscription.ToTopic("orders"),
          new Place.Earliest(),
          "");
  private static final Subscriber ME =
      new Subscriber("me", Optional.empty(), Set.of("orders"), Set.of(), Set.of(), -1);

  private final MemberCore core =
      new MemberCore(SETTINGS, new Refusals(MEMBERSHIP, SETTINGS), new Random(1));
  private long nowMs = 1_000_000;
  private List<MemberEffect> effects = List.of();

  @BeforeEach
  void start() {
    effects = core.start(nowMs);
  }

  // ---- what a test says

  private static Set<TopicPartition> orders(int... partitions) {
    Set<TopicPartition> orders = new TreeSet<>();
    for (int partition : partitions) {
      orders.add(new TopicPartition("orders", partition));
    }
    return orders;
  }

  /** The only effect of this kind. */
  private <T> T the(Class<T> kind) {
    List<T> found = effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    assertEquals(1, found.size(), () -> kind.getSimpleName() + " in " + effects);
    return found.get(0);
  }

  private void nothing(Class<?> kind) {
    assertTrue(effects.stream().noneMatch(kind::isInstance), effects::toString);
  }

  /** All members have joined, and another one leads. */
  private void joined(int generationId, Assignor assignor, String leaderId) {
    effects =
        core.onJoined(
            the(Join.class).turn(),
            new Joined("me", generationId, assignor, leaderId, false, List.of()),
            nowMs);
  }

  private void assigned(Set<TopicPartition> partitions, Mark... marks) {
    effects =
        core.onSynced(the(Sync.class).turn(), new Assignment(partitions, Set.of(marks)), nowMs);
  }

  /** The listener has all that the group has assigned. */
  private void owning(int generationId, int... partitions) {
    joined(generationId, Assignor.COOPERATIVE_STICKY, "leader");
    assigned(orders(partitions));
    Start start = the(Start.class);
    core.ownership().onStarted(start.number(), start.partitions());
  }

  private void tick(long ms) {
    nowMs += ms;
    effects = core.onTick(nowMs);
  }

  private void heartbeatRefused(ErrorCode error) {
    tick(SETTINGS.heartbeatIntervalMs());
    effects = core.onRefused(the(Heartbeat.class).turn(), error, nowMs);
  }

  // ---- being confirmed

  @Test
  void memberIsConfirmedForASessionFromTheSendingOfItsLastAcceptedHeartbeat() {
    assertFalse(core.isConfirmed(nowMs));
    owning(1, 0);
    assertTrue(core.isConfirmed(nowMs));

    tick(SETTINGS.heartbeatIntervalMs());
    long sessionEndMs = nowMs + SETTINGS.sessionTimeoutMs();
    nowMs += 20_000;
    effects = core.onHeartbeat(the(Heartbeat.class).turn(), nowMs);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);

    assertTrue(core.isConfirmed(sessionEndMs - 1));
    assertFalse(core.isConfirmed(sessionEndMs));
  }

  // ---- joining

  @Test
  void newMemberTakesTheIdThatItIsGivenAndJoinsAgain() {
    assertEquals("", the(Join.class).memberId());
    effects = core.onMemberId(the(Join.class).turn(), "me", nowMs);
    assertEquals("me", the(Join.class).memberId());
    assertEquals("it has started", the(Join.class).reason());
  }

  @Test
  void leaderAssignsBeforeItAsksForItsOwnPartitions() {
    Joined leads = new Joined("me", 1, Assignor.COOPERATIVE_STICKY, "me", true, List.of(ME));
    effects = core.onJoined(the(Join.class).turn(), leads, nowMs);
    assertEquals(List.of(ME), the(Plan.class).members());
    nothing(Sync.class);
    effects = core.onPlanned(the(Plan.class).turn(), new Planned(Map.of(), Set.of()), nowMs);
    assertEquals(new Identity("me", 1), the(Sync.class).identity());
  }

  @Test
  void staticLeaderThatComesBackLeavesTheAssignmentAsItIs() {
    Joined back = new Joined("me", 7, Assignor.COOPERATIVE_STICKY, "me", false, List.of(ME));
    effects = core.onJoined(the(Join.class).turn(), back, nowMs);
    nothing(Plan.class);
    assertEquals(Map.of(), the(Sync.class).assignments());
    assigned(orders(1));
    assertEquals(orders(1), the(Start.class).partitions());
    assertEquals(List.of(ME), core.followers());
  }

  @Test
  void answersThatComeTooLateAreIgnored() {
    int turn = the(Join.class).turn();
    owning(1, 0);
    Joined late = new Joined("other", 9, Assignor.RANGE, "leader", false, List.of());
    assertEquals(List.of(), core.onJoined(turn, late, nowMs));
    assertEquals(List.of(), core.onRefused(turn, ErrorCode.UNKNOWN_MEMBER_ID, nowMs));
    assertEquals(Optional.of(new Identity("me", 1)), core.committer());
  }

  // ---- heartbeats

  @Test
  void heartbeatsComeSoonAfterARebalanceAndThenInTheirInterval() {
    owning(1, 0);
    List<Long> pauses = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      long pauseMs = core.nextDeadlineMs() - nowMs;
      pauses.add(pauseMs);
      tick(pauseMs);
      effects = core.onHeartbeat(the(Heartbeat.class).turn(), nowMs);
    }
    assertEquals(List.of(100L, 200L, 400L, 800L, 1_600L, 3_000L, 3_000L), pauses);
  }

  @Test
  void memberKeepsItsPartitionsWhileTheCoordinatorCannotBeReached() {
    owning(1, 0, 1);
    for (int i = 0; i < 1_000; i++) {
      tick(core.nextDeadlineMs() - nowMs);
      effects = core.onNoAnswer(the(Heartbeat.class).turn(), nowMs);
      assertEquals(List.of(), effects);
      long pauseMs = core.nextDeadlineMs() - nowMs;
      assertTrue(pauseMs > 0 && pauseMs <= 1_000, pauseMs + " ms");
    }
    assertEquals(orders(0, 1), core.ownership().held());
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE"})
  void coordinatorThatHasMovedIsLookedForAndNothingIsLost(ErrorCode error) {
    owning(1, 0);
    heartbeatRefused(error);
    assertEquals(List.of(new ForgetCoordinator()), effects);
    tick(1_000);
    assertEquals(new Identity("me", 1), the(Heartbeat.class).identity());
  }

  // ---- rebalances

  @Test
  void onlyWhatMovesIsGivenAwayAndThenTheGroupIsRebalancedAgain() {
    owning(1, 0, 1, 2);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    assertEquals(orders(0, 1, 2), the(Join.class).owned());
    joined(2, Assignor.COOPERATIVE_STICKY, "leader");
    assigned(orders(0));
    Stop stop = the(Stop.class);
    assertEquals(orders(1, 2), stop.partitions());
    nothing(Start.class);
    assertEquals(Optional.of(new Identity("me", 2)), core.committer());

    effects = core.onStopped(stop.number(), nowMs);
    assertEquals(orders(0), the(Join.class).owned());
    assertEquals("it has given away orders-1, orders-2", the(Join.class).reason());
  }

  @Test
  void partitionThatComesBackWhileItIsGivenAwayStartsAgain() {
    owning(1, 0);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    joined(2, Assignor.COOPERATIVE_STICKY, "leader");
    assigned(orders());
    Stop stop = the(Stop.class);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    assertEquals(orders(0), the(Join.class).owned());
    joined(3, Assignor.COOPERATIVE_STICKY, "leader");
    assigned(orders(0));
    nothing(Start.class);
    effects = core.onStopped(stop.number(), nowMs);
    assertEquals(orders(0), the(Start.class).partitions());
  }

  @Test
  void withAnEagerLeaderAllIsGivenUpBeforeTheMemberJoins() {
    joined(1, Assignor.RANGE, "leader");
    assigned(orders(0, 1));
    core.ownership().onStarted(the(Start.class).number(), orders(0, 1));
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    nothing(Join.class);
    assertEquals(orders(0, 1), the(Stop.class).partitions());
    assertEquals(Optional.of(new Identity("me", 1)), core.committer());

    effects = core.onStopped(the(Stop.class).number(), nowMs);
    assertEquals(orders(), the(Join.class).owned());
    assertEquals(orders(), core.ownership().held());
  }

  @Test
  void leaderOfThisClientIsGentleWithEveryAssignor() {
    joined(1, Assignor.RANGE, "leader");
    assigned(orders(0, 1), Mark.GENTLE);
    core.ownership().onStarted(the(Start.class).number(), orders(0, 1));
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    assertEquals(orders(0, 1), the(Join.class).owned());
    nothing(Stop.class);
  }

  @Test
  void partitionsAreLostWhenAnEagerLeaderTakesOver() {
    owning(1, 0, 1);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    joined(2, Assignor.RANGE, "another");
    assertEquals(Optional.empty(), core.committer());
    assigned(orders(1, 2));
    assertEquals(orders(0, 1), the(Lose.class).partitions());
    assertEquals(orders(1, 2), the(Start.class).partitions());
  }

  @Test
  void partitionsAreLostWhenTheAssignmentOfAnEagerLeaderDoesNotArrive() {
    owning(1, 0);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    joined(2, Assignor.RANGE, "another");
    effects = core.onNoAnswer(the(Sync.class).turn(), nowMs);
    assertEquals(orders(0), the(Lose.class).partitions());
  }

  @Test
  void generationWithoutThisMemberTakesItsPartitions() { // KIP-345: static members can miss one.
    owning(4, 0, 1);
    heartbeatRefused(ErrorCode.REBALANCE_IN_PROGRESS);
    joined(6, Assignor.COOPERATIVE_STICKY, "leader");
    assertEquals(orders(0, 1), the(Lose.class).partitions());
  }

  @Test
  void partitionsWithoutAnOwnerAreNotForgottenWhenNobodyJoinsAgain() {
    joined(1, Assignor.COOPERATIVE_STICKY, "leader");
    assigned(orders(0), Mark.GENTLE, Mark.UNFINISHED);
    tick(100);
    effects = core.onHeartbeat(the(Heartbeat.class).turn(), nowMs);
    nothing(Join.class);
    tick(SETTINGS.rebalanceTimeoutMs());
    assertEquals(
        "partitions have had no owner since the latest rebalance", the(Join.class).reason());
  }

  // ---- the end of a membership

  @ParameterizedTest
  @EnumSource(names = {"UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION"})
  void memberThatTheGroupHasLeftBehindStartsOver(ErrorCode error) {
    owning(5, 0, 1);
    heartbeatRefused(error);
    assertEquals(orders(0, 1), the(Lose.class).partitions());
    assertEquals(Optional.empty(), core.committer());
    tick(1_000);
    Join join = the(Join.class);
    assertEquals(error == ErrorCode.UNKNOWN_MEMBER_ID ? "" : "me", join.memberId());
    assertEquals(-1, join.generationId());
    assertEquals(orders(), join.owned());
  }

  @Test
  void memberWhoseCommitFindsNoGroupStartsOver() {
    owning(5, 0, 1);
    effects =
        core.onCommitRefused(core.committer().orElseThrow(), ErrorCode.GROUP_ID_NOT_FOUND, nowMs);
    assertEquals(orders(0, 1), the(Lose.class).partitions());
    tick(1_000);
    assertEquals("", the(Join.class).memberId());
  }

  @Test
  void memberWhoseInstanceIdIsTakenEnds() {
    owning(5, 0);
    heartbeatRefused(ErrorCode.FENCED_INSTANCE_ID);
    assertEquals(orders(0), the(Lose.class).partitions());
    assertEquals(
        "group billing: another member with the instance id i1 has taken the place of this one;"
            + " give each running process an id of its own",
        the(Fail.class).cause().getMessage());
    tick(100_000);
    assertEquals(List.of(), effects);
    assertEquals(Long.MAX_VALUE, core.nextDeadlineMs());
  }

  @Test
  void refusedCommitTellsOfARebalanceBeforeTheNextHeartbeat() {
    owning(1, 0);
    Identity me = core.committer().orElseThrow();
    effects = core.onCommitRefused(me, ErrorCode.REBALANCE_IN_PROGRESS, nowMs);
    assertEquals(orders(0), the(Join.class).owned());
    Identity older = new Identity("me", 0);
    assertEquals(List.of(), core.onCommitRefused(older, ErrorCode.UNKNOWN_MEMBER_ID, nowMs));
  }

  // ---- topics

  @Test
  void topicsWithoutOffsetsAreAssignedOnceTheGroupHasSome() {
    Joined leads = new Joined("me", 1, Assignor.COOPERATIVE_STICKY, "me", true, List.of(ME));
    effects = core.onJoined(the(Join.class).turn(), leads, nowMs);
    Planned later = new Planned(Map.of(), Set.of("orders"));
    effects = core.onPlanned(the(Plan.class).turn(), later, nowMs);
    assigned(orders(), Mark.GENTLE);
    Begin begin = the(Begin.class);
    assertEquals(new Begin(new Identity("me", 1), Set.of("orders")), begin);
    effects = core.onBegun(begin.identity(), nowMs);
    assertEquals("the group can begin with orders", the(Join.class).reason());
  }

  @Test
  void changeOfTheTopicsDuringARebalanceLeadsToAnother() {
    assertEquals(List.of(), core.joinAgain("topic orders has 6 partitions now, not 3", nowMs));
    joined(1, Assignor.COOPERATIVE_STICKY, "leader");
    assigned(orders(0));
    assertEquals("topic orders has 6 partitions now, not 3", the(Join.class).reason());
  }
}
