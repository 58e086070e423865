package io.gofka.metadata.raft.storage;

import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.VoterSet;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The identity of a metadata directory, created at its first start.
 *
 * @param directoryId distinguishes it from earlier and later directories of the same node
 * @param clusterId empty while unknown
 * @param firstVoters the configuration with which the quorum was formed, for {@link
 *     Standing#FORMED}
 * @param formedWith the directories that took part then, by node id
 * @param recovery the cluster's last recovery; known together with the cluster id
 */
public record ReplicaIdentity(
    UUID directoryId,
    String clusterId,
    Standing standing,
    Optional<VoterSet> firstVoters,
    SortedMap<String, UUID> formedWith,
    Optional<Recovery> recovery) {

  /** In a cluster that was never recovered. */
  public ReplicaIdentity(
      UUID directoryId,
      String clusterId,
      Standing standing,
      Optional<VoterSet> firstVoters,
      SortedMap<String, UUID> formedWith) {
    this(directoryId, clusterId, standing, firstVoters, formedWith, Optional.empty());
  }

  public ReplicaIdentity {
    Objects.requireNonNull(directoryId, "directoryId");
    Objects.requireNonNull(clusterId, "clusterId");
    formedWith = Collections.unmodifiableSortedMap(new TreeMap<>(formedWith));
    if ((standing == Standing.FORMED) != firstVoters.isPresent()) {
      throw new IllegalArgumentException(
          "a directory with standing %s can't have the first voters %s"
              .formatted(standing, firstVoters));
    }
  }

  /** The identity of an empty directory. */
  public static ReplicaIdentity of(UUID newDirectoryId) {
    return new ReplicaIdentity(
        newDirectoryId, "", Standing.NEW, Optional.empty(), Collections.emptySortedMap());
  }

  /**
   * The identity after forming the quorum.
   *
   * @param directories that take part, including this one, by node id
   */
  public ReplicaIdentity formed(VoterSet voters, SortedMap<String, UUID> directories) {
    return new ReplicaIdentity(
        directoryId, clusterId, Standing.FORMED, Optional.of(voters), directories, recovery);
  }

  /** The node id with which this directory has formed the quorum; empty if it hasn't. */
  public Optional<String> formedAs() {
    return formedWith.keySet().stream()
        .filter(nodeId -> formedWith.get(nodeId).equals(directoryId))
        .findFirst();
  }

  /** The identity after joining a cluster. */
  public ReplicaIdentity joined() {
    return new ReplicaIdentity(
        directoryId,
        clusterId,
        Standing.JOINED,
        Optional.empty(),
        Collections.emptySortedMap(),
        recovery);
  }

  /** The same with the id of its cluster. */
  public ReplicaIdentity of(String knownClusterId) {
    return of(knownClusterId, recovery);
  }

  /** The same with the id of its cluster and that cluster's last recovery. */
  public ReplicaIdentity of(String knownClusterId, Optional<Recovery> last) {
    return new ReplicaIdentity(
        directoryId, knownClusterId, standing, firstVoters, formedWith, last);
  }

  // Written by hand: linking the generated method noticeably slows the start of a node.
  @Override
  public boolean equals(Object other) {
    return other instanceof ReplicaIdentity that
        && directoryId.equals(that.directoryId)
        && clusterId.equals(that.clusterId)
        && standing == that.standing
        && firstVoters.equals(that.firstVoters)
        && formedWith.equals(that.formedWith)
        && recovery.equals(that.recovery);
  }

  @Override
  public int hashCode() {
    return 31 * directoryId.hashCode() + clusterId.hashCode();
  }
}
