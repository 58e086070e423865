package io.gofka.system.kerberos;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static io.gofka.system.kerberos.Kdc.jaas;
import static io.gofka.system.kerberos.Kdc.login;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gofka's client and a mirror log in at Apache Kafka by GSSAPI. */
@InLongRuns
@Needs(Need.KERBEROS)
class KerberosSourceIT {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  private static final String SERVICE = "kafka/localhost";

  @TempDir Path allowed;

  @Test
  void clientWritesAndMirrorCopiesWhileSessionsExpire() throws Exception {
    try (Kdc kdc = new Kdc();
        Broker kafka = new ApacheKafkaProcess(source(kdc));
        Broker gofka = new GofkaProcess(target(kdc))) {
      Path keytab = kdc.add("mirror");
      Map<String, String> login = login(jaas("mirror", keytab));
      kafka.launch();
      gofka.start();
      kafka.awaitReady();
      try (Gofka there = Gofka.builder(kafka.bootstrap()).properties(login).connect();
          Gofka here = Gofka.connect(gofka.bootstrap())) {
        await(there.admin().ensureTopic(ORDERS.name(), 1));
        await(there.send(ORDERS.record("first")));

        String create = "create old --source " + kafka.bootstrap();
        ForkedProcess.Result refused = mirror(kdc, gofka, create, keytab);
        assertTrue(refused.err().contains("param.allowed.paths"), refused::all);
        Path permitted = Files.copy(keytab, allowed.resolve("mirror.keytab"));
        ForkedProcess.Result created = mirror(kdc, gofka, create, permitted);
        assertEquals(0, created.exitCode(), created::all);

        long tickets = kdc.issued("AS_REQ", "mirror");
        Await.until(
            "the mirror has renewed its tickets for longer than a session lasts",
            () -> {
              await(there.admin().brokers());
              return kdc.issued("AS_REQ", "mirror") > tickets + 20;
            });
        await(there.send(ORDERS.record("second")));
        Await.until("the topic is there", () -> !await(here.admin().topics()).isEmpty());
        var copied = here.read(ORDERS, Position.earliest()).map(record -> record.value());
        assertEquals(
            List.of("first", "second"), await(copied.select().first(2).collect().asList()));
        ForkedProcess.Result verified = mirror(kdc, gofka, "verify old", keytab);
        assertTrue(verified.out().contains("2 records are equal"), verified::all);
      }
      try (BareLogin bare = new BareLogin(kafka.port())) {
        bare.logIn("mirror", keytab, null);
        assertTrue(bare.isServed());
      }
      assertWrongKeyIsExplained(kdc, kafka, login);
    }
  }

  private static void assertWrongKeyIsExplained(Kdc kdc, Broker kafka, Map<String, String> login) {
    kdc.newKey(SERVICE, "unused.keytab");
    try (Gofka client = Gofka.builder(kafka.bootstrap()).properties(login).connect()) {
      var denied =
          assertThrows(GofkaException.AccessDenied.class, () -> await(client.admin().brokers()));
      assertTrue(denied.getMessage().contains("its principal's current key"), denied::getMessage);
    }
  }

  private static BrokerSettings source(Kdc kdc) {
    return BrokerSettings.named("kerberos-source")
        .withJvmOption(kdc.jvmOption())
        .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "PLAINTEXT")
        .with("sasl.kerberos.service.name", "kafka")
        .with("connections.max.reauth.ms", "1000")
        .with("listener.name.plaintext.gssapi.sasl.jaas.config", jaas(SERVICE, kdc.add(SERVICE)));
  }

  private BrokerSettings target(Kdc kdc) {
    return BrokerSettings.named("kerberos-target")
        .withJvmOption(kdc.jvmOption())
        .with("config.providers", "directory")
        .with("config.providers.directory.param.allowed.paths", allowed.toString());
  }

  private static ForkedProcess.Result mirror(Kdc kdc, Broker target, String words, Path keytab) {
    Map<String, String> login = new HashMap<>(login(jaas("mirror", keytab)));
    login.put("sasl.kerberos.ticket.renew.window.factor", "0");
    login.put("sasl.kerberos.ticket.renew.jitter", "0");
    login.put("sasl.kerberos.min.time.before.relogin", "500");
    String text = login.entrySet().stream().map(String::valueOf).collect(Collectors.joining("\n"));
    String command =
        "mirror %s --bootstrap %s --source-config %s"
            .formatted(words, target.bootstrap(), kdc.write("source.properties", text));
    return ForkedProcess.run(
        GofkaProcess.shortLived("200m", List.of(kdc.jvmOption()), command.split(" ")), LIMIT);
  }
}
