package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.tls.LogLines;
import io.gofka.platform.port.HeldByConnection;
import io.gofka.platform.port.PortWait;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Linux gives outgoing connections the same ports that nodes listen at. */
@Needs(Need.LINUX)
@InLongRuns
class OutgoingPortsTest {
  @RegisterExtension final TestNode node = TestNode.inMemory().startedByTest();

  /** A stop would wait for the end of the start. */
  @AfterEach
  void kill() {
    node.kill();
  }

  @Test
  void nodeWaitsForEachPortThatAnOutgoingConnectionHolds() throws Exception {
    int http = Ports.free();
    int nodes = Ports.free();
    int kafka = Ports.free();
    int registry = Ports.free();
    node.withYaml(
        """
        server: {node_id: n1, id: 1, port: %2$d, cluster: {peers: {n1: "127.0.0.1:%2$d"}}, address: 127.0.0.1}
        kafka.listeners: PLAINTEXT://127.0.0.1:%3$d
        http: {address: 127.0.0.1, port: %1$d, registry_port: %4$d}
        """
            .formatted(http, nodes, kafka, registry));
    try (LogLines log = new LogLines(PortWait.class);
        var ofHttp = new HeldByConnection(http);
        var ofNodes = new HeldByConnection(nodes);
        var ofKafka = new HeldByConnection(kafka);
        var ofRegistry = new HeldByConnection(registry)) {
      Future<GofkaNode> start = node.launch();
      List<Integer> ports = List.of(http, nodes, kafka, registry);
      List<HeldByConnection> connections = List.of(ofHttp, ofNodes, ofKafka, ofRegistry);
      for (int i = 0; i < ports.size(); i++) {
        String line = "Port " + ports.get(i) + " is held by an outgoing connection";
        Await.until(line, () -> log.count(line) > 0 || start.isComplete());
        assertFalse(start.isComplete(), start::toString);
        connections.get(i).release();
      }
      await(start);
      assertEquals(ports.size(), log.count("is held by an outgoing connection"));
    }
    assertEquals(kafka, node.port());
    assertEquals(1, node.admin().describeCluster().nodes().get().size());
  }

  @Test
  void nodeCanBeEndedWhileItWaits() throws Exception {
    int port = Ports.free();
    node.withYaml(
        "server: {node_id: n1, id: 1, address: 127.0.0.1, port: %1$d, cluster: {peers: {n1: \"127.0.0.1:%1$d\"}}}"
            .formatted(port));
    var connection = new HeldByConnection(port);
    try (connection;
        LogLines log = new LogLines(PortWait.class)) {
      Future<GofkaNode> start = node.launch();
      Await.until("the node waits", () -> log.count("Port " + port + " is held") > 0);
      node.kill();
      Throwable end = assertThrows(ExecutionException.class, () -> await(start)).getCause();
      assertEquals("The node was killed", end.getMessage());
    }
  }

  @Test
  void connectionToAnotherNodeLeavesItsPortToServers() throws Exception {
    try (ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      launch(
          """
          server: {node_id: n1, id: 1, address: 127.0.0.1, port: %1$d, cluster: {peers: {n1: "127.0.0.1:%1$d", n2: "127.0.0.1:%2$d"}}}
          kafka.listeners: PLAINTEXT://127.0.0.1:0
          """
              .formatted(Ports.free(), peer.getLocalPort()));
      listenAtThePortOfAConnectionTo(peer);
    }
  }

  @Test
  void connectionOfDiscoveryLeavesItsPortToServers() throws Exception {
    try (ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      launch(
          """
          server: {node_id: n1, address: 127.0.0.1, port: %d, cluster: {discovery: hazelcast, controllers: 3}}
          hazelcast: {port: %d, members: ["127.0.0.1:%d"]}
          kafka.listeners: PLAINTEXT://127.0.0.1:0
          """
              .formatted(Ports.free(), Ports.free(), peer.getLocalPort()));
      listenAtThePortOfAConnectionTo(peer);
    }
  }

  /** The start never completes, because the peer is no node. */
  private void launch(String yaml) {
    var _ = node.withYaml(yaml).launch();
  }

  /**
   * Linux may give a connection the same port as another program's connection, which then blocks
   * the port. The node's next connection gets another port.
   */
  private static void listenAtThePortOfAConnectionTo(ServerSocket peer) throws IOException {
    peer.setSoTimeout(Hang.LIMIT_MS);
    Await.until(
        "a server can listen at the port of a connection",
        () -> {
          try (Socket accepted = peer.accept()) {
            accepted.setSoTimeout(Hang.LIMIT_MS);
            // The node sets a socket's options before sending.
            boolean hasSent = accepted.getInputStream().read() >= 0;
            PortWait.probe("127.0.0.1", accepted.getPort());
            return hasSent;
          }
        });
  }
}
