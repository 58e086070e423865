package io.gofka.common.tls;

import static io.gofka.common.tls.TestCertificates.pem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the same settings, a client meets the same here as at the TLS of Kafka's broker. */
@InLongRuns
class KafkaKeyFilesTest {
  private static final TestCertificates CA = new TestCertificates("CA");
  private static final Identity ONE = CA.node("one");

  private record Met(String protocol, List<String> chain) {}

  @TempDir Path folder;

  private final Map<String, String> settings = new HashMap<>();

  private String store(String type, String password, String keyPassword, Map<String, Identity> keys)
      throws Exception {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    for (var entry : keys.entrySet()) {
      Certificate[] chain = {entry.getValue().certificate(), CA.ca().certificate()};
      store.setKeyEntry(entry.getKey(), entry.getValue().key(), keyPassword.toCharArray(), chain);
    }
    store.setCertificateEntry("root", CA.ca().certificate());
    Path file = Files.createTempFile(folder, "store", "");
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password.toCharArray());
    }
    return file.toString();
  }

  private void keys(Map<String, Identity> keys) throws Exception {
    settings.put(TlsSettings.KEYSTORE, store("JKS", "secret", "secret", keys));
    settings.put(TlsSettings.KEYSTORE_PASSWORD, "secret");
  }

  private static DefaultSslEngineFactory kafkas(Map<String, String> settings) {
    DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
    factory.configure(new ConfigDef().withClientSslSupport().parse(settings));
    return factory;
  }

  private static Met meet(SSLEngine server) throws SSLException {
    SSLEngine client = kafkas(CA.trusting()).createClientSslEngine("127.0.0.1", 1, "https");
    ByteBuffer toServer = ByteBuffer.allocate(1 << 16);
    ByteBuffer toClient = ByteBuffer.allocate(1 << 16);
    client.beginHandshake();
    for (int i = 0; i < 50 && client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING; i++) {
      step(client, toClient, toServer);
      step(server, toServer, toClient);
    }
    return new Met(
        client.getSession().getProtocol(),
        Stream.of(client.getSession().getPeerCertificates())
            .map(each -> ((X509Certificate) each).getSubjectX500Principal().getName())
            .toList());
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    engine.wrap(ByteBuffer.allocate(0), out);
    engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 16));
    in.compact();
    for (Runnable task; (task = engine.getDelegatedTask()) != null; ) {
      task.run();
    }
  }

  private Met ours() throws SSLException {
    TlsSettings listener = TlsSettings.of(settings).askingForNoCertificates();
    return meet(FileTls.load(listener, "The test").current().serverEngine());
  }

  private void assertSameAsKafka() throws SSLException {
    assertEquals(meet(kafkas(settings).createServerSslEngine("127.0.0.1", 2)), ours());
  }

  @ParameterizedTest
  @CsvSource({
    "JKS,PKCS12,secret,secret",
    "PKCS12,JKS,secret,secret",
    "JKS,jks,secret,other one",
    "PKCS12,pkcs12,secret,other",
    "JCEKS,JCEKS,secret,other",
    "PKCS12,PKCS12,'',''",
    "JKS,JKS,secret,''"
  })
  void storeOfEachKind(String kind, String named, String password, String keyPassword)
      throws Exception {
    String file = store(kind, password, keyPassword, Map.of("node", ONE));
    settings.putAll(
        Map.of(
            "ssl.keystore.type",
            named,
            "ssl.truststore.type",
            named,
            TlsSettings.KEYSTORE,
            file,
            TlsSettings.KEYSTORE_PASSWORD,
            password,
            TlsSettings.KEY_PASSWORD,
            keyPassword,
            TlsSettings.TRUSTSTORE,
            file,
            TlsSettings.TRUSTSTORE_PASSWORD,
            password));
    assertSameAsKafka();
  }

  @ParameterizedTest
  @CsvSource({"a,b,c", "kafka,localhost,broker", "z,mykey,1", "server,client,caroot"})
  void amongSeveralKeysTheSameIsChosen(String first, String second, String third) throws Exception {
    keys(Map.of(first, ONE, second, CA.node("two"), third, CA.node("three")));
    assertSameAsKafka();
  }

  @Test
  void expiredKeyBesideAValidOneIsLeftOut() throws Exception {
    keys(Map.of("a", CA.expired("CN=old"), "b", ONE));
    assertEquals("CN=one", ours().chain().get(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"JKS", "PKCS12"})
  void trustStoreWithoutItsPassword(String kind) throws Exception {
    keys(Map.of("node", ONE));
    settings.put(TlsSettings.TRUSTSTORE, store(kind, "secret", "", Map.of()));
    assertSameAsKafka();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void pemWithAChain(String lineEnd) throws Exception {
    String chain = (ONE.chainPem() + CA.ca().chainPem()).replace("\n", lineEnd);
    settings.put("ssl.keystore.type", "PEM");
    settings.put(TlsSettings.KEY, ONE.keyPem().replace("\n", lineEnd));
    settings.put(TlsSettings.CHAIN, chain);
    assertSameAsKafka();

    settings.keySet().retainAll(List.of("ssl.keystore.type"));
    Path file = folder.resolve("node.pem");
    Files.writeString(file, "subject=one\n" + pem(ONE).replace("\n", lineEnd));
    settings.put(TlsSettings.KEYSTORE, file.toString());
    assertSameAsKafka();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ssl.enabled.protocols | TLSv1.2,TLSv1.1,TLSv1",
        "ssl.enabled.protocols | TLSv1.3 , SSLv3",
        "ssl.protocol | TLSv1.2",
        "ssl.cipher.suites | TLS_AES_256_GCM_SHA384,SSL_RSA_WITH_3DES_EDE_CBC_SHA",
        "ssl.cipher.suites | TLS_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
        "ssl.keymanager.algorithm | PKIX",
        "ssl.trustmanager.algorithm | X509"
      })
  void listsAndAlgorithms(String name, String value) throws Exception {
    keys(Map.of("node", ONE));
    settings.put(name, value);
    assertSameAsKafka();
  }

  @Test
  void oldProtocolsAloneAreRefused() throws Exception {
    keys(Map.of("node", ONE));
    settings.put(TlsSettings.PROTOCOLS, "TLSv1.1");
    assertTrue(assertThrows(TlsException.class, this::ours).getMessage().contains("TLSv1.2"));
  }
}
