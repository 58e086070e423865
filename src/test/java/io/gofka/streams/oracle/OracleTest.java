package io.gofka.streams.oracle;

import static io.gofka.streams.oracle.Examples.history;
import static io.gofka.streams.oracle.Examples.step;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.Kind;
import io.gofka.streams.simulation.Deployment;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The oracle rejects wrong output, and its scenarios reach each operator and shrink. */
class OracleTest {
  private static final List<Step> JOIN =
      List.of(step(0, Kind.STREAM), step(1, Kind.TABLE), step(2, Kind.JOIN_TABLE, 0, 1));

  @Test
  void joinMustSeeTheRowOfItsTimeOnce() {
    assertTrue(acceptsJoin(19, "v+old"));
    assertFalse(acceptsJoin(19, "v+new"));
    assertFalse(acceptsJoin(19, "v+none"));
    assertFalse(acceptsJoin(21, "v+old"));
    assertFalse(acceptsJoin(19, "v+old", "v+old"));
    assertFalse(acceptsJoin(19));
  }

  @Test
  void joinMaySeeEitherRowAtTheTimestampOfAChange() {
    assertTrue(acceptsJoin(20, "v+old"));
    assertTrue(acceptsJoin(20, "v+new"));
  }

  private static boolean acceptsJoin(long atMs, String... results) {
    List<Write> input =
        List.of(history("s0", "v", atMs), history("s1", "old", 10), history("s1", "new", 20));
    List<Write> committed = new ArrayList<>(input);
    committed.add(history("s0-RECORDS", "v", atMs));
    committed.add(history("s1-RECORDS", "null>old", 10));
    committed.add(history("s1-RECORDS", "old>new", 20));
    committed.add(history("s1-ROWS", "new", 20));
    Stream.of(results).forEach(result -> committed.add(history("s2-RECORDS", result, atMs)));
    return Oracle.firstMismatch(Examples.scenario(JOIN, input), committed).isEmpty();
  }

  /** The timers are due after 20 seconds, and the grace is five seconds. */
  @Test
  void timerMustFireWhenTimeReachesItBeforeTheNextRecord() {
    assertTrue(acceptsSilence(19_999, false));
    assertFalse(acceptsSilence(19_999, true));
    assertTrue(acceptsSilence(24_999, false));
    assertTrue(acceptsSilence(24_999, true));
    assertFalse(acceptsSilence(25_000, false));
    assertTrue(acceptsSilence(25_000, true));
  }

  private static boolean acceptsSilence(long nextMs, boolean hasFirstTimerFired) {
    List<Write> input = List.of(history("s0", "v", 0), history("s0", "w", nextMs));
    List<Write> committed = new ArrayList<>(input);
    committed.add(history("s0-RECORDS", "v", 0));
    committed.add(history("s0-RECORDS", "w", nextMs));
    if (hasFirstTimerFired) {
      committed.add(history("s1-RECORDS", "v", 20_000));
    }
    committed.add(history("s1-RECORDS", "w", nextMs + 20_000));
    List<Step> steps = List.of(step(0, Kind.STREAM), step(1, Kind.SILENCE, 0));
    return Oracle.firstMismatch(Examples.scenario(steps, input), committed).isEmpty();
  }

  @Test
  void recordMayBeLateOnlyTwoMinutesAfterAnotherPartitionHasPassedItsGrace() {
    assertTrue(isPunctual(5_001, 119_000));
    assertTrue(isPunctual(5_000, 3_600_000));
    assertFalse(isPunctual(5_001, 120_000));
  }

  private static boolean isPunctual(long behindMs, long pauseMs) {
    Write first = Examples.live("s0", "v", 10_000, 0);
    String key =
        Event.KEYS.stream()
            .filter(each -> Deployment.partitionOf(each, 3) != Deployment.partitionOf("a", 3))
            .findFirst()
            .orElseThrow();
    var next = new Event("s0", key, "w", first.event().timestampMs() - behindMs);
    List<Write> input = List.of(first, new Write(next, first.atMs() + pauseMs));
    return Limits.of(JOIN.get(0), Examples.scenario(JOIN, input), input).isPunctual();
  }

  @Test
  void readerMustWaitForASecondWriterFromItsFirstRecordOn() {
    Write first = Examples.live("s2", "first", 0, 0);
    Write slow = Examples.live("s2", "slow", 1_000, 600_000);
    Write quick = Examples.live("s2", "quick", 30_000, 0);

    assertTrue(mustWait(Chain.PLAIN, List.of(first, quick, slow), quick));
    assertFalse(mustWait(Chain.PLAIN, List.of(quick, slow), quick));
  }

  @Test
  void readerMustWaitForItsWriterWithoutLimit() {
    long dayMs = 86_400_000;
    List<Write> read =
        List.of(Examples.live("s2", "first", 0, 0), Examples.live("s2", "next", 0, dayMs));

    assertTrue(mustWait(Chain.PLAIN.withDenied(Set.of(2)), read));
    assertTrue(mustWait(secondWriterDownFor(dayMs - 100_000), read));
  }

  private static Chain secondWriterDownFor(long lengthMs) {
    return Chain.PLAIN.withOutages(Map.of(1, List.of(ChainExamples.crash(1_000, lengthMs))));
  }

  private static boolean mustWait(Chain chain, List<Write> read, Write... ofFirstWriter) {
    Scenario scenario = ChainExamples.oneOfTwoWritersIsDown().in(chain);
    return new Writers(scenario.steps().get(2), scenario, read)
        .holdTimeBack(
            read.stream()
                .collect(
                    Collectors.groupingBy(
                        write -> List.of(ofFirstWriter).contains(write) ? 0 : 1,
                        Collectors.mapping(Write::event, Collectors.toList()))));
  }

  @Test
  void seedsReachEachOperator() {
    assertEquals(
        EnumSet.complementOf(EnumSet.of(Kind.SILENCE)),
        LongStream.range(0, 100)
            .mapToObj(Scenarios::of)
            .flatMap(scenario -> scenario.steps().stream())
            .map(Step::kind)
            .collect(Collectors.toSet()));
    assertTrue(
        Scenarios.ofMovedTimers(0).steps().stream().anyMatch(step -> step.kind() == Kind.SILENCE));
  }

  @Test
  void scenarioShrinksToWhatItsFailureNeeds() {
    Scenario large = Examples.historyBehindKeyBy();
    Write needed = large.writes().get(7);

    Scenario small =
        Shrinker.shrink(
            large,
            scenario ->
                scenario.writes().contains(needed)
                    && scenario.steps().stream().anyMatch(step -> step.kind() == Kind.JOIN_TABLE));

    assertEquals(
        List.of(Kind.STREAM, Kind.TABLE, Kind.JOIN_TABLE),
        small.steps().stream().map(Step::kind).toList());
    assertEquals(List.of(needed), small.writes());
    assertEquals(1, small.cluster().partitions());
  }
}
