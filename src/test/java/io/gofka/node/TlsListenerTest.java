package io.gofka.node;

import static io.gofka.common.tls.TestCertificates.pem;
import static io.gofka.common.tls.TestCertificates.write;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.network.KafkaServerVerticle;
import io.gofka.common.tls.FileTls;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.LogLines;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsSettings;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients at the TLS listeners of one node, with each implementation of TLS. */
@ParameterizedClass
@ValueSource(strings = {"BoringSSL", "SunJSSE"})
@InCi
class TlsListenerTest {
  private static final TestCertificates CA = new TestCertificates("CA");
  private static final Map<String, String> ALICE = CA.trusting(CA.client("CN=alice,O=Shop"));
  private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

  /** Asks for certificates. */
  private static final int STRICT = Ports.free();

  /** Has TLS 1.2 only, and asks for no certificate. */
  private static final int OLD = Ports.free();

  private static final int PLAIN = Ports.free();
  private static final int CONTROLLER = Ports.free();

  @TempDir static Path folder;
  private static TestNode node;

  private final LogLines log = new LogLines(KafkaServerVerticle.class);

  @Parameter String provider;

  @BeforeParameterizedClassInvocation
  static void start(String provider) throws Exception {
    String yaml =
        """
            kafka:
              listeners: SSL://127.0.0.1:%d,OLD_ONE://127.0.0.1:%d,PLAINTEXT://127.0.0.1:%d,TOOLS://127.0.0.1:%d
              controller.listener.names: TOOLS
              listener.security.protocol.map: SSL:SSL,OLD_ONE:SSL,PLAINTEXT:PLAINTEXT,TOOLS:SSL
              ssl.keystore.location: %s
              ssl.truststore.location: %s
              ssl.client.auth: required
              ssl.provider: %s
              authorizer.class.name: StandardAuthorizer
              super.users: User:alice
              listener.name.tools.ssl.client.auth: requested
              ssl.principal.mapping.rules: RULE:^CN=(.*),O=Shop$/$1/
              listener.name.old_one.ssl.enabled.protocols: TLSv1.2
            """
            .formatted(
                STRICT,
                OLD,
                PLAIN,
                CONTROLLER,
                write(folder.resolve("node.pem"), pem(CA.node("first"))),
                write(folder.resolve("ca.pem"), CA.ca().chainPem()),
                provider);
    node = new TestNode().withYaml(yaml);
    node.withEnvironment(Map.of("KAFKA_LISTENER_NAME_OLD__ONE_SSL_CLIENT_AUTH", "none")).start();
  }

  @AfterParameterizedClassInvocation
  static void stop() throws Exception {
    node.close();
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  private static Map<String, Object> client(int port, Map<String, String> tls, String... more) {
    Map<String, Object> settings = node.client(tls);
    settings.put("bootstrap.servers", "127.0.0.1:" + port);
    for (int i = 0; i < more.length; i += 2) {
      settings.put(more[i], more[i + 1]);
    }
    return settings;
  }

  private static void assertServed(Map<String, Object> settings) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      assertEquals(1, admin.describeCluster().nodes().get().size());
    }
  }

  /** The client gives up at once, and the node says why. */
  private void assertRefused(Map<String, Object> settings, String logged) {
    log.provoke(
        logged,
        () -> {
          Throwable failure = assertThrows(ExecutionException.class, () -> assertServed(settings));
          assertInstanceOf(SslAuthenticationException.class, failure.getCause());
        });
  }

  /** The client isn't told, and tries again. */
  private void assertClosed(Map<String, Object> settings, String logged) {
    Admin admin = Admin.create(settings);
    try {
      var nodes = admin.describeCluster().nodes();
      log.provoke(logged, () -> {});
      assertTrue(!nodes.isDone() || nodes.isCompletedExceptionally());
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  private static SSLSocket connect(int port, Map<String, String> tls) throws IOException {
    var sockets = FileTls.load(TlsSettings.of(tls), "Test").current().context().getSocketFactory();
    SSLSocket socket = (SSLSocket) sockets.createSocket("127.0.0.1", port);
    socket.setSoTimeout(Hang.LIMIT_MS);
    return socket;
  }

  private static void ask(Socket socket) throws IOException {
    new WireClient(socket).apiVersions();
  }

  @Test
  void listenersHaveTheirOwnSettings() throws Exception {
    assertServed(client(OLD, CA.trusting()));
    Map<String, Object> tools = client(CONTROLLER, ALICE);
    tools.put("bootstrap.controllers", tools.remove("bootstrap.servers"));
    assertServed(tools);
    assertRefused(
        client(OLD, CA.trusting(), "ssl.enabled.protocols", "TLSv1.3"),
        "none of the versions in ssl.enabled.protocols");
  }

  @Test
  void permissionsAreThoseOfTheUserInTheCertificate() throws Exception {
    assertTrue(mayReadAcls(client(STRICT, ALICE)));
    assertFalse(mayReadAcls(client(STRICT, CA.trusting(CA.client("CN=carol,O=Shop")))));
    assertFalse(mayReadAcls(client(OLD, ALICE)), "this listener asks for no certificate");
    try (SSLSocket socket = connect(CONTROLLER, CA.trusting())) {
      ask(socket); // A certificate is only requested there.
    }
  }

  private static boolean mayReadAcls(Map<String, Object> settings) throws InterruptedException {
    try (Admin admin = Admin.create(settings)) {
      return admin.describeAcls(AclBindingFilter.ANY).values().get().isEmpty();
    } catch (ExecutionException refused) {
      assertInstanceOf(ClusterAuthorizationException.class, refused.getCause());
      return false;
    }
  }

  @Test
  void clientsWithoutAGoodCertificateAreRefused() {
    assertRefused(client(STRICT, CA.trusting()), "it has shown no certificate");
    assertRefused(client(STRICT, CA.trusting(CA.expired("CN=old"))), "certificate has expired");
    Identity ofNamesake = new TestCertificates("CA").client("CN=alice,O=Shop");
    assertRefused(client(STRICT, CA.trusting(ofNamesake)), "from a CA in the trust store");
    assertClosed(
        client(STRICT, CA.trusting(CA.client("CN=bob"))),
        "no rule of ssl.principal.mapping.rules matches CN=bob");
  }

  @Test
  void clientsRefuseAnotherHostNameAndAnotherCa() {
    assertRefused(
        client(OLD, CA.trusting(), "bootstrap.servers", "localhost:" + OLD),
        "by a host name that is in the node's certificate");
    assertRefused(
        client(STRICT, new TestCertificates("other").trusting()), "trusts this node's CA");
  }

  @Test
  void clientsWithTheWrongProtocolAreNamedInTheLog() {
    assertClosed(client(STRICT, Map.of()), "it speaks plaintext, but this listener expects TLS");
    assertClosed(client(PLAIN, ALICE), "it speaks TLS, but this listener has none");
  }

  @Test
  void silentAndSlowClientsHoldNobodyUp() throws Exception {
    List<Socket> idlers = new ArrayList<>();
    try {
      for (int i = 0; i < 20; i++) {
        idlers.add(new Socket(InetAddress.getLoopbackAddress(), STRICT));
        idlers.get(i).getOutputStream().write(new byte[] {0x16, 3, 1}, 0, i % 4);
      }
      try (SSLSocket socket = connect(STRICT, ALICE)) {
        ask(socket);
        // BoringSSL takes the client's first choice.
        assertEquals(
            provider.equals("BoringSSL") && OpenSsl.isAvailable()
                ? "TLS_AES_256_GCM_SHA384"
                : "TLS_AES_128_GCM_SHA256",
            socket.getSession().getCipherSuite());
        socket.startHandshake(); // In TLS 1.3 an update of the keys.
        ask(socket);
      }
    } finally {
      for (Socket idler : idlers) {
        idler.close();
      }
    }
  }

  @Test
  void secondHandshakeIsRefused() throws Exception {
    log.provoke(
        "it wants a second TLS handshake",
        () -> {
          try (SSLSocket socket = connect(OLD, CA.trusting())) {
            ask(socket);
            assertThrows(
                IOException.class,
                () -> {
                  socket.startHandshake();
                  ask(socket);
                });
          }
        });
  }

  @Test
  void noRequestTakesTlsAwayOrNamesAFile() {
    try (Admin admin = Admin.create(client(STRICT, ALICE))) {
      Map.of(
              "listener.security.protocol.map",
              "SSL:PLAINTEXT,OLD_ONE:SSL,PLAINTEXT:PLAINTEXT,TOOLS:SSL,MORE:SSL",
              "listener.name.ssl.ssl.client.auth",
              "none",
              "ssl.keystore.location",
              folder.resolve("ca.pem").toString())
          .forEach(
              (name, value) -> {
                var changes = List.of(set(name, value));
                var altered = admin.incrementalAlterConfigs(Map.of(BROKER, changes)).all();
                String message = assertThrows(ExecutionException.class, altered::get).getMessage();
                assertTrue(message.matches(".*(SSL can't be altered|only be set in).*"), message);
              });
    }
  }

  @Test
  @InLongRuns
  void listenerThatIsAddedWhileTheNodeRunsHasTls() throws Exception {
    int added = Ports.free();
    String listeners =
        String.format(
            Locale.ROOT,
            "SSL://%1$s:%2$d,OLD_ONE://%1$s:%3$d,PLAINTEXT://%1$s:%4$d,TOOLS://%1$s:%5$d,MORE://%1$s:%6$d",
            "127.0.0.1",
            STRICT,
            OLD,
            PLAIN,
            CONTROLLER,
            added);
    String protocols = "SSL:SSL,OLD_ONE:SSL,PLAINTEXT:PLAINTEXT,TOOLS:SSL,MORE:SSL";
    List<AlterConfigOp> changes =
        List.of(set("listeners", listeners), set("listener.security.protocol.map", protocols));
    try (Admin admin = Admin.create(client(STRICT, ALICE))) {
      admin.incrementalAlterConfigs(Map.of(BROKER, changes)).all().get();
    }
    assertTrue(mayReadAcls(client(added, ALICE)));
  }

  private static AlterConfigOp set(String name, String value) {
    return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
  }

  @Test
  void nodeDoesNotStartWithSettingsThatCannotWork() {

    String location = "KAFKA_SSL_KEYSTORE_LOCATION";
    Path expired = write(folder.resolve("expired.pem"), pem(CA.expired("CN=old")));
    Map.of(
            "the certificate of CN=old in " + expired,
            Map.of(location, expired.toString()),
            "ssl.client.auth needs the CAs of the clients",
            Map.of(location, folder + "/node.pem", "KAFKA_SSL_CLIENT_AUTH", "requested"))
        .forEach(
            (reason, environment) -> {
              try (TestNode wrong = new TestNode().with("kafka.listeners", "SSL://127.0.0.1:0")) {
                String message = wrong.withEnvironment(environment).refusedStart();
                assertTrue(message.contains("listener SSL can't use TLS: " + reason), message);
              }
            });
  }

  @Test
  void recordsOfAllSizesComeBackAsTheyWereSent() throws Exception {
    try (Traffic traffic = new Traffic("sizes")) {
      traffic.roundTrip(1, 16_383, 16_384, 65_537, 900_000);
    }
  }

  @Test
  @InLongRuns
  void certificatesAreExchangedUnderLoad() throws Exception {
    try (Traffic traffic = new Traffic("exchange");
        SSLSocket before = connect(STRICT, ALICE)) {
      ask(before);
      for (String name : List.of("second", "third")) {
        Identity next = CA.node(name);
        write(folder.resolve("node.pem"), pem(next));
        Await.until(
            "the node shows " + name,
            // Await would try again after an exception.
            () -> assertDoesNotThrow(() -> shownUnderLoad(traffic)).equals(next.certificate()));
      }
      traffic.roundTrip(100);
      ask(before);
    }
  }

  private static Certificate shownUnderLoad(Traffic traffic) throws Exception {
    traffic.roundTrip(100, 200_000, 5_000);
    try (SSLSocket socket = connect(STRICT, ALICE)) {
      ask(socket);
      return socket.getSession().getPeerCertificates()[0];
    }
  }

  /** A producer and a consumer of one partition. */
  private static final class Traffic implements AutoCloseable {
    private final Random random = new Random(1);
    private final String topic;
    private final KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            client(STRICT, ALICE), new ByteArraySerializer(), new ByteArraySerializer());
    private final KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            client(STRICT, ALICE, "auto.offset.reset", "earliest"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());

    Traffic(String topic) {
      this.topic = topic;
      consumer.assign(List.of(new TopicPartition(topic, 0)));
    }

    void roundTrip(int... sizes) throws Exception {
      List<byte[]> sent = new ArrayList<>();
      for (int size : sizes) {
        byte[] value = new byte[size];
        random.nextBytes(value);
        sent.add(value);
        producer.send(new ProducerRecord<>(topic, value)).get();
      }
      List<byte[]> read = new ArrayList<>();
      Await.until(
          "all records are read",
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> read.add(record.value()));
            return read.size() >= sent.size();
          });
      assertArrayEquals(sent.toArray(), read.toArray());
    }

    @Override
    public void close() {
      producer.close();
      consumer.close();
    }
  }
}
