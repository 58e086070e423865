package io.gofka.tools.balance;

import io.gofka.common.TopicPartition;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.Layout.Broker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans only the next few moves towards single goals of the {@link BalancePlanner}, for a caller
 * that plans again when they are complete. A move exchanges one replica, or only changes the order
 * of the replicas. Each method returns all moves that this object has planned so far.
 *
 * <p>Sizes are not evened out as a goal, because they change all the time. Pure; confined to one
 * thread.
 */
public final class StepPlanner {
  private final ClusterLoad load;
  private final Layout layout;
  private final BalancePlanner planner;

  public StepPlanner(ClusterLoad load, StepLimits limits) {
    this.load = load;
    this.layout = new Layout(load, limits);
    this.planner = new BalancePlanner(layout);
  }

  /** Moves replicas from the drained brokers, in the order of the partitions. */
  public List<Move> drain() {
    planner.emptyThoseThatLeave();
    return layout.moves();
  }

  public List<Move> spreadOverRacks() {
    planner.spreadOverRacks();
    return layout.moves();
  }

  public List<Move> evenReplicas() {
    planner.evenReplicas();
    return layout.moves();
  }

  /**
   * @param maxHandovers by how many leaders the most loaded brokers are relieved at most
   */
  public List<Move> evenLeaders(int maxHandovers) {
    if (!layout.sharing().isEmpty()) {
      new LeaderBalance(layout).even(maxHandovers);
    }
    return layout.moves();
  }

  /**
   * Moves about so many bytes from a broker: the largest replicas that don't exceed the amount, and
   * if that isn't enough, the smallest replica that does. No partition loses a rack.
   */
  public List<Move> free(int brokerId, Set<TopicPartition> candidates, long bytes) {
    Broker from = layout.broker(brokerId);
    List<Integer> bySize = new ArrayList<>();
    for (int partition : from.partitions) {
      if (layout.bytes(partition) > 0
          && candidates.contains(load.partitions().get(partition).partition())) {
        bySize.add(partition);
      }
    }
    bySize.sort(Comparator.<Integer>comparingLong(layout::bytes).reversed());
    long left = bytes;
    for (int partition : bySize) {
      if (layout.bytes(partition) <= left && maybeMove(partition, from)) {
        left -= layout.bytes(partition);
      }
    }
    Collections.reverse(bySize);
    for (int partition : bySize) {
      if (left > 0 && maybeMove(partition, from)) {
        left -= layout.bytes(partition);
      }
    }
    return layout.moves();
  }

  private boolean maybeMove(int partition, Broker from) {
    Optional<Broker> to =
        planner.bestFor(partition, from).filter(best -> layout.mayMove(partition, from, best));
    to.ifPresent(best -> layout.move(partition, from.id(), best.id()));
    return to.isPresent();
  }
}
