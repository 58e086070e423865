package io.gofka.mirror.login;

import static io.gofka.client.security.SaslProperties.JAAS;
import static io.gofka.client.security.SaslProperties.MECHANISM;
import static io.gofka.client.security.SaslProperties.URL;

import io.gofka.client.connection.Login;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.SslProperties;
import io.gofka.client.security.WrongSetting;
import io.gofka.platform.config.BrokerSaslKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mirror's login with OAUTHBEARER. The client reads the properties, but only from a list of
 * names, so that a request can make a broker read no file and ask no server but the allowed URL.
 */
public final class OAuthLogin {
  static final String MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearer";

  private static final String STRIMZI_URL = "oauth.token.endpoint.uri";
  private static final String STRIMZI_FILE = "oauth.access.token.location";
  private static final String TLS = "(oauth\\.)?ssl\\.(key|trust)(store)?\\..+";
  private static final Pattern PROPERTIES =
      Pattern.compile(
          "sasl\\.(mechanism|login\\..+\\.(ms|factor|class)|oauthbearer\\.(token\\.endpoint\\.url"
              + "|client\\.credentials\\.client\\.(id|secret)|scope|header\\.urlencode"
              + "|jwt\\.(retriever|validator)\\.class))");
  private static final Pattern OPTIONS =
      Pattern.compile(
          "clientId|clientSecret|scope|extension_.+|(oauth\\.)?ssl\\.(?!.*\\.location$).+"
              + "|oauth\\.(token\\.endpoint\\.uri|client\\.(id|secret)|scope|audience"
              + "|access\\.token(\\.location)?|sasl\\.extension\\..+)");

  /** The properties {@code sasl.*} but {@code sasl.jaas.config}, whose options are separate. */
  private final Map<String, String> values;

  private final Map<String, String> options;

  private OAuthLogin(Map<String, String> values, Map<String, String> options) {
    this.values = new TreeMap<>(values);
    this.options = new TreeMap<>(options);
  }

  /** Empty if the properties have another mechanism. */
  public static Optional<OAuthLogin> find(Map<String, String> properties) {
    if (!properties.getOrDefault(MECHANISM, "").strip().equalsIgnoreCase(Login.BEARER)) {
      return Optional.empty();
    }
    Map<String, String> values = new TreeMap<>(properties);
    values.keySet().removeIf(name -> !name.startsWith("sasl."));
    values.replaceAll((name, text) -> text.strip());
    values.put(MECHANISM, Login.BEARER);
    Map<String, String> options =
        Optional.ofNullable(values.remove(JAAS)).map(OAuthLogin::options).orElse(Map.of());
    return Optional.of(new OAuthLogin(values, options));
  }

  private static Map<String, String> options(String jaas) {
    return JaasLogin.options("OAuthBearer", jaas)
        .orElseThrow(
            () ->
                new WrongSetting(
                    JAAS,
                    "must be Kafka's OAuthBearerLoginModule, since the mechanism is OAUTHBEARER"));
  }

  /**
   * The properties for any machine: the stores for the token endpoint are read and given as PEM.
   *
   * @throws IllegalArgumentException for a mistake in the properties or the stores
   */
  public Map<String, String> withoutFiles() {
    var _ = read();
    Map<String, String> others = new TreeMap<>(options);
    Map<String, String> tls = new TreeMap<>();
    for (String name : options.keySet()) {
      String property = name.replaceFirst("^oauth\\.", "");
      if (name.matches(TLS) && SslProperties.names().contains(property)) {
        tls.put(property, others.remove(name));
      }
    }
    if (!tls.isEmpty()) {
      others.putAll(ReferencedKey.withoutFiles(tls));
    }
    OAuthLogin portable = new OAuthLogin(values, others);
    portable.checkNames();
    return portable.properties();
  }

  /**
   * Reads and asks nothing yet.
   *
   * @throws WrongSetting also for a URL that the machine doesn't allow
   */
  public Login login(LoginMachine machine) {
    checkNames();
    Login login = read();
    for (String url : urls()) {
      if (!machine.tokenUrls().test(url)) {
        throw new WrongSetting(
            URL,
            "is not allowed; add %s to %s on each broker"
                .formatted(
                    url.replaceFirst("[?#].*", "?…"),
                    BrokerSaslKeys.GOFKA_MIRROR_ALLOWED_TOKEN_URLS.name()));
      }
    }
    boolean hasReferences =
        Stream.concat(values.values().stream(), options.values().stream())
            .anyMatch(SecretReferences::isReference);
    return hasReferences
        ? Login.bearer(new ReferencedToken(this, machine), login.extensions())
        : login;
  }

  private void checkNames() {
    for (String name : values.keySet()) {
      if (!PROPERTIES.matcher(name).matches()) {
        throw new WrongSetting(name, "is not supported for a mirror");
      }
    }
    for (String name : options.keySet()) {
      if (!OPTIONS.matcher(name).matches()) {
        throw new WrongSetting(JAAS, "has the option " + name + ", which a mirror can't use");
      }
    }
  }

  /** All places that are named for a token, also a place that another overrides. */
  private List<String> urls() {
    return Stream.of(
            Optional.ofNullable(values.get(URL)),
            Optional.ofNullable(options.get(STRIMZI_URL)),
            Optional.ofNullable(options.get(STRIMZI_FILE)).map(path -> "file:" + path))
        .flatMap(Optional::stream)
        .filter(url -> !url.isBlank())
        .toList();
  }

  Login read() {
    return SaslProperties.read(properties(), Optional.of(Login.BEARER), Optional.empty())
        .orElseThrow();
  }

  Map<String, String> properties() {
    Map<String, String> all = new TreeMap<>(values);
    all.put(JAAS, JaasLogin.text(MODULE, options));
    return all;
  }

  /**
   * @param value gives the new text for a name and its text
   */
  OAuthLogin replaced(BinaryOperator<String> value) {
    OAuthLogin other = new OAuthLogin(values, options);
    other.values.replaceAll(value);
    other.options.replaceAll(value);
    return other;
  }
}
