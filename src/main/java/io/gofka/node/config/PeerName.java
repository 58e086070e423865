package io.gofka.node.config;

import static io.gofka.node.directory.FileDataDirectory.isSpeltOtherwise;

import io.gofka.common.HostPort;
import io.gofka.node.directory.FileVolumes;
import java.util.List;
import java.util.Map;

/**
 * Gives a controller the name under which {@code server.cluster.peers} has its address, if its own
 * name is that of a peer in another spelling: {@code controller_1} beside {@code controller-1}.
 * Under its own name it would wait for a cluster that never forms.
 */
final class PeerName {
  private PeerName() {}

  /** The setting that replaces {@code server.node_id}, if any. */
  static List<Setting> settings(NodeValues values, List<String> notes) {
    Map<String, HostPort> peers = values.find(NodeKeys.PEERS).orElse(Map.of());
    String own = values.nodeId();
    if (!values.isController()
        || peers.containsKey(own)
        || peers.keySet().stream().noneMatch(peer -> isSpeltOtherwise(peer, own))
        || hasJoinedAs(own, values)) {
      return List.of();
    }
    // With an address that no peer has, the name decides, and the rules name the wrong address.
    String name =
        peers.keySet().stream()
            .filter(peer -> peers.get(peer).equals(values.address()))
            .findFirst()
            .or(() -> peers.keySet().stream().filter(it -> isSpeltOtherwise(it, own)).findAny())
            .orElseThrow();
    notes.add("This node, %s, is called %s, as in server.cluster.peers.".formatted(own, name));
    Setting written = values.setting(NodeKeys.NODE_ID.name());
    return List.of(written.withValue(name));
  }

  /** A member of a quorum keeps its name. */
  private static boolean hasJoinedAs(String name, NodeValues values) {
    return FileVolumes.owner(values.dataDir()).filter(name::equals).isPresent()
        && FileVolumes.hasMetadataLog(values.dataDir());
  }
}
