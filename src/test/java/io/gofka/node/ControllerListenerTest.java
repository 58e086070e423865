package io.gofka.node;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What Kafka's admin client gets with {@code bootstrap.controllers}. */
@InCi
class ControllerListenerTest {

  @RegisterExtension
  final TestNode node =
      new TestNode().with("kafka.controller.listener.names", "CONTROLLER").startedByTest();

  /** With {@code server.port}, by which other nodes could join. */
  private void start(String roles, String listeners) {
    node.with("server.roles", roles)
        .with("server.port", Ports.free())
        .with("kafka.listeners", listeners)
        .start();
  }

  private static Admin admin(String bootstrap, String address) {
    return Admin.create(Map.of(bootstrap, address, "default.api.timeout.ms", "" + Hang.LIMIT_MS));
  }

  private static void assertRefused(Class<? extends Exception> error, KafkaFuture<?> future) {
    ExecutionException failed = assertThrows(ExecutionException.class, () -> get(future));
    assertInstanceOf(error, failed.getCause());
  }

  @Test
  void controllerThatIsNoBrokerIsAdministeredThroughItsListener() throws Exception {
    int port = Ports.free();
    start("controller", "CONTROLLER://127.0.0.1:" + port);
    assertEquals(List.of("127.0.0.1:" + port), node.running().bootstrapAddresses());
    try (Admin admin = admin("bootstrap.controllers", "127.0.0.1:" + port)) {
      assertEquals(port, get(admin.describeCluster().controller()).port());
      var quorum = get(admin.describeMetadataQuorum().quorumInfo());
      assertEquals(1, quorum.voters().size());
      assertEquals(quorum.leaderId(), quorum.voters().get(0).replicaId());
      assertEquals(
          "CONTROLLER", quorum.nodes().get(quorum.leaderId()).endpoints().get(0).listener());
      assertEquals(
          33,
          get(admin.describeFeatures().featureMetadata())
              .finalizedFeatures()
              .get("metadata.version")
              .maxVersionLevel());
      assertRefused(BrokerIdNotRegisteredException.class, admin.unregisterBroker(9).all());
    }
  }

  @Test
  void nodeThatIsAloneIsAdministeredThroughItsListenerForControllers() throws Exception {
    int port = Ports.free();
    node.with("kafka.listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + port).start();
    try (Admin admin = admin("bootstrap.controllers", "127.0.0.1:" + port)) {
      var nodes = get(admin.describeCluster().nodes());
      assertEquals(List.of(port), nodes.stream().map(Node::port).toList());
      var broker =
          new ConfigResource(ConfigResource.Type.BROKER, nodes.iterator().next().idString());
      var rate = new ConfigEntry("leader.replication.throttled.rate", "1000");
      get(
          admin
              .incrementalAlterConfigs(
                  Map.of(broker, List.of(new AlterConfigOp(rate, AlterConfigOp.OpType.SET))))
              .all());
    }
  }

  @Test
  void combinedNodeTellsBrokersAndControllersEachAtItsOwnListener() throws Exception {
    int port = Ports.free();
    int controllerPort = Ports.free();
    start(
        "broker, controller",
        "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d".formatted(port, controllerPort));
    assertEquals(List.of("127.0.0.1:" + port), node.running().bootstrapAddresses());
    try (Admin brokers = admin("bootstrap.servers", "127.0.0.1:" + port);
        Admin controllers = admin("bootstrap.controllers", "127.0.0.1:" + controllerPort);
        Admin lost = admin("bootstrap.servers", "127.0.0.1:" + controllerPort)) {
      assertEquals(port, get(brokers.describeCluster().nodes()).iterator().next().port());
      assertEquals(
          controllerPort, get(controllers.describeCluster().nodes()).iterator().next().port());
      get(brokers.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all());

      ConfigResource one = new ConfigResource(ConfigResource.Type.BROKER, "1");
      get(
          controllers
              .incrementalAlterConfigs(
                  Map.of(
                      one,
                      List.of(
                          new AlterConfigOp(
                              new ConfigEntry("message.max.bytes", "2000000"),
                              AlterConfigOp.OpType.SET))))
              .all());
      assertEquals(
          "2000000",
          get(brokers.describeConfigs(List.of(one)).all())
              .get(one)
              .get("message.max.bytes")
              .value());
      assertTrue(get(controllers.describeMetadataQuorum().quorumInfo()).highWatermark() > 0);
      // Who takes a controller for a broker asks for metadata first, which it doesn't offer.
      assertRefused(UnsupportedVersionException.class, lost.describeCluster().nodes());
    }
  }
}
