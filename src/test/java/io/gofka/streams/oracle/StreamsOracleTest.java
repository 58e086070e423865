package io.gofka.streams.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.simulation.QuietLogs;
import io.gofka.streams.Streams;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.support.InCi;
import io.gofka.support.Seeds;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Random applications on the simulated cluster write what the guide promises. */
@InCi
@ExtendWith(QuietLogs.class)
class StreamsOracleTest {
  private static final Seeds SEEDS = Seeds.of(5, 10, 90).sharedBy(10);

  @Test
  void randomApplicationsAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.of(seed)));
  }

  @Test
  void randomJoinsWithComputedTablesAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofJoins(seed)));
  }

  @Test
  void randomJoinsWithTheStreamsOwnResultsAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofOwnResults(seed)));
  }

  @Test
  void randomJoinsOfComputedValuesWithoutCodecsAgreeWithTheOracle() {
    for (long seed : SEEDS) {
      check(Scenarios.ofOwnResults(seed).withoutCodecs());
      check(Scenarios.ofForks(seed).withoutCodecs());
    }
  }

  @Test
  void randomForksWithCallsAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofForks(seed)));
  }

  @Test
  void randomJoinsBehindMovedTimersAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofMovedTimers(seed)));
  }

  @Test
  void recordDoesNotMoveADueTimerThatWaitsForRowsOrCalls() {
    LongStream.of(5, 11).forEach(seed -> check(Scenarios.ofMovedTimers(seed)));
  }

  @Test
  void tableOfAStreamAndItsMovedCopyDoesNotRunAheadOfAJoin() {
    check(Scenarios.ofForks(46));
  }

  @Test
  void randomProgramsWithSharedInputsAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofSharedInputs(seed)));
  }

  @Test
  void randomProgramsWithASharedLookupTableAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofSharedInputs(seed, Step.Kind.LOOKUP_TABLE)));
  }

  @Test
  void answerForALookupRowReleasesNoLaterChangeOfAnotherTable() {
    check(Scenarios.ofJoins(401_512));
  }

  @Test
  void recordWaitsForARowThatIsInACallBeforeADelayedTable() {
    check(Scenarios.ofSharedInputs(801_275, Step.Kind.LOOKUP_TABLE));
  }

  @Test
  void timerOfALateRecordFiresBeforeTheNextRecordAlsoAfterARestart() {
    check(Scenarios.ofMovedTimers(910_181));
  }

  @Test
  void randomJoinsOfWindowsAndTimersAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofTimedResults(seed)));
  }

  @Test
  void windowThatAMarkClosesWaitsForTheRowsOfItsJoin() {
    check(Scenarios.of(920_081));
  }

  @Test
  void resultOfACallDoesNotMoveATimerThatWaitsForAFetch() {
    check(Scenarios.ofMovedTimers(1_150_535));
  }

  /** Planning is much cheaper than running, and so reaches far more programs. */
  @Test
  void everyJoinGetsItsInputsInOrder() {
    for (long seed : Seeds.of(100, 2_000, 3)) {
      assertPlanIsComplete(Scenarios.ofSharedInputs(seed));
      assertPlanIsComplete(Scenarios.ofSharedInputs(seed).withoutCodecs());
      assertPlanIsComplete(Scenarios.ofSharedInputs(seed, Step.Kind.STREAM_AND_TABLE));
    }
  }

  private static void assertPlanIsComplete(Scenario scenario) {
    Streams app = Streams.named("planned");
    new Wiring(scenario, app, Uni.createFrom()::item).describe(0);
    JoinPlan plan = Description.of(app).finish().joins();
    assertEquals(List.of(), plan.unordered(), scenario::toString);
  }

  @Test
  void recordSeesItsOwnRowWhateverALaterJoinWaitsFor() {
    check(Scenarios.ofJoins(500_700));
    check(Scenarios.ofSharedInputs(501_375, Step.Kind.STREAM_AND_TABLE));
  }

  @Test
  void randomProgramsWithATopicAsStreamAndTableAgreeWithTheOracle() {
    SEEDS.forEach(seed -> check(Scenarios.ofSharedInputs(seed, Step.Kind.STREAM_AND_TABLE)));
  }

  @Test
  void changesOfJoinedTablesSeeTheRowsOfTheirTime() {
    LongStream.of(403, 1_732, 2_418, 3_724, 29_778)
        .forEach(seed -> check(Scenarios.ofSharedInputs(seed)));
  }

  @Test
  void streamThatIsMergedWithItsMovedCopyStaysInOrderBehindKeyBy() {
    LongStream.of(7_857, 9_427, 10_897).forEach(seed -> check(Scenarios.ofSharedInputs(seed)));
  }

  @Test
  void formerOwnerThatRestoresNewerStateDoesNotStop() {
    check(Scenarios.ofOwnResults(200_440));
  }

  @Test
  void formerOwnerThatRestoresPartOfANewerQueueDoesNotStop() {
    check(Scenarios.ofMovedTimers(1_000_036));
  }

  @Test
  void historyBehindKeyByIsJoinedWithTheRowsOfItsTime() {
    for (long seed : Seeds.of(4, 4, 5)) {
      check(Examples.historyBehindKeyBy().on(new Scenario.Cluster(seed, 3, Set.of(), 1, false)));
    }
  }

  @Test
  void windowResultsAreNotLateForAnotherApplication() {
    check(Examples.windowsOfAnotherApplication());
  }

  @Test
  void windowResultSeesTheRowsThatItsOwnRecordsHaveCaused() {
    check(
        Examples.windowBetweenJoinsWithOwnResults()
            .on(new Scenario.Cluster(516, 1, Set.of(), 1, false)));
  }

  @Test
  void skippedRowLeavesNoTraceInItsGroup() {
    check(Examples.rowThatIsSometimesBad());
  }

  static void check(Scenario scenario) {
    Optional<Execution.Failure> first = Execution.failureOf(scenario);
    if (first.isPresent()) {
      Scenario small =
          Shrinker.shrink(
              scenario,
              smaller ->
                  Execution.failureOf(smaller)
                      .filter(found -> found.subject().equals(first.get().subject()))
                      .isPresent());
      Execution.Failure failure = Execution.failureOf(small).orElseThrow();
      throw new AssertionError(
          failure.cause().getMessage() + "\n" + small + failure.status(), failure.cause());
    }
  }
}
