package io.gofka.dashboard.area.node;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRaft.Replica;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The controllers' quorum, put together from the reports of all controllers.
 *
 * @param known whether any controller has reported
 * @param term the highest one
 * @param leader node that leads it; empty while none does
 * @param end log end of the leader
 * @param replicas voters, and brokers that read along, by node
 */
public record Quorum(
    boolean known,
    long term,
    Optional<String> leader,
    long end,
    SortedMap<String, Replica> replicas) {

  /** The newest term counts, and in it the leader's own report, then one that knows the leader. */
  private static final Comparator<ReportedRaft> KNOWS_LESS =
      Comparator.comparingLong(ReportedRaft::term).thenComparingInt(Quorum::rank);

  public Quorum {
    replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
  }

  public static Quorum of(Collection<NodeState> nodes) {
    Optional<ReportedRaft> best =
        nodes.stream()
            .filter(node -> node.lost().isEmpty())
            .flatMap(node -> node.find(ReportedRaft.SECTION).stream())
            .reduce((one, other) -> KNOWS_LESS.compare(one, other) < 0 ? other : one);
    SortedMap<String, Replica> replicas = new TreeMap<>();
    best.ifPresent(
        raft -> {
          replicas.putAll(raft.observers());
          replicas.putAll(raft.voters());
        });
    return new Quorum(
        best.isPresent(),
        best.map(ReportedRaft::term).orElse(0L),
        best.map(ReportedRaft::leader).filter(name -> !name.isEmpty()),
        best.map(ReportedRaft::end).orElse(0L),
        replicas);
  }

  private static int rank(ReportedRaft raft) {
    return raft.state().equals("leader") ? 2 : raft.leader().isEmpty() ? 0 : 1;
  }

  private OptionalLong figure(String nodeId, Function<Replica, Optional<Long>> which) {
    return which
        .apply(replicas.getOrDefault(nodeId, Replica.UNKNOWN))
        .map(OptionalLong::of)
        .orElseGet(OptionalLong::empty);
  }

  /** How many milliseconds ago a voter answered the leader, when the leader says it. */
  public OptionalLong answeredMs(String nodeId) {
    return figure(nodeId, Replica::answeredMs);
  }

  /** Log end of a node, when the leader says it. */
  public OptionalLong end(String nodeId) {
    return figure(nodeId, Replica::end);
  }

  /** Entries of the leader's log that a voter doesn't have yet, when the leader says it. */
  public OptionalLong behind(String nodeId) {
    OptionalLong has = end(nodeId);
    return has.isEmpty() ? has : OptionalLong.of(Math.max(0, end - has.getAsLong()));
  }
}
