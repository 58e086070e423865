package io.gofka.streams.oracle;

import static io.gofka.streams.simulation.Deployment.START_MS;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Chain.Link;
import io.gofka.streams.oracle.Chain.SlowPartition;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.Kind;
import io.gofka.streams.simulation.Deployment.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** Draws a scenario of two or three applications: their topics, and when each of them runs. */
final class Chains {
  private static final long MINUTE_MS = Duration.ofMinutes(1).toMillis();
  private static final long WEEKS_MS = Duration.ofDays(21).toMillis();

  /**
   * After the last input, an application has been completed, and has closed its last windows,
   * within this time.
   */
  private static final long DONE_MS = 20 * MINUTE_MS;

  private final SplittableRandom random;
  private final Scenario program;
  private final int lastApplication;
  private final long inputEndMs;
  private final Map<Integer, List<Outage>> outages = new TreeMap<>();

  private Chains(long seed) {
    random = new SplittableRandom(Long.rotateLeft(~seed, 8));
    program = Scenarios.ofLinkedApplications(seed);
    lastApplication = program.steps().get(program.steps().size() - 1).application();
    inputEndMs = program.inputEndMs();
  }

  static Scenario of(long seed) {
    return new Chains(seed).draw();
  }

  private Scenario draw() {
    Scenario.Cluster cluster = program.cluster().withCounts(partitionCounts());
    switch (random.nextInt(8)) {
      case 0 -> {}
      case 1, 2 -> startLate(random.nextInt(lastApplication), pick(20_000L, 200_000L, 900_000L));
      case 3 -> startLate(lastApplication, pick(30_000L, 300_000L));
      case 4 -> startWeeksLater(random.nextInt(1, lastApplication + 1));
      default -> stopWriter(random.nextInt(lastApplication));
    }
    Scenario.Timing timing = program.timing();
    return new Scenario(
        program.steps().stream().map(this::withoutExtraGrace).toList(),
        writes(),
        oneIn(3)
            ? timing
            : new Scenario.Timing(timing.originMs(), timing.graceMs(), Optional.empty()),
        cluster,
        false,
        new Chain(
            links(),
            outages,
            slowPartitions(cluster),
            denied(),
            withoutGrace(),
            oneIn(5) ? Set.of(0) : Set.of()));
  }

  private Step withoutExtraGrace(Step step) {
    return step.kind() == Kind.LINK ? step.withSizeMs(program.timing().graceMs()) : step;
  }

  /** The topics that one application reads have the same count, so that it can join them. */
  private Map<String, Integer> partitionCounts() {
    int[] ofApplications = random.ints(lastApplication + 1, 1, 5).toArray();
    Map<String, Integer> counts = new TreeMap<>();
    program.steps().stream()
        .filter(Step::readsTopic)
        .forEach(step -> counts.put(step.name(), ofApplications[step.application()]));
    return counts;
  }

  /** With two writers, all keys have an early record, so that the reader soon knows both. */
  private List<Write> writes() {
    List<Write> writes = new ArrayList<>();
    if (program.steps().stream().anyMatch(this::hasTwoWriters)) {
      for (Step source : program.steps()) {
        for (String key : source.kind() == Kind.STREAM ? Event.KEYS : List.<String>of()) {
          var first = new Event(source.name(), key, key + source.id(), program.timing().originMs());
          writes.add(new Write(first, START_MS));
        }
      }
    }
    writes.addAll(program.writes());
    return writes;
  }

  private Map<Integer, Link> links() {
    Map<Integer, Link> links = new TreeMap<>();
    for (Step step : program.steps()) {
      if (step.kind() == Kind.LINK) {
        boolean isCompacted = !hasTwoWriters(step) && oneIn(5);
        links.put(
            step.id(),
            new Link(oneIn(2), isCompacted ? pick("compact", "compact,delete") : "delete"));
      }
    }
    return links;
  }

  private List<SlowPartition> slowPartitions(Scenario.Cluster cluster) {
    List<SlowPartition> slow = new ArrayList<>();
    for (Step step : program.steps()) {
      boolean isStream = step.kind() == Kind.STREAM || step.kind() == Kind.LINK;
      if (isStream && !hasTwoWriters(step) && oneIn(3)) {
        int partition = random.nextInt(cluster.partitionsOf(step.name()));
        slow.add(new SlowPartition(step.name(), partition, pick(200L, 1_000L, 5_000L)));
      }
    }
    return slow;
  }

  /** {@link Writers} can't tell when compaction or a slow partition lets a reader meet a writer. */
  private boolean hasTwoWriters(Step step) {
    return step.kind() == Kind.LINK && program.writersOf(step).size() > 1;
  }

  private Set<Integer> denied() {
    return oneIn(5) ? Set.of(random.nextInt(1, lastApplication + 1)) : Set.of();
  }

  private Set<Integer> withoutGrace() {
    Set<Integer> chosen = new TreeSet<>();
    for (int writer = 0; writer < lastApplication; writer++) {
      if (oneIn(2)) {
        chosen.add(writer);
      }
    }
    program.steps().stream()
        .filter(step -> step.waitsForTime() || step.kind() == Kind.JOIN_STREAMS)
        .forEach(step -> chosen.remove(step.application()));
    return chosen;
  }

  private void startLate(int application, long afterMs) {
    add(application, START_MS, START_MS + afterMs);
  }

  /** No application runs in those weeks, which would take too long to simulate. */
  private void startWeeksLater(int firstLate) {
    boolean isRetired = firstLate == 1 && oneIn(2);
    long backMs = isRetired ? Outage.FOREVER_MS : START_MS + WEEKS_MS - pick(0L, MINUTE_MS);
    for (int application = 0; application <= lastApplication; application++) {
      if (application < firstLate) {
        add(application, inputEndMs + DONE_MS, backMs);
      } else {
        startLate(application, WEEKS_MS);
      }
    }
  }

  private void stopWriter(int writer) {
    long fromMs =
        random.nextLong(
            START_MS + 500, pick(START_MS + 10_000, inputEndMs + 160_000, inputEndMs + 5_000));
    long lengthMs = pick(4 * MINUTE_MS, 10 * MINUTE_MS, Chain.LONGEST_OUTAGE_MS);
    add(writer, fromMs, fromMs + lengthMs);
    if (oneIn(2)) {
      long restartMs = fromMs + random.nextLong(lengthMs);
      add(
          random.nextInt(writer + 1, lastApplication + 1),
          restartMs,
          restartMs + pick(2_000L, 40_000L));
    }
  }

  private void add(int application, long fromMs, long untilMs) {
    outages
        .computeIfAbsent(application, any -> new ArrayList<>())
        .add(new Outage(fromMs, untilMs, oneIn(2)));
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  @SafeVarargs
  private <T> T pick(T... all) {
    return all[random.nextInt(all.length)];
  }
}
