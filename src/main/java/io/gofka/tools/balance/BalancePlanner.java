package io.gofka.tools.balance;

import io.gofka.tools.balance.Layout.Broker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Plans how replicas, bytes and leaders are distributed evenly over the brokers. The goals, each of
 * which is pursued only as far as it doesn't harm those before it:
 *
 * <ol>
 *   <li>Brokers to be drained have no replicas.
 *   <li>The replicas of a partition are in as many racks as possible.
 *   <li>The brokers' numbers of replicas differ by at most one; each topic is spread, too.
 *   <li>Their sizes in bytes differ by at most a tenth of the mean, unless single partitions are
 *       larger.
 *   <li>Their numbers of preferred leaders differ by at most one, as far as the replicas allow.
 * </ol>
 *
 * <p>No goal counts more than the limits of the {@link Destinations}.
 *
 * <p>Only the first four goals require copying, and a replica is only moved if that helps a goal.
 * The same load always gives the same plan. Pure; confined to one thread.
 */
public final class BalancePlanner {
  /** Fraction of the mean by which the sizes of two brokers may differ. */
  static final double BYTES_TOLERANCE = 0.1;

  /**
   * Maximum number of exchanges for the fourth goal, per broker: more would copy much for little.
   */
  static final int MAX_EXCHANGES_PER_BROKER = 100;

  private final Layout layout;
  private int exchanges;

  BalancePlanner(Layout layout) {
    this.layout = layout;
  }

  public static BalancePlan plan(ClusterLoad load, Destinations destinations) {
    BalancePlanner planner = new BalancePlanner(new Layout(load, destinations));
    var before = planner.layout.shares();
    if (!planner.layout.sharing().isEmpty()) {
      planner.emptyThoseThatLeave();
      planner.spreadOverRacks();
      // An exchange can make a move possible that evens the numbers of replicas further.
      do {
        planner.evenReplicas();
      } while (planner.maybeEvenBytes());
      new LeaderBalance(planner.layout).even(Integer.MAX_VALUE);
    }
    return new BalancePlan(planner.layout.moves(), before, planner.layout.shares());
  }

  // ---- Drained brokers

  void emptyThoseThatLeave() {
    for (int partition = 0; partition < layout.size(); partition++) {
      for (int id : List.copyOf(layout.replicas(partition))) {
        Broker broker = layout.broker(id);
        if (broker != null && broker.member.participation() == ClusterLoad.Participation.DRAINED) {
          int index = partition;
          bestFor(index, broker).ifPresent(to -> layout.move(index, id, to.id()));
        }
      }
    }
  }

  /** The broker with the least load that may take the replica; racks count first. */
  Optional<Broker> bestFor(int partition, Broker from) {
    if (layout.isFixed(partition)) {
      return Optional.empty();
    }
    String topic = layout.topic(partition);
    return layout.sharing().stream()
        .filter(to -> layout.mayTake(partition, to))
        .min(
            Comparator.comparingInt(
                    (Broker to) ->
                        layout.missingRacks(partition, Optional.of(from), Optional.of(to)))
                .thenComparingInt(Broker::replicas)
                .thenComparingInt(to -> to.replicasOf(topic))
                .thenComparingLong(to -> to.bytes)
                .thenComparingInt(Broker::id));
  }

  void spreadOverRacks() {
    for (int partition = 0; partition < layout.size(); partition++) {
      while (maybeUseAnotherRack(partition)) {
        // Each iteration adds one rack, so the loop ends.
      }
    }
  }

  private boolean maybeUseAnotherRack(int partition) {
    int missing = layout.missingRacks(partition, Optional.empty(), Optional.empty());
    if (missing == 0) {
      return false;
    }
    for (int i = layout.replicas(partition).size() - 1; i >= 0; i--) {
      Broker from = layout.broker(layout.replicas(partition).get(i));
      if (from == null || !from.shares()) {
        continue;
      }
      Optional<Broker> to = bestFor(partition, from);
      if (to.isPresent() && layout.missingRacks(partition, Optional.of(from), to) < missing) {
        layout.move(partition, from.id(), to.get().id());
        return true;
      }
    }
    return false;
  }

  // ---- Numbers of replicas

  void evenReplicas() {
    while (!layout.isAtLimit() && maybeMoveSome()) {
      // Each iteration reduces the sum of squares, so the loop ends.
    }
  }

  private boolean maybeMoveSome() {
    List<Broker> most = by(broker -> -broker.replicas());
    List<Broker> least = by(Broker::replicas);
    for (Broker from : most) {
      for (Broker to : least) {
        int difference = from.replicas() - to.replicas();
        if (difference < 2) {
          break;
        }
        // Moves only a part of the excess at a time: the rest may be better for other brokers, and
        // searching all partitions for each single move would take long.
        ReplicaTransfer handover = new ReplicaTransfer(layout, from, to);
        int moved = 0;
        int wanted = Math.min(difference / 4 + 1, layout.maxToGive(from));
        while (moved < wanted && handover.maybeMoveOne()) {
          moved++;
        }
        if (moved > 0) {
          return true;
        }
      }
    }
    return false;
  }

  private List<Broker> by(ToIntFunction<Broker> order) {
    List<Broker> sorted = new ArrayList<>(layout.sharing());
    sorted.sort(Comparator.comparingInt(order).thenComparingInt(Broker::id));
    return sorted;
  }

  // ---- Sizes

  /** Returns whether a replica was moved. All calls share the maximum number of exchanges. */
  private boolean maybeEvenBytes() {
    List<Broker> brokers = new ArrayList<>(layout.sharing());
    long mean = brokers.stream().mapToLong(broker -> broker.bytes).sum() / brokers.size();
    long tolerance = (long) (mean * BYTES_TOLERANCE);
    int exchangesBefore = exchanges;
    while (exchanges < MAX_EXCHANGES_PER_BROKER * brokers.size()) {
      brokers.sort(Comparator.comparingLong((Broker it) -> it.bytes).thenComparingInt(Broker::id));
      if (!maybeExchangeOne(brokers, tolerance)) {
        break;
      }
      exchanges++;
    }
    return exchanges > exchangesBefore;
  }

  private boolean maybeExchangeOne(List<Broker> byBytes, long tolerance) {
    for (int high = byBytes.size() - 1; high > 0; high--) {
      for (int low = 0; low < high; low++) {
        Broker from = byBytes.get(high);
        Broker to = byBytes.get(low);
        if (from.bytes - to.bytes <= tolerance) {
          break;
        }
        Optional<Exchange> best = new ExchangeSearch(layout, from, to).best();
        if (best.isPresent()) {
          layout.move(best.get().given(), from.id(), to.id());
          best.get().taken().ifPresent(taken -> layout.move(taken, to.id(), from.id()));
          return true;
        }
      }
    }
    return false;
  }

  /**
   * A replica moves from the broker with more bytes to the one with fewer. Another one moves back,
   * unless the first broker has one replica more.
   */
  record Exchange(int given, Optional<Integer> taken) {}
}
