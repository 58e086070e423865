package io.gofka.system.backup;

import io.gofka.system.ShareQueue;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Clusters of three nodes, each of which is a coordinator of groups and of transactions. */
final class Clusters {
  static final int NODES = 3;

  private Clusters() {}

  /** Not started. */
  static Side create(String name) {
    BrokerSettings settings =
        ShareQueue.quick(BrokerSettings.ofCluster(name, "256m"))
            .with("default.replication.factor", "" + NODES)
            .with("group.initial.rebalance.delay.ms", "0")
            .with("offsets.topic.num.partitions", "" + NODES)
            .with("transaction.state.log.num.partitions", "" + NODES);
    return new Side(Cluster.combined(NODES, settings).nodes(), Map.of());
  }

  static void start(Side cluster) {
    cluster.nodes().forEach(Broker::prepare);
    cluster.nodes().forEach(Broker::launch);
    cluster.nodes().forEach(Broker::awaitReady);
  }

  static void send(Side cluster, List<ProducerRecord<String, String>> records) throws Exception {
    try (var producer = cluster.producer(Map.of())) {
      for (var sent : records.stream().map(producer::send).toList()) {
        sent.get();
      }
    }
  }
}
