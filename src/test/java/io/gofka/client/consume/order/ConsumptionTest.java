package io.gofka.client.consume.order;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.FailurePolicy;
import io.gofka.client.consume.order.HandlerTask.Kind;
import io.gofka.client.consume.order.HandlingRules.Lists;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.common.TopicPartition;
import io.gofka.support.ThreadWork;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ConsumptionTest {
  private static final TopicPartition P0 = new TopicPartition("orders", 0);
  private static final TopicPartition P1 = new TopicPartition("orders", 1);
  private static final int LARGE_BYTES = 300_000;
  private final Exception failure = new IllegalStateException("test");

  private final Map<TopicPartition, SimulatedLog> logs = new LinkedHashMap<>();
  private final SimulatedSource source = new SimulatedSource(logs);
  private long nowMs = 1_000;

  private Consumption partitionOrder() {
    return new Consumption(
        new HandlingRules(Order.PARTITION, HandlingRules.UNLIMITED, Optional.empty()),
        HandlerPolicy.FOREVER,
        source);
  }

  private Consumption keyOrder(int handlers) {
    return new Consumption(
        new HandlingRules(Order.KEY, handlers, Optional.empty()), HandlerPolicy.FOREVER, source);
  }

  private Consumption lists(int maxRecords, long maxWaitMs) {
    return new Consumption(
        new HandlingRules(Order.PARTITION, 1, Optional.of(new Lists(maxRecords, maxWaitMs))),
        HandlerPolicy.FOREVER,
        source);
  }

  /** Assigns a partition with records of these keys; "-" is none. */
  private PartitionStay begin(Consumption consumption, TopicPartition partition, String... keys) {
    SimulatedLog log =
        logs.computeIfAbsent(partition, name -> new SimulatedLog(name.topic(), name.partition()));
    for (String key : keys) {
      log.append(key.equals("-") ? null : key);
    }
    source.seek(partition, 0);
    PartitionStay stay = consumption.onAssigned(partition);
    consumption.begin(stay);
    consumption.onRecords(partition);
    return stay;
  }

  private static List<Long> offsets(List<HandlerTask> tasks) {
    return tasks.stream()
        .flatMap(task -> task.records.stream())
        .map(record -> record.offset)
        .toList();
  }

  private static long committable(Consumption consumption, PartitionStay stay) {
    return consumption.uncommitted().getOrDefault(stay, -1L);
  }

  @Test
  void partitionsAreHandledSideBySideAndEachInItsOrder() {
    Consumption consumption = partitionOrder();
    begin(consumption, P0, "a", "b");
    begin(consumption, P1, "a", "b");
    List<HandlerTask> first = consumption.start(nowMs);
    assertEquals(List.of(0L, 0L), offsets(first));
    assertTrue(consumption.start(nowMs).isEmpty());
    consumption.onOver(first.get(1), 1, nowMs);
    List<HandlerTask> next = consumption.start(nowMs);
    assertEquals(P1, next.get(0).records.get(0).stay.partition);
    assertEquals(List.of(1L), offsets(next));
  }

  private Consumption withPolicy(FailurePolicy policy) {
    return new Consumption(
        new HandlingRules(Order.KEY, 4, Optional.empty()), HandlerPolicy.of(policy), source);
  }

  /** Lets one record fail again and again. */
  private List<Long> pausesOf(FailurePolicy policy) {
    Consumption consumption = withPolicy(policy);
    begin(consumption, P0, "a");
    List<Long> pauses = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      consumption.onFailed(consumption.start(nowMs).get(0), 0, failure, nowMs);
      pauses.add(consumption.nextMs().orElseThrow() - nowMs);
      nowMs += pauses.get(i);
    }
    logs.clear();
    return pauses;
  }

  @SuppressWarnings("ReferenceEquality") // The policy gets the very failure.
  @Test
  void pausesBetweenTriesAreThoseOfThePolicy() {
    FailurePolicy forever = FailurePolicy.retryForever();
    Duration second = Duration.ofSeconds(1);
    assertEquals(List.of(1_000L, 1_000L, 1_000L, 1_000L), pausesOf(forever.backoff(second)));
    assertEquals(
        List.of(1_000L, 2_000L, 4_000L, 5_000L),
        pausesOf(FailurePolicy.skip().backoff(second, Duration.ofSeconds(5)).retries(9)));
    assertEquals(
        List.of(7L, 14L, 21L, 28L),
        pausesOf(forever.backoff((n, cause) -> Duration.ofMillis(cause == failure ? 7L * n : 0))));
    assertTrue(pausesOf(forever.backoff(ChronoUnit.FOREVER.getDuration())).get(0) > 1e12);
  }

  @Test
  void backoffFunctionWithoutAnAnswerLeavesTheDefaultPauses() {
    FailurePolicy wrong =
        FailurePolicy.retryForever()
            .backoff((n, cause) -> n == 1 ? null : Duration.ofMillis(-6 / (n - 2)));
    assertEquals(List.of(200L, 400L, 800L, 1_600L), pausesOf(wrong));
  }

  @Test
  void pausedPartitionHoldsUpNoOtherWithTheSameKeyAndKeepsItsBackoff() {
    Consumption consumption = withPolicy(FailurePolicy.skip().backoff(Duration.ofHours(1)));
    PartitionStay paused = begin(consumption, P0, "a", "a", "b");
    List<HandlerTask> tasks = consumption.start(nowMs);
    consumption.onFailed(tasks.get(0), 0, failure, nowMs);
    consumption.pause(P0);
    consumption.onOver(tasks.get(1), 1, nowMs);
    begin(consumption, P1, "a");
    HandlerTask other = consumption.start(nowMs).get(0);
    assertEquals(P1, other.records.get(0).partition());
    consumption.onOver(other, 1, nowMs);
    assertEquals(0, committable(consumption, paused));

    consumption.resume(P0);
    assertEquals(List.of(), consumption.start(nowMs));
    assertEquals(List.of(0L, 1L), offsets(consumption.start(nowMs + 3_600_000)));
  }

  @Test
  void runsAreLongOnlyWhileHandlersAreFast() {
    Consumption consumption = partitionOrder();
    String[] keys = new String[100];
    Arrays.fill(keys, "-");
    begin(consumption, P0, keys);
    List<Integer> lengths = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      HandlerTask run = consumption.start(nowMs).get(0);
      lengths.add(run.records.size());
      consumption.onOver(run, run.records.size(), nowMs);
    }
    HandlerTask slow = consumption.start(nowMs).get(0);
    consumption.onOver(slow, 1, nowMs); // Its time was over after the first record.
    assertEquals(List.of(1, 2, 4, 8), lengths);
    assertEquals(16, consumption.start(nowMs).get(0).records.get(0).offset);
  }

  private PartitionStay beginWithLargeRecords(Consumption consumption) {
    for (int i = 0; i < 200; i++) {
      logs.computeIfAbsent(P0, name -> new SimulatedLog(name.topic(), name.partition()))
          .append("a", LARGE_BYTES);
    }
    return begin(consumption, P0);
  }

  @Test
  void runsOfLargeRecordsKeepLittleMemory() {
    Consumption consumption = partitionOrder();
    beginWithLargeRecords(consumption);
    for (int i = 0; i < 20; i++) {
      HandlerTask run = consumption.start(nowMs).get(0);
      assertTrue(run.records.size() <= 5, run.records.size() + " records");
      consumption.onOver(run, run.records.size(), nowMs);
    }
  }

  @Test
  void listThatWaitsForAHandlerNeedsNoTimer() {
    Consumption consumption = lists(2, 100);
    begin(consumption, P0, "a", "b");
    HandlerTask running = consumption.start(nowMs).get(0);
    begin(consumption, P1, "a");
    assertTrue(consumption.start(nowMs).isEmpty());
    nowMs += 100;
    assertTrue(consumption.start(nowMs).isEmpty());
    assertTrue(consumption.nextMs().isEmpty());
    consumption.onMoving(Set.of(P1));
    assertTrue(consumption.start(nowMs).isEmpty());
    assertTrue(consumption.nextMs().isEmpty());
    consumption.onOver(running, 2, nowMs);
    assertEquals(List.of(0L), offsets(consumption.start(nowMs)));
  }

  @Test
  void listIsCompleteWhenItsRecordsAreLarge() {
    Consumption consumption = lists(1_000, 60_000);
    beginWithLargeRecords(consumption);
    int size = consumption.start(nowMs).get(0).records.size();
    assertTrue(size > 50 && size < 150, size + " records");
  }

  @Test
  void handlerThatNeverEndsIsStillToldOfWhenItsPartitionHasMovedAndComeBack() {
    Consumption consumption = partitionOrder();
    begin(consumption, P0, "a", "b");
    HandlerTask endless = consumption.start(nowMs).get(0);
    consumption.onMoved(consumption.onMoving(Set.of(P0)));
    begin(consumption, P0);
    assertTrue(consumption.start(nowMs).isEmpty(), "the order is kept");
    nowMs += Consumption.STUCK_AFTER_MS;
    assertEquals(endless.records, consumption.stuck(nowMs));
    assertEquals(List.of(), consumption.stuck(nowMs));
    consumption.onOver(endless, 1, nowMs);
    assertEquals(List.of(0L), offsets(consumption.start(nowMs)));
  }

  @Test
  void thousandsOfPartitionsMoveWithoutDelay() {
    ThreadWork.assertGrowsLinearly(5_000, this::moveOfBusyPartitions);
  }

  /** The work is quadratic if each partition looks at all handlers. */
  private Runnable moveOfBusyPartitions(int numPartitions) {
    logs.clear();
    Consumption consumption = partitionOrder();
    List<TopicPartition> all = new ArrayList<>();
    for (int i = 0; i < numPartitions; i++) {
      all.add(new TopicPartition("orders", i));
      begin(consumption, all.get(i), "a");
    }
    List<HandlerTask> tasks = new ArrayList<>();
    while (tasks.size() < all.size()) {
      tasks.addAll(consumption.start(nowMs));
    }
    return () -> {
      List<PartitionStay> stays = consumption.onMoving(all);
      assertTrue(tasks.stream().allMatch(HandlerTask::isInterrupted));
      assertEquals(all.size(), consumption.onMoved(stays).size());
    };
  }

  @Test
  void recordsWithTheSameKeyWaitForEachOther() {
    Consumption consumption = keyOrder(10);
    begin(consumption, P0, "a", "b", "a", "-", "-", "b");
    List<HandlerTask> tasks = consumption.start(nowMs);
    assertEquals(List.of(0L, 1L, 3L, 4L), offsets(tasks));
    consumption.onOver(tasks.get(1), 1, nowMs);
    assertEquals(List.of(5L), offsets(consumption.start(nowMs)));
  }

  @Test
  void noMoreHandlersRunThanAllowed() {
    Consumption consumption = keyOrder(2);
    begin(consumption, P0, "a", "b", "c");
    List<HandlerTask> tasks = consumption.start(nowMs);
    assertEquals(2, tasks.size());
    assertEquals(2, source.position(P0), "what can't be handled stays in the fetcher");
    consumption.onOver(tasks.get(1), 1, nowMs);
    assertEquals(List.of(2L), offsets(consumption.start(nowMs)));
  }

  @Test
  void failedRecordIsTriedAgainAfterGrowingPausesAndKeepsNoHandler() {
    Consumption consumption = keyOrder(1);
    begin(consumption, P0, "a", "a", "b");
    List<Long> pauses = new ArrayList<>();
    HandlerTask task = consumption.start(nowMs).get(0);
    for (int i = 1; i <= 10; i++) {
      assertEquals(i, consumption.onFailed(task, 0, failure, nowMs).attempt());
      for (HandlerTask other : consumption.start(nowMs)) {
        assertEquals(List.of(2L), offsets(List.of(other)));
        consumption.onOver(other, 1, nowMs);
      }
      long nextMs = consumption.nextMs().orElseThrow();
      assertTrue(consumption.start(nextMs - 1).isEmpty());
      pauses.add(nextMs - nowMs);
      nowMs = nextMs;
      task = consumption.start(nowMs).get(0);
      assertEquals(0, task.records.get(0).offset);
    }
    assertEquals(
        List.of(200L, 400L, 800L, 1_600L, 3_200L, 6_400L, 12_800L, 25_600L, 30_000L, 30_000L),
        pauses);
  }

  @Test
  void handlersRunAThousandRecordsAheadAtMost() {
    Consumption consumption = keyOrder(Integer.MAX_VALUE);
    String[] keys = new String[3_000];
    Arrays.fill(keys, "-");
    PartitionStay stay = begin(consumption, P0, keys);
    List<HandlerTask> all = new ArrayList<>();
    List<HandlerTask> tasks;
    do {
      tasks = consumption.start(nowMs);
      for (HandlerTask task : tasks) {
        if (task.records.get(0).offset > 0) {
          consumption.onOver(task, 1, nowMs);
        } else {
          all.add(task);
        }
      }
    } while (!tasks.isEmpty());
    assertEquals(1_001, source.position(P0));
    assertEquals(0, committable(consumption, stay));
    consumption.onOver(all.get(0), 1, nowMs);
    assertEquals(1_001, committable(consumption, stay));
    assertFalse(consumption.start(nowMs).isEmpty());
  }

  @Test
  void eachHandlerGetsAFullListFromOnePartition() {
    Consumption consumption =
        new Consumption(
            new HandlingRules(Order.KEY, 8, Optional.of(new Lists(500, 1_000))),
            HandlerPolicy.FOREVER,
            source);
    begin(consumption, P0, Collections.nCopies(5_000, "-").toArray(String[]::new));
    assertEquals(
        Collections.nCopies(8, 500),
        consumption.start(nowMs).stream().map(HandlerTask::size).toList());
  }

  @Test
  void offsetIsCommittedUpToTheFirstOpenRecordAlsoBehindGaps() {
    Consumption consumption = keyOrder(10);
    SimulatedLog log = new SimulatedLog("orders", 0);
    logs.put(P0, log);
    log.append("a");
    log.skip(3);
    log.append("b");
    log.append("c");
    log.skip(2);
    PartitionStay stay = begin(consumption, P0);
    List<HandlerTask> tasks = consumption.start(nowMs);
    consumption.onOver(tasks.get(2), 1, nowMs);
    assertEquals(0, committable(consumption, stay));
    consumption.onOver(tasks.get(0), 1, nowMs);
    assertEquals(4, committable(consumption, stay));
    consumption.onOver(tasks.get(1), 1, nowMs);
    assertEquals(8, committable(consumption, stay));
    stay.onCommitted(8);
    assertTrue(consumption.uncommitted().isEmpty());
  }

  @Test
  void acknowledgementsFromBeforeAPartitionMovedDoNotCount() {
    Consumption consumption = keyOrder(10);
    begin(consumption, P0, "a", "b");
    List<HandlerTask> old = consumption.start(nowMs);
    consumption.onMoved(consumption.onMoving(Set.of(P0)));
    PartitionStay stay = begin(consumption, P0);
    assertTrue(consumption.start(nowMs).isEmpty(), "the keys are still being handled");
    consumption.onOver(old.get(0), 1, nowMs);
    consumption.onOver(old.get(1), 1, nowMs);
    assertEquals(0, committable(consumption, stay));
    assertEquals(List.of(0L, 1L), offsets(consumption.start(nowMs)));
  }

  @Test
  void listIsHandedOverWhenItIsFullOrHasWaitedOrItsPartitionMoves() {
    Consumption consumption = lists(3, 500);
    begin(consumption, P0, "a", "b", "c", "d");
    HandlerTask full = consumption.start(nowMs).get(0);
    assertEquals(List.of(0L, 1L, 2L), offsets(List.of(full)));
    consumption.onOver(full, 3, nowMs);
    assertTrue(consumption.start(nowMs).isEmpty());
    assertEquals(nowMs + 500, consumption.nextMs().orElseThrow());
    HandlerTask waited = consumption.start(nowMs + 500).get(0);
    consumption.onOver(waited, 1, nowMs);

    logs.get(P0).append("e");
    consumption.onRecords(P0);
    assertTrue(consumption.start(nowMs).isEmpty());
    List<PartitionStay> moving = consumption.onMoving(Set.of(P0));
    assertTrue(consumption.isHandled(moving));
    HandlerTask early = consumption.start(nowMs).get(0);
    assertEquals(List.of(4L), offsets(List.of(early)));
    consumption.onOver(early, 1, nowMs);
    assertFalse(consumption.isHandled(moving));
    assertEquals(5, committable(consumption, moving.get(0)));
  }

  @Test
  void recordsOfAFailedListAreTriedOneByOne() {
    Consumption consumption = lists(3, 0);
    begin(consumption, P0, "a", "b", "c");
    HandlerTask list = consumption.start(nowMs).get(0);
    assertEquals(NextStep.ONE_BY_ONE, consumption.onFailed(list, 0, failure, nowMs).next());
    for (long offset = 0; offset < 3; offset++) {
      List<HandlerTask> tasks = consumption.start(nowMs);
      assertEquals(List.of(offset), offsets(tasks));
      assertEquals(Kind.LIST, tasks.get(0).kind);
      consumption.onOver(tasks.get(0), 1, nowMs);
    }
  }

  @Test
  void deadLetterIsSentUntilItIsStored() {
    Consumption consumption =
        new Consumption(
            new HandlingRules(Order.PARTITION, HandlingRules.UNLIMITED, Optional.empty()),
            (HandlerPolicy)
                HandlerPolicy.of(HandlerPolicy.End.DEAD_LETTER, Optional.of("dead")).retries(0),
            source);
    PartitionStay stay = begin(consumption, P0, "a", "b");
    HandlerTask task = consumption.start(nowMs).get(0);
    assertEquals(NextStep.DEAD_LETTER, consumption.onFailed(task, 0, failure, nowMs).next());
    HandlerTask letter = consumption.start(nowMs).get(0);
    assertEquals(Kind.DEAD_LETTER, letter.kind);
    assertEquals(failure, letter.records.get(0).givenUpFor);
    Exception unavailable = new IllegalStateException("not stored");
    assertEquals(NextStep.TRY_AGAIN, consumption.onFailed(letter, 0, unavailable, nowMs).next());
    assertEquals(0, committable(consumption, stay));
    nowMs = consumption.nextMs().orElseThrow();
    HandlerTask again = consumption.start(nowMs).get(0);
    assertEquals(Kind.DEAD_LETTER, again.kind);
    consumption.onOver(again, 1, nowMs);
    assertEquals(1, committable(consumption, stay));
  }

  @Test
  void stuckRecordIsToldEachMinute() {
    Consumption consumption = keyOrder(10);
    begin(consumption, P0, "a", "b");
    List<HandlerTask> tasks = consumption.start(nowMs);
    consumption.onOver(tasks.get(1), 1, nowMs);
    long startMs = nowMs;
    List<Long> told =
        LongStream.rangeClosed(1, 150)
            .filter(second -> !consumption.stuck(startMs + second * 1_000).isEmpty())
            .boxed()
            .toList();
    assertEquals(List.of(60L, 120L), told);
  }

  @Test
  void pausedConsumerIsNotStuck() {
    Consumption consumption = keyOrder(1);
    begin(consumption, P0, "a", "a");
    HandlerTask run = consumption.start(nowMs).get(0);
    consumption.pause();
    assertTrue(run.isInterrupted());
    consumption.onOver(run, 1, nowMs);
    assertTrue(consumption.start(nowMs).isEmpty());
    assertTrue(consumption.stuck(nowMs + 1_000_000).isEmpty());
    consumption.resume();
    assertEquals(List.of(1L), offsets(consumption.start(nowMs)));
  }
}
