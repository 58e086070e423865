package io.gofka.coordinator.group.consumer;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.consumer.DrivenConsumer.describe;
import static io.gofka.coordinator.group.consumer.DrivenConsumer.settle;
import static io.gofka.platform.config.BrokerGroupKeys.GOFKA_GROUP_REBALANCE_HEARTBEAT_INTERVAL_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.FetchOffsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** KIP-848, with virtual time. */
class ConsumerGroupTest {
  private static final int SESSION_MS = 45_000;

  private final CoordinatorDriver world =
      new CoordinatorDriver(
          Map.of("group.consumer.assignment.interval.ms", "0", "group.consumer.max.size", "3"));
  private final UUID topicId = world.topic("t", 4);
  private final DrivenConsumer a = new DrivenConsumer(world, "a", "t");
  private final DrivenConsumer b = new DrivenConsumer(world, "b", "t");

  private List<String> members() {
    return describe(world).members().stream().map(member -> member.memberId()).toList();
  }

  /** Time passes while these members send heartbeats, without acting on the answers. */
  private void pass(long ms, DrivenConsumer... alive) {
    for (long left = ms; left > 0; left -= 5_000) {
      world.advance(Math.min(left, 5_000));
      Stream.of(alive).forEach(DrivenConsumer::listen);
    }
  }

  @Test
  void firstMemberGetsAllPartitionsWithItsFirstHeartbeat() {
    assertEquals(4, a.follow().owned.size());
    assertEquals("Stable", describe(world).state());
  }

  @Test
  void memberIsDescribedWithThePartitionsThatItHasNotGivenUpYet() {
    a.follow();
    b.follow();
    assertEquals(2, a.listen().assigned.size());
    assertEquals(a.owned, describe(world).members().get(0).assigned());
    assertEquals(a.assigned, describe(world).members().get(0).target());

    a.owned = a.assigned;
    a.follow();
    assertEquals(a.assigned, describe(world).members().get(0).assigned());
  }

  @Test
  void partitionMovesOnlyAfterItsOwnerHasConfirmedTheRevocation() {
    int firstEpoch = a.follow().epoch;
    assertEquals(Set.of(), b.follow().assigned);
    assertEquals(2, a.listen().assigned.size());
    assertEquals(firstEpoch, a.listen().epoch);
    a.receive(a.send(a.epoch, Optional.empty()));
    assertEquals(Set.of(), b.follow().assigned);
    assertEquals("Reconciling", describe(world).state());

    a.owned = a.assigned;
    assertEquals(b.epoch, a.follow().epoch);
    assertEquals(2, b.follow().owned.size());
    assertTrue(Collections.disjoint(a.owned, b.owned));
    assertEquals("Stable", describe(world).state());
  }

  @Test
  void unsubscribedPartitionsJoinTheRevocationThatIsUnderWay() {
    a.follow();
    b.follow();
    assertEquals(2, a.listen().assigned.size());

    a.topics = List.of();
    assertEquals(Set.of(), a.listen().assigned);
    assertEquals(Set.of(), b.follow().assigned);

    a.owned = a.assigned;
    a.follow();
    assertEquals(4, b.follow().owned.size());
  }

  @Test
  void newMemberHasNoOlderEpoch() {
    a.follow();
    b.listen();
    b.epoch--;
    assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, b.refusal());
  }

  @Test
  void answerWaitsUntilTheAssignmentIsCommitted() {
    world.holdAppends();
    long request = a.send();
    assertFalse(world.answered(request));
    world.releaseAppends();
    assertEquals(4, a.receive(request).assigned.size());
  }

  @Test
  void silentMemberIsRemovedWhenItsSessionEnds() {
    settle(a, b);
    pass(SESSION_MS - 1, a);
    assertEquals(List.of("a", "b"), members());
    world.advance(1);
    assertEquals(4, a.follow().owned.size());
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.refusal());
  }

  @Test
  void groupsOwnSessionTimeoutApplies() {
    world.configure(Map.of("consumer.session.timeout.ms", "60000"));
    a.follow();
    world.advance(59_999);
    assertEquals(List.of("a"), members());
    world.advance(1);
    assertEquals("Empty", describe(world).state());
  }

  @Test
  void memberThatKeepsItsPartitionsIsRemovedAfterItsRebalanceTimeoutAlsoByTheNextCoordinator() {
    a.follow();
    b.follow();
    a.listen();
    world.failOver();
    pass(DrivenConsumer.REBALANCE_TIMEOUT_MS - 1, a, b);
    assertEquals(Set.of(), b.assigned);
    world.advance(1);
    assertEquals(4, b.follow().owned.size());
  }

  @Test
  void memberThatLostSeveralAnswersGoesOnWithItsOldEpoch() {
    settle(a, b);
    int known = a.epoch;
    b.leave(Current.LEAVING);
    a.send();
    world.topic("t", 6);
    a.send();
    assertEquals(6, a.follow().owned.size());
    assertEquals(known + 2, a.epoch);
  }

  @Test
  void epochThatTheMemberCannotHaveIsFenced() {
    int first = a.follow().epoch;
    Set<PartitionId> all = a.owned;
    settle(b, a);
    a.epoch += 1;
    assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.refusal());
    a.epoch = first;
    a.owned = all;
    assertEquals(ErrorCode.FENCED_MEMBER_EPOCH, a.refusal());
  }

  @Test
  void delayedHeartbeatOfAnEarlierEpochConfirmsNoRevocation() {
    settle(b, a);
    int earlier = a.epoch;
    b.leave(Current.LEAVING);
    a.follow();
    DrivenConsumer c = new DrivenConsumer(world, "c", "t").follow();
    a.listen();
    assertThrows(ApiException.class, () -> a.receive(a.send(earlier, Optional.of(Set.of()))));
    assertEquals(Set.of(), c.follow().owned);
  }

  @Test
  void assignmentFollowsNewPartitionsAndTopicsThatComeAndGo() {
    a.topics = List.of("t", "later");
    a.follow();
    world.topic("t", 5);
    assertEquals(5, a.follow().owned.size());
    UUID later = world.topic("later", 1);
    assertEquals(6, a.follow().owned.size());
    world.deleteTopic("t");
    assertEquals(Set.of(new PartitionId(later, 0)), a.follow().owned);
  }

  @Test
  void otherTopicsAndAnotherCoordinatorChangeNoEpoch() {
    settle(a, b);
    var before = describe(world);
    int numRecords = world.log().size();
    world.topic("other", 1);
    world.failOver();
    settle(a, b);
    assertEquals(before, describe(world));
    assertEquals(numRecords, world.log().size());
  }

  @Test
  void joinsWithinTheAssignmentIntervalShareOneAssignment() {
    world.configure(Map.of("consumer.assignment.interval.ms", "1000"));
    a.follow();
    assertTrue(b.follow().epoch > 0);
    assertEquals("Assigning", describe(world).state());
    world.advance(999);
    assertEquals(4, a.follow().owned.size());
    world.advance(1);
    assertEquals(2, a.follow().owned.size());
  }

  @Test
  void topicThatAMemberNoLongerWantsIsRevokedWithoutWaitingForTheNextAssignment() {
    world.configure(Map.of("consumer.assignment.interval.ms", "1000"));
    a.follow().topics = List.of();
    assertEquals(Set.of(), a.follow().owned);
  }

  @Test
  void heartbeatsAreFrequentAfterAChangeAndSlowDownAgain() {
    assertEquals(100, a.follow().intervalMs);
    world.advance(2_000);
    assertEquals(1_000, a.follow().intervalMs);
    world.advance(20_000);
    assertEquals(5_000, a.follow().intervalMs);
    b.follow();
    world.advance(4_000);
    assertEquals(500, b.follow().intervalMs);
  }

  @Test
  void shortIntervalCanBeSwitchedOff() {
    var plain =
        new CoordinatorDriver(Map.of(GOFKA_GROUP_REBALANCE_HEARTBEAT_INTERVAL_MS.name(), "0"));
    assertEquals(5_000, new DrivenConsumer(plain, "a", "t").follow().intervalMs);
  }

  @Test
  void assignorIsTheOneThatMostMembersAskFor() {
    a.follow();
    assertEquals("uniform", describe(world).assignor());
    b.assignor = Optional.of("range");
    b.follow();
    assertEquals("range", describe(world).assignor());
    b.assignor = Optional.of("other");
    assertEquals(ErrorCode.UNSUPPORTED_ASSIGNOR, b.refusal());
  }

  @Test
  void voteCausesARebalanceOnlyIfItChangesTheAssignor() {
    settle(a, b);
    int epoch = a.epoch;

    a.assignor = Optional.of("range");
    settle(a, b);
    assertEquals(epoch + 1, a.epoch);

    b.assignor = Optional.of("range");
    settle(a, b);
    assertEquals(epoch + 1, a.epoch);
  }

  @Test
  void fullGroupRefusesNewMembersOnly() {
    settle(a, b, new DrivenConsumer(world, "c", "t"));
    assertEquals(ErrorCode.GROUP_MAX_SIZE_REACHED, new DrivenConsumer(world, "d", "t").refusal());
    a.epoch = 0;
    a.owned = Set.of();
    assertFalse(a.follow().owned.isEmpty());
  }

  @Test
  void subscriptionThatFitsIntoNoRecordIsRefused() {
    a.topics = IntStream.range(0, 2_000).mapToObj(i -> "x".repeat(200) + i).toList();
    assertEquals(ErrorCode.INVALID_REQUEST, a.refusal());
    assertEquals(
        ErrorCode.INVALID_REQUEST, new DrivenConsumer(world, "m".repeat(1_001), "t").refusal());
    assertEquals(List.of(), members());
  }

  // ---- static members

  private DrivenConsumer instance(String memberId) {
    DrivenConsumer member = new DrivenConsumer(world, memberId, "t");
    member.instanceId = Optional.of("instance");
    return member;
  }

  @Test
  void staticMemberComesBackToItsPartitionsWithoutARebalance() {
    DrivenConsumer first = instance("first");
    settle(first, b);
    Set<PartitionId> kept = first.owned;
    int groupEpoch = describe(world).groupEpoch();
    assertEquals(ErrorCode.UNRELEASED_INSTANCE_ID, instance("second").refusal());
    first.leave(Current.AWAY);
    world.failOver();
    assertEquals(2, b.follow().owned.size());

    assertEquals(kept, instance("second").follow().owned);
    assertEquals(groupEpoch, describe(world).groupEpoch());
    assertEquals(List.of("b", "second"), members());
    first.epoch = groupEpoch;
    assertEquals(ErrorCode.FENCED_INSTANCE_ID, first.refusal());
  }

  @Test
  void staticMemberThatStaysAwayLosesItsPartitionsAfterOneSession() {
    DrivenConsumer first = instance("first");
    settle(first, b);
    first.leave(Current.AWAY);
    pass(SESSION_MS, b);
    assertEquals(4, b.assigned.size());
  }

  // ---- offsets

  @Test
  void olderEpochCommitsOnlyForPartitionsThatTheMemberHasHeldSince() {
    settle(a, b);
    int older = a.epoch;
    PartitionId kept = a.owned.iterator().next();
    PartitionId gained = b.owned.iterator().next();
    b.leave(Current.LEAVING);
    a.follow();
    assertEquals(ErrorCode.NONE, a.commit(older, kept));
    assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commit(older, gained));
    assertEquals(ErrorCode.NONE, a.commit(a.epoch, gained));
    assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commit(a.epoch + 1, kept));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, b.commit(older, gained));
  }

  @Test
  void formerOwnerCannotCommitWithItsOldEpochAlsoInATransaction() {
    int older = a.follow().epoch;
    settle(b, a);
    PartitionId moved = b.owned.iterator().next();
    assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commit(older, moved));
    var inTransaction =
        new CommitInTransaction(
            "id", new ProducerIdAndEpoch(1, (short) 0), Optional.empty(), a.commitOf(older, moved));
    assertEquals(List.of(ErrorCode.STALE_MEMBER_EPOCH), world.codes(world.commit(inTransaction)));
  }

  @Test
  void delayedCommitIsRefusedAlsoWhenOneRevocationFollowsAnother() {
    world.topic("t", 6);
    int older = a.follow().epoch;
    b.follow();
    a.follow();
    new DrivenConsumer(world, "c", "t").follow();
    a.listen();
    PartitionId moved = b.follow().owned.iterator().next();
    assertEquals(ErrorCode.STALE_MEMBER_EPOCH, a.commit(older, moved));
    assertEquals(ErrorCode.NONE, a.commit(older, a.assigned.iterator().next()));
  }

  @Test
  void administratorCommitsOnlyWhileTheGroupIsEmpty() {
    a.follow();
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, world.commit("t", 5, -1, ""));
    a.leave(Current.LEAVING);
    assertEquals(ErrorCode.NONE, world.commit("t", 5, -1, ""));
  }

  @Test
  void memberFetchesOffsetsWithAnEpochThatItHasReached() {
    a.follow();
    assertEquals(ErrorCode.NONE, fetch("a", a.epoch));
    assertEquals(ErrorCode.STALE_MEMBER_EPOCH, fetch("a", a.epoch + 1));
    assertEquals(ErrorCode.NONE, fetch("a", a.epoch - 1));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, fetch("b", a.epoch));
  }

  private ErrorCode fetch(String memberId, int epoch) {
    var query =
        new FetchOffsets.Query(
            GROUP, Optional.empty(), false, Optional.of(new FetchOffsets.Asker(memberId, epoch)));
    try {
      return world
          .answer(
              world.request((groups, step, id) -> step.answer(id, groups.fetchOffsets(query))),
              FetchOffsets.Result.class)
          .error();
    } catch (ApiException refused) {
      return refused.errorCode();
    }
  }

  @Test
  void retentionOfOffsetsBeginsWhenTheLastMemberLeaves() {
    var brief =
        new CoordinatorDriver(
            Map.of(
                "offsets.retention.minutes", "1", "offsets.retention.check.interval.ms", "1000"));
    var member = new DrivenConsumer(brief, "a", "t");
    var partition = new PartitionId(brief.topic("t", 1), 0);
    member.commit(member.follow().epoch, partition);
    for (int i = 0; i < 4; i++) {
      brief.advance(30_000);
      member.follow();
    }
    member.leave(Current.LEAVING);
    brief.advance(59_000);
    assertEquals(1, brief.committed("t"));
    brief.advance(2_000);
    assertEquals(-1, brief.committed("t"));
    brief.failOver();
    assertEquals(
        ErrorCode.GROUP_ID_NOT_FOUND,
        assertThrows(ApiException.class, () -> describe(brief)).errorCode());
  }

  @Test
  void oldOffsetsSurviveACoordinatorThatFailsWhileItRemovesTheLastMember() {
    a.commit(a.follow().epoch, new PartitionId(topicId, 0));
    world.wallClockJumps(2 * CoordinatorDriver.SETTINGS.offsetsRetentionMs());
    world.holdAppends();
    a.send(Current.LEAVING, Optional.empty());
    world.commitAppend();
    world.failOver();
    world.releaseAppends();
    world.advance(CoordinatorDriver.SETTINGS.offsetsRetentionCheckIntervalMs());
    assertEquals(1, world.committed("t"));
  }

  @Test
  void groupWithOnlyOffsetsBecomesAConsumerGroupAndIsDeletedWithThem() {
    world.commit("t", 5, -1, "");
    assertTrue(a.follow().owned.contains(new PartitionId(topicId, 0)));
    assertEquals(5, world.committed("t"));
    assertEquals(ErrorCode.NON_EMPTY_GROUP, world.answer(world.deleteGroup(), ErrorCode.class));
    a.leave(Current.LEAVING);
    assertEquals(ErrorCode.NONE, world.answer(world.deleteGroup(), ErrorCode.class));
    world.failOver();
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, world.describe().error());
    assertEquals(-1, world.committed("t"));
  }

  @Test
  void memberOrSubscriptionThatDoesNotFitIntoTheMemoryIsRefused() {
    a.follow();
    world.limitMemory(20_000);
    a.topics = IntStream.range(0, 500).mapToObj(i -> "t" + i).toList();
    b.topics = a.topics;
    assertEquals(ErrorCode.POLICY_VIOLATION, a.refusal());
    assertEquals(ErrorCode.POLICY_VIOLATION, b.refusal());
    assertEquals(List.of("a"), members());
  }

  @Test
  void assignmentWaitsUntilItFitsIntoTheMemory() {
    a.follow();
    world.limitMemory(20_000);
    world.topic("t", 1_000);
    assertEquals(4, a.follow().owned.size());
    world.limitMemory(1_000_000);
    assertEquals(1_000, a.follow().owned.size());
  }

  @Test
  void matchesOfAPatternWaitUntilTheyFitIntoTheMemory() {
    world.limitMemory(20_000);
    IntStream.range(0, 50).forEach(i -> world.topic("x".repeat(200) + i, 1));
    a.regex = Optional.of("x.*");
    DrivenConsumer.settle(a);
    assertEquals(4, a.owned.size());
    IntStream.range(1, 50).forEach(i -> world.deleteTopic("x".repeat(200) + i));
    DrivenConsumer.settle(a);
    assertEquals(5, a.owned.size());
  }
}
