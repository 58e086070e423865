package io.gofka.dashboard.area.event;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.cluster.Section;
import io.gofka.metadata.image.ClusterImage;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The cluster as its metadata was at an earlier time, when nobody watched. */
final class PastCluster implements Cluster {
  private final Cluster now;
  private final long atMs;
  private final ClusterImage image;
  private final SortedMap<String, NodeState> nodes = new TreeMap<>();

  PastCluster(Cluster now, long atMs) {
    this.now = now;
    this.atMs = atMs;
    this.image = now.imageAt(atMs);
    image
        .brokers()
        .values()
        .forEach(node -> add(node.nodeId(), node.id(), Role.BROKER, node.address()));
    image
        .controllers()
        .values()
        .forEach(node -> add(node.nodeId(), node.id(), Role.CONTROLLER, node.address()));
  }

  private void add(String nodeId, int id, Role role, Optional<HostPort> address) {
    Set<Role> roles = EnumSet.of(role);
    if (nodes.containsKey(nodeId)) {
      roles.addAll(nodes.get(nodeId).roles());
    }
    nodes.put(
        nodeId, new NodeState(nodeId, id, roles, address, atMs, Optional.empty(), new Report()));
  }

  @Override
  public long nowMs() {
    return atMs;
  }

  @Override
  public String selfNodeId() {
    return now.selfNodeId();
  }

  @Override
  public ClusterImage image() {
    return image;
  }

  /** The image of that time may lack the controllers; a later outage doesn't outdate it. */
  @Override
  public Optional<Gap> gap(Gap.Part part) {
    return part == Gap.Part.METADATA ? Optional.empty() : now.gap(part);
  }

  @Override
  public SortedMap<String, NodeState> nodes() {
    return nodes;
  }

  @Override
  public List<ClusterEvent> events() {
    return now.events().stream().filter(event -> event.atMs() <= atMs).toList();
  }

  @Override
  public void tell(
      ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {
    throw new UnsupportedOperationException("nothing new happens in the past");
  }

  @Override
  public ClusterImage imageAt(long earlierMs) {
    return now.imageAt(earlierMs);
  }

  @Override
  public void eachSecond(Runnable action) {}

  @Override
  public AutoCloseable interest(Section<?> section, JsonObject details) {
    return () -> {};
  }

  @Override
  public Future<JsonObject> ask(String nodeId, String call, JsonObject request) {
    return Future.failedFuture(new Refused("Nobody can be asked about the past."));
  }
}
