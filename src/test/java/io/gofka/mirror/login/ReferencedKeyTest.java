package io.gofka.mirror.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientTls;
import io.gofka.client.security.WrongSetting;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TestCertificates;
import io.gofka.common.tls.TlsException;
import io.gofka.mirror.login.LoginMachine.AwsKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReferencedKeyTest {
  private static final Map<String, String> PROPERTIES =
      Map.of("ssl.keystore.key", "${e:KEY}", "ssl.keystore.certificate.chain", "${e:CHAIN}");

  private final TestCertificates ca = new TestCertificates("CA");
  private final Map<String, String> values = new HashMap<>();
  private final Supplier<ClientTls.Stores> stores =
      ((ClientTls.Latest)
              ReferencedKey.tls(PROPERTIES, LoginMachine.ofUser(values::get, AwsKeys.ENVIRONMENT)))
          .stores();

  @Test
  void previousKeyServesUntilKeyAndCertificateBelongTogether() {
    Identity old = ca.client("CN=old");
    Identity next = ca.client("CN=next");
    values.put("${e:KEY}", next.keyPem());
    values.put("${e:CHAIN}", old.chainPem());
    String why = assertThrows(TlsException.class, stores::get).getMessage();
    assertTrue(why.startsWith("the key's reference on this machine: "), why);

    values.put("${e:KEY}", old.keyPem());
    ClientTls.Stores first = stores.get();
    values.put("${e:KEY}", next.keyPem());
    assertSame(first, stores.get());

    values.put("${e:CHAIN}", next.chainPem());
    assertNotSame(first, stores.get());
    assertEquals(
        next.keyPem(), stores.get().load().current().asPemSettings().get("ssl.keystore.key"));
  }

  @Test
  void referencesAreSentAsTheyAreWritten() {
    assertEquals(PROPERTIES, ReferencedKey.withoutFiles(PROPERTIES));
    assertThrows(
        WrongSetting.class,
        () -> ReferencedKey.withoutFiles(Map.of("ssl.keystore.key", "${e:KEY}")));
    assertThrows(
        IllegalArgumentException.class,
        () -> SecretReferences.check(Map.of("ssl.keystore.certificate.chain", "${e:CHAIN}")));
  }
}
