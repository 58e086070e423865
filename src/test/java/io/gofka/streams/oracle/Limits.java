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

  /** A quiet partition doesn't follow a record of its topic that is younger than this. */
  private static final long MAX_PAUSE_MS = Duration.ofMinutes(2).toMillis();

  private static final long LIVE_SLACK_MS = 1_000 + 2 * Deployment.MAX_SKEW_MS;

  /**
   * @param writes to all topics that the source's application reads, in their order
   */
  static Limits of(Step source, Scenario scenario, List<Write> writes) {
    long graceMs = scenario.graceMs(source);
    Map<Integer, Long> highestMs = new HashMap<>();
    List<Write> own =
        writes.stream().filter(it -> it.event().topic().equals(source.name())).toList();
    boolean isPunctual = true;
    long slackMs = 0;
    for (Write write : own) {
      Event event = write.event();
      long disorderMs =
          highestMs.merge(scenario.cluster().partitionOf(event), event.timestampMs(), Math::max)
              - event.timestampMs();
      isPunctual &= disorderMs <= graceMs;
      if (disorderMs > 0) {
        slackMs = UNBOUNDED_MS;
      }
      if (!write.isThereAtStart()) {
        isPunctual &=
            scenario
                .timing()
                .idleAfter()
                .map(idle -> write.delayMs() < idle.toMillis() - Deployment.MAX_SKEW_MS + graceMs)
                .orElseGet(() -> followedMs(own, write.atMs()) <= event.timestampMs() + graceMs);
        // A record that is written before its timestamp can't see the rows written in between.
        slackMs = Math.max(slackMs, Math.abs(write.atMs() - event.timestampMs()) + LIVE_SLACK_MS);
      }
    }
    boolean isLookup = source.kind() == Step.Kind.LOOKUP_TABLE;
    return new Limits(isPunctual, slackMs, source.expires(), isLookup, isLookup);
  }

  /** The highest time that a quiet partition of the topic may have at this moment. */
  private static long followedMs(List<Write> topic, long atMs) {
    return topic.stream()
        .filter(write -> write.atMs() + MAX_PAUSE_MS <= atMs)
        .mapToLong(write -> write.event().timestampMs())
        .max()
        .orElse(Long.MIN_VALUE);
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
