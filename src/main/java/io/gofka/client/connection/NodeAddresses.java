package io.gofka.client.connection;

import io.gofka.common.Backoff;
import io.gofka.common.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * The addresses of a cluster's nodes, and which of them have failed. A failed address is tried
 * after the others, and again after a pause that grows with each failure.
 *
 * <p>The configured addresses are always among those to try, so that the client finds a cluster
 * whose nodes have all moved (KIP-899).
 */
final class NodeAddresses {
  /** Nodes that a broker names outside of the metadata are ignored above this number. */
  static final int MAX_NODES = 10_000;

  private final List<HostPort> bootstrap;
  private final ClientSettings settings;
  private final Random random;
  private final Map<Integer, HostPort> nodes = new TreeMap<>();
  private final Map<HostPort, Failure> failures = new HashMap<>();
  private Optional<Long> failingSinceMs = Optional.empty();

  private static final class Failure {
    private final Backoff pauses;
    private long atMs;
    private long pauseMs;

    Failure(Backoff pauses) {
      this.pauses = pauses;
    }
  }

  NodeAddresses(List<HostPort> bootstrap, ClientSettings settings, Random random) {
    this.bootstrap = List.copyOf(bootstrap);
    this.settings = settings;
    this.random = random;
  }

  /** The cluster has told all its nodes. */
  void replaceAll(Map<Integer, HostPort> all) {
    nodes.clear();
    nodes.putAll(all);
    failures.keySet().retainAll(addresses());
    failingSinceMs = Optional.empty();
  }

  /** Only the configured addresses are left. */
  void forgetNodes() {
    nodes.clear();
  }

  /** A broker has named a node that may not be in the metadata yet. */
  void add(int nodeId, HostPort address) {
    if (nodes.containsKey(nodeId) || nodes.size() < MAX_NODES) {
      nodes.put(nodeId, address);
    }
  }

  Optional<HostPort> of(int nodeId) {
    return Optional.ofNullable(nodes.get(nodeId));
  }

  /**
   * All addresses, in the order in which a client that needs any node tries them: first the nodes,
   * in random order so that clients don't all ask the same, then the configured addresses, and last
   * those that have failed. After {@link ClientSettings#rebootstrapMs} of failures without new
   * metadata, the known nodes are forgotten: they may be there and have nothing to do with the
   * cluster any more (KIP-1102).
   */
  List<HostPort> toTry(long nowMs) {
    if (failingSinceMs.filter(since -> nowMs - since >= settings.rebootstrapMs()).isPresent()) {
      failingSinceMs = Optional.empty();
      forgetNodes();
    }
    List<HostPort> all = new ArrayList<>(addresses());
    all.sort(Comparator.comparingLong(this::failedAtMs));
    return all;
  }

  private Set<HostPort> addresses() {
    List<HostPort> shuffled = new ArrayList<>(nodes.values());
    Collections.shuffle(shuffled, random);
    Set<HostPort> all = new LinkedHashSet<>(shuffled);
    all.addAll(bootstrap);
    return all;
  }

  private long failedAtMs(HostPort address) {
    Failure failure = failures.get(address);
    return failure == null ? Long.MIN_VALUE : failure.atMs;
  }

  /** No connection could be opened, or the node doesn't answer. */
  void onFailed(HostPort address, long nowMs) {
    failingSinceMs = Optional.of(failingSinceMs.orElse(nowMs));
    Failure failure =
        failures.computeIfAbsent(
            address, first -> new Failure(settings.reconnects().begin(random)));
    failure.atMs = nowMs;
    failure.pauseMs = failure.pauses.nextMs();
  }

  void onAnswered(HostPort address) {
    failures.remove(address);
  }

  /** Time until the next connection to this address may be opened. */
  long pauseMs(HostPort address, long nowMs) {
    Failure failure = failures.get(address);
    return failure == null ? 0 : Math.max(0, failure.atMs + failure.pauseMs - nowMs);
  }

  /** The node that has advertised an address. */
  Optional<Integer> idAt(HostPort address) {
    return nodes.keySet().stream().filter(id -> nodes.get(id).equals(address)).findFirst();
  }
}
