package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.NodeConfigReader;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What administrators do to the listeners of a broker that runs. */
class AlteredListenersTest {
  private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");
  private static final ConfigResource ALL = new ConfigResource(ConfigResource.Type.BROKER, "");

  @TempDir Path folder;

  private final int port = freePort();
  private GofkaNode node;

  @AfterEach
  void stop() throws Exception {
    await(node.stop());
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException failure) {
      throw new AssertionError(failure);
    }
  }

  /**
   * @param inCluster whether others could join it, so that it registers as a broker among others
   */
  private void start(boolean inCluster) throws Exception {
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        """
        server:
          data_dir: %s
          %s
        http.port: -1
        kafka:
          listeners: PLAINTEXT://127.0.0.1:%d
          listener.security.protocol.map: PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT,SSL:SSL
        """
            .formatted(folder.resolve("data"), inCluster ? "port: " + freePort() : "id: 1", port));
    node = await(GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of())));
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static <T> T await(KafkaFuture<T> future) throws Exception {
    return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static Admin admin(String host, int port) {
    return Admin.create(
        Map.of(
            "bootstrap.servers",
            host + ":" + port,
            "request.timeout.ms",
            "10000",
            "default.api.timeout.ms",
            "20000"));
  }

  private static void alter(Admin admin, ConfigResource broker, OpType type, String... setting)
      throws Exception {
    ConfigEntry entry = new ConfigEntry(setting[0], type == OpType.SET ? setting[1] : null);
    await(
        admin
            .incrementalAlterConfigs(Map.of(broker, List.of(new AlterConfigOp(entry, type))))
            .all());
  }

  private static void set(Admin admin, String listeners) throws Exception {
    alter(admin, BROKER, OpType.SET, "listeners", listeners);
  }

  private static void awaitOpen(String host, int port, boolean open) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (isOpen(host, port) != open) {
      assertTrue(System.nanoTime() < deadline, port + (open ? " opens" : " closes"));
      Thread.onSpinWait();
    }
  }

  private static boolean isOpen(String host, int port) {
    try (Socket socket = new Socket(host, port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  /** The port at which a client that comes through this one is told to find the broker. */
  private static void awaitTold(String host, int port) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    try (Admin admin = admin(host, port)) {
      while (await(admin.describeCluster().nodes()).stream().noneMatch(n -> n.port() == port)) {
        assertTrue(System.nanoTime() < deadline, "Metadata tells " + port);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listenersOpenAndCloseWhileClientsOfAnotherGoOn(boolean inCluster) throws Exception {
    start(inCluster);
    int extra = freePort();
    String first = "PLAINTEXT://127.0.0.1:" + port;
    Map<String, Object> settings =
        Map.of("bootstrap.servers", "127.0.0.1:" + port, "retries", 0, "linger.ms", 0);
    try (Admin admin = admin("127.0.0.1", port);
        var producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      await(admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all());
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
    int other = freePort();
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
      assertRefused(admin, first + ",SSL://127.0.0.1:" + freePort(), "set ssl.keystore.location");
      assertRefused(
          admin, first + ",OTHER://127.0.0.1:" + freePort(), "OTHER stands for no protocol");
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
          await(admin.describeConfigs(List.of(BROKER)).all()).get(BROKER).get("listeners").value());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storedListenersHoldAfterARestartUnlessTheyCannotBeHad(boolean inCluster) throws Exception {
    start(inCluster);
    int stored = freePort();
    try (Admin admin = admin("127.0.0.1", port)) {
      set(admin, "PLAINTEXT://127.0.0.1:" + stored);
      awaitOpen("127.0.0.1", port, false);
    }
    await(node.stop());
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertTrue(taken.isBound(), "the port of the file is of no account");
      start(inCluster);
      awaitTold("127.0.0.1", stored);
      await(node.stop());
    }
    try (ServerSocket taken = new ServerSocket(stored, 1, InetAddress.getLoopbackAddress())) {
      assertTrue(taken.isBound());
      start(inCluster);
      assertEquals(List.of("127.0.0.1:" + port), node.bootstrapAddresses());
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
      await(admin.describeCluster().nodes());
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

  /** Whether another connection gets an answer. */
  private void awaitServed(boolean served) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (isServed() != served) {
      assertTrue(System.nanoTime() < deadline, "served: " + served);
    }
  }

  private boolean isServed() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(500);
      // ApiVersions 0, correlation id 1, without a client id.
      socket.getOutputStream().write(new byte[] {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1});
      return socket.getInputStream().read() >= 0;
    } catch (IOException closedOrSilent) {
      return false;
    }
  }
}
