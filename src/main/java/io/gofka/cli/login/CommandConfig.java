package io.gofka.cli.login;

import io.gofka.cli.oauth.IssuerSettings;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.SslProperties;
import io.gofka.client.security.WrongSetting;
import io.gofka.mirror.login.MskLogin;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The file of {@code --command-config} or of a profile: properties of Kafka's clients, with Kafka's
 * meaning. A property about security that would have an effect there, and has none here, is
 * refused.
 */
public final class CommandConfig {
  static final CommandConfig NONE = new CommandConfig("", Map.of());

  static final String PROTOCOL = "security.protocol";
  private static final String MECHANISM = SaslProperties.MECHANISM;
  private static final String JAAS = SaslProperties.JAAS;
  private static final String BOOTSTRAP = "bootstrap.servers";
  private static final String PAGE = "gofka.page";
  static final List<String> PROTOCOLS = List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");

  /** That of UTF-8, which some editors write. It would be a part of the first name. */
  private static final String BYTE_ORDER_MARK = "^\\xEF\\xBB\\xBF";

  private final String file;
  private final Map<String, String> values;

  private CommandConfig(String file, Map<String, String> values) {
    this.file = file;
    this.values = values;
  }

  /** In the encoding of Kafka's tools: ISO 8859-1 with Unicode escapes. */
  static CommandConfig read(Path file) {
    Properties properties = new Properties();
    try {
      String text = new String(SmallFiles.read(file), StandardCharsets.ISO_8859_1);
      properties.load(new StringReader(text.replaceFirst(BYTE_ORDER_MARK, "")));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException("The file " + file + " can't be read", unreadable);
    }
    Map<String, String> values = new TreeMap<>();
    properties
        .stringPropertyNames()
        .forEach(name -> values.put(name, properties.getProperty(name).strip()));
    return new CommandConfig(file.toString(), values);
  }

  /** The addresses of brokers; empty when the file has none. */
  public List<String> bootstrap() {
    return value(BOOTSTRAP).map(text -> List.of(text.split("\\s*,\\s*", -1))).orElse(List.of());
  }

  /** The address of the cluster's dashboard. */
  public Optional<String> page() {
    return value(PAGE);
  }

  /** As it is written, which may be wrong. */
  public String shownProtocol() {
    return value(PROTOCOL).orElse("PLAINTEXT");
  }

  public Optional<String> user() {
    return value(JAAS).flatMap(JaasLogin::parse).map(Login::user);
  }

  /** The URL at which {@code gofka login} logs in. */
  public Optional<String> issuer() {
    return value(IssuerSettings.ISSUER);
  }

  /** Whether any property is about {@code gofka login}. */
  public boolean hasIssuer() {
    return values.keySet().stream().anyMatch(name -> name.startsWith(IssuerSettings.PREFIX));
  }

  boolean hasSecrets() {
    return values.keySet().stream()
        .anyMatch(
            name ->
                name.matches(".*\\.(password|secret|key|jaas.config)")
                    || RegistryLogin.REST.isSecret(name, values.get(name))
                    || ConnectLogin.REST.isSecret(name, values.get(name)));
  }

  Map<String, String> values() {
    return values;
  }

  /** The properties of this file, with these in place of its own. */
  Map<String, String> with(
      Bootstrap bootstrap,
      Optional<SslProperties> tls,
      Map<String, String> login,
      Optional<String> page) {
    Map<String, String> all = new TreeMap<>(values);
    all.keySet().removeIf(CommandConfig::isAboutSecurity);
    all.put(BOOTSTRAP, bootstrap.text());
    all.put(PROTOCOL, (login.isEmpty() ? "" : "SASL_") + (tls.isPresent() ? "SSL" : "PLAINTEXT"));
    tls.map(SslProperties::forAnyFolder).ifPresent(all::putAll);
    all.putAll(login);
    page.ifPresent(address -> all.put(PAGE, address));
    return all;
  }

  /** The properties that the client takes as they are, such as {@code client.id}. */
  public Map<String, String> forClient() {
    Map<String, String> accepted = new TreeMap<>(values);
    accepted.keySet().removeIf(name -> isAboutSecurity(name) || !ClientBuilder.accepts(name));
    return accepted;
  }

  static boolean isAboutSecurity(String name) {
    return name.matches("(ssl|sasl|security)\\..+");
  }

  private Optional<String> value(String name) {
    return Optional.ofNullable(values.get(name));
  }

  String protocol() {
    if (value(PROTOCOL).isEmpty()
        && values.keySet().stream().anyMatch(CommandConfig::isAboutSecurity)) {
      throw mistake(PROTOCOL + " is missing, so there would be neither TLS nor a login");
    }
    String protocol = shownProtocol().toUpperCase(Locale.ROOT);
    if (!PROTOCOLS.contains(protocol)) {
      throw mistake(PROTOCOL + " must be one of " + String.join(", ", PROTOCOLS));
    }
    return protocol;
  }

  Optional<SslProperties> tls() {
    if (!protocol().endsWith("SSL")) {
      return Optional.empty();
    }
    for (String name : values.keySet()) {
      if (name.startsWith("ssl.") && !SslProperties.names().contains(name)) {
        throw mistake(name + " is not supported by this command line");
      }
    }
    return Optional.of(new SslProperties(values));
  }

  Optional<String> mechanism() {
    return value(MECHANISM)
        .map(
            name ->
                name.equalsIgnoreCase(Login.MSK_IAM)
                    ? Login.MSK_IAM
                    : mechanism(file + ": " + MECHANISM, name));
  }

  /**
   * @param where names the option or property, for the mistake
   */
  static String mechanism(String where, String name) {
    String upper = name.toUpperCase(Locale.ROOT);
    if (!Login.MECHANISMS.contains(upper)) {
      throw new IllegalArgumentException(
          where + " takes " + String.join(", ", Login.MECHANISMS) + "; not " + name);
    }
    return upper;
  }

  boolean logsInByKerberos() {
    return protocol().startsWith("SASL_") && SaslProperties.asksForKerberos(values, mechanism());
  }

  /** Whether the file itself says that a login goes without TLS. */
  boolean logsInWithoutTls() {
    return protocol().equals("SASL_PLAINTEXT");
  }

  /**
   * @param only the mechanism that takes the place of the file's
   */
  Optional<Login> login(Optional<String> only) {
    if (!protocol().startsWith("SASL_")) {
      return Optional.empty();
    }
    Optional<String> own = mechanism();
    try {
      Optional<MskLogin> iam = MskLogin.find(values);
      if (iam.isPresent()) {
        if (only.isPresent() && !only.equals(own)) {
          throw mistake("a login with AWS IAM can't use the mechanism " + only.get());
        }
        return iam.map(MskLogin::forCommand);
      }
      return Optional.of(
          SaslProperties.read(values, only.or(() -> own), Optional.empty())
              .orElseThrow(() -> mistake(JAAS + " is missing; add it, or give --user")));
    } catch (WrongSetting wrong) {
      throw mistake(wrong.getMessage());
    }
  }

  /** The login with tokens of the issuer, to which this file adds at most SASL extensions. */
  Login loginAtIssuer(Login tokens, Optional<String> only) {
    if (!protocol().startsWith("SASL_")) {
      throw mistake("%s needs %s=SASL_SSL".formatted(IssuerSettings.ISSUER, PROTOCOL));
    }
    return withExtensions(tokens, only);
  }

  /** Refuses the properties {@code sasl.*} that a login at the issuer can't follow. */
  void checkSaslForIssuer() {
    withExtensions(Login.bearer(new Secret.Fixed("unused"), Map.of()), Optional.empty());
  }

  private Login withExtensions(Login tokens, Optional<String> only) {
    if (!only.or(this::mechanism).orElse(Login.BEARER).equals(Login.BEARER)) {
      throw mistake(IssuerSettings.ISSUER + " takes no other mechanism than " + Login.BEARER);
    }
    try {
      return SaslProperties.read(
              values, Optional.empty(), Optional.of(tokens), IssuerSettings.ISSUER)
          .orElseThrow();
    } catch (WrongSetting wrong) {
      throw mistake(wrong.getMessage());
    }
  }

  private IllegalArgumentException mistake(String what) {
    return new IllegalArgumentException(file + ": " + what);
  }
}
