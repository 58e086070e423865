package io.gofka.platform.port;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Ports;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

@Needs(Need.LINUX)
class PortWaitTest {
  private static final String HOST = "127.0.0.1";

  private final Vertx vertx = TestVertx.forTest();

  private Throwable refusal(int port, long limitMs) {
    PortWait wait = new PortWait(vertx, HOST, port, limitMs);
    return assertThrows(
            ExecutionException.class,
            () ->
                await(
                    wait.open(
                        () ->
                            vertx.createNetServer().connectHandler(any -> {}).listen(port, HOST))))
        .getCause();
  }

  @Test
  void portOfAProgramThatListensIsRefusedWithoutWaitingAlsoIfItHasClients() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
      Throwable refusal = refusal(client.getPort(), Hang.NEVER_MS);
      assertTrue(PortWait.isInUse(refusal), refusal::toString);
    }
  }

  @Test
  void endOfTheWaitNamesCauseAndRemedy() throws Exception {
    int port = Ports.free();
    var connection = new HeldByConnection(port);
    try (connection) {
      assertEquals(
          "an outgoing connection still holds the port. 'ss -tnp sport = :"
              + port
              + "' names its program. End that program, or set a port below 32768.",
          assertInstanceOf(PortWait.StillHeldException.class, refusal(port, 0)).getMessage());
    }
  }

  @Test
  void closedConnectionStillCountsAsHoldingItsPort() throws Exception {
    int port = Ports.free();
    try (var connection = new HeldByConnection(port)) {
      connection.endGracefully();
      assertTrue(FileTcpSockets.isHeldByConnection(port));
    }
  }
}
