package io.gofka.chaos.area;

import io.gofka.common.Role;
import io.gofka.dashboard.area.node.OnPurpose;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The faults that run at a moment, as the pages name them beside a node. */
public final class FaultsOnPurpose implements OnPurpose {
  private final List<SeenFault> faults;
  private final Set<String> killable;

  private FaultsOnPurpose(Collection<SeenFault> faults, Set<String> killable) {
    this.faults = List.copyOf(faults);
    this.killable = killable;
  }

  public static FaultsOnPurpose now(Cluster cluster) {
    Collection<NodeState> nodes = cluster.nodes().values();
    Set<String> killable = new HashSet<>();
    nodes.forEach(node -> killable.addAll(node.section(Abilities.SECTION).processes()));
    return new FaultsOnPurpose(SeenFault.all(cluster).values(), killable);
  }

  /** A fence concerns one role of a node, all other faults concern both. */
  @Override
  public Optional<String> of(NodeState node, Role role) {
    String word = role.name().toLowerCase(Locale.ROOT);
    return faults.stream()
        .filter(fault -> fault.node().equals(node.nodeId()))
        .filter(fault -> fault.kind() != FaultKind.FENCE || fault.role().equals(word))
        .findFirst()
        .map(fault -> fault.kind().predicate());
  }

  @Override
  public boolean canKill(NodeState node) {
    return killable.contains(node.nodeId());
  }
}
