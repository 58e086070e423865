package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.MovableClock;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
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
  private static final int MIB = 1 << 20;

  private final MovableClock clock = new MovableClock();
  private final Map<Integer, Machine> machines = new TreeMap<>();
  private final Map<Integer, GofkaNode> nodes = new TreeMap<>();

  /** Each start takes place at another port. */
  private Future<GofkaNode> start(int id, String roles, Map<String, String> discovery) {
    Map<String, String> settings = new HashMap<>(discovery);
    settings.put("server.id", Integer.toString(id));
    settings.put("server.roles", roles);
    settings.put("server.address", "127.0.0.1");
    settings.put("server.port", Integer.toString(Ports.free()));
    settings.put("server.data_dir", "/in/memory");
    settings.put("server.cluster.discovery", "hazelcast");
    settings.put("hazelcast.group", "test-" + ProcessHandle.current().pid());
    settings.putIfAbsent("hazelcast.port", Integer.toString(Ports.free()));
    settings.put("http.port", "-1");
    settings.put("kafka.listeners", "PLAINTEXT://127.0.0.1:0");
    if (roles.contains("controller")) {
      settings.put("server.cluster.controllers", "3");
    } else {
      settings.remove("server.cluster.controllers");
    }
    Machine machine = machines.computeIfAbsent(id, made -> Machine.inMemory(clock, 1, 64 * MIB));
    return GofkaNode.start(NodeConfigReader.read(settings), machine)
        .onSuccess(node -> nodes.put(id, node));
  }

  @AfterEach
  void close() throws Exception {
    for (GofkaNode node : nodes.values()) {
      await(node.stop());
    }
    for (Machine machine : machines.values()) {
      await(machine.kill());
      machine.close();
    }
  }

  private Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", nodes.get(1).bootstrapAddresses().get(0)));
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
    await(
        Future.all(
            start(1, "broker, controller", both),
            start(2, "controller", names),
            start(3, "broker", names)));
    try (Admin admin = admin()) {
      awaitBrokers(admin, Set.of(1, 3));
      await(nodes.remove(2).stop());
      await(start(2, "controller", names));
      admin.createTopics(List.of(new NewTopic("made-by-both", 1, (short) 2))).all().get();
      await(nodes.remove(3).stop());
      await(start(3, "broker", names));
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
