package io.gofka.streams.oracle;

import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.Kind;
import io.gofka.streams.oracle.Step.Output;
import io.gofka.streams.simulation.Deployment;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The end of a scenario without {@code idleAfter}. Time stands after the last record, so the last
 * windows close only when the input is declared complete.
 */
final class Ending {
  /** Quiet partitions have followed their topics by then. */
  private static final long FOLLOWED_MS = 200_000;

  /** Longer steps get only old records. */
  private static final long LONGEST_LIVE_STEP_MS = 20_000;

  /** The timestamp of their results is a time that their input has passed. */
  private static final Set<Kind> CLOSING =
      Set.of(Kind.TUMBLING, Kind.HOPPING, Kind.DAILY, Kind.SLIDING, Kind.SESSION);

  private final Scenario scenario;
  private final Deployment deployment;
  private final long untilMs;

  /** By application. */
  private final Map<Integer, Long> completedAtMs = new TreeMap<>();

  Ending(Scenario scenario, Deployment deployment) {
    this.scenario = scenario;
    this.deployment = deployment;
    this.untilMs =
        scenario.inputEndMs()
            + FOLLOWED_MS
            + scenario.steps().stream().filter(Step::waitsForTime).count() * LONGEST_LIVE_STEP_MS;
  }

  /** Those that read no other application, if it is time. */
  void completeFirstApplications() {
    scenario.applications().stream().filter(this::isFirst).forEach(this::complete);
  }

  /**
   * Completes the next application up to this one, whose writers must have written everything.
   * Returns whether there was any.
   */
  boolean completeUpTo(int application) {
    return scenario.applications().stream()
        .filter(each -> each <= application && !completedAtMs.containsKey(each))
        .findFirst()
        .filter(this::complete)
        .isPresent();
  }

  private boolean complete(int application) {
    long nowMs = deployment.timestampMs();
    boolean isDue =
        scenario.timing().idleAfter().isEmpty()
            && nowMs >= untilMs
            && !completedAtMs.containsKey(application);
    return isDue
        && deployment.complete("app" + application, untilMs)
        && completedAtMs.put(application, nowMs) == null;
  }

  private boolean isFirst(int application) {
    return stepsOf(application).stream().noneMatch(step -> step.kind() == Kind.LINK);
  }

  private List<Step> stepsOf(int application) {
    return scenario.steps().stream().filter(step -> step.application() == application).toList();
  }

  /** A window that has closed although time stood, or has waited although its topics passed it. */
  Optional<Mismatch> firstMistimed(List<Write> committed) {
    if (scenario.timing().idleAfter().isPresent()) {
      return Optional.empty();
    }
    return scenario.steps().stream()
        .filter(step -> CLOSING.contains(step.kind()))
        .flatMap(step -> mistimed(step, committed).stream())
        .findFirst();
  }

  private Optional<Mismatch> mistimed(Step window, List<Write> committed) {
    List<Step> steps = stepsOf(window.application());
    LongSummaryStatistics highestMs =
        steps.stream()
            .filter(Step::readsTopic)
            .mapToLong(source -> highestMs(source.name(), committed))
            .summaryStatistics();
    long heldBackMs =
        steps.stream()
            .mapToLong(step -> step.readsTopic() ? scenario.graceMs(step) : heldBackMs(step))
            .sum();
    boolean isUndisturbed =
        isFirst(window.application())
            && !scenario.cluster().hasFaults()
            && scenario.chain().equals(Chain.PLAIN);
    long completedMs = completedAtMs.values().stream().reduce(Long.MAX_VALUE, Math::min);
    for (Write result : committed) {
      if (result.event().topic().equals(window.topic(Output.RECORDS))) {
        long lastMs = result.event().timestampMs();
        if (result.atMs() < completedMs && lastMs >= highestMs.getMax()) {
          return Optional.of(Mismatch.wrong(window, "has " + result + " without a later record"));
        }
        if (isUndisturbed
            && result.atMs() >= completedMs
            && lastMs + heldBackMs < highestMs.getMin()) {
          return Optional.of(Mismatch.wrong(window, "has " + result + " only after completion"));
        }
      }
    }
    return Optional.empty();
  }

  private static long heldBackMs(Step step) {
    return step.kind() == Kind.JOIN_STREAMS || step.kind() == Kind.SESSION ? step.sizeMs() + 1 : 0;
  }

  private static long highestMs(String topic, List<Write> committed) {
    return committed.stream()
        .filter(write -> write.event().topic().equals(topic))
        .mapToLong(write -> write.event().timestampMs())
        .reduce(Long.MIN_VALUE, Math::max);
  }
}
