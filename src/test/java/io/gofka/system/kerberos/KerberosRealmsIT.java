package io.gofka.system.kerberos;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.common.tls.TestCertificates;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A principal of a trusted realm logs in over TLS, with Streams and with a mirror. */
@InLongRuns
@Needs(Need.KERBEROS)
class KerberosRealmsIT {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  private static final Topic<String, String> NOTES = Topic.ofStrings("notes");
  private static final String SERVICE = "kafka/localhost";
  private static final String KEYTAB = "useKeyTab=true keyTab='%s' principal='%s@PARTNER.TEST';";

  private final TestCertificates ca = new TestCertificates("CA");
  private final int port = Ports.free();
  private final String bootstrap = "localhost:" + port;

  @TempDir Path allowed;

  @Test
  void principalOfAnotherRealmIsAUserOnlyByARule() throws Exception {
    try (Kdc kdc = new Kdc();
        Kdc partner = kdc.trustedRealm("PARTNER.TEST");
        Broker source = new GofkaProcess(source(kdc));
        Broker target = new GofkaProcess(target(kdc))) {
      source.launch();
      target.start();
      source.awaitReady();
      try (Gofka client = client(login(KEYTAB.formatted(partner.add("ann"), "ann")))) {
        var denied =
            assertThrows(GofkaException.AccessDenied.class, () -> await(client.admin().brokers()));
        assertTrue(denied.getMessage().contains("name for ann@PARTNER.TEST"), denied::getMessage);
      }

      Path keytab = partner.add("Bob");
      Map<String, String> bob = login(KEYTAB.formatted(keytab, "Bob"));
      try (Admin admin = Admin.create(new HashMap<>(bob))) {
        get(admin.createTopics(List.of(new NewTopic(ORDERS.name(), 1, (short) 1))).all());
      }
      Await.until(source::log, () -> source.log().contains("principal=\"User:bob-partner\""));
      assertStreamsWriteANote(bob);

      partner.kinit("Bob", keytab);
      Path cache = Files.copy(partner.cache(), allowed.resolve("cache"));
      createMirror(kdc, target, login("useTicketCache=true ticketCache='" + cache + "';"));
      try (Gofka client = Gofka.connect(target.bootstrap())) {
        Await.until("both topics are there", () -> await(client.admin().topics()).size() >= 2);
        assertEquals("TEA", await(client.read(NOTES, Position.earliest()).toUni()).value());
      }
    }
  }

  private void assertStreamsWriteANote(Map<String, String> login) {
    Streams app = Streams.named("shop");
    app.stream(ORDERS).map(order -> order.toUpperCase(Locale.ROOT)).to(NOTES);
    try (Gofka client = client(login)) {
      await(client.admin().ensureTopic(NOTES.name(), 1));
      await(client.send(ORDERS.record("tea")));
      try (RunningStreams running = app.on(client).start()) {
        await(running.ready());
        assertEquals("TEA", await(client.read(NOTES, Position.earliest()).toUni()).value());
      }
    }
  }

  private void createMirror(Kdc kdc, Broker target, Map<String, String> login) throws Exception {
    Properties properties = new Properties();
    properties.putAll(login);
    Path file = kdc.write("source.properties", "");
    try (var out = Files.newBufferedWriter(file)) {
      properties.store(out, null);
    }
    String words =
        "mirror create old --source %s --bootstrap %s --source-config %s"
            .formatted(bootstrap, target.bootstrap(), file);
    ForkedProcess.Result created =
        ForkedProcess.run(
            GofkaProcess.shortLived("200m", List.of(kdc.jvmOption()), words.split(" ")), LIMIT);
    assertEquals(0, created.exitCode(), created::all);
  }

  private Gofka client(Map<String, String> login) {
    Map<String, String> properties = new HashMap<>(login);
    return Gofka.builder(properties.remove("bootstrap.servers")).properties(properties).connect();
  }

  private Map<String, String> login(String options) {
    Map<String, String> login = new HashMap<>(Kdc.login(Kdc.MODULE + options));
    login.putAll(ca.trusting());
    login.putAll(Map.of("security.protocol", "SASL_SSL", "bootstrap.servers", bootstrap));
    return login;
  }

  private BrokerSettings source(Kdc kdc) {
    var identity = ca.server("localhost");
    return BrokerSettings.named("kerberos-realms")
        .withJvmOption(kdc.jvmOption())
        .with("listeners", "SASL_SSL://127.0.0.1:" + port)
        .with("advertised.listeners", "SASL_SSL://" + bootstrap)
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.key", identity.keyPem().replace('\n', ' '))
        .with("ssl.keystore.certificate.chain", identity.chainPem().replace('\n', ' '))
        .with("sasl.jaas.config", Kdc.jaas(SERVICE, kdc.add(SERVICE)))
        .with(
            "sasl.kerberos.principal.to.local.rules",
            "RULE:[1:$1@$0](B.*@PARTNER[.]TEST)s/@.*/-partner/L,DEFAULT");
  }

  private BrokerSettings target(Kdc kdc) {
    return BrokerSettings.named("kerberos-realms-target")
        .withJvmOption(kdc.jvmOption())
        .with("config.providers", "directory")
        .with("config.providers.directory.param.allowed.paths", allowed.toString());
  }
}
