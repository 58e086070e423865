package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofPassword;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.oneOfIgnoringCase;

import java.util.List;

/**
 * Broker settings for TLS. Unlike in Kafka, none can be altered while the broker runs, so that no
 * request can make a node read a file. Their files are read again when they change.
 */
public final class BrokerTlsKeys {
  static final KeySection TLS_KEYS = new KeySection("TLS");

  public static final ConfigKey<String> SSL_KEYSTORE_LOCATION =
      TLS_KEYS.add(
          ofText("ssl.keystore.location", null, ANY),
          "File with the node's private key and certificates, in PEM, PKCS#12 or JKS; or PEM"
              + " files separated by commas, such as tls.key,tls.crt. Changed files are read"
              + " again. Like every ssl.* setting, it can be made for a single listener with the"
              + " prefix listener.name.<name in lower case>.");

  public static final ConfigKey<String> SSL_KEYSTORE_PASSWORD =
      TLS_KEYS.add(
          ofPassword("ssl.keystore.password", ANY), "Password of a key store in PKCS#12 or JKS.");

  public static final ConfigKey<String> SSL_KEY_PASSWORD =
      TLS_KEYS.add(
          ofPassword("ssl.key.password", ANY),
          "Password of the private key. Default in PKCS#12 and JKS: that of the store.");

  public static final ConfigKey<String> SSL_KEYSTORE_KEY =
      TLS_KEYS.add(
          ofPassword("ssl.keystore.key", ANY),
          "The private key as text in PEM, instead of a file.");

  public static final ConfigKey<String> SSL_KEYSTORE_CERTIFICATE_CHAIN =
      TLS_KEYS.add(
          ofPassword("ssl.keystore.certificate.chain", ANY),
          "The certificates of that key, as text in PEM.");

  public static final ConfigKey<String> SSL_CLIENT_AUTH =
      TLS_KEYS.add(
          ofText("ssl.client.auth", "none", oneOfIgnoringCase("required", "requested", "none")),
          "Whether clients must (required) or may (requested) show a certificate of a"
              + " trusted CA. For a SASL_SSL listener it counts only with the listener's"
              + " prefix.");

  public static final ConfigKey<String> SSL_TRUSTSTORE_LOCATION =
      TLS_KEYS.add(
          ofText("ssl.truststore.location", null, ANY),
          "File with the certificates of the trusted CAs, in PEM, PKCS#12 or JKS, or several"
              + " files separated by commas. Changed files are read again.");

  public static final ConfigKey<String> SSL_TRUSTSTORE_PASSWORD =
      TLS_KEYS.add(
          ofPassword("ssl.truststore.password", ANY),
          "Password of a trust store in PKCS#12 or JKS.");

  public static final ConfigKey<String> SSL_TRUSTSTORE_CERTIFICATES =
      TLS_KEYS.add(
          ofPassword("ssl.truststore.certificates", ANY),
          "The certificates of the trusted CAs as text in PEM, instead of a file.");

  public static final ConfigKey<String> SSL_PRINCIPAL_MAPPING_RULES =
      TLS_KEYS.add(
          ofText("ssl.principal.mapping.rules", "DEFAULT", ANY),
          "Rules that turn the subject of a client certificate into a user name, separated by"
              + " commas: RULE:pattern/replacement/, perhaps followed by L or U for lower or"
              + " upper case, or DEFAULT for the whole subject. The first that matches applies.");

  public static final ConfigKey<List<String>> SSL_ENABLED_PROTOCOLS =
      TLS_KEYS.add(
          ofList(
              "ssl.enabled.protocols",
              "TLSv1.2,TLSv1.3",
              new ValueRule(
                  "of TLSv1.2 and TLSv1.3, perhaps beside older versions",
                  list -> areVersions((List<?>) list))),
          "Versions of TLS that are accepted. Older ones than TLSv1.2 never are, as in the JVM.");

  public static final ConfigKey<List<String>> SSL_CIPHER_SUITES =
      TLS_KEYS.add(
          ofList("ssl.cipher.suites", "", ANY),
          "Cipher suites that are accepted, the preferred one first. Default: those with forward"
              + " secrecy and AES-GCM or ChaCha20.");

  public static final ConfigKey<String> SSL_KEYMANAGER_ALGORITHM =
      TLS_KEYS.add(
          ofText(
              "ssl.keymanager.algorithm",
              "SunX509",
              oneOfIgnoringCase("SunX509", "NewSunX509", "PKIX").orEmpty()),
          "How the JVM chooses among several keys.");

  public static final ConfigKey<String> SSL_TRUSTMANAGER_ALGORITHM =
      TLS_KEYS.add(
          ofText(
              "ssl.trustmanager.algorithm",
              "PKIX",
              oneOfIgnoringCase("PKIX", "SunPKIX", "X509", "X.509", "SunX509").orEmpty()),
          "How the JVM checks certificates.");

  public static final ConfigKey<String> SSL_PROVIDER =
      TLS_KEYS.add(
          ofText("ssl.provider", null, oneOfIgnoringCase("SunJSSE", "BoringSSL").orEmpty()),
          "SunJSSE for the JDK's TLS, also in replication. Default: BoringSSL where it can do the same; the log says"
              + " which is used, and why. BoringSSL: also with ssl.client.auth, for clients with"
              + " RSA, P-256 or P-384 keys.");

  private BrokerTlsKeys() {}

  private static boolean areVersions(List<?> names) {
    return names.stream()
            .allMatch(name -> name.toString().matches("SSLv(2Hello|3)|TLSv1(\\.[123])?"))
        && (names.isEmpty() || names.contains("TLSv1.2") || names.contains("TLSv1.3"));
  }
}
