package io.gofka.client.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.KerberosTickets.Renewal;
import io.gofka.client.connection.Login;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading the properties asks no KDC. */
class KerberosPropertiesTest {
  private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule required ";
  private static final String JAAS = SaslProperties.JAAS;

  @Test
  void propertiesAreKeptWithAbsolutePaths() {
    String jaas = MODULE + "useKeyTab=true keyTab='a \"b\".keytab' principal=ann serviceName=bus;";
    Map<String, String> written =
        Map.of(
            JAAS,
            jaas,
            "sasl.kerberos.ticket.renew.jitter",
            "0.0001",
            "sasl.kerberos.kinit.cmd",
            "/usr/bin/kinit");

    KerberosProperties kept =
        KerberosProperties.read(KerberosProperties.read(written).asProperties());

    assertEquals(Optional.of(Path.of("a \"b\".keytab").toAbsolutePath()), kept.options().keytab());
    assertEquals("bus", kept.service());
    assertEquals(new Renewal(0.8, 0.0001, 60_000), kept.renewal());
  }

  @ParameterizedTest
  @CsvSource({JAAS + "," + MODULE + "useTicketCache=true;", "sasl.kerberos.service.name,kafka"})
  void mechanismNeedNotBeNamedAndHttpGetsNoHeader(String name, String value) {
    Login login =
        SaslProperties.read(Map.of(name, value), Optional.empty(), Optional.empty()).orElseThrow();

    assertTrue(login.isKerberos());
    var refused = assertThrows(CompletionException.class, login.authorization()::join);
    assertTrue(refused.getMessage().contains("only for Kafka's protocol"), refused::getMessage);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "storeKey=true | | needs the option useKeyTab=true or useTicketCache=true",
        "useKeyTab=true keyTab=k | | needs the option principal",
        "ticketCache=c | | ticketCache, which needs useTicketCache=true",
        "useTicketCache=true password=hush | | password, which Krb5LoginModule doesn't have",
        "useTicketCache=true serviceName=a | sasl.kerberos.service.name=b | differs from",
        "useTicketCache=true | sasl.kerberos.ticket.renew.jitter=2 | from 0 to 1, not 2",
        "useTicketCache=true | sasl.login.class=my.Login | sasl.login.class is not supported"
      })
  void mistakeIsNamed(String options, String property, String told) {
    Map<String, String> all = new HashMap<>(Map.of(JAAS, MODULE + options + ";"));
    if (property != null) {
      all.put(property.split("=")[0], property.split("=")[1]);
    }

    var mistake = assertThrows(WrongSetting.class, () -> KerberosProperties.read(all));

    assertTrue(mistake.getMessage().contains(told), mistake::getMessage);
  }
}
