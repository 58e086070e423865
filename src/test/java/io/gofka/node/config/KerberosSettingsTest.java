package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.config.KerberosConfig;
import io.gofka.platform.config.ListenerConfig;
import io.gofka.platform.config.SaslConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's settings for Kerberos at a listener. */
class KerberosSettingsTest {
  private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule required ";

  @TempDir Path folder;

  private ListenerConfig listener(String properties, Map<String, String> variables)
      throws IOException {
    String all = "listeners=SASL_PLAINTEXT://127.0.0.1:9092\n" + properties;
    Path file = Files.writeString(folder.resolve("server.properties"), all);
    return NodeConfigReader.read(Optional.of(file), variables).kafka().listener("SASL_PLAINTEXT");
  }

  @Test
  void kafkasFilesOfferGssapiWithoutNamingIt() throws IOException {
    Path jaas =
        Files.writeString(
            folder.resolve("jaas.conf"),
            """
            KafkaServer {
              %s useKeyTab=true storeKey=true keyTab="FILE:/keys/n.keytab" principal="broker/n@SHOP.TEST";
              org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="one";
            };
            KafkaClient { %1$s useTicketCache=true; };
            """
                .formatted(MODULE));

    ListenerConfig listener =
        listener(
            """
            sasl.kerberos.service.name=broker
            sasl.kerberos.ticket.renew.window.factor=0.7
            sasl.kerberos.principal.to.local.rules=RULE:[1:$1]/U, DEFAULT
            """,
            Map.of("KAFKA_OPTS", "-Djava.security.auth.login.config=" + jaas));

    SaslConfig sasl = new SaslConfig(listener);
    assertEquals(List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN", "GSSAPI"), sasl.mechanisms());
    assertEquals(Map.of("ann", "one"), sasl.plainUsers());
    KerberosConfig kerberos = KerberosConfig.of(listener);
    assertEquals(Path.of("/keys/n.keytab"), kerberos.keytab());
    assertEquals(Optional.of("broker/n@SHOP.TEST"), kerberos.principal());
    assertEquals("broker", kerberos.service());
    assertEquals(Optional.of("ANN"), kerberos.rules().userOf("ann@OTHER.TEST", "SHOP.TEST"));
    assertEquals(Optional.of("app"), kerberos.rules().userOf("app/n@SHOP.TEST", "SHOP.TEST"));
  }

  @Test
  void rulesMatterOnlyToAListenerThatOffersGssapi() throws IOException {
    String rules = "sasl.kerberos.principal.to.local.rules=RULE:[1:$1\n";
    assertFalse(new SaslConfig(listener(rules, Map.of())).offersGssapi());

    settingThatWouldNotBeHonouredStopsTheStart(
        rules + "sasl.jaas.config=MODULE useKeyTab=true keyTab=k principal=p;",
        "of the form RULE:[n:format]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sasl.enabled.mechanisms=GSSAPI | listener.name.sasl_plaintext.gssapi.sasl.jaas.config has",
        "sasl.jaas.config=MODULE useTicketCache=true; | with the node's keytab and principal",
        "sasl.jaas.config=MODULE useKeyTab=true keyTab=k; | with the node's keytab and principal",
        "sasl.jaas.config=MODULE keyTab=k principal=p; | keyTab, which needs useKeyTab=true",
        "sasl.jaas.config=MODULE useKeytab=true; | useKeytab, which Krb5LoginModule doesn't have"
      })
  void settingThatWouldNotBeHonouredStopsTheStart(String line, String told) {
    String mistake =
        assertThrows(
                ConfigMistakesException.class,
                () -> listener(line.replace("MODULE ", MODULE), Map.of()))
            .getMessage();

    assertTrue(mistake.contains(told), mistake);
  }
}
