package io.gofka.coordinator.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.Effect.Answer;
import io.gofka.coordinator.runtime.Effect.Append;
import io.gofka.coordinator.runtime.Effect.Ask;
import io.gofka.coordinator.runtime.Effect.Refusal;
import io.gofka.coordinator.runtime.Effect.Reload;
import io.gofka.coordinator.runtime.Effect.Report;
import io.gofka.platform.bus.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the runtime does for a state machine, with {@link Counters} as one. */
class CoordinatorCoreTest {
  private static final int TIMEOUT_MS = 5_000;
  private static final long IDLE_MS = 60_000;
  private static final Address<Counters.Set, Long> ELSEWHERE = new Address<>("elsewhere");

  private final CoordinatorCore<CounterRecord, Counters> core =
      new CoordinatorCore<>(new Counters(IDLE_MS), TIMEOUT_MS);
  private long nowMs = 1_000_000;

  private Moment now() {
    return new Moment(nowMs, 1_700_000_000_000L);
  }

  private List<Effect<CounterRecord>> add(long requestId, String name, long delta) {
    return core.onRequest(
        requestId,
        (counters, step, id) -> counters.add(step, id, new Counters.Add(name, delta)),
        now());
  }

  private List<Effect<CounterRecord>> get(long requestId, String name) {
    return core.onRequest(requestId, (counters, step, id) -> counters.get(step, id, name), now());
  }

  private static Append<CounterRecord> append(long writeId, CounterRecord... records) {
    return new Append<>(writeId, List.of(records), true);
  }

  /** The error with which the request fails, which is the first of the effects. */
  private static ErrorCode refusal(long requestId, List<Effect<CounterRecord>> effects) {
    if (effects.get(0) instanceof Refusal<CounterRecord> refusal
        && refusal.requestId() == requestId) {
      return refusal.reason().errorCode();
    }
    throw new AssertionError("request " + requestId + " is not refused: " + effects);
  }

  @Test
  void requestIsAnsweredWhenItsRecordsAreCommitted() {
    assertEquals(List.of(append(0, CounterRecord.of("a", 5))), add(1, "a", 5));
    assertEquals(List.of(new Answer<>(1, 5L)), core.onAppended(0, now()));
  }

  @Test
  void nextRequestIsJudgedByWhatIsNotCommittedYet() {
    add(1, "a", 5);
    assertEquals(List.of(append(1, CounterRecord.of("a", 2))), add(2, "a", -3));
    assertEquals(ErrorCode.INVALID_REQUEST, refusal(3, add(3, "a", -3)));
  }

  @Test
  void nothingIsToldThatIsNotCommitted() {
    assertEquals(List.of(new Answer<>(1, 0L)), get(1, "a"));
    add(2, "a", 5);
    add(3, "a", 5);
    assertEquals(List.of(), get(4, "a"));
    assertEquals(List.of(new Answer<>(2, 5L)), core.onAppended(0, now()));
    assertEquals(List.of(new Answer<>(3, 10L), new Answer<>(4, 10L)), core.onAppended(1, now()));
    assertEquals(List.of(new Answer<>(5, 10L)), get(5, "a"));
  }

  @Test
  void recordsOfSeveralKeysAreOneWrite() {
    core.replay(CounterRecord.of("a", 5));
    Counters.Move move = new Counters.Move("a", "b", 2);
    assertEquals(
        List.of(append(0, CounterRecord.of("a", 3), CounterRecord.of("b", 2))),
        core.onRequest(1, (counters, step, id) -> counters.move(step, id, move), now()));
  }

  @Test
  void clientsTryAgainWhenTheReplicasDoNotKeepUp() {
    add(1, "a", 5);
    nowMs += TIMEOUT_MS - 1;
    get(2, "a");
    assertEquals(List.of(), core.onTick(now()));
    assertEquals(nowMs + 1, core.nextDeadlineMs().orElseThrow());
    nowMs += 1;
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(1, core.onTick(now())));
    assertEquals(List.of(new Answer<>(2, 5L)), core.onAppended(0, now()));
  }

  @Test
  void stateWithRecordsThatTheLogWillNeverTakeIsLoadedAgain() {
    add(1, "a", 5);
    get(2, "a");
    List<Effect<CounterRecord>> effects =
        core.onAppendRefused(0, ErrorCode.MESSAGE_TOO_LARGE, now());
    assertEquals(ErrorCode.MESSAGE_TOO_LARGE, refusal(1, effects));
    assertEquals(
        List.of(new Reload<>(ErrorCode.COORDINATOR_NOT_AVAILABLE)),
        effects.subList(1, effects.size()));
  }

  @Test
  void requestIsRefusedBeforeTooMuchWaitsForTheLog() {
    for (int i = 0; i < CoordinatorCore.MAX_WAITING; i++) {
      add(i, "a", 1);
    }
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(-1, add(-1, "a", 1)));
    core.onAppended(0, now());
    assertEquals(
        List.of(
            append(
                CoordinatorCore.MAX_WAITING,
                CounterRecord.of("a", CoordinatorCore.MAX_WAITING + 1))),
        add(-2, "a", 1));
  }

  @Test
  void stateMachineKeepsItsTimers() {
    core.replay(CounterRecord.of("a", 5));
    core.onLoaded(now());
    assertEquals(nowMs + IDLE_MS, core.nextDeadlineMs().orElseThrow());
    nowMs += IDLE_MS;
    assertEquals(List.of(append(0, CounterRecord.tombstone("a"))), core.onTick(now()));
    assertEquals(List.of(new Report<>("Counter a is forgotten")), core.onAppended(0, now()));
  }

  @Test
  void nobodyIsLateBecauseTheProcessStoodStill() {
    core.replay(CounterRecord.of("a", 5));
    core.onLoaded(now());
    nowMs += IDLE_MS + Deadlines.STANDSTILL_MS + 1;
    assertEquals(List.of(), core.onTick(now()));
  }

  @Test
  void otherPartsOfTheNodeAreAskedWhenTheRecordsAreCommitted() {
    add(1, "a", 5);
    Counters.Copy copy = new Counters.Copy("a", ELSEWHERE);
    assertEquals(
        List.of(), core.onRequest(2, (counters, step, id) -> counters.copy(step, id, copy), now()));
    List<Effect<CounterRecord>> effects = core.onAppended(0, now());
    assertEquals(new Answer<>(1, 5L), effects.get(0));
    Ask<?, ?, ?> ask = (Ask<?, ?, ?>) effects.get(1);
    assertEquals(ELSEWHERE, ask.address());
    assertEquals(new Counters.Set("a", 5), ask.message());
  }
}
