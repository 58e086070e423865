package io.gofka.support;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shortens the steps of a failed random test. */
public final class Shrinking {
  private Shrinking() {}

  /**
   * Proposes to leave out long runs of steps, then shorter runs, until no single step can go.
   *
   * @param shortest returns the shortest steps that have failed so far
   * @param attempt runs the proposed steps, and makes them the shortest if they fail too
   */
  public static <T> void removeSteps(Supplier<List<T>> shortest, Consumer<List<T>> attempt) {
    for (int length = shortest.get().size() / 3; length > 1; length /= 2) {
      removeRuns(length, shortest, attempt);
    }
    int before;
    do {
      before = shortest.get().size();
      removeRuns(1, shortest, attempt);
    } while (shortest.get().size() < before);
  }

  private static <T> void removeRuns(
      int length, Supplier<List<T>> shortest, Consumer<List<T>> attempt) {
    for (int end = shortest.get().size();
        end > 0;
        end = Math.min(end - length, shortest.get().size())) {
      List<T> fewer = new ArrayList<>(shortest.get());
      fewer.subList(Math.max(0, end - length), end).clear();
      attempt.accept(fewer);
    }
  }
}
