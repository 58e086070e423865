package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.node.MetadataVerticle;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class NodeHttpTest {
  private final Vertx vertx = TestVertx.forTest(EventLoops.options(1));

  private Future<Optional<URI>> start(Map<String, String> settings, List<Integer> ports) {
    Bus bus = new Bus(vertx);
    Stages stages = new Stages(EventLoops.of(vertx, 1));
    NodeHttp http =
        new NodeHttp(
            vertx,
            bus,
            stages,
            NodeConfigReader.read(settings),
            new LogShards(1),
            Optional.empty(),
            Optional.empty(),
            Authorizer.ALLOW_ALL,
            new AuditLog((delayMs, action) -> {}));
    return stages
        .control(new MetadataVerticle(bus))
        .compose(next -> http.open(ports))
        .compose(opened -> http.serve(Optional.empty(), Optional.empty(), Clock.SYSTEM));
  }

  @Test
  void portInUseIsSkipped() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI page = await(start(Map.of(), List.of(taken.getLocalPort(), 0))).orElseThrow();
      assertEquals("127.0.0.1", page.getHost());
      assertNotEquals(taken.getLocalPort(), page.getPort());
    }
  }

  @Test
  void lastPortInUseIsNamed() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      ExecutionException failed =
          assertThrows(ExecutionException.class, () -> await(start(Map.of(), List.of(port))));
      String message = assertInstanceOf(StartException.class, failed.getCause()).getMessage();
      assertTrue(message.contains(port + ": the port is in use"), message);
    }
  }

  @Test
  void nodeWithoutDashboardHasNoPage() throws Exception {
    assertEquals(Optional.empty(), await(start(Map.of("visualizer.enabled", "false"), List.of(0))));
  }
}
