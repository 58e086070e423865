package io.gofka.streams.instance;

import static io.gofka.streams.instance.CommitCycle.ALL_BYTES;
import static io.gofka.streams.instance.CommitCycle.HALVED_FOR_MS;
import static io.gofka.streams.instance.CommitCycle.SEAL_WAIT_MS;
import static io.gofka.streams.instance.CommitCycle.SLOW_MS;
import static io.gofka.streams.instance.CommitCycle.TASK_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.instance.CommitCycle.Commit;
import io.gofka.streams.instance.CommitCycle.Initialize;
import io.gofka.streams.instance.CommitCycle.Seal;
import io.gofka.streams.task.SealedBatch;
import io.gofka.streams.topology.TaskId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitCycleTest {
  private static final long EVERY_MS = 100;
  private static final TaskId A = new TaskId("in", 0);
  private static final TaskId B = new TaskId("in", 1);

  private CommitCycle cycle = new CommitCycle(OptionalLong.of(EVERY_MS));

  @BeforeEach
  void initialize() {
    assertEquals(List.of(new Initialize()), cycle.decide(0));
    assertFalse(cycle.isSettled(A));
    cycle.onInitialized();
  }

  @Test
  void oneTransactionHasTheBatchesOfAllTasksThatHaveSomething() {
    cycle.onTurn(A, true, 10);
    cycle.onTurn(B, true, 10);
    cycle.onTurn(new TaskId("in", 2), false, 0);
    assertEquals(List.of(new Seal(A), new Seal(B)), cycle.decide(0));
    seal(A, 10);
    assertEquals(List.of(), cycle.decide(1));
    seal(B, 10);
    assertEquals(List.of(commitOf(A, B)), cycle.decide(2));
  }

  @Test
  void nextTransactionWaitsForTheLastOneAndForTheInterval() {
    beginTransaction(A, 0);
    cycle.onTurn(A, true, 10);
    assertEquals(Long.MAX_VALUE, cycle.wakeAtMs());
    cycle.onCommitted(5);
    assertEquals(List.of(), cycle.decide(EVERY_MS - 1));
    assertEquals(List.of(new Seal(A)), cycle.decide(EVERY_MS));
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "1, 2", "20, 40", "50, 100", "100000, 100"})
  void withoutAnIntervalThePauseFollowsTheRecordsOfTheLastTransaction(int records, long pauseMs) {
    cycle = new CommitCycle(OptionalLong.empty());
    initialize();
    cycle.onProcessed(records);
    beginTransaction(A, 0);
    cycle.onCommitted(1);
    cycle.onTurn(A, true, 10);
    assertEquals(pauseMs, cycle.wakeAtMs());
  }

  @Test
  void batchOfOnlyOffsetsWaitsForTheDefaultInterval() {
    cycle = new CommitCycle(OptionalLong.empty());
    initialize();
    beginTransaction(A, 0);
    cycle.onCommitted(1);
    cycle.onTurn(A, true, 0);
    assertEquals(CommitCycle.DEFAULT_INTERVAL_MS, cycle.wakeAtMs());
  }

  @Test
  void largeBatchDoesNotWaitForTheInterval() {
    beginTransaction(A, 0);
    cycle.onCommitted(5);
    cycle.onTurn(A, true, TASK_BYTES - 1);
    assertEquals(List.of(), cycle.decide(6));
    cycle.onTurn(A, true, TASK_BYTES);
    assertEquals(List.of(new Seal(A)), cycle.decide(6));
  }

  @Test
  void taskThatIsGivenAwayDoesNotWaitForTheInterval() {
    beginTransaction(A, 0);
    cycle.onCommitted(5);
    cycle.onTurn(A, true, 10);
    cycle.onLeaving(A);
    assertEquals(List.of(new Seal(A)), cycle.decide(6));
  }

  @Test
  void taskThatWaitsForCallsGoesWithALaterTransaction() {
    cycle.onTurn(A, true, 10);
    cycle.onTurn(B, true, 10);
    cycle.decide(0);
    cycle.onDraining(A);
    seal(B, 10);
    assertEquals(List.of(commitOf(B)), cycle.decide(1));
    cycle.onCommitted(5);
    assertEquals(Long.MAX_VALUE, cycle.wakeAtMs());
    seal(A, 10);
    assertEquals(List.of(commitOf(A)), cycle.decide(EVERY_MS));
  }

  @Test
  void taskWhoseFunctionBlocksHoldsUpTheOthersOnlyOnce() {
    cycle.onTurn(A, true, 10);
    cycle.onTurn(B, true, 10);
    cycle.decide(0);
    seal(B, 10);
    assertEquals(List.of(), cycle.decide(SEAL_WAIT_MS - 1));
    assertEquals(List.of(commitOf(B)), cycle.decide(SEAL_WAIT_MS));
    cycle.onCommitted(SEAL_WAIT_MS);
    beginTransaction(B, EVERY_MS);
  }

  @Test
  void sealedBatchOfADroppedTaskIsNotCommitted() {
    cycle.onTurn(A, true, 10);
    cycle.decide(0);
    seal(A, 10);
    cycle.onDropped(A);
    assertEquals(List.of(), cycle.decide(1));
    assertEquals(ALL_BYTES, cycle.roomBytes());
  }

  @Test
  void droppedTaskIsSettledOnlyWhenTheOutcomeOfItsTransactionIs() {
    beginTransaction(A, 0);
    cycle.onDropped(A);
    assertFalse(cycle.isSettled(A));
    assertTrue(cycle.isSettled(B));
    cycle.onFailed(5);
    assertEquals(List.of(new Initialize()), cycle.decide(cycle.wakeAtMs()));
    assertFalse(cycle.isSettled(A));
    cycle.onInitialized();
    assertTrue(cycle.isSettled(A));
  }

  @Test
  void batchesTakeRoomUntilTheyAreCommitted() {
    beginTransaction(A, 0);
    cycle.onTurn(B, true, 7);
    assertEquals(ALL_BYTES - 17, cycle.roomBytes());
    cycle.onCommitted(5);
    assertEquals(ALL_BYTES - 7, cycle.roomBytes());
  }

  @Test
  void limitsAreHalvedForAWhileAfterATimeout() {
    beginTransaction(A, 0);
    cycle.onFailed(SLOW_MS);
    assertEquals(ALL_BYTES / 2, cycle.roomBytes());
    cycle.decide(cycle.wakeAtMs());
    cycle.onInitialized();
    beginTransaction(A, 2 * SLOW_MS);
    cycle.onCommitted(2 * SLOW_MS);
    assertEquals(ALL_BYTES / 2, cycle.roomBytes());
    beginTransaction(A, SLOW_MS + HALVED_FOR_MS);
    cycle.onCommitted(SLOW_MS + HALVED_FOR_MS);
    assertEquals(ALL_BYTES, cycle.roomBytes());
  }

  private void beginTransaction(TaskId task, long nowMs) {
    cycle.onTurn(task, true, 10);
    assertEquals(List.of(new Seal(task)), cycle.decide(nowMs));
    seal(task, 10);
    assertEquals(List.of(commitOf(task)), cycle.decide(nowMs));
  }

  private void seal(TaskId task, long bytes) {
    cycle.onTurn(task, false, 0);
    cycle.onSealed(batchOf(task), bytes);
  }

  private static Commit commitOf(TaskId... tasks) {
    return new Commit(Stream.of(tasks).map(CommitCycleTest::batchOf).toList());
  }

  private static SealedBatch batchOf(TaskId task) {
    return new SealedBatch(task, List.of(), List.of(), Map.of());
  }
}
