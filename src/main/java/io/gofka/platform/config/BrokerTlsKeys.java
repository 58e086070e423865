package io.gofka.platform.config;

import static io.gofka.platform.config.ValueRule.oneOfIgnoringCase;

import java.util.List;

/**
 * Broker settings for TLS. Unlike in Kafka, none can be altered while the broker runs, so that no
 * request can make a node read a file. Their files are read again when they change.
 */
final class BrokerTlsKeys {
  private BrokerTlsKeys() {}

  static List<ConfigKey> all() {
    return List.of(
        text(
            "ssl.keystore.location",
            null,
            "File with the node's private key and certificates, in PEM, PKCS#12 or JKS; or PEM"
                + " files separated by commas, such as tls.key,tls.crt. Changed files are read"
                + " again. Like every ssl.* setting, it can be made for a single listener with the"
                + " prefix listener.name.<name in lower case>."),
        secret("ssl.keystore.password", "Password of a key store in PKCS#12 or JKS."),
        secret(
            "ssl.key.password",
            "Password of the private key. Default in PKCS#12 and JKS: that of the store."),
        secret("ssl.keystore.key", "The private key as text in PEM, instead of a file."),
        secret("ssl.keystore.certificate.chain", "The certificates of that key, as text in PEM."),
        text(
                "ssl.client.auth",
                "none",
                "Whether clients must (required) or may (requested) show a certificate of a"
                    + " trusted CA. For a SASL_SSL listener it counts only with the listener's"
                    + " prefix.")
            .allowing(oneOfIgnoringCase("required", "requested", "none")),
        text(
            "ssl.truststore.location",
            null,
            "File with the certificates of the trusted CAs, in PEM, PKCS#12 or JKS, or several"
                + " files separated by commas. Changed files are read again."),
        secret("ssl.truststore.password", "Password of a trust store in PKCS#12 or JKS."),
        secret(
            "ssl.truststore.certificates",
            "The certificates of the trusted CAs as text in PEM, instead of a file."),
        text(
            "ssl.principal.mapping.rules",
            "DEFAULT",
            "Rules that turn the subject of a client certificate into a user name, separated by"
                + " commas: RULE:pattern/replacement/, perhaps followed by L or U for lower or"
                + " upper case, or DEFAULT for the whole subject. The first that matches applies."),
        ConfigKey.of(
                ConfigType.LIST,
                "ssl.enabled.protocols",
                "TLSv1.2,TLSv1.3",
                "Versions of TLS that are accepted. Older ones than TLSv1.2 never are, as in the JVM.")
            .allowing(
                new ValueRule(
                    "of TLSv1.2 and TLSv1.3, perhaps beside older versions",
                    list -> areVersions((List<?>) list))),
        ConfigKey.of(
            ConfigType.LIST,
            "ssl.cipher.suites",
            "",
            "Cipher suites that are accepted, the preferred one first. Default: those with forward"
                + " secrecy and AES-GCM or ChaCha20."),
        text(
                "ssl.endpoint.identification.algorithm",
                "https",
                "Whether a node that connects to another one checks the host name in its"
                    + " certificate: https, or empty for no check.")
            .withoutEffect("between nodes, server.cluster.tls.verify_hosts decides that"),
        text("ssl.keymanager.algorithm", "SunX509", "How the JVM chooses among several keys.")
            .allowing(oneOfIgnoringCase("SunX509", "NewSunX509", "PKIX").orEmpty()),
        text("ssl.trustmanager.algorithm", "PKIX", "How the JVM checks certificates.")
            .allowing(oneOfIgnoringCase("PKIX", "SunPKIX", "X509", "X.509", "SunX509").orEmpty()),
        storeType("ssl.keystore.type"),
        storeType("ssl.truststore.type"),
        text("ssl.protocol", "TLSv1.3", "Newest version of TLS.")
            .allowing(
                oneOfIgnoringCase("TLS", "SSL", "TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3").orEmpty())
            .withoutEffect("ssl.enabled.protocols sets the versions"));
  }

  private static boolean areVersions(List<?> names) {
    return names.stream()
            .allMatch(name -> name.toString().matches("SSLv(2Hello|3)|TLSv1(\\.[123])?"))
        && (names.isEmpty() || names.contains("TLSv1.2") || names.contains("TLSv1.3"));
  }

  private static ConfigKey storeType(String name) {
    return text(name, "JKS", "Format of the store.")
        .allowing(oneOfIgnoringCase("PEM", "PKCS12", "JKS", "JCEKS").orEmpty())
        .withoutEffect("the format is recognized by the content");
  }

  private static ConfigKey text(String name, String byDefault, String documentation) {
    return ConfigKey.of(ConfigType.STRING, name, byDefault, documentation);
  }

  private static ConfigKey secret(String name, String documentation) {
    return ConfigKey.of(ConfigType.PASSWORD, name, null, documentation);
  }
}
