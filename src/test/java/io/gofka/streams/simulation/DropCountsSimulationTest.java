package io.gofka.streams.simulation;

import static io.gofka.streams.Aggregate.count;
import static io.gofka.streams.Windows.tumbling;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Topic;
import io.gofka.simulation.QuietLogs;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.status.StoredDrops;
import io.gofka.support.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Real instances count late and skipped records among crashes, pauses and failed transactions. */
@ExtendWith(QuietLogs.class)
class DropCountsSimulationTest {
  private static final Topic<String, String> IN = Topic.ofStrings("in");
  private static final Topic<String, String> LATE = Topic.ofStrings("late");
  private static final String DIRECT = "aggregate direct";
  private static final String MOVED = "aggregate moved";
  private static final int PARTITIONS = 2;
  private static final long INPUT_MS = 40_000;
  private static final long SETTLE_MS = 45_000;

  private static void describe(Streams app, long graceMs) {
    app.idleAfter(Duration.ofDays(1)).onFailure(FailurePolicy.skip().retries(1));
    KeyedStream<String, String> in = app.stream(IN).grace(ofMillis(graceMs));
    in.aggregate("direct", tumbling(ofMillis(500)), count());
    in.keyBy("by-value", value -> value.equals("keyless") ? null : value, Codec.string())
        .aggregate("moved", tumbling(ofMillis(500)), count())
        .late()
        .to(LATE);
    // The last branch, so that its failure undoes what the others have counted.
    in.filter("bad"::equals).map(Long::valueOf);
  }

  private static CommittedDrops run(long seed, long graceMs, boolean hasFaults) {
    CommittedDrops drops = new CommittedDrops("app");
    Deployment deployment = new Deployment(seed, drops::onCommitted);
    deployment.create(IN.name(), PARTITIONS);
    deployment.create(LATE.name(), 1);
    Random random = new Random(seed);
    for (long atMs = Deployment.START_MS; atMs < Deployment.START_MS + INPUT_MS; atMs += 200) {
      String key = "k" + random.nextInt(8);
      String value = List.of("a", "b", "c", "d", "keyless", "bad", "gone").get(random.nextInt(7));
      deployment.write(
          (value.equals("gone") ? IN.tombstone(key) : IN.record(key, value))
              .partition(Deployment.partitionOf(key, PARTITIONS))
              .timestamp(Instant.ofEpochMilli(atMs - random.nextInt(4_000))),
          atMs);
    }
    deployment.add("app", 3, (app, service) -> describe(app, graceMs));
    if (hasFaults) {
      deployment.runWithFaults(INPUT_MS);
    } else {
      deployment.run(INPUT_MS);
    }
    deployment.run(SETTLE_MS);
    deployment.close();
    return drops;
  }

  /** Behind the {@code keyBy}, the order of commits decides which records are late. */
  private static Map<String, Long> certainCounts(CommittedDrops drops) {
    return Map.of(
        "late", drops.of(DIRECT).late(),
        "grace", drops.of(DIRECT).enoughGraceMs(),
        "tombstones", drops.of("in").skipped(),
        "keyless", drops.of("keyBy by-value").skipped(),
        "failed", drops.of("map after in").skipped());
  }

  @Test
  void countsAreThoseOfTheRunWithoutFaultsAndTheirGraceIsEnough() {
    Seeds.exactly(LongStream.range(0, 3)).forEach(DropCountsSimulationTest::check);
  }

  private static void check(long seed) {
    Map<String, Long> expected = certainCounts(run(seed, 100, false));
    CommittedDrops drops = run(seed, 100, true);

    assertTrue(expected.values().stream().allMatch(count -> count > 0), expected.toString());
    assertEquals(expected, certainCounts(drops));
    drops.requireLate(MOVED, LATE.name());
    List<String> keys = drops.stored().openings().stream().map(StoredDrops.Opening::name).toList();
    assertEquals(
        keys.size(),
        keys.stream().map(key -> key.substring(0, key.indexOf('/'))).distinct().count(),
        "one key for each task: " + keys);

    CommittedDrops again = run(seed, drops.of(MOVED).enoughGraceMs(), false);
    assertEquals(0, again.recordsIn(LATE.name()));
    assertEquals(0, again.of(MOVED).enoughGraceMs(), "no record could have been late");
  }

  @Test
  void nothingIsWrittenWhileNothingIsDropped() {
    CommittedDrops drops = new CommittedDrops("app");
    Deployment deployment = new Deployment(1, drops::onCommitted);
    deployment.create(IN.name(), 1);
    deployment.create(LATE.name(), 1);
    // The second record is out of order by more than the grace, but its window is open.
    for (long timestampMs : List.of(400L, 0L, 900L)) {
      Instant timestamp = Instant.ofEpochMilli(Deployment.START_MS + timestampMs);
      deployment.write(IN.record("k", "a").partition(0).timestamp(timestamp), Deployment.START_MS);
    }
    deployment.add("app", 1, (app, service) -> describe(app, 100));

    deployment.run(10_000);

    assertTrue(drops.recordsIn("app.moved.changelog") > 0);
    assertEquals(0, drops.recordsIn("app.dropcounts"));
  }
}
