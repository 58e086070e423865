package io.gofka.tools.doctor.cluster;

import io.gofka.common.Counts;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.scrub.BrokerDamage;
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
          first.remedy());
    } else if (!ranges.isEmpty()) {
      verdict.warn(
          Cause.RECORDS_IN_REPAIR,
          "Damaged on disk, and being repaired: %s.".formatted(places(ranges)),
          "'gofka scrub --status' shows the outcome. Check the broker's disk.");
    }
    brokers.stream()
        .flatMap(it -> it.unscrubbed().stream())
        .limit(MAX_NAMED)
        .forEach(replica -> verdict.gap(replica.sentence()));
    long repaired = brokers.stream().mapToLong(it -> it.counts().repairedRanges()).sum();
    return verdict.orPassed(
        repaired == 0
            ? "No damage is known."
            : "No damage is known; the brokers have repaired %s since they started."
                .formatted(Counts.of(repaired, "range")));
  }

  private static String places(List<DamagedRange> ranges) {
    String named =
        ranges.stream().limit(MAX_NAMED).map(DamagedRange::place).collect(Collectors.joining("; "));
    return ranges.size() > MAX_NAMED
        ? named + "; and more, which 'gofka scrub --status' lists"
        : named;
  }
}
