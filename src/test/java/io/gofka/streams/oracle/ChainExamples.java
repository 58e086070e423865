package io.gofka.streams.oracle;

import static io.gofka.streams.simulation.Deployment.START_MS;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Chain.Link;
import io.gofka.streams.oracle.Chain.SlowPartition;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.JoinType;
import io.gofka.streams.oracle.Step.Kind;
import io.gofka.streams.simulation.Deployment.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Fixed chains of applications, in which no record may be late. */
final class ChainExamples {
  private static final long MINUTE_MS = Duration.ofMinutes(1).toMillis();
  private static final long YESTERDAY_MS = START_MS - Duration.ofDays(1).toMillis();

  private ChainExamples() {}

  /**
   * Six hours of orders lie in four partitions. The writer sums them by customer and ten minutes,
   * into three partitions. The reader sums those by the hour.
   */
  static Scenario hoursOfTenMinutes() {
    return scenario(
        List.of(
            step(0, 0, Kind.STREAM, 0),
            step(1, 0, Kind.KEY_BY, 0, 0),
            step(2, 0, Kind.TUMBLING, 10 * MINUTE_MS, 1),
            step(3, 1, Kind.LINK, 5 * MINUTE_MS, 2),
            step(4, 1, Kind.TUMBLING, 60 * MINUTE_MS, 3)),
        IntStream.range(0, 360)
            .mapToObj(i -> new Event("s0", "order" + i, "v" + i, YESTERDAY_MS + i * MINUTE_MS))
            .map(order -> new Write(order, START_MS))
            .toList(),
        Map.of("s0", 4, "s3", 3),
        Chain.PLAIN);
  }

  /** The writer has neither state nor grace, and one of its tasks is minutes behind the others. */
  static Scenario keysChangedByUnevenTasks() {
    return scenario(
        List.of(
            step(0, 0, Kind.STREAM, 0),
            step(1, 1, Kind.LINK, 0, 0),
            step(2, 1, Kind.TUMBLING, 10_000, 1)),
        IntStream.range(0, 120)
            .mapToObj(i -> new Event("s0", "order" + i, "v" + i, YESTERDAY_MS + i * 1_000L))
            .map(order -> new Write(order, START_MS))
            .toList(),
        Map.of("s0", 3, "s1", 2),
        new Chain(
            Map.of(1, new Link(true, "delete")),
            Map.of(),
            List.of(new SlowPartition("s0", 0, 5_000)),
            Set.of(),
            Set.of(0),
            Set.of()));
  }

  /** Two writers copy live records into one topic. The second is down for long. */
  static Scenario oneOfTwoWritersIsDown() {
    return scenario(
        List.of(
            step(0, 0, Kind.STREAM, 0),
            step(1, 1, Kind.STREAM, 0),
            step(2, 2, Kind.LINK, 0, 0, 1),
            step(3, 2, Kind.TUMBLING, 20_000, 2)),
        IntStream.range(0, 48)
            .mapToObj(
                i ->
                    new Event(
                        "s" + i % 2,
                        Event.KEYS.get(i / 2 % 4),
                        "v" + i,
                        START_MS + i / 8 * 30_000L))
            .map(record -> new Write(record, record.timestampMs()))
            .toList(),
        Map.of("s0", 2, "s1", 1, "s2", 3),
        Chain.PLAIN.withOutages(
            Map.of(
                1, List.of(crash(45_000, Chain.LONGEST_OUTAGE_MS)),
                2, List.of(crash(Chain.LONGEST_OUTAGE_MS / 3, 5_000)))));
  }

  static Outage crash(long afterMs, long lengthMs) {
    return new Outage(START_MS + afterMs, START_MS + afterMs + lengthMs, true);
  }

  private static Step step(int id, int application, Kind kind, long sizeMs, Integer... inputs) {
    return new Step(id, application, kind, List.of(inputs), JoinType.LEFT, sizeMs);
  }

  private static Scenario scenario(
      List<Step> steps, List<Write> writes, Map<String, Integer> counts, Chain chain) {
    return new Scenario(
        steps,
        writes,
        new Scenario.Timing(writes.get(0).event().timestampMs(), 0, Optional.empty()),
        new Scenario.Cluster(0, 1, Set.of(), 2, false, counts),
        false,
        chain);
  }
}
