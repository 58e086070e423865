package io.gofka.metadata.raft;

import io.gofka.common.Uuids;
import java.util.Objects;
import java.util.UUID;

/**
 * Identifies a replica of the log: a node and the directory that holds the log. After its directory
 * was emptied, a node is a different replica. So it can't vote twice in a term, and isn't counted
 * for entries that it no longer has (KIP-853).
 *
 * @param nodeId name of the node
 * @param directoryId id of its metadata directory
 */
public record ReplicaKey(String nodeId, UUID directoryId) implements Comparable<ReplicaKey> {
  public ReplicaKey {
    Objects.requireNonNull(nodeId, "nodeId");
    Objects.requireNonNull(directoryId, "directoryId");
  }

  @Override
  public int compareTo(ReplicaKey other) {
    int byName = nodeId.compareTo(other.nodeId);
    return byName != 0 ? byName : directoryId.compareTo(other.directoryId);
  }

  @Override
  public String toString() {
    return nodeId + "@" + Uuids.toBase64(directoryId);
  }

  // Written by hand: linking the generated method noticeably slows the start of a node.
  @Override
  public boolean equals(Object other) {
    return other instanceof ReplicaKey that
        && nodeId.equals(that.nodeId)
        && directoryId.equals(that.directoryId);
  }

  @Override
  public int hashCode() {
    return 31 * nodeId.hashCode() + directoryId.hashCode();
  }
}
