package io.gofka.common.tls;

import static io.gofka.common.tls.TestCertificates.pem;
import static io.gofka.common.tls.TestCertificates.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@InCi
class FileTlsTest {
  private static final TestCertificates CA = new TestCertificates("CA");
  private static final Identity ONE = CA.node("one");
  private static final Identity TWO = CA.node("two");
  private static final String LOCATION = TlsSettings.KEYSTORE;

  @TempDir Path folder;

  private static FileTls load(Object... pairs) {
    Map<String, String> settings = new HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      settings.put((String) pairs[i], pairs[i + 1].toString());
    }
    return FileTls.load(TlsSettings.of(settings), "The test");
  }

  private static void assertHas(Identity identity, FileTls tls) {
    assertEquals(List.of(identity.certificate()), tls.current().certificates());
  }

  private static void assertRefused(String reason, Object... pairs) {
    String message = assertThrows(TlsException.class, () -> load(pairs)).getMessage();
    assertTrue(message.contains(reason), message);
    assertFalse(message.contains("hunter") || message.contains("-----"), message);
  }

  private Path file(String text) {
    return write(folder.resolve("node.pem"), text);
  }

  @Test
  void pemIsReadInAnyOrderAndWithAnyLineEnds() {
    String mixed = CA.ca().chainPem() + "Bag Attributes\n" + ONE.chainPem() + ONE.keyPem();
    assertHas(ONE, load(LOCATION, file((char) 0xfeff + mixed.replace("\n", "\r\n"))));
    for (String lineEnd : List.of("\n", " ", "\\n")) {
      String key = ONE.keyPem().replace("\n", lineEnd);
      String chain = ONE.chainPem().replace("\n", lineEnd);
      assertHas(ONE, load(TlsSettings.KEY, key, TlsSettings.CHAIN, chain));
    }
  }

  @Test
  @Needs(Need.OPENSSL)
  void keysOfOpenSslAreReadInAllTheirForms() {
    write(folder.resolve("ec.key"), ONE.keyPem());
    write(folder.resolve("ec.crt"), ONE.chainPem());
    String out = " -passout pass:hunter2 -out ";
    String script =
        String.join(
            " && openssl ",
            "cd '" + folder + "'",
            "req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout rsa.key -out rsa.crt",
            "req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout ed.key -out ed.crt",
            "rsa -in rsa.key -traditional -out rsa.pkcs1",
            "rsa -in rsa.key -traditional -aes256" + out + "rsa.locked1",
            "pkcs8 -topk8 -in rsa.key -v2 aes-256-cbc" + out + "rsa.locked2",
            "pkcs8 -topk8 -in ec.key -v2 des3 -v2prf hmacWithSHA1" + out + "ec.locked3",
            "pkcs8 -topk8 -in ec.key -v1 PBE-SHA1-3DES" + out + "ec.locked4",
            "ec -in ec.key -des3" + out + "ec.locked5",
            "ec -in ec.key -out ec.sec1");
    var made = ForkedProcess.run(List.of("sh", "-c", script), Hang.LIMIT);
    assertEquals(0, made.exitCode(), made.all());
    for (String key :
        "rsa.key ed.key rsa.pkcs1 ec.sec1 rsa.locked1 rsa.locked2 ec.locked3 ec.locked4 ec.locked5"
            .split(" ", -1)) {
      String pair = folder.resolve(key) + "," + folder.resolve(key.replaceAll("\\..*", ".crt"));
      FileTls tls = load(LOCATION, pair, TlsSettings.KEY_PASSWORD, "hunter2");
      assertEquals(1, tls.current().certificates().size(), key);
      if (key.contains("locked")) {
        assertRefused("is encrypted; set ssl.key.password", LOCATION, pair);
        assertRefused("is not the password", LOCATION, pair, TlsSettings.KEY_PASSWORD, "hunter3");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PKCS12", "JKS"})
  void storesAreReadWithTheirPasswords(String type) throws Exception {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    X509Certificate[] chain = {ONE.certificate(), CA.ca().certificate()};
    store.setKeyEntry("node", ONE.key(), "hunter1".toCharArray(), chain);
    store.setCertificateEntry("ca", CA.ca().certificate());
    Path file = folder.resolve("store");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, "hunter2".toCharArray());
    }
    String password = TlsSettings.KEYSTORE_PASSWORD;
    assertHas(ONE, load(LOCATION, file, password, "hunter2", TlsSettings.KEY_PASSWORD, "hunter1"));
    assertRefused(password + " is not the password of " + file, LOCATION, file, password, "hunter");
    assertRefused("; set ssl.key.password", LOCATION, file, password, "hunter2");
    assertRefused("needs a password", LOCATION, file);
    FileTls trust = load(TlsSettings.TRUSTSTORE, file, TlsSettings.TRUSTSTORE_PASSWORD, "hunter2");
    assertTrue(List.of(trust.current().trustManager().getAcceptedIssuers()).contains(chain[1]));
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 300));
    assertRefused("is incomplete", LOCATION, file, password, "hunter2");
  }

  @Test
  void mistakesAreToldInOneSentence() {
    assertRefused("(ssl.keystore.location) doesn't exist", LOCATION, folder.resolve("none"));
    assertRefused("is not a file", LOCATION, folder);
    assertRefused("is not in PEM, PKCS#12 or JKS", LOCATION, file(""));
    assertRefused("must be a path", LOCATION, pem(ONE));
    assertRefused("not 0 keys and 1 certificates", LOCATION, file(ONE.chainPem()));
    assertRefused("don't belong together", LOCATION, file(ONE.keyPem() + TWO.chainPem()));
    assertRefused("is damaged", LOCATION, file(pem(ONE).replaceFirst("\nM", "\n!")));
    assertRefused(" expired at ", LOCATION, file(pem(CA.expired("CN=old"))));
    assertRefused("both ", LOCATION, file(pem(ONE)), TlsSettings.KEY, ONE.keyPem());
    assertRefused("no trusted certificate", TlsSettings.TRUSTED, ONE.keyPem());
    assertRefused("doesn't offer", TlsSettings.CIPHER_SUITES, "ECDHE-RSA-AES128-GCM-SHA256");
    assertRefused(
        "no cipher suite for TLSv1.2",
        TlsSettings.CIPHER_SUITES,
        "TLS_AES_128_GCM_SHA256",
        TlsSettings.PROTOCOLS,
        "TLSv1.2");
  }

  private static boolean settle(FileTls tls) {
    assertFalse(tls.look(Instant.now()), "files that have just changed are used");
    return tls.look(Instant.now());
  }

  @Test
  void filesThatCannotBeUsedLeaveTheOldOnesAndAreToldOnce() throws Exception {
    Path key = write(folder.resolve("tls.key"), ONE.keyPem());
    Path chain = write(folder.resolve("tls.crt"), ONE.chainPem());
    FileTls tls = load(LOCATION, key + ", " + chain);
    try (LogLines log = new LogLines(FileTls.class)) {
      write(key, TWO.keyPem());
      assertFalse(settle(tls));
      assertFalse(tls.look(Instant.now().plus(Duration.ofHours(1))));
      assertEquals(1, log.count("don't belong together"));
      write(chain, TWO.chainPem().substring(0, 200));
      assertFalse(settle(tls));
      assertEquals(1, log.count("is incomplete"));
      Files.delete(chain);
      assertFalse(settle(tls));
      assertEquals(1, log.count("doesn't exist"));
      assertHas(ONE, tls);
      write(chain, TWO.chainPem());
      assertTrue(settle(tls));
      assertEquals(1, log.count("now has the certificate of CN=two"));
      assertHas(TWO, tls);
    }
  }

  @Test
  void swapOfKubernetesIsFollowedAlsoByTheOptionsForVertx() throws Exception {
    TestCertificates other = new TestCertificates("other CA");
    for (String version : List.of("1", "2")) {
      Path data = Files.createDirectory(folder.resolve(version));
      write(data.resolve("node.pem"), pem(version.equals("1") ? ONE : TWO));
      write(data.resolve("ca.pem"), (version.equals("1") ? CA : other).ca().chainPem());
    }
    Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("1"));
    FileTls tls =
        load(
            LOCATION,
            Files.createSymbolicLink(folder.resolve("node.pem"), Path.of("..data/node.pem")),
            TlsSettings.TRUSTSTORE,
            Files.createSymbolicLink(folder.resolve("ca.pem"), Path.of("..data/ca.pem")));
    var keys = (X509KeyManager) tls.keyCertOptions().getKeyManagerFactory(null).getKeyManagers()[0];
    var trust =
        (X509TrustManager) tls.trustOptions().getTrustManagerFactory(null).getTrustManagers()[0];
    X509Certificate[] client = {CA.client("CN=alice").certificate()};
    trust.checkClientTrusted(client, "EC");
    String begun = keys.chooseServerAlias("EC", null, null);

    Path next = Files.createSymbolicLink(folder.resolve("..next"), Path.of("2"));
    Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);
    assertTrue(settle(tls));

    assertEquals(TWO.key(), keys.getPrivateKey(keys.chooseServerAlias("EC", null, null)));
    assertEquals(ONE.certificate(), keys.getCertificateChain(begun)[0]);
    assertThrows(CertificateException.class, () -> trust.checkClientTrusted(client, "EC"));
  }

  @Test
  void expiryIsAnnouncedOnceADay() {
    FileTls tls = load(LOCATION, file(pem(ONE)));
    Instant until = ONE.certificate().getNotAfter().toInstant();
    try (LogLines log = new LogLines(FileTls.class)) {
      for (long hours : new long[] {-200, -100, -99, -1, 1, 2}) {
        tls.look(until.plus(Duration.ofHours(hours)));
      }
      assertEquals(2, log.count("expires at"));
      assertEquals(1, log.count("expired at"));
    }
  }
}
