package io.gofka.chaos.area;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.metadata.image.BrokerImage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Waits for nodes that should run, but that a scenario would leave out. On a busy machine, a node
 * can count as lost before its first report arrives, and this node's metadata can lack a node that
 * serves clients already.
 */
final class LateNodesShell {
  private static final long MAX_WAIT_MS = 10_000;
  private static final long PAUSE_MS = 100;

  private final Vertx vertx;
  private final Cluster cluster;
  private final FaultsShell faults;

  LateNodesShell(Vertx vertx, Cluster cluster, FaultsShell faults) {
    this.vertx = vertx;
    this.cluster = cluster;
    this.faults = faults;
  }

  /** Unfenced brokers without a current report, and nodes of a demo that aren't in the metadata. */
  SortedSet<String> names() {
    Map<String, NodeState> nodes = cluster.nodes();
    SortedSet<String> late = new TreeSet<>(faults.processNames());
    late.removeAll(nodes.keySet());
    for (BrokerImage broker : cluster.image().brokers().values()) {
      NodeState node = nodes.get(broker.nodeId());
      if (!broker.fenced() && node != null && isSilent(node)) {
        late.add(broker.nodeId());
      }
    }
    return late;
  }

  private static boolean isSilent(NodeState node) {
    return node.lost().isPresent() && node.address().isPresent();
  }

  /** Completes when there are none, or after {@link #MAX_WAIT_MS}. */
  Future<Void> await() {
    return awaitSince(cluster.nowMs());
  }

  private Future<Void> awaitSince(long beganMs) {
    // The wall clock may be set back.
    return names().isEmpty() || Math.abs(cluster.nowMs() - beganMs) >= MAX_WAIT_MS
        ? Future.succeededFuture()
        : vertx.timer(PAUSE_MS, TimeUnit.MILLISECONDS).compose(due -> awaitSince(beganMs));
  }
}
