package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes of which none knows the address of another. DiscoveryIT has a short form of this. */
@InLongRuns
class NodesFindEachOtherTest {

  private final Map<Integer, TestNode> nodes = new TreeMap<>();

  /** Each call gives the node other ports for its next start. */
  private TestNode node(int id, String roles, Map<String, String> discovery) {
    TestNode node =
        nodes
            .computeIfAbsent(id, first -> TestNode.inMemory())
            .with("server.id", id)
            .with("server.roles", roles)
            .with("server.address", "127.0.0.1")
            .with("server.port", Ports.free())
            .with("server.cluster.discovery", "hazelcast")
            .with("hazelcast.group", "test-" + ProcessHandle.current().pid())
            .with("hazelcast.port", Ports.free())
            .with(discovery);
    return roles.contains("controller") ? node.with("server.cluster.controllers", 3) : node;
  }

  @AfterEach
  void close() {
    TestNode.closeAll(nodes.values());
  }

  private static void awaitBrokers(Admin admin, Set<Integer> ids) {
    Set<Integer> seen = new HashSet<>();
    Await.until(
        () -> "brokers " + ids + "; there are " + seen,
        () -> {
          seen.clear();
          seen.addAll(
              admin.describeCluster().nodes().get().stream()
                  .map(Node::id)
                  .collect(Collectors.toSet()));
          return seen.equals(ids);
        });
  }

  @Test
  void theyFormAClusterAndFollowOneThatMoves() throws Exception {
    int port = Ports.free();
    Map<String, String> first = Map.of("hazelcast.port", Integer.toString(port));
    Map<String, String> names = Map.of("hazelcast.members", "127.0.0.1:" + port);
    Map<String, String> both = new HashMap<>(first);
    both.putAll(names);
    // Two of three controllers: the quorum needs both of them from now on.
    TestNode.startAll(
        List.of(
            node(1, "broker, controller", both),
            node(2, "controller", names),
            node(3, "broker", names)));
    try (Admin admin = Admin.create(nodes.get(1).client(Map.of()))) {
      awaitBrokers(admin, Set.of(1, 3));
      node(2, "controller", names).restart();
      admin.createTopics(List.of(new NewTopic("made-by-both", 1, (short) 2))).all().get();
      node(3, "broker", names).restart();
      Await.until(
          () -> "both replicas are in sync",
          () ->
              admin
                      .describeTopics(List.of("made-by-both"))
                      .allTopicNames()
                      .get()
                      .get("made-by-both")
                      .partitions()
                      .get(0)
                      .isr()
                      .size()
                  == 2);
      assertEquals(2, admin.describeCluster().nodes().get().size());
    }
  }
}
