package io.gofka.node.metrics;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.QuorumState.Replica;
import io.gofka.metadata.raft.RaftReport;
import java.util.function.ToDoubleFunction;

/**
 * The metrics of a controller. Only the active one reports those of the whole cluster, so that each
 * series comes from one node.
 */
record ControllerMetrics(RaftReport report, ClusterImage image) {
  String text() {
    MetricsText text = new MetricsText();
    boolean active = report.quorum().role() == QuorumState.Role.LEADER;
    text.gauge("gofka_controller_active", "1 if this controller is the active one.");
    text.sample(active ? 1 : 0);
    text.gauge("gofka_quorum_term", "Term of the quorum; it grows with every election.");
    text.sample((double) report.quorum().term());
    if (active) {
      ofQuorum(text);
      ofBrokers(text);
    }
    return text.toString();
  }

  private void ofQuorum(MetricsText text) {
    text.gauge(
        "gofka_quorum_lag_offsets",
        "Offsets of the metadata log that a controller doesn't have yet.");
    long end = report.quorum().logEndIndex();
    byReplica(text, replica -> (double) Math.max(0, end - replica.logEndIndex()));
    text.gauge(
        "gofka_quorum_last_response_seconds",
        "Time since a controller has last responded to the active one.");
    byReplica(text, replica -> Math.max(0, report.nowMs() - lastResponseMs(replica)) / 1e3);
  }

  /** A controller that has not responded in this term counts from the election. */
  private long lastResponseMs(Replica replica) {
    if (replica.lastFetchMs() != QuorumState.NEVER_MS) {
      return replica.lastFetchMs();
    }
    return report.elections().stream()
        .mapToLong(RaftReport.Elected::atMs)
        .max()
        .orElse(report.nowMs());
  }

  private void byReplica(MetricsText text, ToDoubleFunction<Replica> figure) {
    for (Replica replica : report.quorum().replicas()) {
      if (replica.voter()) {
        text.sample("node_id", replica.key().nodeId(), figure.applyAsDouble(replica));
      }
    }
  }

  private void ofBrokers(MetricsText text) {
    text.gauge("gofka_broker_fenced", "1 if a registered broker is fenced: it is down or cut off.");
    image
        .brokers()
        .values()
        .forEach(broker -> text.sample("node_id", broker.nodeId(), broker.fenced() ? 1 : 0));
    int offline = 0;
    for (TopicImage topic : image.topicsByName().values()) {
      for (PartitionImage partition : topic.partitions()) {
        offline += partition.hasLeader() ? 0 : 1;
      }
    }
    text.gauge("gofka_partitions_offline", "Partitions of the cluster that have no leader.");
    text.sample(offline);
  }
}
