package io.gofka.client.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.FailurePolicy;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.consume.order.NextStep;
import io.gofka.client.queue.QueueEffect.AckFailed;
import io.gofka.client.queue.QueueEffect.HandlerFailed;
import io.gofka.client.queue.ShareAnswer.Acquired;
import io.gofka.client.queue.ShareRequest.Range;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class QueueCoreTest {
  private static final TopicIdPartition JOBS = new TopicIdPartition(new UUID(1, 1), "jobs", 0);
  private static final int LOCK_MS = 30_000;

  private QueueCore core;
  private List<QueueEffect> effects;
  private ShareRequest request;
  private long nowMs = 1_000;

  private void start(Order order, int handlers, HandlerPolicy policy) {
    core =
        new QueueCore(
            new HandlingRules(order, handlers, Optional.empty()),
            policy,
            RetryBackoff.UNSET,
            new Random(1));
    core.onLeaders(Map.of(1, Set.of(JOBS)));
    decide();
  }

  private void decide() {
    effects = core.next(nowMs);
    decided(ShareRequest.class).forEach(sent -> request = sent);
  }

  private <T> List<T> decided(Class<T> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Answers the request with the offsets from 0 on. */
  private List<QueueTask> deliver(int count) {
    return deliver(count, 1);
  }

  private List<QueueTask> deliver(int count, int deliveryCount) {
    List<StoredRecord> records =
        LongStream.range(0, count)
            .mapToObj(offset -> new StoredRecord("jobs", 0, offset, 0, null, null, List.of()))
            .toList();
    List<Acquired> acquired = List.of(new Acquired(JOBS, 0, count - 1L, deliveryCount, records));
    core.onAnswer(request, new ShareAnswer(LOCK_MS, acquired, Map.of(), Map.of()), nowMs);
    decide();
    return decided(QueueTask.class);
  }

  private void assertAcknowledges(Range... ranges) {
    decide();
    assertEquals(Map.of(JOBS, List.of(ranges)), decided(ShareRequest.class).get(0).acks());
  }

  @Test
  void recordsAreAskedForByFreeHandlersAndAcknowledgedTogetherWithTheNextFetch() {
    start(Order.KEY, 3, HandlerPolicy.FOREVER);
    assertEquals(3, request.maxRecords());
    List<QueueTask> tasks = deliver(3);
    assertEquals(List.of(), decided(ShareRequest.class));

    tasks.forEach(task -> core.onDone(task, AckType.ACCEPT, nowMs));

    assertAcknowledges(new Range(0, 2, AckType.ACCEPT));
    assertTrue(request.maxRecords() > 3, "fast handlers get records ahead");
  }

  private void startWithLocks(long maxRecords, Map<Integer, Set<TopicIdPartition>> leaders) {
    start(Order.NONE, 0, HandlerPolicy.FOREVER);
    core.keepLocks(maxRecords);
    core.onLeaders(leaders);
    core.addDemand(2_000);
    decide();
  }

  @Test
  void blockedSubscriberKeepsItsLocksAndLeavesMostLocksToOtherMembers() {
    startWithLocks(Long.MAX_VALUE, Map.of(1, Set.of(JOBS)));
    assertEquals(200, request.maxRecords());
    deliver(200);
    assertEquals(List.of(), decided(ShareRequest.class));

    nowMs += LOCK_MS / 2;

    assertAcknowledges(new Range(0, 199, AckType.RENEW));
  }

  @Test
  void nothingIsFetchedAheadBeyondTheLimit() {
    startWithLocks(5, Map.of(1, Set.of(JOBS)));
    assertEquals(5, request.maxRecords());

    deliver(5).forEach(task -> core.onDone(task, AckType.ACCEPT, nowMs));

    assertAcknowledges(new Range(0, 4, AckType.ACCEPT));
    assertEquals(0, request.maxRecords());
  }

  @Test
  void brokersTakeTurnsForTheLastRecord() {
    var other = new TopicIdPartition(JOBS.topicId(), "jobs", 1);
    startWithLocks(1, Map.of(1, Set.of(JOBS), 2, Set.of(other)));

    for (int nodeId : List.of(1, 2, 1)) {
      assertEquals(List.of(request), effects);
      assertEquals(nodeId, request.nodeId());
      assertEquals(1, request.maxRecords());
      nowMs += 500;
      core.onAnswer(request, new ShareAnswer(LOCK_MS, List.of(), Map.of(), Map.of()), nowMs);
      decide();
    }
  }

  @Test
  void recordInALongPauseOfItsPolicyIsStuck() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.skip().backoff(Duration.ofHours(1))));
    QueueTask task = deliver(1).get(0);
    core.onFailed(task, new IllegalStateException("test"), nowMs);
    assertEquals(Optional.empty(), core.oldestStuck(nowMs));

    nowMs += 60_000;
    decide();

    assertEquals(Optional.of(task), core.oldestStuck(nowMs));
  }

  @Test
  void failedRecordIsReleasedOnlyAfterAPause() {
    start(Order.KEY, 1, HandlerPolicy.FOREVER);
    core.onFailed(deliver(1).get(0), new IllegalStateException("test"), nowMs);
    core.pause();
    decide();
    assertEquals(List.of(), decided(ShareRequest.class));

    nowMs += 200;

    assertAcknowledges(new Range(0, 0, AckType.RELEASE));
  }

  /** Fails the task, and decides after the longest pause that these tests reach. */
  private void failAndWait(QueueTask task) {
    core.onFailed(task, new IllegalStateException("test"), nowMs);
    nowMs += 2_000;
    decide();
  }

  private void assertNothingIsAcknowledged() {
    decided(ShareRequest.class).forEach(sent -> assertEquals(Map.of(), sent.acks()));
  }

  @Test
  void firstDeliveryIsReleasedUnderAPolicyToo() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.skip()));

    failAndWait(deliver(1).get(0));

    assertEquals(Map.of(JOBS, List.of(new Range(0, 0, AckType.RELEASE))), request.acks());
  }

  @Test
  void recordWhoseCodecIsAwayUsesUpNoDeliveries() {
    start(Order.KEY, 1, HandlerPolicy.FOREVER);
    deliver(1);

    for (int i = 0; i < 4; i++) {
      Throwable away = GofkaException.Unavailable.inCodec("the registry is away", null);
      core.onFailed(decided(QueueTask.class).get(0), away, nowMs);
      nowMs += 2_000;
      decide();
      assertNothingIsAcknowledged();
    }
    core.onDone(decided(QueueTask.class).get(0), AckType.ACCEPT, nowMs);

    assertAcknowledges(new Range(0, 0, AckType.ACCEPT));
  }

  @Test
  void deliveryThatMayBeTheLastIsKeptUntilThePolicyEnds() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.deadLetter("dead").retries(4)));
    deliver(1, 2);

    for (int attempt = 2; attempt <= 5; attempt++) {
      assertEquals(Kind.EACH, decided(QueueTask.class).get(0).kind());
      failAndWait(decided(QueueTask.class).get(0));
      assertNothingIsAcknowledged();
      assertEquals(attempt, decided(HandlerFailed.class).get(0).failure().attempt());
    }

    assertEquals(Kind.DEAD_LETTER, decided(QueueTask.class).get(0).kind());
  }

  @Test
  void deliveryThatMayBeTheLastIsKeptUntilItSucceedsWithoutAPolicy() {
    start(Order.KEY, 1, HandlerPolicy.FOREVER);
    deliver(1, 2);

    for (int attempt = 2; attempt <= 4; attempt++) {
      failAndWait(decided(QueueTask.class).get(0));
      assertNothingIsAcknowledged();
    }
    core.onDone(decided(QueueTask.class).get(0), AckType.ACCEPT, nowMs);

    assertAcknowledges(new Range(0, 0, AckType.ACCEPT));
  }

  @Test
  void stopUsesOnlyOneDeliverySoThatTheRecordComesAgainAfterARestart() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.stop().retries(1)));

    failAndWait(deliver(1).get(0));
    assertNothingIsAcknowledged();
    failAndWait(decided(QueueTask.class).get(0));

    assertEquals(NextStep.STOP, decided(HandlerFailed.class).get(0).failure().next());
  }

  @Test
  void recordThatIsKeptForARetryWaitsForResume() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.skip()));
    QueueTask task = deliver(1, 2).get(0);
    core.pause();

    failAndWait(task);
    assertNothingIsAcknowledged();
    assertEquals(List.of(), decided(QueueTask.class));
    core.resume();
    decide();

    assertEquals(1, decided(QueueTask.class).size());
  }

  @Test
  void closingReleasesARecordThatIsKeptForARetry() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.skip()));
    QueueTask task = deliver(1, 2).get(0);
    core.pause();
    failAndWait(task);

    core.drain();

    assertAcknowledges(new Range(0, 0, AckType.RELEASE));
    assertEquals(ShareRequest.CLOSE, request.epoch());
  }

  @Test
  void stopReleasesTheRecordAndClosesTheSession() {
    start(Order.KEY, 1, HandlerPolicy.of(FailurePolicy.stop().retries(0)));

    core.onFailed(deliver(2).get(0), new IllegalStateException("test"), nowMs);

    assertAcknowledges(new Range(0, 1, AckType.RELEASE));
    assertEquals(ShareRequest.CLOSE, request.epoch());
  }

  @Test
  void pauseReleasesTheRecordsThatWait() {
    start(Order.KEY, 1, HandlerPolicy.FOREVER);
    deliver(3);

    core.pause();

    assertAcknowledges(new Range(1, 2, AckType.RELEASE));
    assertFalse(request.fetches());
  }

  @Test
  void subscriberRenewsLocksItselfAndIsToldOfALateAcknowledgement() {
    start(Order.NONE, 2, HandlerPolicy.FOREVER);
    List<QueueTask> tasks = deliver(2);
    nowMs += LOCK_MS - 1;
    core.onDone(tasks.get(1), AckType.RENEW, nowMs);
    assertAcknowledges(new Range(1, 1, AckType.RENEW));
    deliver(0);
    nowMs += 1;
    decide();

    tasks.forEach(task -> core.onDone(task, AckType.ACCEPT, nowMs));

    assertAcknowledges(new Range(1, 1, AckType.ACCEPT));
    assertEquals(List.of(0L), decided(AckFailed.class).get(0).offsets());
  }
}
