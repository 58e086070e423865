package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Connections above a limit, which is altered while the broker runs. */
@InLongRuns
class ConnectionLimitsIT {
  private static final ConfigResource ALL = new ConfigResource(ConfigResource.Type.BROKER, "");
  private static final int SILENT_MS = 500;

  /** Enough for the administrator to come back. */
  private static final int PER_HOST = 10;

  /** ApiVersions 0 with correlation id 1 and no client id. */
  private static final byte[] REQUEST = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("limits"));

  private Admin admin;

  @BeforeEach
  void connect() {
    admin = KafkaClients.admin(FIXTURE.bootstrap());
  }

  @AfterEach
  void disconnect() {
    admin.close();
  }

  private void alter(OpType type, String name, String value) throws Exception {
    var operation = new AlterConfigOp(new ConfigEntry(name, value), type);
    KafkaClients.get(admin.incrementalAlterConfigs(Map.of(ALL, List.of(operation))).all());
  }

  private static Socket connection() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), FIXTURE.broker().port());
    socket.getOutputStream().write(REQUEST);
    return socket;
  }

  /** The first byte of the answer, or -1 when the connection is closed instead. */
  private static int read(Socket socket, Duration within) throws IOException {
    socket.setSoTimeout((int) within.toMillis());
    try {
      return socket.getInputStream().read();
    } catch (SocketTimeoutException silent) {
      throw silent; // Not closed, as below: this one is an IOException, too.
    } catch (IOException closed) {
      return -1;
    }
  }

  private static boolean isSilent(Socket socket) throws IOException {
    try {
      read(socket, Duration.ofMillis(SILENT_MS));
      return false;
    } catch (SocketTimeoutException silent) {
      return true;
    }
  }

  private static void awaitLimit(boolean waits) {
    Await.until(
        () -> "another connection waits: " + waits,
        () -> {
          try (Socket another = connection()) {
            return isSilent(another) == waits;
          }
        });
  }

  @Test
  void connectionAboveTheLimitOfAListenerWaitsUntilAnotherCloses() throws Exception {
    Socket first = connection();
    assertEquals(0, read(first, LIMIT));
    alter(OpType.SET, "listener.name.plaintext.max.connections", "1");
    awaitLimit(true);
    try (Socket second = connection()) {
      assertTrue(isSilent(second));
      first.close();
      alter(OpType.DELETE, "listener.name.plaintext.max.connections", null);
      assertEquals(0, read(second, LIMIT), "it is served in the end");
    }
    awaitLimit(false);
  }

  @Test
  void connectionAboveTheLimitOfItsHostIsClosed() throws Exception {
    alter(OpType.SET, "max.connections.per.ip.overrides", "localhost:" + PER_HOST);
    awaitClosed(true);
    alter(OpType.DELETE, "max.connections.per.ip.overrides", null);
    awaitClosed(false);
    // A name with an empty label fails without a query to a name server.
    assertThrows(
        Exception.class,
        () -> alter(OpType.SET, "max.connections.per.ip.overrides", "name..invalid:1"));
  }

  /** Whether one of more connections than the host may have is closed. */
  private static void awaitClosed(boolean expected) {
    Await.until(
        () -> "connections above the limit are closed: " + expected,
        () -> {
          List<Socket> sockets = new ArrayList<>();
          boolean closed = false;
          for (int i = 0; i <= PER_HOST; i++) {
            sockets.add(connection());
            closed |= read(sockets.get(i), LIMIT) < 0;
          }
          for (Socket socket : sockets) {
            socket.close();
          }
          return closed == expected;
        });
  }
}
