package io.gofka.testing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.common.tls.LogLines;
import io.gofka.local.HeldPort;
import io.gofka.support.InLongRuns;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** TLS, users and fixed ports, as Kafka's producer meets them. */
@InLongRuns
class SecuredClusterTest {
  private static void produce(Map<String, String> settings, String value) throws Exception {
    try (var producer =
        new KafkaProducer<>(
            new HashMap<String, Object>(settings),
            new StringSerializer(),
            new StringSerializer())) {
      producer.send(new ProducerRecord<>("orders", value)).get();
    }
  }

  private static Throwable refusal(Map<String, String> settings) {
    return assertThrows(ExecutionException.class, () -> produce(settings, "refused")).getCause();
  }

  @Nested
  class WithTlsAndUsers {
    private static GofkaCluster cluster;

    @BeforeAll
    static void start() {
      cluster =
          GofkaCluster.builder()
              .nodes(2)
              .topics("orders")
              .tls()
              .user("shop", "a \"b\" \\ ${c}=ä")
              .user("Guest.One@example.com", "guest")
              .setting("authorizer.class.name", "StandardAuthorizer")
              .setting("super.users", "User:shop")
              .start();
    }

    @AfterAll
    static void close() {
      cluster.close();
    }

    @Test
    void theFirstUserWritesAndTheClusterReads() throws Exception {
      assertEquals("SASL_SSL", cluster.clientSettings().get("security.protocol"));
      produce(cluster.clientSettings(), "two books");
      assertEquals("two books", cluster.awaitRecords("orders", 1).get(0).value());
    }

    @Test
    void gofkasClientTakesTheSameSettings() {
      try (var kafka =
          Gofka.builder(cluster.bootstrap()).properties(cluster.clientSettings()).connect()) {
        assertEquals(1, kafka.admin().topic("orders").await().indefinitely().partitions().size());
      }
    }

    @Test
    void aConsumerWithoutALoginSaysSoAndIsNotConnected() throws Exception {
      Map<String, String> tls = cluster.clientSettings();
      tls.keySet().removeIf(name -> !name.startsWith("ssl."));
      try (var log = new LogLines(Class.forName("io.gofka.client.connection.Connector"));
          var kafka = Gofka.builder(cluster.bootstrap()).properties(tls).connect()) {
        var consumer =
            kafka
                .consume(Topic.ofStrings("orders"))
                .group("forgetful", Position.earliest())
                .startBlocking(record -> {});
        log.provoke("perhaps it expects a login", () -> {});
        assertFalse(consumer.status().isConnected());
      }
    }

    @Test
    void anotherUserHasItsOwnPermissions() {
      assertInstanceOf(
          AuthorizationException.class, refusal(cluster.clientSettings("Guest.One@example.com")));
      assertEquals(
          "There is no user root: the cluster has [shop, Guest.One@example.com]",
          assertThrows(IllegalArgumentException.class, () -> cluster.clientSettings("root"))
              .getMessage());
    }

    @Test
    void aWrongPasswordAndAnUnknownCaAreRefused() {
      Map<String, String> wrong = cluster.clientSettings();
      wrong.compute(
          "sasl.jaas.config", (name, text) -> text.replace("password=\"", "password=\"x"));
      assertInstanceOf(SaslAuthenticationException.class, refusal(wrong));
      Map<String, String> distrusting = cluster.clientSettings();
      distrusting.keySet().removeIf(name -> name.startsWith("ssl."));
      assertInstanceOf(SslAuthenticationException.class, refusal(distrusting));
    }
  }

  @Test
  void anIssuerNeedsKafkasName() {
    var builder = GofkaCluster.builder().setting("login.oauth.issuer", "http://127.0.0.1:1");
    assertEquals(
        "login.oauth.issuer is a name of Gofka's files, but setting takes Kafka's names: see docs/settings.md",
        assertThrows(IllegalArgumentException.class, builder::start).getMessage());
  }

  @Test
  void aCertificateSaysWhoTheClientIs() throws Exception {
    var builder =
        GofkaCluster.builder()
            .nodes(2)
            .topics("orders")
            .tls()
            .setting("ssl.client.auth", "required")
            .setting("authorizer.class.name", "StandardAuthorizer")
            .setting("super.users", "User:CN=shop");
    try (var cluster = builder.start()) {
      assertInstanceOf(AuthorizationException.class, refusal(cluster.clientSettings("guest")));
      produce(cluster.clientSettings("shop"), "two books");
      assertEquals(1, cluster.records("orders").size());
    }
  }

  @Test
  void aFixedPortIsUsedAgainAfterARestartAndRefusedWhenItIsTaken() throws Exception {
    try (HeldPort free = HeldPort.take(0)) {
      var builder =
          GofkaCluster.builder()
              .topics("orders")
              .port(free.number())
              .user("shop", "pw")
              .setting("sasl.enabled.mechanisms", "PLAIN");
      try (var cluster = builder.start()) {
        assertEquals("127.0.0.1:" + free.number(), cluster.bootstrap());
        cluster.restart(1);
        produce(cluster.clientSettings(), "two books");
        assertEquals(1, cluster.records("orders").size());
      }
    }
    try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var builder = GofkaCluster.builder().port(other.getLocalPort());
      String message = assertThrows(IllegalStateException.class, builder::start).getMessage();
      assertTrue(message.contains("port " + other.getLocalPort() + " can't be opened"), message);
    }
  }

  @Test
  void recordsHaveBytesAndHeaders() {
    try (var cluster = GofkaCluster.start("orders")) {
      byte[] noText = {0, -1, -128};
      cluster.send("orders", null, "Bücher", Map.of("source", "web"));
      cluster.sendBytes("orders", noText, null, Map.of("trace", noText));

      var stored = cluster.records("orders");
      assertEquals("orders-0@0 null: Bücher", stored.get(0).toString());
      assertEquals(Map.of("source", "web"), stored.get(0).headers());
      assertArrayEquals(noText, stored.get(1).keyBytes());
      assertNull(stored.get(1).valueBytes());
      assertArrayEquals(noText, stored.get(1).headerBytes("trace"));
    }
  }
}
