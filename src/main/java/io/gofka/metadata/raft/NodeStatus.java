package io.gofka.metadata.raft;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A node's identity and what it knows about the cluster. Two nodes exchange it when they connect.
 *
 * @param clusterId empty while the node doesn't know one
 * @param nodeId its name
 * @param directoryId id of its metadata directory; an emptied directory gets a new one
 * @param incarnationId id of its process, new at each start
 * @param address where other nodes reach it
 * @param standing whether its metadata directory belongs to a quorum, and since when
 * @param formedWith for {@link Standing#FORMED}: the directories of the nodes that took part when
 *     the quorum was formed, by node id, including its own
 * @param peers the configured controllers, by node id
 * @param leaderNodeId name of the active controller as far as it knows, empty for none
 * @param recovery its cluster's last recovery; known together with the cluster id
 */
public record NodeStatus(
    String clusterId,
    String nodeId,
    UUID directoryId,
    UUID incarnationId,
    Set<Role> roles,
    HostPort address,
    Standing standing,
    SortedMap<String, UUID> formedWith,
    SortedMap<String, HostPort> peers,
    String leaderNodeId,
    Optional<Recovery> recovery) {

  /** In a cluster that was never recovered. */
  public NodeStatus(
      String clusterId,
      String nodeId,
      UUID directoryId,
      UUID incarnationId,
      Set<Role> roles,
      HostPort address,
      Standing standing,
      SortedMap<String, UUID> formedWith,
      SortedMap<String, HostPort> peers,
      String leaderNodeId) {
    this(
        clusterId,
        nodeId,
        directoryId,
        incarnationId,
        roles,
        address,
        standing,
        formedWith,
        peers,
        leaderNodeId,
        Optional.empty());
  }

  /** How a metadata directory became part of a quorum. */
  public enum Standing {
    /** It is empty, and belongs to no quorum. */
    NEW,
    /** Its node took part in forming the quorum. */
    FORMED,
    /** Its node joined an existing cluster. */
    JOINED
  }

  public NodeStatus {
    Objects.requireNonNull(clusterId, "clusterId");
    Objects.requireNonNull(leaderNodeId, "leaderNodeId");
    roles = Set.copyOf(roles);
    formedWith = sorted(formedWith);
    peers = sorted(peers);
  }

  private static <V> SortedMap<String, V> sorted(Map<String, V> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }

  /** Requests the status of this node. */
  public record Asked() {}
}
