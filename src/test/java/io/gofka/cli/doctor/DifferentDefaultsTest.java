package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Two nodes keep records forever by their files, and the file of the third node lacks that line.
 */
@InLongRuns
class DifferentDefaultsTest {
  private static final String RATE = "follower.replication.throttled.rate";
  private static final String LIST = "follower.replication.throttled.replicas";

  private final List<TestNode> nodes = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
    String peers = "n1=127.0.0.1:%s,n2=127.0.0.1:%s,n3=127.0.0.1:%s".formatted(ports.toArray());
    for (int id = 1; id <= 3; id++) {
      nodes.add(
          TestNode.inMemory()
              .with("server.node_id", "n" + id)
              .with("server.id", id)
              .with("server.address", "127.0.0.1")
              .with("server.port", ports.get(id - 1))
              .with("server.cluster.peers", peers)
              .with("http.port", 0)
              .with("kafka.broker.session.timeout.ms", Hang.NEVER_MS)
              .with(id < 3 ? Map.of("kafka.log.retention.ms", "-1") : Map.of()));
    }
    TestNode.startAll(nodes);
    Await.until("three brokers", () -> admin().describeCluster().nodes().get().size() == 3);
    admin().createTopics(List.of(new NewTopic("old", Map.of(0, List.of(1, 2))))).all().get();
  }

  @AfterEach
  void stop() {
    TestNode.closeAll(nodes);
  }

  private Admin admin() {
    return nodes.get(0).admin();
  }

  /** The exit code, and then all output. */
  private String gofka(String words) {
    CommandLineCalls command = new CommandLineCalls();
    int exit = command.run(List.of((words + " --bootstrap " + nodes.get(0).address()).split(" ")));
    return exit + " " + command.out + command.err;
  }

  private void assertTells(String words, int exit, String part) {
    String told = gofka(words);
    assertTrue(told.startsWith(exit + " ") && told.contains(part), told);
  }

  private List<Integer> replicas() throws Exception {
    var topic = admin().describeTopics(List.of("old")).allTopicNames().get().get("old");
    return topic.partitions().get(0).replicas().stream().map(Node::id).sorted().toList();
  }

  private String setting(ConfigResource.Type type, String name, String key) throws Exception {
    var resource = new ConfigResource(type, name);
    return admin().describeConfigs(List.of(resource)).all().get().get(resource).get(key).value();
  }

  @Test
  void brokerThatWouldDeleteMoreIsNamedAndGetsNoSuchTopic() throws Exception {
    String why = "its default of retention.ms is 7d instead of -1";
    Await.slowlyUntil(
        () -> gofka("doctor"),
        () -> gofka("doctor").contains("retention.ms is -1 on brokers 1, 2, and 7d on broker 3"));
    String series = "gofka_retention_default_info{setting=\"retention.ms\",value=\"%s\"}";
    assertEquals(Optional.of(1.0), nodes.get(0).metric(series.formatted(-1)));
    assertEquals(Optional.of(1.0), nodes.get(2).metric(series.formatted(604_800_000)));
    assertTells("cluster remove 2 --yes", 1, why);
    assertTells("cluster balance --drain 2", 1, why);
    assertTells("topics set-replicas old --replicas 3 --yes", 1, why);
    assertEquals(List.of(1, 2), replicas());

    assertTells("configs set topic old retention.ms=-1 " + LIST + "=0:1", 0, "");
    assertTells("configs set broker 3 " + RATE + "=2000000", 0, "");
    assertTells("cluster balance --drain 2", 0, "The brokers [3] keep their own");
    assertEquals(List.of(1, 3), replicas());
    assertEquals("2000000", setting(ConfigResource.Type.BROKER, "3", RATE));
    Await.until(
        "the list is back", () -> "0:1".equals(setting(ConfigResource.Type.TOPIC, "old", LIST)));
  }
}
