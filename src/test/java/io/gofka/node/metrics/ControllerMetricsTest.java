package io.gofka.node.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.QuorumState.Replica;
import io.gofka.metadata.raft.QuorumState.Role;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.RaftReport.Elected;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.VoterSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ControllerMetricsTest {
  private static final UUID ID = new UUID(1, 1);

  static String text(Role role) {
    List<Replica> replicas =
        List.of(
            new Replica(new ReplicaKey("b", ID), true, 90, 9_500, 9_000),
            new Replica(
                new ReplicaKey("c", ID), true, 0, QuorumState.NEVER_MS, QuorumState.NEVER_MS));
    QuorumState quorum = new QuorumState(role, 4, "a", 90, 0, 100, VoterSet.EMPTY, replicas);
    ClusterImage empty = ClusterImage.EMPTY;
    ClusterImage brokers =
        new ClusterImage(
            "cluster",
            1,
            1,
            empty.brokers().plus(3, new BrokerImage(3, "c", 1, List.of(), Optional.empty(), true)),
            empty.topicsByName(),
            empty.topicsById(),
            empty.configs());
    List<PartitionImage> partitions =
        List.of(
            new PartitionImage(List.of(1), List.of(1), 1, 0, 0),
            new PartitionImage(List.of(3), List.of(3), PartitionImage.NO_LEADER, 0, 0));
    return new ControllerMetrics(
            new RaftReport(quorum, -1, List.of(new Elected(4, "a", 2_000, 0, "")), 10_000),
            Images.with(brokers, new TopicImage(ID, "orders", partitions)))
        .text();
  }

  private static List<String> samples(Role role) {
    return text(role).lines().filter(line -> !line.startsWith("#")).toList();
  }

  @Test
  void activeControllerReportsTheCluster() {
    assertEquals(
        List.of(
            "gofka_controller_active 1",
            "gofka_quorum_term 4",
            "gofka_quorum_lag_offsets{node_id=\"b\"} 10",
            "gofka_quorum_lag_offsets{node_id=\"c\"} 100",
            "gofka_quorum_last_response_seconds{node_id=\"b\"} 0.5",
            "gofka_quorum_last_response_seconds{node_id=\"c\"} 8",
            "gofka_broker_fenced{node_id=\"c\"} 1",
            "gofka_partitions_offline 1"),
        samples(Role.LEADER));
  }

  @Test
  void otherControllersDoNot() {
    assertEquals(
        List.of("gofka_controller_active 0", "gofka_quorum_term 4"), samples(Role.FOLLOWER));
  }
}
