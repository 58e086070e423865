package io.gofka.streams.task;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the {@link TimeWait} of a task. That reads state, so the result is kept for a second. */
final class TimeWaits {
  private static final long KEEP_MS = 1_000;

  private final List<Input<?, ?>> inputs;
  private final List<Stage> timed;
  private final TaskSetup setup;
  private final long keepMs;
  private InputBounds bounds = InputBounds.NONE;
  private Optional<TimeWait> found = Optional.empty();
  private long keptUntilMs = Long.MIN_VALUE;

  TimeWaits(List<Input<?, ?>> inputs, List<Stage> timed, TaskSetup setup) {
    this.setup = setup;
    this.keepMs = setup.hasPauses() ? KEEP_MS : 0;
    this.inputs = inputs.stream().filter(Input::needsTime).toList();
    this.timed = timed;
  }

  void onBounds(InputBounds known) {
    bounds = known;
  }

  Optional<TimeWait> current(long nowMs) {
    if (nowMs >= keptUntilMs) {
      keptUntilMs = nowMs + keepMs;
      found =
          inputs.stream()
              .min(Comparator.comparingLong(Input::shownTimeMs))
              .flatMap(Input::timeWait)
              .map(
                  wait -> setup.idleAfterMs().isEmpty() ? wait.withIdleAfter() : withDeadline(wait))
              .map(this::withRemedy);
    }
    return found;
  }

  /** The test driver has only its clock. */
  private TimeWait withRemedy(TimeWait wait) {
    String application = setup.layout().topology().name();
    List<String> writers =
        bounds.writers().values().stream()
            .flatMap(List::stream)
            .map(InputBounds.Writer::application)
            .filter(writer -> !writer.equals(application))
            .distinct()
            .toList();
    long completeMs = inputs.stream().mapToLong(Input::completeMs).min().orElseThrow();
    return setup.hasPauses() ? wait.withRemedy(application, writers, completeMs) : wait;
  }

  private TimeWait withDeadline(TimeWait wait) {
    if (wait.reason() == TimeWait.Reason.WRITER) {
      return wait;
    }
    return timed.stream()
        .flatMap(stage -> stage.withDeadline(wait).stream())
        .findFirst()
        .orElse(wait);
  }
}
