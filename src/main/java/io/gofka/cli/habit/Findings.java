package io.gofka.cli.habit;

import io.gofka.cli.habit.HabitTable.Kind;
import java.util.Optional;

/** What the searches have found wrong with a command line. */
final class Findings {
  private Optional<String> problem = Optional.empty();
  private Optional<String> advice = Optional.empty();
  private boolean isSure = true;

  /** The first problem is told, unless a later problem has advice. */
  void add(String found, Kind kind, String text) {
    if (advice.isEmpty() && (problem.isEmpty() || kind == Kind.ADVICE)) {
      problem = Optional.of(found);
      advice = Optional.of(text).filter(any -> kind == Kind.ADVICE);
    }
    isSure &= kind == Kind.SAME;
  }

  Optional<String> problem() {
    return problem;
  }

  Optional<String> advice() {
    return advice;
  }

  boolean isSure() {
    return isSure;
  }
}
