package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.fetch.FetchPlan.Ask;
import io.gofka.client.fetch.FetchPlan.Leader;
import io.gofka.client.fetch.FetchPlan.Outcome;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.message.FetchResponse.EpochEndOffset;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is fetched when, in virtual time. Node 1 leads partitions 0 to 9, node 2 the others. */
class FetchPlanTest {
  private static final TopicPartition A = partition(0);
  private static final TopicPartition B = partition(1);
  private static final TopicPartition FAR = partition(10);

  private final Map<TopicPartition, Integer> epochs = new HashMap<>();
  private UUID topicId = new UUID(0, 1);
  private long nowMs = 1_000;
  private FetchPlan plan = new FetchPlan(FetchSettings.defaults(), RetryBackoff.UNSET);

  private static TopicPartition partition(int index) {
    return new TopicPartition("t", index);
  }

  private List<Ask> next() {
    return plan.next(
        nowMs,
        partition ->
            Optional.of(
                new Leader(
                    partition.partition() < 10 ? 1 : 2,
                    epochs.getOrDefault(partition, 0),
                    topicId)));
  }

  private Ask only() {
    List<Ask> asks = next();
    assertEquals(1, asks.size(), asks.toString());
    return asks.get(0);
  }

  private List<FetchEvent> answer(Ask ask, Map<TopicPartition, PartitionData> answers) {
    return events(plan.onAnswer(ask, answers, nowMs));
  }

  private static List<FetchEvent> events(List<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::event).toList();
  }

  private static PartitionData records(Batches log, long end) {
    return new PartitionData()
        .highWatermark(end)
        .lastStableOffset(end)
        .records(Payload.of(log.bytes()));
  }

  private static PartitionData nothing(long end) {
    return records(new Batches(end), end);
  }

  private static PartitionData error(ErrorCode error) {
    return new PartitionData().errorCode(error.code());
  }

  private List<Long> take(TopicPartition partition) {
    return Batches.take(() -> plan.take(partition));
  }

  @Test
  void eachNodeIsAskedOnceForAllItsPartitions() {
    plan.seek(A, 5);
    plan.seek(B, 6);
    plan.seek(FAR, 7);
    List<Ask> asks = next();
    assertEquals(List.of(1, 2), asks.stream().map(Ask::nodeId).toList());
    assertEquals(Set.of(A, B), asks.get(0).parts().keySet());
    assertEquals(5, asks.get(0).parts().get(A).wanted().offset());
    assertEquals(List.of(), next(), "everything is asked for");
  }

  @Test
  void fetchGoesOnBehindWhatWasFetchedWhileThereIsRoom() {
    plan.seek(A, 0);
    Ask first = only();
    assertFalse(first.isIdle(), "nobody knows yet where the end is");
    assertEquals(
        List.of(new FetchEvent.Records(A)),
        answer(first, Map.of(A, records(new Batches(0).records(3), 3))));
    Ask second = only();
    assertEquals(3, second.parts().get(A).wanted().offset());
    assertTrue(second.isIdle());
    assertEquals(List.of(0L, 1L, 2L), take(A));
    assertEquals(3, plan.position(A));
  }

  @Test
  void partitionWithoutRoomIsNotAskedForUntilHalfOfItIsTaken() {
    plan.seek(A, 0);
    plan.seek(B, 0);
    Batches log = new Batches(0);
    while (log.bytes().readableBytes() < PartitionFetch.FIRST_BYTES) {
      log.records(100);
    }
    answer(only(), Map.of(A, records(log, 1_000_000), B, nothing(0)));
    assertEquals(Set.of(B), only().parts().keySet());
    assertFalse(plan.hasNews());
    int taken = 0;
    while (!plan.hasNews()) {
      plan.take(A);
      taken++;
    }
    long all = log.nextOffset();
    assertTrue(taken > all / 3 && taken <= all / 2 + 100, taken + " of " + all);

    // The node waits for records of B: the other connection serves A.
    Ask other = only();
    assertTrue(other.isSecond());
    assertEquals(log.nextOffset(), other.parts().get(A).wanted().offset());
  }

  @Test
  void idlePartitionsComeTogetherInOneRequest() {
    plan.seek(A, 0);
    Ask waiting = only();
    plan.seek(B, 0);
    Ask other = only();
    assertTrue(other.isSecond());
    answer(other, Map.of(B, nothing(0)));
    Ask idle = only();
    assertTrue(idle.isSecond() && idle.isIdle());
    answer(waiting, Map.of(A, nothing(0)));
    assertEquals(List.of(), next(), "the second request ends soon");
    answer(idle, Map.of(B, nothing(0)));
    assertEquals(Set.of(A, B), only().parts().keySet());
  }

  @Test
  void answerToWhatWasAskedBeforeASeekIsIgnored() {
    plan.seek(A, 0);
    Ask old = only();
    plan.seek(A, 100);
    Ask current = only();
    assertEquals(List.of(), answer(old, Map.of(A, records(new Batches(0).records(3), 200))));
    answer(current, Map.of(A, records(new Batches(100).records(1), 200)));
    assertEquals(List.of(100L), take(A));
  }

  @Test
  void readerTakesEverythingBeforeItLearnsOfAnOffsetOutOfRange() {
    plan.seek(A, 0);
    answer(only(), Map.of(A, records(new Batches(0).records(2), 2)));
    assertEquals(List.of(), answer(only(), Map.of(A, error(ErrorCode.OFFSET_OUT_OF_RANGE))));
    assertEquals(List.of(), next());
    assertEquals(List.of(0L, 1L), take(A));
    assertEquals(
        List.of(new FetchEvent.OutOfRange(A, 2)),
        answer(only(), Map.of(A, error(ErrorCode.OFFSET_OUT_OF_RANGE))));
    assertEquals(List.of(), next(), "until the reader says where to go on");
    plan.seek(A, 1);
    assertEquals(1, only().parts().get(A).wanted().offset());
  }

  /** KIP-320 */
  @Test
  void readerLearnsThatTheLogWasTruncated() {
    plan.seek(A, 0);
    answer(only(), Map.of(A, records(new Batches(0).epoch(3).records(5), 5)));
    take(A);
    epochs.put(A, 4);
    Ask ask = only();
    assertEquals(3, ask.parts().get(A).wanted().fetchedEpoch());
    assertEquals(4, ask.parts().get(A).wanted().leaderEpoch());
    PartitionData diverging =
        new PartitionData().divergingEpoch(new EpochEndOffset().epoch(3).endOffset(2));
    assertEquals(List.of(new FetchEvent.Truncated(A, 5, 2)), answer(ask, Map.of(A, diverging)));
  }

  /** KIP-320: the committed offset exists again, but behind it are other records. */
  @Test
  void readerLearnsThatTheLogWasTruncatedBeforeItCameBack() {
    plan.seek(A, 5, new FetchedLog(3, Uuids.ZERO));
    Ask ask = only();
    assertEquals(3, ask.parts().get(A).wanted().fetchedEpoch());
    assertEquals(List.of(new FetchEvent.Truncated(A, 5, 2)), answer(ask, Map.of(A, diverging(2))));
  }

  @Test
  void leaderThatDoesNotKnowTheEpochOfACommittedOffsetIsAskedWithoutIt() {
    for (PartitionData unknown : List.of(diverging(5), error(ErrorCode.OFFSET_OUT_OF_RANGE))) {
      plan.seek(A, 5, new FetchedLog(3, Uuids.ZERO));
      assertEquals(List.of(), answer(only(), Map.of(A, unknown)));
      Ask again = only();
      assertEquals(-1, again.parts().get(A).wanted().fetchedEpoch());
      answer(again, Map.of(A, records(new Batches(5).records(1), 6)));
      assertEquals(List.of(5L), take(A));
      plan.remove(A);
    }
  }

  private static PartitionData diverging(long endOffset) {
    return new PartitionData().divergingEpoch(new EpochEndOffset().epoch(2).endOffset(endOffset));
  }

  /** KIP-392 */
  @Test
  void followerIsReadWhileItAnswers() {
    plan.seek(A, 0);
    answer(only(), Map.of(A, nothing(9).preferredReadReplica(3)));
    Ask near = only();
    assertEquals(3, near.nodeId());
    assertEquals(List.of(), answer(near, Map.of(A, error(ErrorCode.OFFSET_OUT_OF_RANGE))));
    assertEquals(1, only().nodeId(), "the follower may be behind");
  }

  @Test
  void leaderIsAskedAgainAfterAWhileWhichReplicaIsBest() {
    plan.seek(A, 0);
    answer(only(), Map.of(A, nothing(9).preferredReadReplica(3)));
    answer(only(), Map.of(A, nothing(9)));
    nowMs += 5 * 60 * 1_000;
    assertEquals(1, only().nodeId());
  }

  @Test
  void temporaryFailureIsTriedAgainAfterAPauseThatGrows() {
    plan.seek(A, 0);
    long pausedMs = 0;
    for (int i = 0; i < 5; i++) {
      assertEquals(
          List.of(new FetchEvent.Moved(A, -1, -1)),
          answer(only(), Map.of(A, error(ErrorCode.NOT_LEADER_OR_FOLLOWER))));
      assertEquals(List.of(), next());
      long pauseMs = plan.retryAtMs(nowMs).orElseThrow() - nowMs;
      assertTrue(pauseMs > pausedMs, pauseMs + " after " + pausedMs);
      pausedMs = pauseMs;
      nowMs += pauseMs;
    }
    answer(only(), Map.of(A, nothing(0)));
    assertEquals(1, next().size(), "at once");
  }

  @Test
  void topicThatNobodyKnowsFailsAfterAWhile() {
    plan.seek(A, 0);
    ErrorCode unknown = ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    assertEquals(
        List.of(new FetchEvent.Moved(A, -1, -1)),
        events(plan.onLeaderless(A::equals, unknown, nowMs)));
    nowMs += PartitionFetch.MAX_UNKNOWN_MS + 1;
    List<FetchEvent> events = events(plan.onLeaderless(A::equals, unknown, nowMs));
    assertTrue(events.get(0) instanceof FetchEvent.Failed, events.toString());
    assertEquals(List.of(), next());
  }

  @Test
  void lastingErrorFailsAtOnce() {
    plan.seek(A, 0);
    List<FetchEvent> events =
        answer(only(), Map.of(A, error(ErrorCode.TOPIC_AUTHORIZATION_FAILED)));
    assertTrue(events.get(0) instanceof FetchEvent.Failed, events.toString());
    assertEquals(List.of(), next());
  }

  @Test
  void quickReaderGetsMoreAtOnceAndASlowOneLess() {
    plan.seek(A, 0);
    assertEquals(PartitionFetch.FIRST_BYTES, askBytesAfter(0));
    assertEquals(2 * PartitionFetch.FIRST_BYTES, askBytesAfter(PartitionFetch.QUICK_MS - 1));
    assertEquals(4 * PartitionFetch.FIRST_BYTES, askBytesAfter(PartitionFetch.QUICK_MS - 1));
    assertEquals(4 * PartitionFetch.FIRST_BYTES, askBytesAfter(PartitionFetch.SLOW_MS));
    assertEquals(2 * PartitionFetch.FIRST_BYTES, askBytesAfter(PartitionFetch.SLOW_MS + 1));
  }

  /** What is asked for after an answer of that size has come, so long after the previous one. */
  private int askBytesAfter(long ms) {
    nowMs += ms;
    Ask ask = only();
    Batches log = new Batches(ask.parts().get(A).wanted().offset());
    while (log.bytes().readableBytes() < ask.parts().get(A).wanted().maxBytes()) {
      log.records(1_000);
    }
    answer(ask, Map.of(A, records(log, Long.MAX_VALUE)));
    take(A);
    Ask next = only();
    answer(next, Map.of(A, nothing(log.nextOffset()).highWatermark(Long.MAX_VALUE)));
    return next.parts().get(A).wanted().maxBytes();
  }

  /** KIP-74: only the first partition with records gets a batch above its limit. */
  @Test
  void partitionsThatHaveHadRecordsAreNamedLastAcrossTopics() {
    TopicPartition other = new TopicPartition("a", 0);
    List.of(A, other, B).forEach(partition -> plan.seek(partition, 0));
    PartitionData few = records(new Batches(0).records(1), 1);
    answer(only(), Map.of(A, few, other, few, B, nothing(1)));
    Ask second = only();
    assertEquals(List.of("t-1", "t-0", "a-0"), named(second));
    answer(second, Map.of(A, records(new Batches(1).records(1), 2), B, few));
    assertEquals(List.of("a-0", "t-1", "t-0"), named(only()));
  }

  private static List<String> named(Ask ask) {
    return new FetchMessages(FetchSettings.defaults())
        .request(FetchSession.none(ask.wanted()), 0, ask.maxBytes(), 12).topics().stream()
            .flatMap(
                topic ->
                    topic.partitions().stream().map(one -> topic.topic() + "-" + one.partition()))
            .toList();
  }

  @Test
  void partitionWhoseRecordsAreLeftOutIsAskedForWithMoreRoomUpToItsLimit() {
    plan.seek(A, 0);
    List<Integer> kibibytes = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      Ask ask = only();
      kibibytes.add(ask.parts().get(A).wanted().maxBytes() / 1024);
      answer(ask, Map.of(A, nothing(1)));
    }
    assertEquals(List.of(64, 128, 256, 512, 1024, 1024), kibibytes);
  }

  @Test
  void quickReaderOfADistantNodeGetsMoreAtOnce() {
    plan.seek(A, 0);
    Ask ask = only();
    for (int i = 0; i < 5; i++) {
      Batches log = new Batches(ask.parts().get(A).wanted().offset());
      while (log.bytes().readableBytes() < ask.parts().get(A).wanted().maxBytes() * 0.9) {
        log.records(100);
      }
      nowMs += 300;
      answer(ask, Map.of(A, records(log, Long.MAX_VALUE)));
      take(A);
      ask = only();
    }
    assertEquals(
        FetchSettings.defaults().maxPartitionBytes(), ask.parts().get(A).wanted().maxBytes());
  }

  @Test
  void allPartitionsTogetherKeepToTheLimit() {
    FetchSettings small = new FetchSettings(1, 100_000, 500, 64 * 1024, true, "");
    plan = new FetchPlan(small, RetryBackoff.UNSET);
    plan.seek(A, 0);
    plan.seek(B, 0);
    Batches log = new Batches(0);
    while (log.bytes().readableBytes() < 60_000) {
      log.records(100);
    }
    answer(only(), Map.of(A, records(log, 9_999_999), B, records(log, 9_999_999)));
    plan.seek(FAR, 0);
    assertEquals(List.of(), next());
    take(A);
    assertEquals(2, next().size());
  }

  @Test
  void damagedBatchStopsThePartitionAndIsTold() {
    plan.seek(A, 0);
    PartitionData damaged = records(new Batches(0).records(1), 1);
    ((ByteBuf) damaged.records().part()).setByte(65, 99);
    answer(only(), Map.of(A, damaged));
    assertEquals(List.of(), take(A));
    List<FetchEvent> events = events(plan.lateOutcomes());
    assertTrue(events.get(0) instanceof FetchEvent.Failed, events.toString());
    assertEquals(List.of(), next());
  }

  @Test
  void topicThatWasCreatedAgainIsReadFromItsBeginning() {
    plan.seek(A, 0);
    answer(only(), Map.of(A, records(new Batches(0).records(5), 5)));
    topicId = new UUID(0, 2);
    assertEquals(List.of(), next());
    assertEquals(List.of(), plan.lateOutcomes(), "first, what was fetched is taken");
    take(A);
    assertEquals(List.of(), next());
    assertEquals(List.of(new FetchEvent.Truncated(A, 5, 0)), events(plan.lateOutcomes()));
    plan.seek(A, 0);
    assertEquals(1, next().size());
  }

  @Test
  void nodeThatIsFarAwaySendsMoreAtOnce() {
    AnswerBytes bytes = new AnswerBytes(3 * AnswerBytes.NEAR_BYTES);
    Batches log = new Batches(0);
    while (log.bytes().readableBytes() < 2 * AnswerBytes.NEAR_BYTES) {
      log.records(10_000);
    }
    List<PartitionData> full = List.of(records(log, 1));
    bytes.onAnswer(full, AnswerBytes.FAR_MS);
    assertEquals(AnswerBytes.NEAR_BYTES, bytes.limit());
    bytes.onAnswer(full, AnswerBytes.FAR_MS + 1);
    assertEquals(2 * AnswerBytes.NEAR_BYTES, bytes.limit());
    bytes.onAnswer(List.of(nothing(1)), 500);
    assertEquals(2 * AnswerBytes.NEAR_BYTES, bytes.limit());
    bytes.onAnswer(full, 500);
    assertEquals(3 * AnswerBytes.NEAR_BYTES, bytes.limit());
    bytes.onAnswer(full, 1);
    bytes.onAnswer(full, 1);
    assertEquals(AnswerBytes.NEAR_BYTES, bytes.limit());
  }

  @ParameterizedTest
  @CsvSource({"100, 1", "0, 2"})
  void timeOfASlowReaderDoesNotMakeAnswersLarger(long readerMs, int factor) {
    Batches log = new Batches(0);
    while (log.bytes().readableBytes() < AnswerBytes.NEAR_BYTES / 2) {
      log.records(10_000);
    }
    plan.seek(A, 0);
    Ask ask = only();

    nowMs += 101;
    plan.onReaderBusy(readerMs);
    answer(ask, Map.of(A, records(log, Long.MAX_VALUE)));

    plan.seek(A, 0);
    assertEquals(factor * AnswerBytes.NEAR_BYTES, only().maxBytes());
  }

  @Test
  void answersStaySmallEnoughForANarrowLink() {
    AnswerBytes bytes = new AnswerBytes(50 * AnswerBytes.NEAR_BYTES);
    List<PartitionData> full =
        List.of(
            new PartitionData()
                .records(Payload.of(Unpooled.wrappedBuffer(new byte[4 * AnswerBytes.NEAR_BYTES]))));
    bytes.onAnswer(full, 1_000);
    bytes.onAnswer(full, 2_000);
    bytes.onAnswer(full, AnswerBytes.TOO_LONG_MS);
    assertEquals(4 * AnswerBytes.NEAR_BYTES, bytes.limit());
    bytes.onAnswer(full, AnswerBytes.TOO_LONG_MS + 1);
    assertEquals(2 * AnswerBytes.NEAR_BYTES, bytes.limit());
    bytes.onNoAnswer(30_000);
    assertEquals(AnswerBytes.NEAR_BYTES, bytes.limit());
  }

  /** Brokers send a large batch whole (KIP-74), but nothing obliges those in between. */
  @Test
  void batchThatIsCutOffIsAskedForWithMoreRoom() {
    plan.seek(A, 0);
    Ask small = only();
    PartitionData cut = records(new Batches(0).records(100), 100);
    cut.records(Payload.of(((ByteBuf) cut.records().part()).slice(0, 200)));
    assertEquals(List.of(), answer(small, Map.of(A, cut)));
    Ask larger = only();
    assertEquals(0, larger.parts().get(A).wanted().offset());
    assertEquals(
        2 * small.parts().get(A).wanted().maxBytes(), larger.parts().get(A).wanted().maxBytes());
  }
}
