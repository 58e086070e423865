package io.gofka.metadata.raft.shell;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The addresses of other replicas, from three sources: the node's configuration or discovery,
 * addresses learnt from other nodes, and the configuration of the quorum. A later source overrides
 * the earlier ones.
 *
 * <p>Confined to one thread.
 */
final class KnownPeers {
  /** Further nodes that discovery finds are ignored: it may tell of any number. */
  static final int MAX_CONTACTS = 200;

  /**
   * A voter that was found elsewhere.
   *
   * @param from its address in the configuration of the quorum
   */
  private record Moved(HostPort from, HostPort to) {}

  private final String selfNodeId;
  private final SortedMap<String, HostPort> contacts;
  private final SortedMap<String, HostPort> learnt = new TreeMap<>();
  private final Map<String, Moved> moved = new HashMap<>();
  private PeerAddresses told = new PeerAddresses(new TreeMap<>());

  /**
   * @param contacts the configured nodes, by node id; this node is ignored
   */
  KnownPeers(String selfNodeId, SortedMap<String, HostPort> contacts) {
    this.selfNodeId = selfNodeId;
    this.contacts = new TreeMap<>(contacts);
    this.contacts.remove(selfNodeId);
  }

  /** Ids of the configured nodes, and of those that discovery has found. */
  Set<String> contacts() {
    return contacts.keySet();
  }

  /** The same with their addresses. */
  Map<String, HostPort> configured() {
    return Map.copyOf(contacts);
  }

  /**
   * Adds nodes that discovery has found. The address of a known one stays: {@link PeerSearch} finds
   * out whether it has moved.
   */
  void addContacts(SortedMap<String, HostPort> found) {
    found.forEach(
        (nodeId, address) -> {
          if (contacts.size() < MAX_CONTACTS && !nodeId.equals(selfNodeId)) {
            contacts.putIfAbsent(nodeId, address);
          }
        });
  }

  void learn(String nodeId, HostPort address) {
    learnt.put(nodeId, address);
  }

  /**
   * A node answers at another address than the one in use. If it is a voter, this counts as long as
   * the configuration of the quorum doesn't change its address.
   */
  void onMoved(String nodeId, HostPort to, VoterSet voters) {
    learnt.put(nodeId, to);
    Optional.ofNullable(voters.voters().get(nodeId))
        .ifPresent(voter -> moved.put(nodeId, new Moved(voter.address(), to)));
  }

  private HostPort addressOf(Voter voter) {
    return Optional.ofNullable(moved.get(voter.nodeId()))
        .filter(found -> found.from().equals(voter.address()))
        .map(Moved::to)
        .orElse(voter.address());
  }

  /** All addresses; empty if they haven't changed since the last call. */
  Optional<PeerAddresses> news(VoterSet voters) {
    SortedMap<String, HostPort> addresses = new TreeMap<>(contacts);
    addresses.putAll(learnt);
    voters.reserved().values().forEach(seat -> addresses.put(seat.nodeId(), seat.address()));
    voters.voters().values().forEach(voter -> addresses.put(voter.nodeId(), addressOf(voter)));
    addresses.remove(selfNodeId);
    PeerAddresses now = new PeerAddresses(addresses);
    if (now.equals(told)) {
      return Optional.empty();
    }
    told = now;
    return Optional.of(now);
  }
}
