package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.gofka.EmbeddedNode;
import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TlsSettings;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.command.ProbeNode.Outcome;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes whose connections take longer to open than a caller waits. */
@InLongRuns
class SlowHandshakesTest {
  private static final int ANSWER_TIMEOUT_MS = 500;
  private static final ClusterSecret SECRET =
      new ClusterSecret(List.of("the-secret-of-a-slow-cluster"), true);

  @TempDir Path folder;

  private final List<AutoCloseable> running = new CopyOnWriteArrayList<>();
  private final List<Promise<Void>> held = new CopyOnWriteArrayList<>();
  private TalkingNode caller;
  private TalkingNode called;
  private Detour detour;

  @AfterEach
  void stop() throws Exception {
    for (int i = running.size() - 1; i >= 0; i--) {
      running.get(i).close();
    }
  }

  private TalkingNode node(
      String name, ClusterSecret secret, Optional<NodeTls> tls, int answerTimeoutMs) {
    HostPort bind = new HostPort("127.0.0.1", 0);
    var settings =
        new RpcSettings(
            bind, List.of(), false, 50, 3, Optional.empty(), secret, tls, answerTimeoutMs);
    TalkingNode node = new TalkingNode(name, "", settings);
    running.add(node);
    return node;
  }

  private void start(ClusterSecret secret, Optional<NodeTls> tls, String slowStep) {
    called = node("called", secret, tls, Hang.NEVER_MS);
    caller = node("caller", secret, tls, ANSWER_TIMEOUT_MS);
    detour = new Detour(called.vertx, called::address);
    detour.holdAt(slowStep, this::hold);
  }

  private Future<Void> hold() {
    Promise<Void> released = Promise.promise();
    held.add(released);
    return released.future();
  }

  private Outcome probe() {
    return caller
        .ask(CommandAddresses.PROBE_NODE, new ProbeNode("called", detour.address()))
        .outcome();
  }

  private void awaitAnswer() {
    assertEquals(Outcome.SILENT, probe());
    awaitDespiteLateHandshakes(() -> probe() == Outcome.ANSWERED);
  }

  /** A handshake continues only after a later call has ended, so every handshake is late. */
  private void awaitDespiteLateHandshakes(Callable<Boolean> isAnswered) {
    Await.until(
        "the node answers",
        () -> {
          List<Promise<Void>> earlier = List.copyOf(held);
          try {
            return isAnswered.call();
          } finally {
            earlier.forEach(Promise::tryComplete);
          }
        });
  }

  @Test
  void nodeIsReachedThoughEveryTlsHandshakeIsLate() throws IOException {
    start(SECRET, Optional.of(tls()), "");
    awaitAnswer();
  }

  /** The proof is the first message that has the caller's name. */
  @Test
  void nodeIsReachedThoughEveryProofIsLate() {
    start(SECRET, Optional.empty(), "caller");
    awaitAnswer();
  }

  @Test
  void keptConnectionDoesNotAnswerForAHostThatHasDied() {
    start(ClusterSecret.NONE, Optional.empty(), "");
    awaitAnswer();
    detour.vanish();
    assertEquals(Outcome.SILENT, probe());
  }

  @Test
  void keptConnectionDoesNotHideThatAProcessHasEnded() {
    start(ClusterSecret.NONE, Optional.empty(), "");
    awaitAnswer();
    called.close();
    Await.until("the port is closed", () -> probe() == Outcome.REFUSED);
  }

  @Test
  void statusForFormingAQuorumIsCurrent() {
    start(ClusterSecret.NONE, Optional.empty(), "");
    awaitAnswer();
    called.learnsClusterId("learnt-later");
    AtomicReference<NodeStatus> status = new AtomicReference<>();
    awaitDespiteLateHandshakes(
        () -> {
          status.set(caller.ask(RaftAddresses.HELLO, new Hello(detour.address())));
          return true;
        });
    assertEquals("learnt-later", status.get().clusterId());
  }

  @Test
  void brokerJoinsThoughItsControllersAddressIsSlow() throws Exception {
    HostPort controller = new HostPort("127.0.0.1", Ports.free());
    startNode("a", "broker,controller", controller.port(), controller);
    TalkingNode network = node("network", ClusterSecret.NONE, Optional.empty(), Hang.NEVER_MS);
    detour = new Detour(network.vertx, () -> controller);
    detour.holdAt("", () -> network.vertx.timer(RpcSettings.ANSWER_TIMEOUT_MS + 200));
    assertTimeoutPreemptively(
        Hang.LIMIT, () -> startNode("b", "broker", Ports.free(), detour.address()));
  }

  /** Returns when the broker is registered and serves clients. */
  private void startNode(String name, String roles, int port, HostPort controller)
      throws InterruptedException {
    running.add(
        EmbeddedNode.start(
            Map.of(
                "server.node_id",
                name,
                "server.roles",
                roles,
                "server.address",
                "127.0.0.1",
                "server.port",
                String.valueOf(port),
                "server.data_dir",
                folder.resolve(name).toString(),
                "server.cluster.peers",
                "a=" + controller,
                "http.port",
                "-1",
                "kafka.listeners",
                "PLAINTEXT://127.0.0.1:0")));
  }

  private NodeTls tls() throws IOException {
    Instant from = Instant.now().minus(Duration.ofDays(1));
    Instant until = from.plus(Duration.ofDays(365));
    CertificateAuthority ca = new CertificateAuthority("CN=ca", from, until);
    Identity own = ca.issue("CN=node", List.of("127.0.0.1"), from, until);
    Path keys = Files.writeString(folder.resolve("node.pem"), own.keyPem() + own.chainPem());
    Path trusted = Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem());
    return new NodeTls(
        TlsSettings.of(
            Map.of(
                "ssl.keystore.location",
                keys.toString(),
                "ssl.truststore.location",
                trusted.toString())),
        true,
        "");
  }
}
