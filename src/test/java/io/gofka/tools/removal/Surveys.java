package io.gofka.tools.removal;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.ClusterDescription.Quorum;
import io.gofka.tools.balance.ToldBrokers;
import io.gofka.tools.removal.RemovalSurvey.TopicFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** A cluster that a test describes and changes. Each topic has one partition. */
final class Surveys {
  final Map<Integer, Broker> brokers = new TreeMap<>();
  final Map<Integer, Controller> controllers = new TreeMap<>();
  final Map<Integer, Boolean> cordons = new HashMap<>();
  final Map<TopicPartition, PartitionLayout> partitions = new TreeMap<>();
  final Map<TopicPartition, Map<Integer, Long>> logs = new HashMap<>();
  final Map<TopicPartition, List<Integer>> adding = new HashMap<>();
  final Map<String, TopicFacts> topics = new HashMap<>();
  Optional<String> whyNoCordon = Optional.empty();
  final ToldBrokers told = new ToldBrokers();
  Optional<String> ownCordon = Optional.empty();
  UUID directoryId = Uuids.ONE;

  Surveys brokers(int... ids) {
    for (int id : ids) {
      broker(id, Optional.empty());
    }
    return this;
  }

  Surveys broker(int id, Optional<String> rack) {
    brokers.put(id, new Broker(new HostPort("127.0.0.1", 9090 + id), rack, false));
    cordons.put(id, false);
    return this;
  }

  /** The first voter leads. */
  Surveys voters(int... ids) {
    for (int id : ids) {
      controller(id, id == ids[0] ? ControllerRole.LEADER : ControllerRole.VOTER, 0, false);
    }
    return this;
  }

  Surveys controller(int id, ControllerRole role, long silentMs, boolean voteIsLost) {
    OptionalLong unknown = OptionalLong.empty();
    controllers.put(
        id,
        new Controller(
            role,
            directoryId,
            List.of(),
            unknown,
            unknown,
            OptionalLong.of(silentMs),
            unknown,
            voteIsLost ? Optional.of(Uuids.ONE) : Optional.empty()));
    return this;
  }

  Surveys fenced(int id) {
    brokers.put(id, new Broker(brokers.get(id).address(), brokers.get(id).rack(), true));
    cordons.remove(id);
    return this;
  }

  /** The first replica leads. */
  Surveys topic(String name, Integer... replicas) {
    return layout(name, replicas[0], List.of(replicas), List.of(replicas));
  }

  Surveys topicWithoutLeader(String name, Integer... replicas) {
    return layout(name, -1, List.of(replicas), List.of());
  }

  private Surveys layout(String name, int leader, List<Integer> replicas, List<Integer> isr) {
    partitions.put(of(name), new PartitionLayout(of(name), leader, 0, replicas, isr));
    topics.putIfAbsent(name, new TopicFacts(1, false));
    return this;
  }

  static TopicPartition of(String topic) {
    return new TopicPartition(topic, 0);
  }

  RemovalPlan plan(int nodeId) {
    var ids = new TreeSet<>(brokers.keySet());
    ids.addAll(controllers.keySet());
    List<Node> nodes =
        ids.stream()
            .map(
                id ->
                    new Node(
                        id,
                        Optional.empty(),
                        Optional.ofNullable(brokers.get(id)),
                        Optional.ofNullable(controllers.get(id))))
            .toList();
    return RemovalPlanner.plan(
        new RemovalSurvey(
            nodeId,
            new ClusterDescription("cluster", Quorum.UNKNOWN, nodes),
            List.copyOf(partitions.values()),
            logs,
            adding,
            cordons,
            whyNoCordon,
            ownCordon,
            told.destinations(),
            topics));
  }
}
