package io.gofka.node.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.network.LoopTraffic;
import io.gofka.common.Role;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.node.EventLoops;
import io.gofka.node.Stages;
import io.gofka.node.TestVertx;
import io.gofka.node.login.SaslListeners;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.Listener;
import io.gofka.platform.quota.ClientQuotas;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Listeners of a broker whose metadata the test tells. */
class BrokerListenersTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Listener FIRST = new Listener("PLAINTEXT", "127.0.0.1", 0);

  private final Vertx vertx = TestVertx.forTest(EventLoops.options(1));
  private final Bus bus = new Bus(vertx);
  private final BrokerConfig config =
      BrokerConfig.of(
          Map.of(
              "listeners", "PLAINTEXT://127.0.0.1:0",
              "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,OTHER:PLAINTEXT"));
  private final EventLoops loops = EventLoops.of(vertx, 1);
  private KafkaListeners listeners;

  @BeforeEach
  void prepare() throws Exception {
    listeners =
        TestLoop.await(
            KafkaListeners.prepare(
                config,
                ClientQuotas.none(),
                new Stages(loops),
                List.of(new LoopTraffic()),
                new SaslListeners(
                    bus, new AuditLog((delayMs, action) -> {}), loop -> ClusterImage.EMPTY),
                loop -> Future.succeededFuture(new ApiRegistry())));
  }

  @Test
  void alterationThatComesWhileTheListenersOpenHolds() throws Exception {
    ConfigResource broker = ConfigResource.broker(1);
    ImageChange altered =
        ImageUpdate.apply(
            ClusterImage.EMPTY,
            1,
            List.of(ToRecord.config(broker, "listeners", Optional.of("PLAINTEXT://127.0.0.2:0"))));
    new TestLoop(vertx)
        .run(
            () ->
                bus.serve(
                    ImageAddresses.METADATA_IMAGE,
                    asked -> {
                      // Right after the answer, by which the listeners begin to open.
                      vertx.runOnContext(
                          v -> bus.announce(ImageAddresses.METADATA_CHANGED, altered));
                      return Future.succeededFuture(ClusterImage.EMPTY);
                    }));

    open(Optional.empty());

    assertEquals(
        List.of("127.0.0.2"), listeners.configured().stream().map(Listener::host).toList());
  }

  private void open(Optional<Integer> secondPort) throws Exception {
    BrokerListeners opening =
        new BrokerListeners(vertx, bus, Set.of(Role.BROKER), 1, config, listeners, opened -> {});
    TestLoop.await(loops.callOnControlLoop(() -> opening.open(secondPort)));
  }

  private void openWithSecondPort(int port) throws Exception {
    new TestLoop(vertx)
        .run(
            () ->
                bus.serve(
                    ImageAddresses.METADATA_IMAGE,
                    asked -> Future.succeededFuture(ClusterImage.EMPTY)));
    open(Optional.of(port));
  }

  @Test
  void secondPortIsNoFurtherListenerAndClosesWithItsListener() throws Exception {
    int port = Ports.free();
    openWithSecondPort(port);
    new Socket(LOOPBACK, port).close();
    assertEquals(1, listeners.actual().size());
    assertNotEquals(port, listeners.actual().get(0).port());

    TestLoop.await(loops.callOnControlLoop(() -> listeners.change(List.of())));
    assertThrows(ConnectException.class, () -> new Socket(LOOPBACK, port).close());
  }

  private void change(Listener... wanted) throws Exception {
    TestLoop.await(loops.callOnControlLoop(() -> listeners.change(List.of(wanted))));
  }

  /** Two listeners at the same port would take turns with its connections. */
  private void assertOnlyOtherListenerHas(int port) throws Exception {
    new Socket(LOOPBACK, port).close();
    change(FIRST);
    assertThrows(ConnectException.class, () -> new Socket(LOOPBACK, port).close());
  }

  @Test
  void portOfAnotherListenerIsNoSecondPort() throws Exception {
    int port = Ports.free();
    change(FIRST, new Listener("OTHER", "127.0.0.1", port));
    TestLoop.await(loops.callOnControlLoop(() -> listeners.openAlsoAt(FIRST, port)));
    assertOnlyOtherListenerHas(port);
  }

  @Test
  void addedListenerTakesTheSecondPortOver() throws Exception {
    int port = Ports.free();
    openWithSecondPort(port);
    change(FIRST, new Listener("OTHER", "127.0.0.1", port));
    assertOnlyOtherListenerHas(port);
  }

  @Test
  void alterationMayGiveAListenerTheSecondPort() throws Exception {
    int port = Ports.free();
    openWithSecondPort(port);
    var alteration =
        new Alteration.Replacement(
            ConfigResource.broker(1), Map.of("listeners", "PLAINTEXT://127.0.0.1:" + port));
    TestLoop.await(
        loops.callOnControlLoop(() -> bus.request(CommandAddresses.CHECK_ALTERATION, alteration)));
  }

  @Test
  void listenerOpensAlthoughAnotherProgramHasTheSecondPort() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, LOOPBACK)) {
      openWithSecondPort(proxy.getLocalPort());
      new Socket(LOOPBACK, listeners.actual().get(0).port()).close();
    }
  }
}
