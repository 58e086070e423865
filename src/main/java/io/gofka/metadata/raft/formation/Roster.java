package io.gofka.metadata.raft.formation;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The other nodes that have answered in one round, at whatever address. */
final class Roster {
  private final ReplicaKey self;
  private final SortedMap<String, NodeStatus> others = new TreeMap<>();
  private String namesake = "";

  /**
   * @param answers also those of this node itself, which discovery may find, too
   */
  Roster(ReplicaKey self, Collection<NodeStatus> answers) {
    this.self = self;
    for (NodeStatus one : answers) {
      if (one.directoryId().equals(self.directoryId())) {
        continue;
      }
      NodeStatus same = others.put(one.nodeId(), one);
      if (same != null && !same.directoryId().equals(one.directoryId())) {
        namesake = one.nodeId();
      }
    }
  }

  Collection<NodeStatus> others() {
    return others.values();
  }

  /** Another node with the name of this one. */
  Optional<NodeStatus> ownNamesake() {
    return Optional.ofNullable(others.get(self.nodeId()));
  }

  /** The name that two of the other nodes share; empty for none. */
  String namesake() {
    return namesake;
  }

  /** The voters of the quorum that a node has formed together with this directory. */
  Optional<VoterSet> formedWithThisDirectory() {
    return others.values().stream()
        .filter(this::hasFormedWithThisDirectory)
        .filter(one -> one.peers().keySet().equals(one.formedWith().keySet()))
        .map(Roster::voters)
        .findFirst();
  }

  private boolean hasFormedWithThisDirectory(NodeStatus node) {
    return node.standing() == Standing.FORMED
        && self.directoryId().equals(node.formedWith().get(self.nodeId()));
  }

  /** A node that was not configured with a list reports the first voters as its peers. */
  private static VoterSet voters(NodeStatus member) {
    SortedMap<String, Voter> voters = new TreeMap<>();
    member
        .formedWith()
        .forEach(
            (nodeId, directory) ->
                voters.put(
                    nodeId, new Voter(nodeId, Optional.of(directory), member.peers().get(nodeId))));
    return new VoterSet(voters);
  }

  /** A node of an existing cluster. */
  Optional<NodeStatus> member() {
    return others.values().stream()
        .filter(one -> one.standing() == Standing.FORMED || !one.clusterId().isEmpty())
        .findFirst();
  }

  /** Whether a quorum exists, although no node that has formed it is there. */
  boolean knowsOfQuorum() {
    return others.values().stream().anyMatch(one -> one.standing() != Standing.NEW);
  }

  /** A controller that is configured with a list of all others. */
  Optional<NodeStatus> listed() {
    return others.values().stream()
        .filter(one -> one.roles().contains(Role.CONTROLLER) && !one.peers().isEmpty())
        .findFirst();
  }

  /** The other controllers, by node id, with the addresses at which they say to be reached. */
  SortedMap<String, HostPort> controllers() {
    SortedMap<String, HostPort> controllers = new TreeMap<>();
    others.values().stream()
        .filter(one -> one.roles().contains(Role.CONTROLLER))
        .forEach(one -> controllers.put(one.nodeId(), one.address()));
    return controllers;
  }
}
