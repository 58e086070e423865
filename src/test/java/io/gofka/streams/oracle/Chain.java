package io.gofka.streams.oracle;

import static io.gofka.streams.simulation.Deployment.START_MS;

import io.gofka.streams.simulation.Deployment.Outage;
import io.gofka.support.Amount;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the applications of a scenario are connected, and when they run.
 *
 * @param links by the id of their step; a link that isn't listed is plain
 * @param outages by application; an outage from the scenario's start on is a late start
 * @param denied the applications that may not read the topic {@code APP.streams} of any other
 * @param withoutGrace the applications that don't call {@code grace} on their inputs
 * @param committingSlowly the applications whose transactions take {@link #SLOW_COMMIT_MS}
 */
record Chain(
    Map<Integer, Link> links,
    Map<Integer, List<Outage>> outages,
    List<SlowPartition> slow,
    Set<Integer> denied,
    Set<Integer> withoutGrace,
    Set<Integer> committingSlowly) {
  /** All applications run from start to end. */
  static final Chain PLAIN = new Chain(Map.of(), Map.of(), List.of(), Set.of(), Set.of(), Set.of());

  /** Enough for a writer to publish a time, and for a reader to use it. */
  static final long SLOW_COMMIT_MS = 5_000;

  /** A run costs by its simulated time. */
  static final long LONGEST_OUTAGE_MS = Duration.ofMinutes(Amount.of(14, 14, 70)).toMillis();

  /**
   * @param changesKeys the writers call {@code to(topic, key)}
   */
  record Link(boolean changesKeys, String cleanupPolicy) {
    static final Link PLAIN = new Link(false, "delete");

    boolean isCompacted() {
      return cleanupPolicy.contains("compact");
    }
  }

  /** The task that reads this partition falls behind the other tasks. */
  record SlowPartition(String topic, int partition, long msPerRecord) {}

  Link link(Step step) {
    return links.getOrDefault(step.id(), Link.PLAIN);
  }

  List<Outage> outagesOf(int application) {
    return outages.getOrDefault(application, List.of());
  }

  long startMs(int application) {
    return outagesOf(application).stream()
        .filter(outage -> outage.fromMs() == START_MS)
        .mapToLong(Outage::untilMs)
        .findAny()
        .orElse(START_MS);
  }

  /** The times at which an application stops or starts, in order. */
  List<Long> changesMs() {
    return allOutages()
        .flatMap(outage -> Stream.of(outage.fromMs(), outage.untilMs()))
        .filter(atMs -> atMs != Outage.FOREVER_MS)
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<Outage> allOutages() {
    return outages.values().stream().flatMap(List::stream);
  }

  Chain withLinks(Map<Integer, Link> changed) {
    return new Chain(changed, outages, slow, denied, withoutGrace, committingSlowly);
  }

  Chain withOutages(Map<Integer, List<Outage>> changed) {
    return new Chain(links, changed, slow, denied, withoutGrace, committingSlowly);
  }

  Chain withSlow(List<SlowPartition> changed) {
    return new Chain(links, outages, changed, denied, withoutGrace, committingSlowly);
  }

  Chain withSlowCommits(Set<Integer> changed) {
    return new Chain(links, outages, slow, denied, withoutGrace, changed);
  }

  Chain withDenied(Set<Integer> changed) {
    return new Chain(links, outages, slow, changed, withoutGrace, committingSlowly);
  }

  @Override
  public String toString() {
    return "links %s, outages %s, %s, denied %s, without grace %s, committing slowly %s"
        .formatted(
            new TreeMap<>(links),
            new TreeMap<>(outages),
            slow,
            denied,
            withoutGrace,
            committingSlowly);
  }
}
