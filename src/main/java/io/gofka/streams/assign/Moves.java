package io.gofka.streams.assign;

import io.gofka.streams.assign.Group.Instance;
import io.gofka.streams.assign.Group.Part;
import io.gofka.streams.assign.Group.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the tasks that move so that the {@link Quotas} are met. One whose target isn't ready
 * stays, and the target warms up.
 */
final class Moves {
  /** So many copies an instance builds at a time, for tasks that run well where they are. */
  static final int MAX_WARM_UPS = 2;

  private record Move(Task task, Instance to) {}

  private final Map<Instance, Integer> lacking = new HashMap<>();
  private final Set<Task> moved = new HashSet<>();

  private Moves() {}

  /** Gives each task its holder. */
  static void decide(Group group) {
    giveToBestCopies(group.tasks());
    Quotas quotas = new Quotas(group);
    List<Move> waiting = new ArrayList<>();
    for (Part part : group.parts()) {
      for (Move move : new Moves().choose(part, quotas)) {
        if (move.task().isReady(move.to())) {
          move.task().holder = move.to();
        } else {
          waiting.add(move);
        }
      }
    }
    // A warm-up that has begun goes on.
    waiting.sort(Comparator.comparingLong(move -> -move.task().offsetsOf(move.to())));
    waiting.forEach(move -> maybeWarmUp(move.task(), move.to()));
  }

  static void maybeWarmUp(Task task, Instance instance) {
    if (instance.warmUps.size() < MAX_WARM_UPS) {
      instance.warmUps.add(task);
      instance.standbys.add(task);
    }
  }

  /** Afterwards, every instance is ready for a task that has no holder. */
  private static void giveToBestCopies(List<Task> tasks) {
    Map<Instance, Integer> held = new HashMap<>();
    tasks.forEach(task -> held.merge(task.holder, 1, Integer::sum));
    for (Task task : tasks) {
      if (task.holder == null) {
        task.copies.keySet().stream()
            .min(
                Comparator.<Instance>comparingLong(each -> -task.rank(each))
                    .thenComparingDouble(each -> each.load(held.getOrDefault(each, 0) + 1)))
            .ifPresent(
                best -> {
                  task.holder = best;
                  held.merge(best, 1, Integer::sum);
                });
      }
    }
  }

  private List<Move> choose(Part part, Quotas quotas) {
    part.instances.forEach(instance -> lacking.put(instance, quotas.lacking(part, instance)));
    // Rather a task that doesn't run yet, then one with little state.
    List<Task> tasks = new ArrayList<>(part.tasks);
    tasks.sort(
        Comparator.<Task, Boolean>comparing(task -> !task.owners.isEmpty())
            .thenComparingLong(task -> task.offsetsOf(task.holder)));
    List<Move> toCopies = new ArrayList<>();
    tasks.forEach(task -> task.copies.keySet().forEach(to -> toCopies.add(new Move(task, to))));
    toCopies.sort(Comparator.comparingLong(move -> -move.task().rank(move.to())));
    List<Move> chosen = new ArrayList<>();
    toCopies.forEach(move -> maybeAdd(move, chosen));
    for (Task task : tasks) {
      if (mayLeave(task)) {
        Instance to = part.instances.stream().max(Comparator.comparing(lacking::get)).orElseThrow();
        maybeAdd(new Move(task, to), chosen);
      }
    }
    return chosen;
  }

  private boolean mayLeave(Task task) {
    return !moved.contains(task) && (task.holder == null || lacking.get(task.holder) < 0);
  }

  private void maybeAdd(Move move, List<Move> chosen) {
    if (mayLeave(move.task()) && lacking.get(move.to()) > 0) {
      lacking.merge(move.to(), -1, Integer::sum);
      lacking.computeIfPresent(move.task().holder, (holder, tasks) -> tasks + 1);
      moved.add(move.task());
      chosen.add(move);
    }
  }
}
