package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.tls.LogLines;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.SingleThreadEventLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A client connects when a server has given up its event loops, but its port is still open. */
@InCi
class StoppingNodeTest {
  @Test
  void kafkaListenerClosesALateConnectionWithoutAWarning() throws Exception {
    try (TestNode node = new TestNode().start()) {
      assertQuietStop(node, node.port());
    }
  }

  @Test
  void nodeInMemoryClosesALateConnectionWithoutAWarning() throws Exception {
    try (TestNode node = TestNode.inMemory().start()) {
      assertQuietStop(node, node.port());
    }
  }

  @Test
  void portForNodesClosesALateConnectionWithoutAWarning() throws Exception {
    int port = Ports.free();
    try (TestNode node = controller(port).start()) {
      assertQuietStop(node, port);
    }
  }

  private static TestNode controller(int port) {
    return new TestNode()
        .without("kafka.listeners")
        .with("server.roles", "controller")
        .with("server.address", "127.0.0.1")
        .with("server.port", port);
  }

  /**
   * @param port the first port that the node closes
   */
  private static void assertQuietStop(TestNode node, int port) throws Exception {
    var vertx = (VertxInternal) node.running().vertx();
    var acceptor = (SingleThreadEventLoop) vertx.acceptorEventLoopGroup().next();
    var resumed = new CompletableFuture<Void>();
    try (LogLines netty = new LogLines(ServerBootstrap.class)) {
      await(holdBeforeNextAccept(acceptor, resumed));
      try (Socket client = new Socket("127.0.0.1", port)) {
        Future<Void> stopped = node.running().stop();
        Await.until("the node asks to close its port", () -> acceptor.pendingTasks() > 0);
        resumed.complete(null);
        await(stopped);

        assertEquals(0, netty.count("Failed to register an accepted channel"));
        client.setSoTimeout(Hang.LIMIT_MS);
        assertEquals(-1, client.getInputStream().read(), "accepted and closed, not reset");
      }
    } finally {
      resumed.complete(null);
    }
  }

  /** After the end of an iteration, a loop accepts connections before it runs further tasks. */
  private static Future<Void> holdBeforeNextAccept(
      SingleThreadEventLoop acceptor, CompletableFuture<Void> resumed) {
    Promise<Void> held = Promise.promise();
    Runnable hold =
        () -> {
          held.complete();
          resumed.join();
        };
    acceptor.execute(() -> acceptor.executeAfterEventLoopIteration(hold));
    return held.future();
  }
}
