package io.gofka.metadata.recovery;

import io.gofka.common.HostPort;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.raft.SnapshotMeta;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.metadata.record.RecoverySetting;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;

/**
 * What every surviving node does to join the new quorum.
 *
 * @param source for people: where the metadata comes from
 * @param sourceTimestampMs wall clock: later changes of the metadata may be lost
 * @param image the first metadata of the new quorum
 * @param nodes the inspected nodes, by name
 * @param lostAddresses of the nodes that were declared lost, by name
 */
public record RecoveryPlan(
    String source,
    long sourceTimestampMs,
    ClusterImage image,
    VoterSet voters,
    SortedMap<String, NodeStep> nodes,
    SortedMap<String, HostPort> lostAddresses,
    Map<Finding, List<String>> findings) {

  /**
   * @param digest of the node's inspection; the plan is void for a node that has changed since
   * @param strayFolders of diverged and unusable logs, which are set aside instead of truncated
   */
  public record NodeStep(String digest, UUID directoryId, List<String> strayFolders) {}

  public Recovery recovery() {
    return RecoverySetting.in(image).orElseThrow();
  }

  /** The same on all controllers, so that any of them can be elected. */
  public Snapshot snapshot() {
    ByteBuf content = MetadataSnapshot.encode(image);
    return new Snapshot(
        new SnapshotMeta(
            image.metadataOffset(), recovery().term(), voters, content.readableBytes()),
        content);
  }
}
