package io.gofka.metadata.raft;

import io.gofka.common.HostPort;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * A voter in the configuration of the quorum.
 *
 * @param nodeId name of the node
 * @param directoryId the voter's metadata directory; empty while the voter is not bound to one:
 *     until then, any directory of this node that took part in forming the quorum may vote
 * @param address where other nodes reach it
 */
public record Voter(String nodeId, Optional<UUID> directoryId, HostPort address) {
  public Voter {
    Objects.requireNonNull(nodeId, "nodeId");
    Objects.requireNonNull(directoryId, "directoryId");
    Objects.requireNonNull(address, "address");
  }

  /**
   * Whether this voter is the given replica.
   *
   * @param formed whether the replica's directory took part in forming the quorum
   */
  public boolean isVotedBy(ReplicaKey replica, boolean formed) {
    return nodeId.equals(replica.nodeId())
        && directoryId.map(bound -> bound.equals(replica.directoryId())).orElse(formed);
  }

  public Voter boundTo(UUID directory) {
    return new Voter(nodeId, Optional.of(directory), address);
  }

  public Voter at(HostPort newAddress) {
    return new Voter(nodeId, directoryId, newAddress);
  }

  // Written by hand: linking the generated method noticeably slows the start of a node.
  @Override
  public boolean equals(Object other) {
    return other instanceof Voter that
        && nodeId.equals(that.nodeId)
        && directoryId.equals(that.directoryId)
        && address.equals(that.address);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * nodeId.hashCode() + directoryId.hashCode()) + address.hashCode();
  }
}
