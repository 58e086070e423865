package io.gofka.cli.login;

import io.gofka.client.connection.Login;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.SslProperties;
import io.gofka.mirror.SourceClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The file of {@code --source-config}: TLS and login at a mirror's source.
 *
 * @param properties for a client on any machine, so with keys and certificates in place of paths
 * @param unused names of the file's other properties
 */
public record SourceConfig(Map<String, String> properties, List<String> unused) {
  /** Also raises the client's limit for one answer, and so for one batch. */
  private static final String FETCH_MAX_BYTES = "fetch.max.bytes";

  /**
   * Also reads the files that it names.
   *
   * @throws IllegalArgumentException for a mistake in any of them
   */
  public static SourceConfig read(Path file) {
    CommandConfig config = CommandConfig.read(file);
    SourceClients.checkReferences(config.values());
    if (config.mechanism().filter(Login.BEARER::equals).isPresent()) {
      throw new IllegalArgumentException(
          file + ": a mirror can't log in with OAUTHBEARER; use SCRAM, PLAIN or a certificate");
    }
    if (config.protocol().startsWith("SASL_")
        && !config.values().containsKey(SaslProperties.JAAS)) {
      throw new IllegalArgumentException(
          file + ": give user and password in sasl.jaas.config, as for Kafka's Java clients");
    }
    Optional<SslProperties> tls = config.tls();
    Optional<Login> login = config.login(Optional.empty());
    Map<String, String> properties = new TreeMap<>();
    tls.map(SslProperties::withoutFiles).ifPresent(properties::putAll);
    login.ifPresent(it -> properties.put(SaslProperties.JAAS, JaasLogin.text(it)));
    login.flatMap(Login::mechanism).ifPresent(it -> properties.put(SaslProperties.MECHANISM, it));
    if (tls.isPresent() || login.isPresent()) {
      properties.put(
          CommandConfig.PROTOCOL,
          (login.isPresent() ? "SASL_" : "") + (tls.isPresent() ? "SSL" : "PLAINTEXT"));
    }
    Optional.ofNullable(config.values().get(FETCH_MAX_BYTES))
        .ifPresent(it -> properties.put(FETCH_MAX_BYTES, it));
    return new SourceConfig(
        properties,
        config.values().keySet().stream()
            .filter(it -> !CommandConfig.isAboutSecurity(it) && !it.equals(FETCH_MAX_BYTES))
            .toList());
  }

  /** Without the values, which have passwords and keys. */
  @Override
  public String toString() {
    return properties.keySet().toString();
  }
}
