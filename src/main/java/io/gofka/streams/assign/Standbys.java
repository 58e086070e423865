package io.gofka.streams.assign;

import io.gofka.streams.assign.Group.Instance;
import io.gofka.streams.assign.Group.Part;
import io.gofka.streams.assign.Group.Task;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Places the standbys, on the best copies first. When no task is moving, it evens them out the way
 * that tasks move: the old standby stays until the new one has caught up.
 */
final class Standbys {
  private final Group group;

  /** Without those that warm up or wait for their task, but with the moves that are chosen. */
  private final Map<Instance, Integer> counts = new HashMap<>();

  private final Set<Task> moving = new HashSet<>();

  private Standbys(Group group) {
    this.group = group;
    group.instances.forEach(instance -> counts.put(instance, 0));
  }

  static void decide(Group group) {
    boolean areTasksMoving =
        group.instances.stream()
            .anyMatch(instance -> !instance.warmUps.isEmpty() || !instance.promised.isEmpty());
    Standbys standbys = new Standbys(group);
    Map<Task, Integer> placed = new HashMap<>();
    group.parts().forEach(part -> standbys.place(part, true, placed));
    group.parts().forEach(part -> standbys.place(part, false, placed));
    while (!areTasksMoving && standbys.evenOut()) {
      // Ends, since each task moves once.
    }
  }

  /** Where instances differ in how many they want, the highest number counts. */
  private void place(Part part, boolean onlyOnCopies, Map<Task, Integer> placed) {
    int wanted = part.instances.stream().mapToInt(each -> each.told.standbys()).max().orElse(0);
    for (Task task : part.tasks) {
      int missing = task.hasState() ? wanted - placed.getOrDefault(task, 0) : 0;
      if (missing > 0) {
        List<Instance> best =
            (onlyOnCopies ? task.copies.keySet() : part.instances)
                .stream()
                    .filter(instance -> mayTake(instance, task))
                    .sorted(
                        Comparator.<Instance, Boolean>comparing(each -> !task.isFollowedBy(each))
                            .thenComparingLong(each -> -task.rank(each))
                            .thenComparingDouble(each -> load(each, 1)))
                    .limit(missing)
                    .toList();
        for (Instance instance : best) {
          instance.standbys.add(task);
          counts.merge(instance, 1, Integer::sum);
        }
        placed.merge(task, best.size(), Integer::sum);
      }
    }
  }

  /** A member that still has to give a task up becomes its standby in the next round. */
  private static boolean mayTake(Instance instance, Task task) {
    return !instance.equals(task.holder)
        && !task.owners.contains(instance.id())
        && !instance.standbys.contains(task)
        && instance.numbers.containsKey(task.part.shape);
  }

  private record Move(Task task, Instance from, Instance to) {}

  /** Chooses one move, to the instance with the fewest standbys that can take one. */
  private boolean evenOut() {
    Optional<Move> next =
        group.instances.stream()
            .filter(instance -> instance.warmUps.size() < Moves.MAX_WARM_UPS)
            .sorted(Comparator.comparingDouble(instance -> load(instance, 1)))
            .map(this::bestMoveTo)
            .flatMap(Optional::stream)
            .findFirst();
    next.ifPresent(this::make);
    return next.isPresent();
  }

  private Optional<Move> bestMoveTo(Instance to) {
    return group.instances.stream()
        .filter(from -> load(from, 0) > load(to, 1))
        .flatMap(from -> from.standbys.stream().map(task -> new Move(task, from, to)))
        .filter(move -> !moving.contains(move.task()) && mayTake(to, move.task()))
        .max(
            Comparator.<Move>comparingLong(move -> move.task().rank(to))
                .thenComparingDouble(move -> load(move.from(), 0)));
  }

  private void make(Move move) {
    moving.add(move.task());
    counts.merge(move.from(), -1, Integer::sum);
    counts.merge(move.to(), 1, Integer::sum);
    if (move.task().rank(move.to()) >= move.task().rank(move.from())) {
      move.from().standbys.remove(move.task());
      move.to().standbys.add(move.task());
    } else {
      Moves.maybeWarmUp(move.task(), move.to());
    }
  }

  private double load(Instance instance, int more) {
    return instance.load(counts.get(instance) + more);
  }
}
