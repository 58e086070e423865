package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@InCi
class PortInUseTest {
  @RegisterExtension final TestNode node = new TestNode().startedByTest();

  private ServerSocket taken;

  @BeforeEach
  void takePort() throws Exception {
    taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void leavePort() throws Exception {
    taken.close();
  }

  private String refusal(String config) {
    return node.withYaml(config.formatted(taken.getLocalPort(), Ports.free(), Ports.free()))
        .refusedStart();
  }

  private String listenerRefusal() {
    return "The Kafka listener PLAINTEXT://127.0.0.1:"
        + taken.getLocalPort()
        + " can't be opened: the port is in use by another process.";
  }

  @Test
  void loneNodeSaysThatThePortOfItsListenerIsTaken() throws Exception {
    String config = "kafka.listeners: PLAINTEXT://127.0.0.1:%1$d";
    assertEquals(listenerRefusal(), refusal(config));
  }

  /** Which don't run. */
  @Test
  void nodeOfAClusterSaysSoBeforeItHasMetTheOthers() throws Exception {
    String config =
        """
        server: {node_id: n1, id: 1, port: %2$d, cluster: {peers: {n1: "localhost:%2$d", n2: "localhost:%3$d"}}}
        kafka.listeners: PLAINTEXT://127.0.0.1:%1$d
        """;
    assertEquals(listenerRefusal(), refusal(config));
  }

  @Test
  void portForOtherNodesIsNamedByItsSetting() throws Exception {
    String config =
        """
        server: {node_id: n1, id: 1, port: %1$d, cluster: {peers: {n1: "localhost:%1$d", n2: "localhost:%3$d"}}}
        kafka.listeners: PLAINTEXT://127.0.0.1:0
        """;
    assertEquals(
        "server.port: can't listen for other nodes at localhost:"
            + taken.getLocalPort()
            + ": the port is in use by another process.",
        refusal(config));
  }

  @Test
  void theSameForMetricsThatSomebodyCountsOn() throws Exception {
    String config =
        """
        server: {node_id: n1, id: 1, port: %2$d, cluster: {peers: {n1: "localhost:%2$d", n2: "localhost:%3$d"}}}
        kafka.listeners: PLAINTEXT://127.0.0.1:0
        http: {address: 127.0.0.1, port: %1$d}
        """;
    assertEquals(
        "http.port: the HTTP server can't listen at 127.0.0.1:"
            + taken.getLocalPort()
            + ": the port is in use by another process.",
        refusal(config));
  }
}
