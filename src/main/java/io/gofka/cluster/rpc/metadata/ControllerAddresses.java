package io.gofka.cluster.rpc.metadata;

import io.gofka.common.FoundNode;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses at which a controller may answer, and which of them is tried next. Those that
 * discovery found are kept apart from the others, because they may be wrong: they can't take the
 * place of an address that was configured or told by a node of the cluster.
 */
final class ControllerAddresses {
  static final int MAX_KNOWN = 100;
  static final int MAX_FOUND = 100;

  private final Set<HostPort> known;
  private Set<HostPort> found = Set.of();

  /** Not tried yet, and tried soon: a controller may have moved there. */
  private final Deque<HostPort> fresh = new ArrayDeque<>();

  private boolean triedFresh;

  private int next;

  ControllerAddresses(Collection<HostPort> configured) {
    this.known = new LinkedHashSet<>(configured);
  }

  boolean isEmpty() {
    return known.isEmpty() && found.isEmpty();
  }

  /** Adds what a node of the cluster tells. */
  void add(HostPort controller) {
    if (known.size() < MAX_KNOWN) {
      known.add(controller);
    }
  }

  /**
   * Replaces what discovery found.
   *
   * @return whether there is an address that wasn't there before
   */
  boolean find(List<FoundNode> nodes) {
    Set<HostPort> now = new LinkedHashSet<>();
    for (FoundNode node : nodes) {
      if (node.roles().contains(Role.CONTROLLER) && now.size() < MAX_FOUND) {
        now.add(node.address());
      }
    }
    fresh.retainAll(now);
    for (HostPort address : now) {
      if (!found.contains(address) && !known.contains(address)) {
        fresh.add(address);
      }
    }
    found = now;
    return !fresh.isEmpty();
  }

  /**
   * The address to try now. All have their turn; every second attempt is for a new one, so that
   * wrong ones can't keep this node from the others.
   *
   * @throws IllegalStateException when there is none
   */
  HostPort next() {
    Set<HostPort> all = new LinkedHashSet<>(known);
    all.addAll(found);
    if (all.isEmpty()) {
      throw new IllegalStateException("no address of a controller is known");
    }
    triedFresh = !triedFresh && !fresh.isEmpty();
    if (triedFresh) {
      return fresh.remove();
    }
    return new ArrayList<>(all).get(next++ % all.size());
  }
}
