package io.gofka.tools.balance;

import io.gofka.common.TopicPartition;
import io.gofka.tools.balance.BalancePlan.Share;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.balance.ClusterLoad.Participation;
import io.gofka.tools.balance.ClusterLoad.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;

/**
 * The placement of replicas while a plan is being made, with sums for each broker. Partitions are
 * identified by their index in the {@link ClusterLoad}.
 */
final class Layout {
  /** A broker with its current load. */
  static final class Broker {
    final Member member;
    final TreeSet<Integer> partitions = new TreeSet<>();
    private final Map<String, Integer> replicasOf = new HashMap<>();
    private final Map<String, Integer> leadersOf = new HashMap<>();
    long bytes;
    int leaders;

    /** How much it may still get; negative if it gets no replica, however small. */
    private long roomBytes;

    Broker(Member member) {
      this.member = member;
    }

    int id() {
      return member.id();
    }

    boolean shares() {
      return member.participation() == Participation.BALANCED;
    }

    int replicas() {
      return partitions.size();
    }

    int replicasOf(String topic) {
      return replicasOf.getOrDefault(topic, 0);
    }

    int leadersOf(String topic) {
      return leadersOf.getOrDefault(topic, 0);
    }
  }

  private final List<Placement> before;
  private final List<List<Integer>> replicas = new ArrayList<>();
  private final SortedMap<Integer, Broker> brokers = new TreeMap<>();
  private final List<Broker> sharing;
  private final int racks;
  private final Optional<StepLimits> limits;
  private final RetentionGuard retention;

  /** Under limits, the partitions that have got their one new replica. */
  private final Set<Integer> moved = new HashSet<>();

  /** For a whole plan. */
  Layout(ClusterLoad load, Destinations destinations) {
    this(load, Optional.empty(), destinations::roomBytes, destinations.retention());
  }

  /** For the next few moves. */
  Layout(ClusterLoad load, StepLimits limits) {
    this(
        load,
        Optional.of(limits),
        id -> limits.roomBytes().getOrDefault(id, -1L),
        limits.retention());
  }

  private Layout(
      ClusterLoad load,
      Optional<StepLimits> limits,
      IntToLongFunction roomBytes,
      RetentionGuard retention) {
    this.limits = limits;
    this.retention = retention;
    before = load.partitions();
    load.brokers().forEach(member -> brokers.put(member.id(), new Broker(member)));
    brokers.forEach((id, it) -> it.roomBytes = roomBytes.applyAsLong(id));
    sharing = brokers.values().stream().filter(Broker::shares).toList();
    racks = (int) sharing.stream().map(broker -> broker.member.rack()).distinct().count();
    for (int partition = 0; partition < before.size(); partition++) {
      replicas.add(new ArrayList<>());
      for (int id : before.get(partition).replicas()) {
        replicas.get(partition).add(id);
        add(partition, id);
      }
      lead(partition, leader(partition), 1);
    }
  }

  int size() {
    return before.size();
  }

  /** The brokers that replicas are distributed over, by id. */
  List<Broker> sharing() {
    return sharing;
  }

  /** Null for a broker that no longer exists. */
  Broker broker(int id) {
    return brokers.get(id);
  }

  List<Integer> replicas(int partition) {
    return replicas.get(partition);
  }

  int leader(int partition) {
    return replicas.get(partition).get(0);
  }

  boolean isFixed(int partition) {
    return before.get(partition).fixed()
        || (limits.isPresent() && (isAtLimit() || moved.contains(partition)));
  }

  /** Whether no further replica may be moved. */
  boolean isAtLimit() {
    return limits.isPresent() && moved.size() >= limits.get().maxMoves();
  }

  /**
   * How many replicas a broker should give at once. Under limits it stops at the mean, because it
   * may not be allowed to get a replica back.
   */
  int maxToGive(Broker from) {
    if (limits.isEmpty()) {
      return Integer.MAX_VALUE;
    }
    double mean = sharing.stream().mapToInt(Broker::replicas).average().orElseThrow();
    return Math.max(1, from.replicas() - (int) Math.ceil(mean));
  }

  /** Whether a broker can take a replica without harm, and has none of that partition yet. */
  boolean mayTake(int partition, Broker to) {
    return !to.partitions.contains(partition)
        && (had(partition, to.id())
            || (bytes(partition) <= to.roomBytes && objection(partition, to).isEmpty()));
  }

  /** All replicas delete what their leader deletes, so a new leader must not delete more. */
  boolean mayLead(int partition, Broker to) {
    return retention.objection(topic(partition), List.of(leader(partition)), to.id()).isEmpty();
  }

  /** Why a broker's retention is wrong for a partition. */
  Optional<String> objection(int partition, Broker to) {
    return retention.objection(topic(partition), before.get(partition).replicas(), to.id());
  }

  /**
   * Such a replica takes its space whatever the plan does: another replica may arrive before it has
   * left.
   */
  private boolean had(int partition, int id) {
    return before.get(partition).replicas().contains(id);
  }

  private void useRoom(int partition, int to) {
    if (!had(partition, to)) {
      brokers.get(to).roomBytes -= bytes(partition);
    }
  }

  String topic(int partition) {
    return before.get(partition).partition().topic();
  }

  long bytes(int partition) {
    return before.get(partition).bytes();
  }

  /**
   * Whether a replica may be moved from one broker to another without making its distribution over
   * racks worse.
   */
  boolean mayMove(int partition, Broker from, Broker to) {
    return !isFixed(partition)
        && mayTake(partition, to)
        && from.partitions.contains(partition)
        && missingRacks(partition, Optional.of(from), Optional.of(to))
            <= missingRacks(partition, Optional.empty(), Optional.empty());
  }

  /**
   * Number of racks that could be added to a partition, after one replica was removed and another
   * added.
   */
  int missingRacks(int partition, Optional<Broker> gone, Optional<Broker> come) {
    Set<Optional<String>> used = new HashSet<>();
    for (int id : replicas.get(partition)) {
      Broker broker = brokers.get(id);
      if (broker != null && gone.filter(broker::equals).isEmpty()) {
        used.add(broker.member.rack());
      }
    }
    come.ifPresent(broker -> used.add(broker.member.rack()));
    return Math.max(0, Math.min(replicas.get(partition).size(), racks) - used.size());
  }

  /** Moves a replica; the new one has the same position in the order of replicas. */
  void move(int partition, int from, int to) {
    List<Integer> all = replicas.get(partition);
    int place = all.indexOf(from);
    if (place == 0) {
      lead(partition, from, -1);
    }
    remove(partition, from);
    all.set(place, to);
    add(partition, to);
    if (place == 0) {
      lead(partition, to, 1);
    }
    if (limits.isPresent()) {
      moved.add(partition);
    }
    useRoom(partition, to);
    if (!had(partition, from)) {
      brokers.get(from).roomBytes += bytes(partition);
    }
  }

  void addReplica(int partition, int id) {
    replicas.get(partition).add(id);
    add(partition, id);
    useRoom(partition, id);
  }

  void removeReplica(int partition, int id) {
    lead(partition, leader(partition), -1);
    replicas.get(partition).remove(Integer.valueOf(id));
    remove(partition, id);
    lead(partition, leader(partition), 1);
  }

  /** Makes another replica the preferred leader; it swaps positions with the current one. */
  void makeLeader(int partition, int to) {
    List<Integer> all = replicas.get(partition);
    int from = all.get(0);
    lead(partition, from, -1);
    all.set(all.indexOf(to), from);
    all.set(0, to);
    lead(partition, to, 1);
  }

  private void add(int partition, int id) {
    Broker broker = brokers.get(id);
    if (broker != null) {
      broker.partitions.add(partition);
      broker.bytes += bytes(partition);
      broker.replicasOf.merge(topic(partition), 1, Integer::sum);
    }
  }

  private void remove(int partition, int id) {
    Broker broker = brokers.get(id);
    if (broker != null) {
      broker.partitions.remove(partition);
      broker.bytes -= bytes(partition);
      broker.replicasOf.merge(topic(partition), -1, Integer::sum);
    }
  }

  private void lead(int partition, int id, int more) {
    Broker broker = brokers.get(id);
    if (broker != null) {
      broker.leaders += more;
      broker.leadersOf.merge(topic(partition), more, Integer::sum);
    }
  }

  SortedMap<Integer, Share> shares() {
    SortedMap<Integer, Share> shares = new TreeMap<>();
    brokers.forEach(
        (id, broker) -> shares.put(id, new Share(broker.leaders, broker.replicas(), broker.bytes)));
    return shares;
  }

  List<BalancePlan.Move> moves() {
    List<BalancePlan.Move> moves = new ArrayList<>();
    for (int partition = 0; partition < size(); partition++) {
      Placement placement = before.get(partition);
      if (!placement.replicas().equals(replicas.get(partition))) {
        TopicPartition name = placement.partition();
        moves.add(
            new BalancePlan.Move(
                name, placement.replicas(), replicas.get(partition), placement.bytes()));
      }
    }
    return moves;
  }
}
