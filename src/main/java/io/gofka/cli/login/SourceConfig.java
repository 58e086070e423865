package io.gofka.cli.login;

import io.gofka.client.connection.Login;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.WrongSetting;
import io.gofka.mirror.login.KerberosSourceLogin;
import io.gofka.mirror.login.MskLogin;
import io.gofka.mirror.login.OAuthLogin;
import io.gofka.mirror.login.ReferencedKey;
import io.gofka.mirror.login.SecretReferences;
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
    SecretReferences.check(config.values());
    Map<String, String> properties = new TreeMap<>();
    try {
      if (config.protocol().startsWith("SASL_")) {
        properties.putAll(login(file, config));
      }
      if (config.tls().isPresent()) {
        properties.putAll(ReferencedKey.withoutFiles(config.values()));
      }
    } catch (WrongSetting wrong) {
      throw new IllegalArgumentException(file + ": " + wrong.getMessage(), wrong);
    }
    if (!config.protocol().equals("PLAINTEXT")) {
      properties.put(CommandConfig.PROTOCOL, config.protocol());
    }
    Optional.ofNullable(config.values().get(FETCH_MAX_BYTES))
        .ifPresent(it -> properties.put(FETCH_MAX_BYTES, it));
    return new SourceConfig(
        properties,
        config.values().keySet().stream()
            .filter(it -> !CommandConfig.isAboutSecurity(it) && !it.equals(FETCH_MAX_BYTES))
            .toList());
  }

  private static Map<String, String> login(Path file, CommandConfig config) {
    return MskLogin.find(config.values())
        .map(MskLogin::properties)
        .or(() -> OAuthLogin.find(config.values()).map(OAuthLogin::withoutFiles))
        .or(() -> kerberos(config))
        .orElseGet(() -> password(file, config));
  }

  private static Optional<Map<String, String>> kerberos(CommandConfig config) {
    return config.logsInByKerberos()
        ? Optional.of(KerberosSourceLogin.read(config.values()).asProperties())
        : Optional.empty();
  }

  private static Map<String, String> password(Path file, CommandConfig config) {
    if (!config.values().containsKey(SaslProperties.JAAS)) {
      throw new IllegalArgumentException(
          file + ": give user and password in sasl.jaas.config, as for Kafka's Java clients");
    }
    Login login = config.login(Optional.empty()).orElseThrow();
    Map<String, String> properties = new TreeMap<>();
    properties.put(SaslProperties.JAAS, JaasLogin.text(login));
    login.mechanism().ifPresent(it -> properties.put(SaslProperties.MECHANISM, it));
    return properties;
  }

  /** Without the values, which have passwords and keys. */
  @Override
  public String toString() {
    return properties.keySet().toString();
  }
}
