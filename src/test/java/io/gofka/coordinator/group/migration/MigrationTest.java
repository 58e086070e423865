package io.gofka.coordinator.group.migration;

import static io.gofka.coordinator.group.CoordinatorDriver.REBALANCE_MS;
import static io.gofka.coordinator.group.CoordinatorDriver.SESSION_MS;
import static io.gofka.coordinator.group.migration.DrivenMember.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.migration.ClassicProtocolMember.Next;
import io.gofka.coordinator.group.story.Cause;
import io.gofka.coordinator.group.story.Rebalance;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.support.ThreadWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The online change between the classic and the consumer protocol (KIP-848), with virtual time. */
class MigrationTest {
  private static final String POLICY = "group.consumer.migration.policy";

  private CoordinatorDriver world = world(POLICY, "bidirectional");
  private int started;

  private static CoordinatorDriver world(String setting, String value) {
    var world =
        new CoordinatorDriver(
            Map.of(
                "group.initial.rebalance.delay.ms",
                "0",
                "group.consumer.assignment.interval.ms",
                "0",
                setting,
                value));
    world.topic(DrivenMember.TOPIC, 4);
    return world;
  }

  static String type(CoordinatorDriver world) {
    return world.describe().error() == ErrorCode.NONE ? "classic" : "consumer";
  }

  private ClassicProtocolMember cooperative() {
    return new ClassicProtocolMember(world, true, Optional.empty());
  }

  private ConsumerProtocolMember modern() {
    return new ConsumerProtocolMember(world, "m" + started++, Optional.empty());
  }

  private static void exchangeUntil(Next next, ClassicProtocolMember member) {
    for (int i = 0; i < 3 && member.next != next; i++) {
      member.exchange();
    }
    assertEquals(next, member.next);
  }

  /** Time passes, during which only this happens. */
  private void pass(int ms, Runnable everySecond) {
    for (int left = ms; left > 0; left -= 1_000) {
      everySecond.run();
      world.advance(Math.min(left, 1_000));
    }
  }

  private void assertUpgradeRefused(String reason) {
    int writes = world.writes().size();
    var joining = modern();
    joining.exchange();
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, joining.refusal.orElseThrow().errorCode());
    assertTrue(joining.refusal.get().getMessage().contains(reason), joining.refusal::toString);
    assertEquals(writes, world.writes().size());
    assertEquals(GroupState.STABLE, world.state());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void classicMemberKeepsItsGenerationAndLosesNothingInBothDirections(boolean cooperative) {
    var classic = new ClassicProtocolMember(world, cooperative, Optional.empty());
    var modern = modern();
    settle(classic);
    modern.exchange();
    assertEquals("consumer", type(world));
    assertEquals(Set.of(), modern.owned);
    assertEquals(ErrorCode.NONE, classic.commit(classic.epoch, 0));
    settle(classic, modern);
    assertEquals(List.of(2, 2), List.of(classic.owned.size(), modern.owned.size()));

    modern.leave();
    assertEquals(GroupState.PREPARING_REBALANCE, world.state());
    assertEquals(ErrorCode.NONE, classic.commit(classic.epoch, 0));
    settle(classic);
    assertEquals(4, classic.owned.size());
    assertEquals(0, classic.timesLost);
  }

  @Test
  void upgradeOfAStableGroupIsInItsHistoryAndTheLogDoesNotCallItDead() {
    var classic = cooperative();
    settle(classic);
    settle(classic, modern());

    List<Rebalance> latestFirst =
        world
            .core()
            .tell(CoordinatorDriver.GROUP, world.now().nowMs())
            .story()
            .orElseThrow()
            .finished();
    assertEquals(Cause.Kind.JOINED, latestFirst.get(0).cause().kind());
    assertEquals("the group protocol changed (to consumer)", latestFirst.get(1).cause().text());
    assertEquals(
        "nothing moved",
        StoryText.totals(GroupType.CONSUMER, latestFirst.get(1).moves().orElseThrow()));
    assertTrue(
        world.reports().stream()
            .anyMatch(line -> line.endsWith("Stable): converted to a consumer group")),
        world.reports()::toString);
  }

  @Test
  void eachConversionIsOneWriteAndSurvivesCompaction() {
    var classic = cooperative();
    var modern = modern();
    settle(classic);
    world.holdAppends();
    modern.exchange();
    world.commitAppend();
    world.compact();
    world.failOver();
    world.releaseAppends();
    modern.disconnect();
    assertEquals("consumer", type(world));
    settle(modern, classic);

    modern.leave();
    world.compact();
    world.failOver();
    assertEquals(GroupState.PREPARING_REBALANCE, world.state());
    settle(classic);
    assertEquals(4, classic.owned.size());
    assertEquals(0, classic.timesLost);
    world.failOver();
    assertEquals(GroupState.STABLE, world.state());
  }

  @Test
  void upgradeAnswersParkedJoinsAndSyncs() {
    var first = cooperative();
    var second = cooperative();
    settle(first);
    settle(second);
    assertTrue(second.isWaiting());
    var modern = modern();
    modern.exchange();
    second.act();
    assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, second.error);
    settle(first, second, modern);
    modern.leave();

    world.holdAppends();
    settle(first, second);
    assertTrue(first.isWaiting() && second.isWaiting());
    modern().exchange();
    world.reports().clear();
    world.releaseAppends();
    assertEquals(List.of(), world.reports(), "the classic group's saved assignment has no effect");
    first.act();
    assertEquals(ErrorCode.REBALANCE_IN_PROGRESS, first.error);
  }

  @Test
  void partitionsThatACooperativeMemberStillUsesAreNotFreeAfterTheUpgrade() {
    var first = cooperative();
    var second = cooperative();
    settle(first);
    settle(second);
    exchangeUntil(Next.SYNC, first);
    first.act(); // The assignment without two of its partitions is saved, but hasn't arrived.

    var modern = modern();
    settle(modern, second);

    assertEquals(4, first.owned.size());
    assertEquals(Set.of(), modern.owned);
    assertEquals(Set.of(), second.owned);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "downgrade"})
  void policyCanForbidTheUpgrade(String policy) {
    world = world(POLICY, policy);
    settle(cooperative());
    assertUpgradeRefused(POLICY);
  }

  @Test
  void groupOfAnotherProtocolTypeIsNotUpgraded() {
    var worker = cooperative();
    worker.protocolType = "connect";
    settle(worker);
    assertUpgradeRefused("not consumers");
  }

  @Test
  void userDataPreventsTheUpgradeUnlessItIsThatOfOurClient() {
    var custom = cooperative();
    custom.userData = "state of a custom assignor";
    settle(custom);
    assertUpgradeRefused("user data");

    custom.userData = "GENTLE LEADER TOPICS-0123abcd";
    custom.next = Next.JOIN;
    settle(custom);
    modern().exchange();
    assertEquals("consumer", type(world));
  }

  @Test
  void groupThatIsTooLargeIsNotUpgraded() {
    world = world("group.consumer.max.size", "1");
    settle(cooperative(), cooperative());
    assertUpgradeRefused("group.consumer.max.size");
  }

  @Test
  void groupWhoseRecordsDoNotFitIntoOneWriteIsNotUpgraded() {
    var members = new ArrayList<ClassicProtocolMember>();
    for (int i = 0; i < 32; i++) {
      members.add(cooperative());
      members.get(i).protocol = "p".repeat(30_000);
    }
    settle(members.toArray(DrivenMember[]::new));
    assertUpgradeRefused("bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "upgrade", "downgrade"})
  void onlyTheDisabledPolicyKeepsClassicMembersOutOfAConsumerGroup(String policy) {
    world = world(POLICY, policy);
    settle(modern());
    var classic = cooperative();
    classic.exchange();
    assertEquals(
        policy.equals("disabled")
            ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL
            : ErrorCode.MEMBER_ID_REQUIRED,
        classic.error);
  }

  @Test
  void policyCanForbidTheDowngrade() {
    world = world(POLICY, "upgrade");
    var classic = cooperative();
    var modern = modern();
    settle(modern, classic);
    modern.leave();
    settle(classic);
    assertEquals("consumer", type(world));
    assertEquals(4, classic.owned.size());

    world.topic(DrivenMember.TOPIC, 5);
    settle(classic);
    assertEquals(5, classic.owned.size());
  }

  @Test
  void downgradeWaitsUntilAllMembersHaveTheSameEpoch() {
    var first = cooperative();
    var second = cooperative();
    var modern = modern();
    settle(modern, first);
    settle(second);
    modern.leave();
    assertEquals("consumer", type(world));

    settle(first, second);
    assertEquals(GroupState.STABLE, world.state());
    assertEquals(0, first.timesLost + second.timesLost);
  }

  @Test
  void groupIsDowngradedWhenTheSessionOfTheLastConsumerProtocolMemberEnds() {
    var classic = cooperative();
    settle(modern(), classic);
    pass(45_000, classic::exchange);
    assertEquals("classic", type(world));
  }

  @Test
  void emptyGroupsChangeWhateverThePolicyAndKeepTheirOffsets() {
    world = world(POLICY, "disabled");
    var classic = cooperative();
    settle(classic);
    classic.commit(classic.epoch, 0);
    classic.leave();
    var modern = modern();
    settle(modern);
    assertEquals(4, modern.owned.size());
    modern.leave();

    cooperative().exchange(); // It gets a member id and never uses it.
    world.advance(SESSION_MS);
    world.compact();
    world.failOver();
    assertEquals("consumer", world.describe().protocolType());
    assertEquals(GroupState.EMPTY, world.state());
    assertEquals(7, world.committed(DrivenMember.TOPIC));
  }

  @Test
  void staticMemberIsReplacedAcrossProtocolsAndKeepsItsPartitions() {
    Optional<String> instance = Optional.of("i");
    var other = cooperative();
    var classic = new ClassicProtocolMember(world, true, instance);
    settle(other, classic);
    int generation = other.epoch;

    var modern = new ConsumerProtocolMember(world, "m", instance);
    settle(modern, other);
    assertEquals(classic.owned, modern.owned);
    assertEquals(generation, other.epoch);
    classic.exchange();
    assertEquals(ErrorCode.FENCED_INSTANCE_ID, classic.error);

    var back = new ClassicProtocolMember(world, true, instance);
    exchangeUntil(Next.HEARTBEAT, back);
    assertEquals(modern.owned, back.owned);
    settle(back, other);
    assertEquals(GroupState.STABLE, world.state());
  }

  @Test
  void classicMemberHasItsOwnSessionTimeoutAlsoAfterALoad() {
    var modern = modern();
    settle(modern, cooperative());
    world.failOver();
    pass(SESSION_MS - 1, modern::exchange);
    assertEquals(2, modern.owned.size());
    pass(1_001, modern::exchange);
    assertEquals(4, modern.owned.size());
  }

  @ParameterizedTest
  @EnumSource(names = {"JOIN", "SYNC"})
  void classicMemberThatOnlySendsHeartbeatsIsRemovedAfterItsRebalanceTimeout(Next omitted) {
    var modern = modern();
    var classic = new ClassicProtocolMember(world, false, Optional.empty());
    settle(modern, classic);
    world.topic(DrivenMember.TOPIC, 6);
    exchangeUntil(omitted, classic);

    pass(
        REBALANCE_MS - 1,
        () -> {
          modern.exchange();
          assertNotEquals(
              ErrorCode.UNKNOWN_MEMBER_ID, world.heartbeat(classic.epoch, classic.memberId));
        });
    world.advance(1);

    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, world.heartbeat(classic.epoch, classic.memberId));
  }

  @Test
  void removedMemberThatJoinsWithPartitionsLearnsThatItHasLostThem() {
    var modern = modern();
    var classic = cooperative();
    settle(modern, classic);
    pass(SESSION_MS + 1_000, modern::exchange);
    classic.next = Next.JOIN;
    classic.exchange();
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, classic.error);
  }

  @Test
  void classicRequestsToAConsumerGroupAreChecked() {
    var modern = modern();
    var classic = cooperative();
    settle(modern, classic);
    int partition = classic.owned.iterator().next();
    assertEquals(
        ErrorCode.ILLEGAL_GENERATION, world.heartbeat(classic.epoch + 1, classic.memberId));
    assertEquals(ErrorCode.ILLEGAL_GENERATION, classic.commit(classic.epoch + 1, partition));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, world.heartbeat(modern.epoch, modern.memberId));
    var impostor = new ConsumerProtocolMember(world, classic.memberId, Optional.empty());
    impostor.exchange();
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, impostor.refusal.orElseThrow().errorCode());

    ErrorCode inconsistent = ErrorCode.INCONSISTENT_GROUP_PROTOCOL;
    for (byte[] bytes : new byte[][] {{}, {-1, -1}, {0, 0, 127, -1, -1, -1}}) {
      assertEquals(
          inconsistent, world.joined(world.join(classic.join(Bytes.copyOf(bytes)))).error());
    }
    classic.protocol = "other";
    assertEquals(inconsistent, world.joined(world.join(classic.join())).error());
    assertEquals(inconsistent, world.synced(world.sync(classic.sync())).error());
    var worker = cooperative();
    worker.protocolType = "connect";
    assertEquals(inconsistent, world.joined(world.join(worker.join())).error());
  }

  /** Comparing each with each would block the coordinator for seconds. */
  @Test
  void longListsOfProtocolsAreComparedQuickly() {
    ThreadWork.assertGrowsLinearly(20_000, this::joinWithOtherProtocols);
  }

  private Runnable joinWithOtherProtocols(int numProtocols) {
    world = world(POLICY, "bidirectional");
    settle(modern());
    var first = cooperative();
    first.memberId = "first";
    var empty = Bytes.copyOf(new byte[0]);
    List<JoinGroup.Protocol> many = new ArrayList<>(first.join().protocols());
    many.addAll(Collections.nCopies(numProtocols, new JoinGroup.Protocol("a", empty)));
    assertEquals(ErrorCode.NONE, world.joined(world.join(first.join(many))).error());

    JoinGroup other =
        cooperative()
            .join(Collections.nCopies(2 * numProtocols, new JoinGroup.Protocol("b", empty)));
    return () ->
        assertEquals(
            ErrorCode.INCONSISTENT_GROUP_PROTOCOL, world.joined(world.join(other)).error());
  }

  @Test
  void leaveGroupRemovesMembersOfBothProtocols() {
    var dynamic = modern();
    var classic = cooperative();
    settle(dynamic, classic, new ConsumerProtocolMember(world, "s", Optional.of("i")));

    LeaveGroup.Result result =
        world.leave(
            leaving("other", "i"),
            leaving("", "i"),
            leaving("", "unknown"),
            leaving(classic.memberId, null),
            leaving(dynamic.memberId, null));

    assertEquals(
        List.of(
            ErrorCode.FENCED_INSTANCE_ID,
            ErrorCode.NONE,
            ErrorCode.UNKNOWN_MEMBER_ID,
            ErrorCode.NONE,
            ErrorCode.NONE),
        result.members().stream().map(LeaveGroup.Left::error).toList());
    assertEquals(ErrorCode.NONE, world.answer(world.deleteGroup(), ErrorCode.class));
  }

  private static LeaveGroup.Leaving leaving(String memberId, String instanceId) {
    return new LeaveGroup.Leaving(memberId, Optional.ofNullable(instanceId), Optional.empty());
  }
}
