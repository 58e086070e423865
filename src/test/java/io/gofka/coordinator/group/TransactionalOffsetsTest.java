package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.CoordinatorDriver.PARTITION;
import static io.gofka.coordinator.group.CoordinatorDriver.SETTINGS;
import static io.gofka.coordinator.group.CoordinatorDriver.commitOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offsets that are committed within transactions (KIP-98, KIP-447, KIP-890). */
class TransactionalOffsetsTest {
  private static final TestProducer ANNA = new TestProducer(1, 3);
  private static final TestProducer BERT = new TestProducer(2, 0);
  private static final List<ErrorCode> ACCEPTED = List.of(ErrorCode.NONE);
  private static final List<ErrorCode> TRY_AGAIN = List.of(ErrorCode.CONCURRENT_TRANSACTIONS);

  private final CoordinatorDriver world = new CoordinatorDriver();

  private ErrorCode send(CommitInTransaction commit) {
    return world.codes(world.commit(commit)).get(0);
  }

  private String member() {
    String member = world.joined(world.join(Joins.newcomer().toJoin())).memberId();
    world.sync(Joins.sync(1, member, Map.of(member, "all")));
    return member;
  }

  private List<String> fetchStable(Optional<List<FetchOffsets.Partition>> partitions) {
    return world
        .core()
        .fetchOffsets(new FetchOffsets.Query(GROUP, partitions, true))
        .offsets()
        .stream()
        .map(each -> each.partition() + " " + each.offset() + " " + each.error())
        .toList();
  }

  private String stable(String topic) {
    var asked = new FetchOffsets.Partition(new TopicPartition(topic, 0), Uuids.ZERO);
    return fetchStable(Optional.of(List.of(asked))).get(0);
  }

  private void assertCommittedAlsoAfterLoading(long offset, String topic) {
    assertEquals(offset, world.committed(topic));
    world.failOver();
    assertEquals(offset, world.committed(topic));
  }

  // ---- markers

  @Test
  void offsetTakesEffectWhenItsCommitMarkerIsCommitted() {
    assertEquals(ErrorCode.NONE, send(ANNA.sends("t", 5)));
    world.endTransaction(BERT.commits());
    world.holdAppends();
    long end = world.endTransaction(ANNA.commits());
    assertFalse(world.answered(end));
    assertEquals(-1, world.committed("t"));
    world.commitAppend();
    assertEquals(new Written(PARTITION, ErrorCode.NONE, 2), world.answer(end, Written.class));
    assertCommittedAlsoAfterLoading(5, "t");
  }

  @Test
  void abortedOffsetIsNotRevivedByTheNextCommitMarker() {
    world.commit("t", 4, -1, "");
    send(ANNA.sends("t", 5));
    world.endTransaction(ANNA.aborts());
    world.endTransaction(ANNA.commits());
    assertCommittedAlsoAfterLoading(4, "t");
  }

  @Test
  void nextCoordinatorEndsTheTransaction() {
    send(ANNA.sends("t", 5));
    world.failOver();
    assertEquals("t-0 -1 UNSTABLE_OFFSET_COMMIT", stable("t"));
    world.endTransaction(ANNA.commits());
    assertEquals("t-0 5 NONE", stable("t"));
  }

  @Test
  void refusedMarkerLeavesTheOffsetPending() {
    send(ANNA.sends("t", 5));
    world.holdAppends();
    long end = world.endTransaction(ANNA.aborts());
    world.refuseAppend(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
    assertEquals(
        ErrorCode.TRANSACTION_COORDINATOR_FENCED, world.answer(end, Written.class).error());
    assertEquals("t-0 -1 UNSTABLE_OFFSET_COMMIT", stable("t"));
  }

  @Test
  void markerThatWasAnsweredAsLateTakesEffectAllTheSame() {
    send(ANNA.sends("t", 5));
    world.holdAppends();
    long end = world.endTransaction(ANNA.commits());
    world.advance(SETTINGS.offsetsCommitTimeoutMs());
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, world.answer(end, Written.class).error());
    world.commitAppend();
    assertEquals(5, world.committed("t"));
  }

  @Test
  void commitMarkerReplacesNoOffsetThatStandsLaterInTheLog() {
    send(ANNA.sends("plain", 5));
    send(ANNA.sends("both", 5));
    world.commit("plain", 3, -1, "");
    send(BERT.sends("both", 2));
    world.endTransaction(BERT.commits());
    world.endTransaction(ANNA.commits());
    assertCommittedAlsoAfterLoading(3, "plain");
    assertCommittedAlsoAfterLoading(2, "both");
  }

  // ---- require_stable

  @Test
  void partitionIsUnstableFromTheAppendToTheMarker() {
    world.commit("a", 1, -1, "");
    world.commit("t", 4, -1, "");
    world.holdAppends();
    world.commit(ANNA.sends("t", 5));
    world.commit(ANNA.sends("u", 6));
    List<String> unstable =
        List.of("a-0 1 NONE", "t-0 -1 UNSTABLE_OFFSET_COMMIT", "u-0 -1 UNSTABLE_OFFSET_COMMIT");
    world.endTransaction(ANNA.commits());
    while (world.numInFlight() > 0) {
      assertEquals(unstable, fetchStable(Optional.empty()));
      assertEquals(unstable, List.of(stable("a"), stable("t"), stable("u")));
      assertEquals(4, world.committed("t"));
      world.commitAppend();
    }
    assertEquals(List.of("a-0 1 NONE", "t-0 5 NONE", "u-0 6 NONE"), fetchStable(Optional.empty()));
  }

  @Test
  void offsetThatTheLogRefusesLeavesItsPartitionStable() {
    world.holdAppends();
    long commit = world.commit(ANNA.sends("t", 5));
    world.refuseAppend(ErrorCode.INVALID_PRODUCER_EPOCH);
    assertEquals(List.of(ErrorCode.INVALID_PRODUCER_EPOCH), world.codes(commit));
    assertEquals("t-0 -1 NONE", stable("t"));
  }

  // ---- members

  @Test
  void memberAndGenerationAreCheckedOnlyIfTheProducerNamesThem() {
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, send(ANNA.sends(commitOf("t", 5, 1, "nobody"))));
    String member = member();
    assertEquals(ErrorCode.NONE, send(ANNA.sends("t", 5)));
    assertEquals(ErrorCode.NONE, send(ANNA.sends(commitOf("t", 5, 1, member))));
    assertEquals(ErrorCode.ILLEGAL_GENERATION, send(ANNA.sends(commitOf("t", 5, 2, member))));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, send(ANNA.sends(commitOf("t", 5, 1, "nobody"))));
  }

  @Test
  void memberMayCommitBeforeItHasItsAssignment() {
    String member = world.joined(world.join(Joins.newcomer().toJoin())).memberId();
    assertEquals(GroupState.COMPLETING_REBALANCE, world.state());
    assertEquals(ErrorCode.NONE, send(ANNA.sends(commitOf("t", 5, 1, member))));
  }

  @Test
  void memberThatLeavesDuringTheVerificationCommitsNothing() {
    String member = member();
    long commit = world.commit(ANNA.sends(commitOf("t", 5, 1, member), Mode.VERIFY));
    world.leave(member);
    world.answerQuestion(0, ErrorCode.NONE);
    assertEquals(List.of(ErrorCode.UNKNOWN_MEMBER_ID), world.codes(commit));
    assertEquals("t-0 -1 NONE", stable("t"));
  }

  // ---- verification

  @Test
  void nothingIsWrittenBeforeTheTransactionHasThePartition() {
    long commit = world.commit(ANNA.sends("t", 5, Mode.ADD));
    assertEquals(
        List.of(new PartitionsInTransaction("id-1", ANNA.identity(), List.of(PARTITION), Mode.ADD)),
        world.questions());
    assertEquals(List.of(), world.writes());
    world.answerQuestion(0, ErrorCode.NONE);
    assertEquals(ACCEPTED, world.codes(commit));
  }

  @ParameterizedTest
  @CsvSource({
    "PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
    "TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE",
    "INVALID_PRODUCER_ID_MAPPING, INVALID_PRODUCER_ID_MAPPING",
    "NOT_COORDINATOR, CONCURRENT_TRANSACTIONS",
    "BROKER_NOT_AVAILABLE, CONCURRENT_TRANSACTIONS"
  })
  void failedVerificationWritesNothing(ErrorCode ofCoordinator, ErrorCode forClient) {
    long commit = world.commit(ANNA.sends("t", 5, Mode.VERIFY));
    world.answerQuestion(0, ofCoordinator);
    assertEquals(List.of(forClient), world.codes(commit));
    assertEquals(List.of(), world.writes());
  }

  @Test
  void markerOfTheTransactionOutdatesItsVerification() {
    long same = world.commit(ANNA.sends("t", 5, Mode.VERIFY));
    long next = world.commit(BERT.sends("t", 6, Mode.ADD));
    world.holdAppends();
    world.endTransaction(ANNA.aborts());
    world.endTransaction(BERT.commitsWithNextEpoch());
    world.answerQuestion(0, ErrorCode.NONE);
    world.answerQuestion(0, ErrorCode.NONE);
    assertEquals(TRY_AGAIN, world.codes(same));
    assertEquals(TRY_AGAIN, world.codes(next));
    assertEquals(2, world.numInFlight());
  }

  @Test
  void markersOfOtherTransactionsLeaveAVerificationValid() {
    long commit = world.commit(ANNA.sends("t", 5, Mode.ADD));
    world.endTransaction(new TestProducer(ANNA.id(), ANNA.epoch() - 1).commitsWithNextEpoch());
    world.endTransaction(new TestProducer(BERT.id(), ANNA.epoch()).aborts());
    world.answerQuestion(0, ErrorCode.NONE);
    assertEquals(ACCEPTED, world.codes(commit));
  }

  @Test
  void offsetsOfOneProducerAreWrittenInTheOrderOfTheirArrival() {
    long lost = world.commit(ANNA.sends("t", 4, Mode.VERIFY));
    world.commit(ANNA.sends("t", 5, Mode.VERIFY));
    world.commit(ANNA.sends("t", 6, Mode.VERIFY));
    world.answerQuestion(2, ErrorCode.NONE);
    world.answerQuestion(1, ErrorCode.NONE);
    world.loseQuestion(0);
    world.endTransaction(ANNA.commits());
    assertEquals(TRY_AGAIN, world.codes(lost));
    assertEquals(6, world.committed("t"));
  }

  // ---- deletion and expiry

  @Test
  void deletionOfAnOffsetIncludesThePendingOne() {
    send(ANNA.sends("t", 5));
    send(ANNA.sends("u", 6));
    world.deleteOffsets("t");
    world.endTransaction(ANNA.commits());
    assertCommittedAlsoAfterLoading(-1, "t");
    assertEquals(6, world.committed("u"));
  }

  @Test
  void deletionOfAGroupIncludesOffsetsThatArePendingOrInFlight() {
    send(ANNA.sends("t", 5));
    world.holdAppends();
    world.commit(BERT.sends("u", 6));
    long delete = world.deleteGroup();
    world.releaseAppends();
    assertEquals(ErrorCode.NONE, world.answer(delete, ErrorCode.class));
    world.endTransaction(ANNA.commits());
    world.endTransaction(BERT.commits());
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, world.describe().error());
  }

  @Test
  void deletionOfATopicIncludesOffsetsThatArePendingOrInFlight() {
    send(ANNA.sends("t", 5));
    world.holdAppends();
    world.commit(ANNA.sends("u", 6));
    world.topicDeleted("t", new UUID(1, 1));
    world.topicDeleted("u", new UUID(2, 2));
    world.releaseAppends();
    world.endTransaction(ANNA.commits());
    assertEquals(List.of(), fetchStable(Optional.empty()));
  }

  @Test
  void deletionOfATopicSparesThePendingOffsetOfItsSuccessor() {
    world.commit("t", 4, -1, "");
    var offset = new CommitOffsets.Offset(new TopicPartition("t", 0), new UUID(2, 2), 5, -1, "");
    send(
        ANNA.sends(
            new CommitOffsets(
                GROUP, -1, "", Optional.empty(), OptionalLong.empty(), List.of(offset))));
    world.topicDeleted("t", new UUID(1, 1));
    world.endTransaction(ANNA.commits());
    assertEquals(5, world.committed("t"));
  }

  @Test
  void offsetDoesNotExpireWhileATransactionHasAnotherOne() {
    long untilExpiryMs = SETTINGS.offsetsRetentionMs() + SETTINGS.offsetsRetentionCheckIntervalMs();
    world.commit("t", 4, -1, "");
    world.commit("u", 4, -1, "");
    send(ANNA.sends("t", 5));
    world.advance(untilExpiryMs);
    assertEquals(4, world.committed("t"));
    assertEquals(-1, world.committed("u"));
    world.endTransaction(ANNA.aborts());
    world.advance(SETTINGS.offsetsRetentionCheckIntervalMs());
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, world.describe().error());
  }
}
