package io.gofka.node;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What administrators do to the listeners of a broker that runs. */
@InCi
class AlteredListenersTest {
  private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
  private static final ConfigResource ALL = new ConfigResource(ConfigResource.Type.BROKER, "");

  private final int port = Ports.free();

  @RegisterExtension
  final TestNode node =
      new TestNode()
          .with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + port)
          .with(
              "kafka.listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT,SSL:SSL")
          .startedByTest();

  /**
   * @param inCluster whether others could join it, so that it registers as a broker among others
   */
  private void start(boolean inCluster) throws Exception {
    node.withYaml(inCluster ? "server.port: " + Ports.free() : "server.id: 1").start();
  }

  private Admin admin(String host, int port) {
    return Admin.create(node.client(Map.of("bootstrap.servers", host + ":" + port)));
  }

  private static void alter(Admin admin, ConfigResource broker, OpType type, String... setting)
      throws Exception {
    ConfigEntry entry = new ConfigEntry(setting[0], type == OpType.SET ? setting[1] : null);
    get(
        admin
            .incrementalAlterConfigs(Map.of(broker, List.of(new AlterConfigOp(entry, type))))
            .all());
  }

  private static void set(Admin admin, String listeners) throws Exception {
    alter(admin, BROKER, OpType.SET, "listeners", listeners);
  }

  private static void awaitOpen(String host, int port, boolean open) {
    Await.until(port + (open ? " opens" : " closes"), () -> isOpen(host, port) == open);
  }

  private static boolean isOpen(String host, int port) {
    try (Socket socket = new Socket(host, port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  /** Waits until a client that connects to this port is told to find the broker there. */
  private void awaitTold(String host, int port) {
    try (Admin admin = admin(host, port)) {
      Await.until(
          "Metadata tells " + port,
          () -> admin.describeCluster().nodes().get().stream().anyMatch(n -> n.port() == port));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listenersOpenAndCloseWhileClientsOfAnotherGoOn(boolean inCluster) throws Exception {
    start(inCluster);
    int extra = Ports.free();
    String first = "PLAINTEXT://127.0.0.1:" + port;
    Map<String, Object> settings = Map.of("retries", 0, "linger.ms", 0);
    try (Admin admin = admin("127.0.0.1", port);
        var producer = node.producer(settings)) {
      get(admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all());
      producer.send(new ProducerRecord<>("t", "before")).get();

      set(admin, first + ",EXTRA://[::1]:" + extra);
      awaitOpen("::1", extra, true);
      producer.send(new ProducerRecord<>("t", "between")).get(); // Nobody is to try again.
      awaitTold("[::1]", extra);
      producer.send(new ProducerRecord<>("t", "between")).get();

      alter(admin, BROKER, OpType.DELETE, "listeners");
      awaitOpen("::1", extra, false);
      assertEquals(3, producer.send(new ProducerRecord<>("t", "after")).get().offset());
    }
  }

  @Test
  void bothFamiliesOfAddressesShareAPortAndAListenerMoves() throws Exception {
    start(false);
    int other = Ports.free();
    try (Admin admin = admin("127.0.0.1", port)) {
      set(admin, "PLAINTEXT://127.0.0.1:%d,EXTRA://[::1]:%d".formatted(port, port));
      awaitTold("[::1]", port);
      set(admin, "PLAINTEXT://0.0.0.0:" + port); // Its port has to be let go first.
      awaitOpen("127.0.0.2", port, true);
    }
    try (Admin admin = admin("127.0.0.1", port)) {
      set(admin, "PLAINTEXT://127.0.0.1:" + other);
    }
    awaitTold("127.0.0.1", other);
    awaitOpen("127.0.0.1", port, false);
  }

  private static void assertRefused(Admin admin, String listeners, String reason) {
    ExecutionException failed =
        assertThrows(ExecutionException.class, () -> set(admin, listeners), listeners);
    String message =
        assertInstanceOf(InvalidRequestException.class, failed.getCause()).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void whatCannotBeHadIsRefusedAndChangesNothing() throws Exception {
    start(false);
    String first = "PLAINTEXT://127.0.0.1:" + port;
    try (Admin admin = admin("127.0.0.1", port);
        ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertRefused(
          admin, first + ",EXTRA://127.0.0.1:" + taken.getLocalPort(), "in use by another process");
      assertRefused(admin, "PLAINTEXT://192.0.2.1:" + port, "no such address");
      assertRefused(admin, first + ",SSL://127.0.0.1:" + Ports.free(), "set ssl.keystore.location");
      assertRefused(
          admin, first + ",OTHER://127.0.0.1:" + Ports.free(), "OTHER stands for no protocol");
      ExecutionException failed =
          assertThrows(
              ExecutionException.class,
              () ->
                  alter(
                      admin,
                      ALL,
                      OpType.SET,
                      "max.connections.per.ip.overrides",
                      "name.invalid:5"));
      assertTrue(failed.getMessage().contains("name.invalid"), failed.getMessage());
      assertEquals(
          first,
          get(admin.describeConfigs(List.of(BROKER)).all()).get(BROKER).get("listeners").value());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storedListenersHoldAfterARestartUnlessTheyCannotBeHad(boolean inCluster) throws Exception {
    start(inCluster);
    int stored = Ports.free();
    try (Admin admin = admin("127.0.0.1", port)) {
      set(admin, "PLAINTEXT://127.0.0.1:" + stored);
      awaitOpen("127.0.0.1", port, false);
    }
    node.stop();
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertTrue(taken.isBound(), "the port of the file is of no account");
      start(inCluster);
      awaitTold("127.0.0.1", stored);
      node.stop();
    }
    try (ServerSocket taken = new ServerSocket(stored, 1, InetAddress.getLoopbackAddress())) {
      assertTrue(taken.isBound());
      start(inCluster);
      assertEquals(List.of("127.0.0.1:" + port), node.running().bootstrapAddresses());
    }
    try (Admin admin = admin("127.0.0.1", port)) {
      alter(admin, BROKER, OpType.DELETE, "listeners");
    }
    awaitTold("127.0.0.1", port);
  }

  @Test
  void limitsForConnectionsAreAlteredForOneBrokerOrAll() throws Exception {
    start(false);
    try (Admin admin = admin("127.0.0.1", port)) {
      get(admin.describeCluster().nodes());
      alter(admin, ALL, OpType.SET, "max.connections.per.ip.overrides", "localhost:1");
      awaitServed(false);
      alter(admin, BROKER, OpType.SET, "max.connections.per.ip.overrides", "localhost:100");
      awaitServed(true);
      alter(admin, BROKER, OpType.SET, "listener.name.plaintext.max.connections", "1");
      awaitServed(false);
      alter(admin, BROKER, OpType.DELETE, "listener.name.plaintext.max.connections");
      awaitServed(true);
    }
  }

  /** Waits until a new connection gets an answer, or gets none. */
  private void awaitServed(boolean served) {
    Duration limit = served ? Hang.LIMIT : Duration.ofMillis(500);
    Await.until("served: " + served, () -> isServed(limit) == served);
  }

  private boolean isServed(Duration limit) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) limit.toMillis());
      new WireClient(socket).apiVersions();
      return true;
    } catch (IOException closedOrSilent) {
      return false;
    }
  }
}
