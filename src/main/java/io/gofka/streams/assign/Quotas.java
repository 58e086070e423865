package io.gofka.streams.assign;

import io.gofka.streams.assign.Group.Instance;
import io.gofka.streams.assign.Group.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How many tasks of each subtopology each instance should have: its share by {@code parallelism},
 * rounded down, and perhaps one of the remainder. These stay where they are, unless the totals of
 * two instances become more even by a move.
 *
 * <p>Depends on who holds the tasks, and not on copies: so the quotas stay while targets warm up.
 */
final class Quotas {
  /** Of one instance in one subtopology. */
  private static final class Quota {
    final Instance instance;
    int held;
    int least;
    int most;
    int tasks;

    Quota(Instance instance) {
      this.instance = instance;
    }
  }

  private final Map<Part, Map<Instance, Quota>> quotas = new LinkedHashMap<>();
  private final Map<Instance, Integer> totals = new HashMap<>();

  Quotas(Group group) {
    group.parts().forEach(this::roundDown);
    group.parts().forEach(part -> addRemainder(part, true));
    group.parts().forEach(part -> addRemainder(part, false));
    while (evenOut()) {
      // Ends, since each move lowers the higher of two loads.
    }
  }

  /** How many more tasks the instance should hold; negative when it holds too many. */
  int lacking(Part part, Instance instance) {
    Quota quota = quotas.get(part).get(instance);
    return quota.tasks - quota.held;
  }

  private void roundDown(Part part) {
    long all = part.instances.stream().mapToLong(each -> each.told.parallelism()).sum();
    Map<Instance, Quota> ofPart = new LinkedHashMap<>();
    for (Instance instance : part.instances) {
      long share = (long) part.tasks.size() * instance.told.parallelism();
      Quota quota = new Quota(instance);
      quota.least = (int) (share / all);
      quota.most = quota.least + (share % all == 0 ? 0 : 1);
      add(quota, quota.least);
      ofPart.put(instance, quota);
    }
    part.tasks.stream()
        .filter(task -> task.holder != null)
        .forEach(task -> ofPart.get(task.holder).held++);
    quotas.put(part, ofPart);
  }

  private void addRemainder(Part part, boolean onlyToHolders) {
    var ofPart = quotas.get(part).values();
    int remainder = part.tasks.size() - ofPart.stream().mapToInt(quota -> quota.tasks).sum();
    ofPart.stream()
        .filter(quota -> quota.tasks < quota.most && (!onlyToHolders || quota.held > quota.tasks))
        .sorted(Comparator.comparingDouble(quota -> load(quota, 1)))
        .limit(remainder)
        .toList()
        .forEach(quota -> add(quota, 1));
  }

  private record Move(Quota from, Quota to, int cost, double gain) {}

  /** Makes one move: rather of a task that has to move anyway, or has no state. */
  private boolean evenOut() {
    List<Move> moves = new ArrayList<>();
    quotas.forEach(
        (part, ofPart) -> {
          Optional<Quota> lightest =
              ofPart.values().stream()
                  .filter(quota -> quota.tasks < quota.most)
                  .min(Comparator.comparingDouble(quota -> load(quota, 1)));
          for (Quota from : ofPart.values()) {
            double gain = lightest.map(to -> load(from, 0) - load(to, 1)).orElse(0.0);
            if (from.tasks > from.least && gain > 0) {
              int cost = from.tasks > from.held ? 0 : part.shape.tasksWithState() == 0 ? 1 : 2;
              moves.add(new Move(from, lightest.orElseThrow(), cost, gain));
            }
          }
        });
    Optional<Move> best =
        moves.stream()
            .min(
                Comparator.<Move>comparingDouble(move -> -move.gain())
                    .thenComparingInt(Move::cost));
    best.ifPresent(
        move -> {
          add(move.from(), -1);
          add(move.to(), 1);
        });
    return best.isPresent();
  }

  private double load(Quota quota, int more) {
    return quota.instance.load(totals.get(quota.instance) + more);
  }

  private void add(Quota quota, int tasks) {
    quota.tasks += tasks;
    totals.merge(quota.instance, tasks, Integer::sum);
  }
}
