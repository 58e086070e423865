package io.gofka.streams.oracle;

import static io.gofka.streams.simulation.Deployment.START_MS;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.JoinType;
import io.gofka.streams.oracle.Step.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Fixed scenarios with default settings, which don't depend on what the seeds draw. */
final class Examples {
  private static final long YESTERDAY_MS = START_MS - Duration.ofDays(1).toMillis();

  private Examples() {}

  static Scenario historyBehindKeyBy() {
    List<Write> writes = new ArrayList<>();
    for (int minute = 0; minute < 20; minute++) {
      writes.add(history("s2", "price" + minute, minute * 60_000L));
      for (String key : Event.KEYS) {
        writes.add(
            new Write(
                new Event("s0", key, key + minute, YESTERDAY_MS + minute * 60_000L + 30_000),
                START_MS));
      }
    }
    return scenario(
        List.of(
            step(0, Kind.STREAM),
            step(1, Kind.KEY_BY, 0),
            step(2, Kind.TABLE),
            step(3, Kind.JOIN_TABLE, 1, 2)),
        writes);
  }

  /** All records have one key, so the other partitions are quiet. */
  static Scenario windowsOfAnotherApplication() {
    return scenario(
        List.of(
            step(0, Kind.STREAM),
            step(1, Kind.KEY_BY, 0),
            step(2, Kind.TUMBLING, 1),
            new Step(3, 1, Kind.LINK, List.of(2), JoinType.LEFT, 5_000),
            new Step(4, 1, Kind.TUMBLING, List.of(3), JoinType.LEFT, 40_000)),
        IntStream.range(0, 50).mapToObj(i -> live("s0", "v" + i, i * 2_000L, 0)).toList());
  }

  static Scenario rowThatIsSometimesBad() {
    return scenario(
        List.of(step(0, Kind.TABLE), step(1, Kind.FAILING_AGGREGATE_BY, 0)),
        List.of(history("s0", "r4", 0), history("s0", "r0", 1), history("s0", "r8", 2)));
  }

  static Scenario windowBetweenJoinsWithOwnResults() {
    return scenario(
        List.of(
            step(0, Kind.STREAM),
            step(1, Kind.KEY_BY, 0),
            step(2, Kind.SUM, 1),
            step(3, Kind.JOIN_TABLE, 0, 2),
            step(4, Kind.TUMBLING, 3),
            step(5, Kind.JOIN_TABLE, 4, 2)),
        List.of(history("s0", "v6", 19_000), history("s0", "v7", 28_000)));
  }

  static Scenario scenario(List<Step> steps, List<Write> writes) {
    return new Scenario(
        steps,
        writes,
        new Scenario.Timing(START_MS, 5_000, Optional.empty()),
        new Scenario.Cluster(0, 3, Set.of(), 2, false));
  }

  static Step step(int id, Kind kind, Integer... inputs) {
    return new Step(id, 0, kind, List.of(inputs), JoinType.LEFT, 20_000);
  }

  static Write history(String topic, String value, long afterMs) {
    return new Write(new Event(topic, "a", value, YESTERDAY_MS + afterMs), START_MS);
  }

  static Write live(String topic, String value, long afterMs, long delayMs) {
    return new Write(
        new Event(topic, "a", value, START_MS + afterMs), START_MS + afterMs + delayMs);
  }
}
