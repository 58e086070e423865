package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TlsMaterial;
import io.gofka.common.tls.TlsSettings;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets a connection to a node with {@code server.cluster.tls}. */
@InCi
class NodeTlsTest {
  private static final Instant FROM = Instant.EPOCH;
  private static final Instant UNTIL = Instant.parse("2200-01-01T00:00:00Z");
  private static final CertificateAuthority CA = new CertificateAuthority("CN=ours", FROM, UNTIL);
  private static final CertificateAuthority OTHER =
      new CertificateAuthority("CN=other", FROM, UNTIL);
  private static final String CONNECTED = "connected to a";

  @TempDir Path folder;

  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  TalkingNode server;
  TalkingNode client;

  @BeforeEach
  void start() throws IOException {
    log.start();
    ((Logger) Loggers.of(SecretRefusals.class)).addAppender(log);
    server = new TalkingNode("a", "one", settings(tls("a", node(CA), CA)));
    client = new TalkingNode("b", "one");
  }

  @AfterEach
  void stop() {
    ((Logger) Loggers.of(SecretRefusals.class)).detachAppender(log);
    client.close();
    server.close();
  }

  private static Identity node(CertificateAuthority signer) {
    return signer.issue("CN=node", List.of("127.0.0.1"), FROM, UNTIL);
  }

  private Optional<NodeTls> tls(String name, Identity own, CertificateAuthority trusted)
      throws IOException {
    return tls(name, own, trusted, "TLSv1.2,TLSv1.3");
  }

  private Optional<NodeTls> tls(
      String name, Identity own, CertificateAuthority trusted, String protocols)
      throws IOException {
    Path keys = Files.writeString(folder.resolve(name + ".pem"), own.keyPem() + own.chainPem());
    Path ca = Files.writeString(folder.resolve(name + "-ca.pem"), trusted.identity().chainPem());
    NodeTls tls =
        new NodeTls(
            TlsSettings.of(
                Map.of(
                    "ssl.enabled.protocols",
                    protocols,
                    "ssl.keystore.location",
                    keys.toString(),
                    "ssl.truststore.location",
                    ca.toString())),
            true,
            "");
    tls.load();
    return Optional.of(tls);
  }

  private static Optional<NodeTls> optional(Optional<NodeTls> required) {
    NodeTls tls = new NodeTls(required.orElseThrow().load().settings(), false, "");
    tls.load();
    return Optional.of(tls);
  }

  private static RpcSettings settings(Optional<NodeTls> tls) {
    return new RpcSettings(
        new HostPort("127.0.0.1", 0),
        List.of(),
        false,
        50,
        3,
        Optional.empty(),
        ClusterSecret.NONE,
        tls,
        Hang.NEVER_MS);
  }

  /** On a busy machine a handshake may be too late, so this tries until the outcome is logged. */
  private String dialUntil(Optional<NodeTls> tls, HostPort address, String expected) {
    String[] outcome = {""};
    Await.until(
        () -> expected + " in " + outcome[0] + logged(),
        () -> {
          outcome[0] = dial(dialer(tls), address);
          return (outcome[0] + logged()).contains(expected);
        });
    return outcome[0];
  }

  /** It keeps its TLS sessions from one connection to the next. */
  NodeDialer dialer(Optional<NodeTls> tls) {
    Greetings greetings = new Greetings(client.bus, new Leaders(true));
    return client.call(() -> Future.succeededFuture(newDialer(settings(tls), greetings)));
  }

  NodeDialer newDialer(RpcSettings settings, Greetings greetings) {
    return new NodeDialer(client.vertx, settings, greetings, new SplittableRandom(1));
  }

  private String dial(NodeDialer dialer, HostPort address) {
    return client.call(
        () ->
            dialer
                .dial(address, "")
                .onSuccess(NodeConnection::close)
                .map(open -> "connected to " + open.remote().nodeId())
                .otherwise(Throwable::getMessage));
  }

  private void assertRefused(Optional<NodeTls> tls, HostPort address, String sentence) {
    assertFalse(dialUntil(tls, address, sentence).startsWith("connected"));
  }

  private String logged() {
    synchronized (log) {
      return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList().toString();
    }
  }

  @Test
  void nodesOfOneCaConnectAndChangedFilesAreUsed() throws IOException {
    assertEquals(CONNECTED, dialUntil(tls("b", node(CA), CA), server.address(), CONNECTED));

    var _ = tls("a", node(OTHER), OTHER);

    assertEquals(CONNECTED, dialUntil(tls("c", node(OTHER), OTHER), server.address(), CONNECTED));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  void serverResumesNoSessionOfACaThatWasRemoved(String protocol) throws IOException {
    NodeDialer dialer = dialer(tls("b", node(CA), CA, protocol));
    awaitOutcome(dialer, CONNECTED);

    var _ = tls("a", node(CA), OTHER);
    dialUntil(tls("c", node(OTHER), CA), server.address(), CONNECTED);

    assertNotEquals(CONNECTED, dial(dialer, server.address()));

    // This dialer doesn't follow its files, so it is the server that must end the session.
    dialUntilRefusedInHandshake(dialer);
  }

  private void dialUntilRefusedInHandshake(NodeDialer dialer) {
    Await.until(
        this::logged,
        () ->
            !dial(dialer, server.address()).equals(CONNECTED)
                && logged().contains("it has no certificate of a CA"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
  @InLongRuns
  void clientResumesNoSessionOfACaThatWasRemoved(String protocol) throws IOException {
    NodeTls own = tls("b", node(CA), CA, protocol).orElseThrow();
    client.vertx.runOnContext(v -> own.watch(client.vertx));
    NodeDialer dialer = dialer(Optional.of(own));
    awaitOutcome(dialer, CONNECTED);

    TlsMaterial before = own.load().current();
    Files.writeString(folder.resolve("b-ca.pem"), OTHER.identity().chainPem());
    Await.until(() -> "the files are read", () -> !own.load().current().equals(before));

    assertNotEquals(CONNECTED, dial(dialer, server.address()));

    Files.writeString(folder.resolve("b-ca.pem"), CA.identity().chainPem());
    awaitOutcome(dialer, CONNECTED);
  }

  private void awaitOutcome(NodeDialer dialer, String expected) {
    Await.until(() -> expected, () -> dial(dialer, server.address()).equals(expected));
  }

  @Test
  void othersAreRefusedWithTheReason() throws IOException {
    HostPort address = server.address();
    Optional<NodeTls> good = tls("b", node(CA), CA);

    assertRefused(tls("c", node(CA), OTHER), address, "its certificate is not signed by a CA");
    assertRefused(tls("d", node(OTHER), CA), address, "because it has no certificate of a CA");
    assertRefused(good, new HostPort("localhost", address.port()), "is not for this host name");
    assertRefused(
        tls("e", CA.issue("CN=ann", List.of(), FROM, UNTIL), CA), address, "only for a client");
    assertRefused(Optional.empty(), address, "because it doesn't use TLS");
    assertRefused(
        good, client.address(), "TLS with the node at " + client.address() + " has failed");
  }

  @Test
  void bothSidesOfASkippedStepNameTheRemedy() throws IOException {
    assertRefused(tls("b", node(CA), CA), client.address(), "tls.required: false until");
    assertRefused(Optional.empty(), server.address(), "if that node requires TLS");
  }

  @Test
  void optionalTlsAcceptsEveryNodeAndPrefersTls() throws IOException {
    Optional<NodeTls> good = tls("b", node(CA), CA);
    awaitOutcome(dialer(optional(good)), CONNECTED);
    restartServer(optional(good));

    awaitOutcome(dialer(Optional.empty()), CONNECTED);
    awaitOutcome(dialer(good), CONNECTED);
    awaitOutcome(dialer(optional(good)), CONNECTED);

    assertFalse(logged().contains("plaintext"), logged());
  }

  @Test
  void optionalTlsConnectsToANodeWithoutTls() throws IOException {
    restartServer(Optional.empty());

    assertPlaintext(tls("b", node(CA), CA), "has failed: it doesn't use TLS]");
  }

  @Test
  void badCertificateSplitsNodesOnlyIfASideRequiresTls() throws IOException {
    Optional<NodeTls> distrusting = tls("c", node(CA), OTHER);
    assertRefused(optional(distrusting), server.address(), "its certificate is not signed by a CA");
    restartServer(optional(tls("a", node(CA), CA)));

    assertPlaintext(
        distrusting,
        "allows. TLS with the node at "
            + server.address()
            + " has failed: its certificate is not signed");
    assertPlaintext(tls("d", node(OTHER), CA), "it has no certificate of a CA");
    assertNotEquals(CONNECTED, dial(dialer(distrusting), server.address()));
  }

  private void assertPlaintext(Optional<NodeTls> tls, String reason) {
    awaitOutcome(dialer(optional(tls)), CONNECTED);
    Await.until(() -> reason + " in " + logged(), () -> logged().contains(reason));
  }

  void restartServer(Optional<NodeTls> tls) {
    server.close();
    server = new TalkingNode("a", "one", settings(tls));
  }
}
