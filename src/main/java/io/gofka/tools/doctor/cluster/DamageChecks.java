package io.gofka.tools.doctor.cluster;

import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.BrokerDamage.UnscrubbedReplica;
import io.gofka.tools.scrub.DamagedRange;
import java.util.List;
import java.util.stream.Collectors;

/** Judges the damaged records that brokers know of. */
final class DamageChecks {
  private static final int MAX_NAMED = 3;

  private DamageChecks() {}

  static List<Finding> damage(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.DAMAGE);
    List<BrokerDamage> brokers = verdict.use(facts.damage());
    List<DamagedRange> ranges = brokers.stream().flatMap(it -> it.ranges().stream()).toList();
    List<DamagedRange> failed = ranges.stream().filter(it -> it.problem().isPresent()).toList();
    if (!failed.isEmpty()) {
      DamagedRange first = failed.get(0);
      verdict.fail(
          Cause.RECORDS_DAMAGED,
          "Damaged on disk, and not repaired: %s. %s"
              .formatted(places(failed), first.problem().orElseThrow()),
          DamagedRange.remedy(failed.stream().map(DamagedRange::partition).toList()));
    } else if (!ranges.isEmpty()) {
      verdict.warn(
          Cause.RECORDS_IN_REPAIR,
          "Damaged on disk, and being repaired: %s.".formatted(places(ranges)),
          "'gofka scrub --status' shows the outcome. Check the broker's disk.");
    }
    judgeWaiting(brokers.stream().flatMap(it -> it.waitingAtDamage().stream()).toList(), verdict);
    brokers.stream()
        .flatMap(it -> it.unscrubbed().stream())
        .filter(replica -> replica.damagedOffset().isEmpty())
        .limit(MAX_NAMED)
        .forEach(replica -> verdict.gap(replica.sentence()));
    long repaired = brokers.stream().mapToLong(it -> it.counts().repairedRanges()).sum();
    return verdict.orPassed(
        repaired == 0
            ? "No damage is known."
            : "No damage is known; the brokers have repaired %s since they started."
                .formatted(Counts.of(repaired, "range")));
  }

  /** Whether this check says why the partition's log isn't open. */
  static boolean explains(ClusterFacts facts, TopicPartition partition) {
    return facts.damage().items().stream()
        .flatMap(it -> it.waitingAtDamage().stream())
        .anyMatch(replica -> replica.partition().equals(partition));
  }

  private static void judgeWaiting(List<UnscrubbedReplica> waiting, Verdict verdict) {
    if (!waiting.isEmpty()) {
      List<String> places =
          waiting.stream()
              .map(
                  it ->
                      "%s on broker %s, from offset %s on"
                          .formatted(it.partition(), it.brokerId(), it.damagedOffset().getAsLong()))
              .toList();
      verdict.fail(
          Cause.RECORDS_DAMAGED,
          "Damaged or missing on disk, and offline until a good copy is found: %s."
              .formatted(named(places)),
          "If the files were copied while the node ran, put the complete files back. "
              + DamagedRange.remedy(waiting.stream().map(UnscrubbedReplica::partition).toList()));
    }
  }

  private static String places(List<DamagedRange> ranges) {
    return named(ranges.stream().map(DamagedRange::place).toList());
  }

  private static String named(List<String> places) {
    String named = places.stream().limit(MAX_NAMED).collect(Collectors.joining("; "));
    return places.size() > MAX_NAMED
        ? named + "; and more, which 'gofka scrub --status' lists"
        : named;
  }
}
