package io.gofka.cluster.discovery;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.gofka.common.FoundNode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.node.TestVertx;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DiscoveryVerticleTest {

  private final String group = "verticle-" + ProcessHandle.current().pid();
  private final List<Integer> ports = Stream.of(Ports.free(), Ports.free()).sorted().toList();
  private final int contact = ports.get(1);
  private final Vertx vertx = TestVertx.create();
  private final Vertx otherVertx = TestVertx.create();
  private final List<FoundNodes> announced = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
    await(otherVertx.close());
  }

  private static FoundNode node(String name) {
    return new FoundNode(name, Set.of(Role.BROKER), new HostPort("127.0.0.1", 1));
  }

  @SuppressWarnings("ReferenceEquality") // The very instance of Vert.x.
  private DiscoveryVerticle verticle(Vertx on, String name, int port) {
    Bus bus = new Bus(on);
    if (on == vertx) {
      var _ = bus.listen(PlatformAddresses.NODES_FOUND, announced::add);
    }
    Places places =
        new Places(
            node(name),
            port,
            List.of(new HostPort("127.0.0.1", contact)),
            Optional.empty(),
            new HostPort("224.2.2.3", 1),
            group);
    return new DiscoveryVerticle(bus, places);
  }

  private void awaitLast(List<FoundNode> nodes) {
    Await.until(
        () -> nodes + " after " + announced,
        () -> !announced.isEmpty() && announced.get(announced.size() - 1).nodes().equals(nodes));
  }

  /** Of two clusters, Hazelcast moves the one with the higher address, if that knows the other. */
  @Test
  void findsAListedNodeThatStartsLaterAndHasTheHigherAddress() throws Exception {
    await(vertx.deployVerticle(verticle(vertx, "early", ports.get(0))));
    awaitLast(List.of());
    await(otherVertx.deployVerticle(verticle(otherVertx, "listed", contact)));
    awaitLast(List.of(node("listed")));
  }

  @Test
  @Needs(Need.LINUX)
  void outgoingConnectionLeavesItsPortFreeForAListener() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket listed = new ServerSocket(contact, 50, loopback)) {
      listed.setSoTimeout(Hang.LIMIT_MS);
      await(vertx.deployVerticle(verticle(vertx, "caller", ports.get(0))));
      try (Socket accepted = listed.accept()) {
        accepted.setSoTimeout(Hang.LIMIT_MS);
        // Hazelcast sets a socket's options after connecting, and before sending.
        assertNotEquals(-1, accepted.getInputStream().read());

        // Hazelcast binds before connecting, so Linux gives this port to no other connection.
        assertDoesNotThrow(() -> new ServerSocket(accepted.getPort(), 1, loopback).close());
      }
    }
  }

  @Test
  @InLongRuns
  void announcesNobodyThenTheOtherAndComesBackWhenHazelcastFails() throws Exception {
    await(vertx.deployVerticle(verticle(vertx, "one", contact)));
    awaitLast(List.of());
    String other = await(otherVertx.deployVerticle(verticle(otherVertx, "two", Ports.free())));
    awaitLast(List.of(node("two")));
    List<HazelcastInstance> running =
        Hazelcast.getAllHazelcastInstances().stream()
            .filter(each -> each.getConfig().getClusterName().equals(group))
            .toList();
    assertEquals(2, running.size());
    running.forEach(each -> each.getLifecycleService().terminate());
    announced.clear();
    awaitLast(List.of(node("two")));
    await(otherVertx.undeploy(other));
    awaitLast(List.of());
  }
}
