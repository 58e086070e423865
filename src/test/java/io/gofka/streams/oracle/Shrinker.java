package io.gofka.streams.oracle;

import io.gofka.streams.oracle.Scenario.Cluster;
import io.gofka.streams.oracle.Scenario.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Removes faults, outages, instances, partitions, steps and records while a scenario still fails.
 */
final class Shrinker {
  private static final int MAX_RUNS = 150;

  private final Predicate<Scenario> fails;
  private Scenario smallest;
  private int runs;

  private Shrinker(Scenario failing, Predicate<Scenario> fails) {
    this.smallest = failing;
    this.fails = fails;
  }

  static Scenario shrink(Scenario failing, Predicate<Scenario> fails) {
    Shrinker shrinker = new Shrinker(failing, fails);
    Scenario before;
    do {
      before = shrinker.smallest;
      shrinker.shrinkCluster();
      shrinker.shrinkChain();
      shrinker.shrinkSteps();
      shrinker.shrinkInput();
    } while (!shrinker.smallest.equals(before));
    return before;
  }

  private boolean accept(Scenario smaller) {
    if (smaller.equals(smallest) || runs++ >= MAX_RUNS || !fails.test(smaller)) {
      return false;
    }
    smallest = smaller;
    return true;
  }

  private void shrinkCluster() {
    List<UnaryOperator<Cluster>> changes =
        List.of(
            old -> new Cluster(old.seed(), old.partitions(), old.misfits(), old.instances(), false),
            old -> new Cluster(old.seed(), old.partitions(), old.misfits(), 1, old.hasFaults()),
            old ->
                new Cluster(
                    old.seed(), old.partitions(), Set.of(), old.instances(), old.hasFaults()),
            old -> new Cluster(old.seed(), 1, old.misfits(), old.instances(), old.hasFaults()));
    for (UnaryOperator<Cluster> change : changes) {
      accept(smallest.on(change.apply(smallest.cluster()).withCounts(smallest.cluster().counts())));
    }
    accept(smallest.on(smallest.cluster().withCounts(Map.of())));
  }

  private void shrinkChain() {
    accept(smallest.in(smallest.chain().withOutages(Map.of())));
    accept(smallest.in(smallest.chain().withSlow(List.of())));
    accept(smallest.in(smallest.chain().withDenied(Set.of())));
    accept(smallest.in(smallest.chain().withLinks(Map.of())));
  }

  private void shrinkSteps() {
    for (int i = smallest.steps().size() - 1; i >= 0; i--) {
      Step step = smallest.steps().get(i);
      if (smallest.steps().stream().noneMatch(other -> other.inputs().contains(step.id()))) {
        accept(replaced(step, step));
        continue;
      }
      for (int input = 0; input < step.inputs().size(); input++) {
        Step earlier = smallest.input(step, input);
        if (canReplace(step, earlier) && accept(replaced(step, earlier))) {
          break;
        }
      }
    }
  }

  private boolean canReplace(Step step, Step earlier) {
    return earlier.kind().output == step.kind().output
        && earlier.application() == step.application()
        && !smallest.cluster().misfits().contains(earlier.name());
  }

  /** Removes a step. The steps behind it read the replacement. */
  private Scenario replaced(Step removed, Step replacement) {
    return smallest.withSteps(
        smallest.steps().stream()
            .filter(step -> !step.equals(removed))
            .map(
                step ->
                    step.withInputs(
                        step.inputs().stream()
                            .map(id -> id == removed.id() ? replacement.id() : id)
                            .toList()))
            .toList());
  }

  private void shrinkInput() {
    for (int chunk = smallest.writes().size() / 2; chunk > 0; chunk /= 2) {
      for (int end = smallest.writes().size(); end > 0; end -= chunk) {
        List<Write> fewer = new ArrayList<>(smallest.writes());
        fewer.subList(Math.max(0, end - chunk), end).clear();
        accept(smallest.withWrites(fewer));
      }
    }
  }
}
