package io.gofka.broker.network;

import static io.gofka.common.tls.TestCertificates.pem;
import static io.gofka.common.tls.TestCertificates.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.LogLines;
import io.gofka.common.tls.PrincipalRules;
import io.gofka.common.tls.ServerTls;
import io.gofka.common.tls.ServerTls.ClientAuth;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.internal.tcnative.SSL;
import io.netty.util.ReferenceCounted;
import io.netty.util.concurrent.ImmediateExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Which TLS a connection gets, and what BoringSSL keeps between connections. */
@Needs(Need.LINUX)
class TlsEnginesTest {
  private static final TestCertificates CA = new TestCertificates("CA");
  private static final Identity NODE = CA.node("node");
  private static final Map<String, String> ALICE = CA.trusting(CA.client("CN=alice"));

  @TempDir Path folder;

  private final LogLines log = new LogLines(TlsEngines.class);
  private final SSLContext alice = FileTls.load(TlsSettings.of(ALICE), "Alice").current().context();
  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private TlsEngines engines;

  @BeforeEach
  void needBoringSsl() {
    OpenSsl.ensureAvailability();
  }

  @AfterEach
  void close() {
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    Optional.ofNullable(engines).ifPresent(TlsEngines::close);
    log.close();
  }

  private void listen(String provider, ClientAuth clientAuth, String suites) {
    var settings =
        Map.of(
            "ssl.keystore.location", write(folder.resolve("node.pem"), pem(NODE)).toString(),
            "ssl.truststore.certificates", CA.ca().chainPem(),
            "ssl.cipher.suites", suites);
    var rules = Optional.of(new PrincipalRules("DEFAULT", "rules"));
    var tls = new ServerTls(FileTls.load(TlsSettings.of(settings), "Test"), clientAuth, rules);
    engines = new TlsEngines(tls, "TEST", provider);
  }

  private SSLEngine client(String protocol) {
    SSLEngine client = alice.createSSLEngine("node.example", 9093);
    client.setUseClientMode(true);
    client.setEnabledProtocols(new String[] {protocol});
    return client;
  }

  private EmbeddedChannel channel(SslHandler handler) {
    channels.add(new EmbeddedChannel(handler));
    return channels.get(channels.size() - 1);
  }

  private SslHandler handlerFor(ByteBuf hello) {
    return engines.newHandler(hello.alloc(), hello, ImmediateExecutor.INSTANCE);
  }

  /** Returns the node's side, after the handshake and one answer. */
  private SSLEngine connect(SSLEngine engine) {
    EmbeddedChannel client = channel(new SslHandler(engine));
    SslHandler handler = handlerFor((ByteBuf) client.outboundMessages().element());
    EmbeddedChannel node = channel(handler);
    node.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {7}));
    while (pass(client, node) + pass(node, client) > 0) {}
    assertFalse(client.inboundMessages().isEmpty());
    return handler.engine();
  }

  private static int pass(EmbeddedChannel from, EmbeddedChannel to) {
    int count = 0;
    for (Object bytes; (bytes = from.readOutbound()) != null; count++) {
      to.writeInbound(bytes);
    }
    return count;
  }

  private static boolean isNative(SSLEngine engine) {
    return engine instanceof ReferenceCounted;
  }

  @ParameterizedTest
  @CsvSource({
    "'',NONE,'',with BoringSSL",
    "BoringSSL,REQUIRED,'',with BoringSSL",
    "sunjsse,NONE,'',the JDK: ssl.provider is SunJSSE",
    "'',REQUESTED,'',the JDK: BoringSSL takes only client certificates with",
    "BoringSSL,NONE,TLS_AES_256_GCM_SHA384,the JDK: ssl.cipher.suites"
  })
  void logSaysWhichIsUsed(String provider, ClientAuth clientAuth, String suites, String line) {
    listen(provider, clientAuth, suites);
    assertEquals(1, log.count(line));
    assertEquals(line.equals("with BoringSSL"), isNative(connect(client("TLSv1.3"))));
  }

  @Test
  void clientWithoutEllipticCurvesGetsTheJdk() {
    listen("", ClientAuth.NONE, "");
    // No session id, one suite of DHE, no compression, and the group ffdhe2048.
    String rest = "00" + "0002009e" + "0100" + "0008" + "000a0004" + "00020100";
    ByteBuf hello = Unpooled.wrappedBuffer(new byte[43], HexFormat.of().parseHex(rest));
    assertFalse(isNative(handlerFor(hello).engine()));
    for (int bytes = 0; bytes < hello.readableBytes(); bytes++) {
      assertTrue(BoringSsl.mayServe(hello.slice(0, bytes)), "the curves may follow");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void sessionIsResumedWithItsPrincipalUntilTheFilesChange(String protocol) throws Exception {
    listen("BoringSSL", ClientAuth.REQUIRED, "");
    connect(client(protocol));
    var second = (ReferenceCountedOpenSslEngine) connect(client(protocol));
    assertTrue(SSL.isSessionReused(second.sslPointer()));
    SSLSession resumed = second.getSession();
    assertEquals("User:CN=alice", engines.tls().principalOf(resumed).orElseThrow().toString());

    Identity renewed = renew();
    SSLEngine later = client(protocol);
    connect(later);
    assertEquals(renewed.certificate(), later.getSession().getPeerCertificates()[0]);
  }

  @ParameterizedTest
  @ValueSource(strings = {"BoringSSL", "SunJSSE"})
  void alertOfOpenSslWithoutEncryptionIsUnderstood(String provider) {
    listen(provider, ClientAuth.NONE, "");
    ByteBuf hello = channel(new SslHandler(client("TLSv1.3"))).readOutbound();
    EmbeddedChannel node = channel(handlerFor(hello));
    node.writeInbound(hello);
    ByteBuf unknownCa = Unpooled.wrappedBuffer(HexFormat.of().parseHex("15030300020230"));
    Throwable failure = assertThrows(Exception.class, () -> node.writeInbound(unknownCa));
    String reason = HandshakeFailure.reason(failure, true).orElseThrow();
    assertTrue(reason.contains("check that it trusts this node's CA"), reason);
  }

  @Test
  @Needs(Need.OPENSSL)
  void renewedKeyThatBoringSslCannotUseIsServedByTheJdk() throws Exception {
    listen("", ClientAuth.NONE, "");
    // BoringSSL takes no exponent of more than 33 bits.
    String make =
        "openssl req -x509 -nodes -subj /CN=a -keyout - -newkey rsa:1024"
            + " -pkeyopt rsa_keygen_pubexp:0x10000000001";
    var made = ForkedProcess.run(List.of("sh", "-c", make), Duration.ofMinutes(2));
    write(folder.resolve("node.pem"), made.out());
    engines.tls().files().latest();
    assertEquals(1, log.count("the JDK: BoringSSL can't be used"));
    assertFalse(isNative(handlerFor(Unpooled.EMPTY_BUFFER).engine()));
  }

  @Test
  void nativeMemoryIsFreedWithTheLastConnectionOfItsCertificate() throws Exception {
    listen("", ClientAuth.NONE, "");
    ReferenceCounted old = context();
    var connection = (ReferenceCounted) connect(client("TLSv1.3"));
    renew();
    assertEquals(1, old.refCnt());
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    assertEquals(List.of(0, 0), List.of(connection.refCnt(), old.refCnt()));

    ReferenceCounted current = context();
    engines.close();
    assertEquals(0, current.refCnt());
  }

  private Identity renew() {
    Identity renewed = CA.node("renewed");
    write(folder.resolve("node.pem"), pem(renewed));
    engines.tls().files().latest();
    return renewed;
  }

  private ReferenceCounted context() throws Exception {
    var field = TlsEngines.class.getDeclaredField("boringSsl");
    return (ReferenceCounted) ReflectionSupport.tryToReadFieldValue(field, engines).get();
  }
}
