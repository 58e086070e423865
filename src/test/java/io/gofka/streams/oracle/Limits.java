package io.gofka.streams.oracle;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.simulation.Deployment;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the guide promises for the output of a step, given how the input has arrived.
 *
 * @param isPunctual no record may be late
 * @param slackMs a join may or may not see a change that is this close to its record
 * @param isHeld the records wait for time to pass, so a table can be ahead of them
 * @param isLookup some records come from a table that is read first, whatever its timestamps
 * @param isOnlyLookup all records do
 */
record Limits(
    boolean isPunctual, long slackMs, boolean isHeld, boolean isLookup, boolean isOnlyLookup) {
  /** Longer than any scenario. */
  static final long UNBOUNDED_MS = Duration.ofDays(365).toMillis();

  static final long MAX_TOPIC_LAG_MS = Duration.ofMinutes(10).toMillis();

  private static final long MAX_DELAY_GROWTH_MS = Duration.ofMinutes(2).toMillis();
  private static final long LIVE_SLACK_MS = 1_000 + 2 * Deployment.MAX_SKEW_MS;

  /**
   * @param writes to all topics that the source's application reads, in their order
   */
  static Limits of(Step source, Scenario scenario, List<Write> writes) {
    long graceMs = scenario.graceMs(source);
    Map<Integer, Long> highestMs = new HashMap<>();
    long leastDelayMs = UNBOUNDED_MS;
    boolean isPunctual = true;
    long slackMs = 0;
    for (Write write : writes) {
      Event event = write.event();
      if (!event.topic().equals(source.name())) {
        leastDelayMs = Math.min(leastDelayMs, write.delayMs() + MAX_TOPIC_LAG_MS);
        continue;
      }
      leastDelayMs = Math.min(leastDelayMs, write.delayMs());
      long disorderMs =
          highestMs.merge(scenario.cluster().partitionOf(event), event.timestampMs(), Math::max)
              - event.timestampMs();
      isPunctual &= disorderMs <= graceMs;
      if (disorderMs > 0) {
        slackMs = UNBOUNDED_MS;
      }
      if (!write.isThereAtStart()) {
        long maxDelayMs =
            scenario
                .timing()
                .idleAfter()
                .map(idle -> idle.toMillis() - Deployment.MAX_SKEW_MS)
                .orElse(leastDelayMs + MAX_DELAY_GROWTH_MS);
        isPunctual &= write.delayMs() < maxDelayMs + graceMs;
        // A record that is written before its timestamp can't see the rows written in between.
        slackMs = Math.max(slackMs, Math.abs(write.atMs() - event.timestampMs()) + LIVE_SLACK_MS);
      }
    }
    boolean isLookup = source.kind() == Step.Kind.LOOKUP_TABLE;
    return new Limits(isPunctual, slackMs, source.expires(), isLookup, isLookup);
  }

  Limits punctual() {
    return new Limits(true, slackMs, isHeld, isLookup, isOnlyLookup);
  }

  static Limits behind(Step step, List<Limits> inputs) {
    Limits first = inputs.get(0);
    Limits last =
        switch (step.kind()) {
          case JOIN_GLOBAL, JOIN_GLOBAL_IN_PROCESS, JOIN_TABLE, JOIN_IN_PROCESS -> first;
          default -> inputs.get(inputs.size() - 1);
        };
    return new Limits(
        first.isPunctual && last.isPunctual,
        step.kind() == Step.Kind.CHANGES && first.isLookup
            ? UNBOUNDED_MS
            : Math.max(first.slackMs, last.slackMs),
        first.isHeld || last.isHeld || step.waitsForTime(),
        first.isLookup || last.isLookup,
        first.isOnlyLookup && last.isOnlyLookup);
  }
}
