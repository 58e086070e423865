package io.gofka.system.operators;

import io.gofka.support.Shrinking;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Removes steps from a failed scenario for as long as it breaks the same rule. */
final class Shrinker {
  private final Function<Scenario, Optional<ScenarioRun.Failure>> run;
  private final long deadlineNanos;
  private final Set<Scenario> tried = new HashSet<>();
  private ScenarioRun.Failure shortest;

  private Shrinker(
      ScenarioRun.Failure failure,
      Function<Scenario, Optional<ScenarioRun.Failure>> run,
      Duration limit) {
    this.shortest = failure;
    this.run = run;
    this.deadlineNanos = System.nanoTime() + limit.toNanos();
  }

  /** Returns the shortest failure that it has seen. No run begins after the limit. */
  static ScenarioRun.Failure shrink(
      ScenarioRun.Failure failure,
      Function<Scenario, Optional<ScenarioRun.Failure>> run,
      Duration limit) {
    var shrinker = new Shrinker(failure, run, limit);
    shrinker.simplify();
    return shrinker.shortest;
  }

  private void simplify() {
    attempt(
        new Scenario(new Scenario.Setup(1, shortest.scenario().setup().deleteDelayMs()), steps()));
    // Without a topic's creation, all its steps are skipped.
    for (Step create : steps().stream().filter(Step.Create.class::isInstance).toList()) {
      attempt(shortest.scenario().with(steps().stream().filter(it -> !it.equals(create)).toList()));
    }
    Shrinking.removeSteps(this::steps, fewer -> attempt(shortest.scenario().with(fewer)));
  }

  private void attempt(Scenario candidate) {
    if (System.nanoTime() - deadlineNanos < 0
        && !candidate.equals(shortest.scenario())
        && tried.add(candidate)) {
      shortest = run.apply(candidate).filter(it -> it.rule() == shortest.rule()).orElse(shortest);
    }
  }

  private List<Step> steps() {
    return shortest.scenario().steps();
  }
}
