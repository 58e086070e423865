package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.CoordinatorDriver.REBALANCE_MS;
import static io.gofka.coordinator.group.CoordinatorDriver.SESSION_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.Cause.Kind;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Moves;
import io.gofka.coordinator.group.story.Numbers;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.group.story.Rebalance;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.story.Unowned;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stories of groups of the classic protocol. */
class ClassicStoriesTest {
  private static final int LONG_SESSION_MS = 1_000_000;
  private static final String A = "client-1";
  private static final String B = "client-2";

  private final CoordinatorDriver world = new CoordinatorDriver();

  @BeforeEach
  void createTopic() {
    world.setPartitions("orders", 4);
  }

  private static Joins reader(String memberId) {
    return Joins.known(memberId).subscribing("orders").session(LONG_SESSION_MS);
  }

  private static Bytes orders(int... partitions) {
    ByteBuf out = Unpooled.buffer().writeShort(0).writeInt(1);
    out.writeShort(6).writeCharSequence("orders", StandardCharsets.UTF_8);
    out.writeInt(partitions.length);
    Arrays.stream(partitions).forEach(out::writeInt);
    return Bytes.copyOf(out.writeInt(-1));
  }

  private void assign(String leader, Map<String, Bytes> assignments) {
    sync(leader, assignments);
    assignments.keySet().forEach(member -> sync(member, Map.of()));
  }

  private void sync(String member, Map<String, Bytes> assignments) {
    Optional<String> none = Optional.empty();
    world.sync(new SyncGroup(GROUP, story().epoch(), member, none, none, none, assignments));
  }

  private GroupStory story() {
    return world.core().tell(GROUP, world.now().nowMs()).story().orElseThrow();
  }

  private Rebalance last() {
    return story().finished().get(0);
  }

  private void oneMemberOwns(int... partitions) {
    world.join(reader("").toJoin());
    assign(A, Map.of(A, orders(partitions)));
  }

  private void twoMembers(Joins second) {
    oneMemberOwns(0, 1, 2, 3);
    world.join(second.toJoin());
    world.join(reader(A).toJoin());
    assign(A, Map.of(A, orders(0, 1), B, orders(2, 3)));
  }

  private List<String> lines(String part) {
    return world.reports().stream().filter(line -> line.contains(part)).toList();
  }

  @Test
  void oneLineTellsCauseDurationSlowestMemberAndMoves() {
    oneMemberOwns(0, 1, 2, 3);
    world.join(reader("").toJoin());
    world.advance(2_500);
    world.join(reader(A).toJoin());
    world.advance(100);
    assign(A, Map.of(A, orders(0, 1), B, orders(2, 3)));

    assertEquals(
        List.of(
            "Group group (classic) rebalanced in 2.6 s to generation 2 because client#nt-2 at"
                + " 127.0.0.1 joined; members 1 -> 2; waited longest for client#nt-1 at 127.0.0.1"
                + " (2.5 s); 2 partitions moved: orders[2-3] from client#nt-1 to client#nt-2"),
        lines("to generation 2"));
  }

  @Test
  void rebalanceUnderWayNamesTheMemberThatIsWaitedFor() {
    oneMemberOwns(0, 1, 2, 3);
    world.join(reader("").toJoin());
    world.advance(700);

    assertEquals(700, story().underWay().orElseThrow().durationMs());
    assertEquals(
        List.of(A),
        story().members().stream()
            .filter(Observed.Member::awaited)
            .map(one -> one.who().memberId())
            .toList());
  }

  @Test
  void leavingIsToldWithTheReasonOfTheClient() {
    twoMembers(reader(""));
    world.leave(new LeaveGroup.Leaving(B, Optional.empty(), Optional.of("poll timeout\nexpired")));
    world.join(reader(A).toJoin());
    assign(A, Map.of(A, orders(0, 1, 2, 3)));

    assertEquals(
        new Cause(Kind.LEFT, B, "client", "/127.0.0.1", "poll timeout expired"), last().cause());
    assertEquals(2, last().moves().orElseThrow().moved());
  }

  @Test
  void silentAndSlowMembersAreCausesOfTheSameRebalance() {
    twoMembers(reader("").session(SESSION_MS));
    world.advance(SESSION_MS);
    world.advance(REBALANCE_MS);

    assertEquals(
        List.of(Kind.SESSION_EXPIRED, Kind.REBALANCE_TIMED_OUT),
        last().causes().stream().map(timed -> timed.cause().kind()).toList());
    assertEquals(A, last().slowest().orElseThrow().who().memberId());
    assertEquals(4, last().moves().orElseThrow().revoked());
    assertEquals(0, last().membersAfter());
  }

  @Test
  void changedSubscriptionIsToldApartFromALeaderThatJoinsAgain() {
    oneMemberOwns(0, 1, 2, 3);
    world.join(reader(A).toJoin());
    assign(A, Map.of(A, orders(0, 1, 2, 3)));
    assertEquals(Kind.REJOINED, last().cause().kind());
    assertEquals(Optional.of(Moves.NONE), last().moves());

    world.join(reader(A).subscribing("orders", "payments").toJoin());
    assertEquals(Kind.SUBSCRIPTION_CHANGED, story().underWay().orElseThrow().cause().kind());
  }

  @Test
  void movesOfOtherProtocolTypesAreUnknown() {
    world.join(reader("").ofType("connect").toJoin());
    assign(A, Map.of(A, orders(0)));
    world.advance(Stories.SETTLED_GRACE_MS);

    assertEquals(Optional.empty(), last().moves());
    assertEquals(Unowned.NONE, story().unowned());
  }

  @Test
  void partitionThatTheLeaderLeftOutIsToldOnceAfterTheGraceAndAgainWhenItHasAnOwner() {
    oneMemberOwns(0, 1, 3);
    world.advance(Stories.SETTLED_GRACE_MS - 1);
    assertEquals(Unowned.NONE, story().unowned());

    world.advance(3 * Stories.SETTLED_GRACE_MS);
    assertEquals(
        List.of(
            "Group group (classic) does not read all that it subscribes to: no member owns 1"
                + " partition (orders[2])"),
        lines("no member owns"));

    world.join(reader(A).toJoin());
    assign(A, Map.of(A, orders(0, 1, 2, 3)));
    assertEquals(Unowned.NONE, story().unowned());
    assertEquals(1, lines("has an owner for every subscribed partition again").size());
  }

  @Test
  void newPartitionsAndDeletedTopicsAreNoticedWithoutARebalance() {
    oneMemberOwns(0, 1, 2, 3);
    world.advance(Stories.SETTLED_GRACE_MS);

    world.setPartitions("orders", 6);
    world.advance(2 * Stories.SETTLED_GRACE_MS);
    assertEquals(List.of(new Numbers("orders", "4-5", 2)), story().unowned().partitions());

    world.setPartitions("orders", 0);
    world.advance(2 * Stories.SETTLED_GRACE_MS);
    assertEquals(new Unowned(0, List.of(), 1, List.of("orders")), story().unowned());
  }

  @Test
  void partitionsGivenUpInARebalanceThatDoesNotEndAreTold() {
    twoMembers(reader("").rebalance(LONG_SESSION_MS));
    world.join(reader(A).toJoin());
    world.advance(Stories.UNSETTLED_GRACE_MS - 1);
    assertEquals(Unowned.NONE, story().unowned());

    world.advance(1);
    assertEquals(List.of(new Numbers("orders", "0-1", 2)), story().unowned().partitions());
  }

  @Test
  void newCoordinatorKnowsWhatMovesAwayFromTheMembersThatItHasLoaded() {
    twoMembers(reader(""));
    world.failOver();
    world.leave(B);
    world.join(reader(A).toJoin());
    assign(A, Map.of(A, orders(0, 1, 2, 3)));

    assertEquals(1, story().finished().size());
    assertEquals(2, last().membersBefore());
    assertEquals(B, last().moves().orElseThrow().listed().get(0).from().memberId());
  }

  @Test
  void groupWithTheIdOfADeletedOneHasNoStories() {
    oneMemberOwns(0, 1, 2, 3);
    world.leave(A);
    world.deleteGroup();
    world.join(reader("").toJoin());

    assertEquals(List.of(), story().finished());
  }
}
