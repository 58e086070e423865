package io.gofka.tools.doctor.bundle;

import io.gofka.client.connection.TopicLayout;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.tools.admin.ClusterDescription;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The state of a cluster as text for the readers of a bug report, one thing in a line. */
final class StateText {
  private StateText() {}

  static String lines(Collection<?> things) {
    return things.stream().map(thing -> thing + "\n").collect(Collectors.joining());
  }

  static String cluster(ClusterDescription cluster) {
    return lines(List.of("Cluster " + cluster.clusterId(), cluster.quorum()))
        + lines(cluster.nodes());
  }

  static String partitions(List<TopicLayout> topics) {
    return lines(
        topics.stream()
            .flatMap(topic -> topic.partitions().stream())
            .map(
                it ->
                    "%s leader=%s leaderEpoch=%s replicas=%s isr=%s"
                        .formatted(
                            it.partition(),
                            it.leaderId(),
                            it.leaderEpoch(),
                            it.replicas(),
                            it.isr()))
            .toList());
  }

  static String node(DescribedNode node) {
    return lines(
            List.of(
                "Node " + node.name() + ", release " + node.release(),
                node.platform(),
                "Clock: " + Instant.ofEpochMilli(node.timestampMs())))
        + lines(node.ports())
        + lines(node.directories())
        + lines(node.certificates());
  }
}
