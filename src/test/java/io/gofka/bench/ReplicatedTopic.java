package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Await;
import io.gofka.system.process.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** A topic with a replica on each of three nodes, of which two must have what is acknowledged. */
final class ReplicatedTopic {
  static final int NODES = 3;

  private final Cluster cluster;
  private final Load load;
  private final String name;

  private ReplicatedTopic(Cluster cluster, Load load, String name) {
    this.load = load;
    this.cluster = cluster;
    this.name = name;
  }

  /** With one partition for each node. */
  static ReplicatedTopic create(Cluster cluster, String name) throws Exception {
    return create(cluster, new Load(cluster.bootstrap()), name, NODES, Map.of());
  }

  /** The nodes are the partitions' preferred leaders in turn, from node 1 on. */
  static ReplicatedTopic create(
      Cluster cluster, Load load, String name, int partitions, Map<String, String> further)
      throws Exception {
    Map<Integer, List<Integer>> assignments = new HashMap<>();
    for (int p = 0; p < partitions; p++) {
      var replicas = new ArrayList<Integer>();
      for (int i = 0; i < NODES; i++) {
        replicas.add((p + i) % NODES + 1);
      }
      assignments.put(p, replicas);
    }
    var configs = new HashMap<>(further);
    configs.put("min.insync.replicas", "2");
    try (Admin admin = load.admin()) {
      admin.createTopics(List.of(new NewTopic(name, assignments).configs(configs))).all().get();
    }
    return new ReplicatedTopic(cluster, load, name);
  }

  String name() {
    return name;
  }

  /** The partition that a node preferably leads. */
  TopicPartition partitionOf(int node) {
    return new TopicPartition(name, node - 1);
  }

  /**
   * Starts all that don't run, and waits until all replicas are in sync and each node leads what it
   * preferably leads.
   */
  void awaitWhole() {
    cluster.start();
    try (Admin admin = load.admin()) {
      Await.until(
          "all replicas of " + name + " are in sync and led as preferred",
          LONG_LIMIT,
          () -> isWhole(admin));
    }
  }

  /** Fails unless the topic has got exactly so many records, and all replicas are in sync now. */
  void check(long records) throws Exception {
    load.checkStored(name, records);
    try (Admin admin = load.admin()) {
      TopicDescription topic = describe(admin);
      if (!isInSync(topic)) {
        throw new AssertionError("a replica is out of sync: " + topic);
      }
    }
  }

  private TopicDescription describe(Admin admin) throws Exception {
    return admin.describeTopics(Set.of(name)).allTopicNames().get().get(name);
  }

  private static boolean isInSync(TopicDescription topic) {
    return topic.partitions().stream().allMatch(ReplicatedTopic::hasFullIsr);
  }

  static boolean hasFullIsr(TopicPartitionInfo partition) {
    return partition.isr().size() == NODES;
  }

  private boolean isWhole(Admin admin) throws Exception {
    TopicDescription topic = describe(admin);
    if (!isInSync(topic)) {
      return false;
    }
    var astray = new ArrayList<TopicPartition>();
    topic
        .partitions()
        .forEach(
            p -> {
              int leader = Optional.ofNullable(p.leader()).map(Node::id).orElse(-1);
              if (leader != p.partition() % NODES + 1) {
                astray.add(new TopicPartition(name, p.partition()));
              }
            });
    if (!astray.isEmpty()) {
      admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(astray)).partitions().get();
      return false;
    }
    return admin.describeCluster().nodes().get().size() == NODES;
  }

  static Admin admin(Cluster cluster) {
    return Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
  }
}
