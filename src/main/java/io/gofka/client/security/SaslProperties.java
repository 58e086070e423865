package io.gofka.client.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.connection.ChangingSecret;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.common.Clock;
import io.gofka.common.http.IssuerHttp;
import io.gofka.common.http.IssuerRequest;
import io.gofka.common.kerberos.KerberosOptions;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The properties {@code sasl.*} of Kafka's clients. Each is taken out as it is read, and what is
 * left is refused. No class is loaded for them.
 */
public final class SaslProperties {
  public static final String MECHANISM = "sasl.mechanism";
  public static final String JAAS = "sasl.jaas.config";
  public static final String URL = "sasl.oauthbearer.token.endpoint.url";

  private static final String CLIENT = "sasl.oauthbearer.client.credentials.client.";
  private static final String KAFKA = "org.apache.kafka.common.security.oauthbearer.";
  private static final String EXTENSION = "(extension_|oauth\\.sasl\\.extension\\.)";

  private final Map<String, String> values;
  private final Map<String, String> options = new TreeMap<>();

  private SaslProperties(Map<String, String> all) {
    values = new TreeMap<>(all);
    values.keySet().removeIf(name -> !name.startsWith("sasl.") || name.equals(MECHANISM));
  }

  /**
   * @param given the login of the user's code, to which the properties add at most extensions
   * @return empty when neither has one
   * @throws WrongSetting for the first mistake
   */
  public static Optional<Login> read(
      Map<String, String> all, Optional<String> mechanism, Optional<Login> given) {
    return read(all, mechanism, given, "login or bearerToken");
  }

  /**
   * @param givenBy how the user has given that login, for messages
   */
  public static Optional<Login> read(
      Map<String, String> all, Optional<String> mechanism, Optional<Login> given, String givenBy) {
    if (given.isEmpty() && asksForKerberos(all, mechanism)) {
      return Optional.of(KerberosProperties.read(all).login());
    }
    if (given.isPresent() && mechanism.equals(Optional.of(Login.GSSAPI))) {
      throw new WrongSetting(MECHANISM, "GSSAPI can't be used together with " + givenBy);
    }
    SaslProperties properties = new SaslProperties(all);
    boolean isBearer =
        mechanism.isPresent()
            ? mechanism.get().equals(Login.BEARER)
            : given.filter(Login::isBearer).isPresent();
    if (given.isPresent() && given.get().isBearer() != isBearer) {
      throw new WrongSetting(
          MECHANISM, "doesn't fit: OAUTHBEARER is for tokens, and only for them");
    }
    Optional<Login> login =
        isBearer ? Optional.of(properties.bearer(given)) : given.or(properties::password);
    for (String name : properties.values.keySet()) {
      throw new WrongSetting(
          name,
          given.isPresent()
              ? "can't be used together with " + givenBy
              : "is not supported" + (isBearer ? " for this login" : " for a password"));
    }
    for (String name : properties.options.keySet()) {
      throw new WrongSetting(JAAS, "has the option " + name + ", which is not supported here");
    }
    return login.map(found -> mechanism.map(found::withMechanism).orElse(found));
  }

  /**
   * Whether {@link KerberosProperties} has to read these properties. GSSAPI is Kafka's default
   * mechanism, so its files may not name it.
   */
  public static boolean asksForKerberos(Map<String, String> all, Optional<String> mechanism) {
    if (mechanism.isPresent()) {
      return mechanism.get().equals(Login.GSSAPI);
    }
    return all.containsKey(JAAS)
        ? all.get(JAAS).strip().matches("(?s)\\S*Krb5LoginModule\\s.*")
        : all.containsKey(KerberosOptions.SERVICE_SETTING);
  }

  private Optional<Login> password() {
    return take(JAAS)
        .map(
            text ->
                JaasLogin.parse(text)
                    .orElseThrow(
                        () ->
                            new WrongSetting(
                                JAAS,
                                "must be Kafka's ScramLoginModule or PlainLoginModule, followed by:"
                                    + " required username=\"…\" password=\"…\"; or"
                                    + " sasl.mechanism must be OAUTHBEARER or GSSAPI")));
  }

  private Login bearer(Optional<Login> given) {
    for (String text : take(JAAS).stream().toList()) {
      options.putAll(
          JaasLogin.options("OAuthBearer", text)
              .orElseThrow(
                  () ->
                      new WrongSetting(
                          JAAS,
                          "must be Kafka's OAuthBearerLoginModule, followed by: required"
                              + " clientId=\"…\" clientSecret=\"…\";")));
    }
    Map<String, String> extensions = takeOptions(EXTENSION, name -> true);
    extensions.forEach(
        (name, value) -> {
          if (!name.matches("(?!auth$)[A-Za-z]+") || !value.matches("[\\x20-\\x7e\t\r\n]+")) {
            throw new WrongSetting(
                JAAS, "has the extension " + name + ", whose name or value RFC 7628 forbids");
          }
        });
    given.ifPresent(login -> login.extensions().forEach(extensions::putIfAbsent));
    return Login.bearer(given.map(Login::secret).orElseGet(this::token), extensions);
  }

  private Secret token() {
    takeOneOf(
        "sasl.login.callback.handler.class",
        KAFKA + "OAuthBearerLoginCallbackHandler",
        KAFKA + "secured.OAuthBearerLoginCallbackHandler",
        "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler");
    takeOneOf(
        "sasl.oauthbearer.jwt.retriever.class",
        KAFKA + "DefaultJwtRetriever",
        KAFKA + "ClientCredentialsJwtRetriever",
        KAFKA + "FileJwtRetriever");
    takeOneOf(
        "sasl.oauthbearer.jwt.validator.class",
        KAFKA + "DefaultJwtValidator",
        KAFKA + "ClientJwtValidator");
    return take(URL, "oauth.token.endpoint.uri")
        .map(this::fromUrl)
        .or(() -> take("oauth.access.token.location").map(Path::of).map(Secrets::token))
        .or(() -> take("oauth.access.token").map(SaslProperties::fixed))
        .orElseThrow(() -> new WrongSetting(URL, "is missing, so OAUTHBEARER has no token"));
  }

  private static Secret fixed(String token) {
    try {
      return new Secret.Fixed(Secrets.token(token).text());
    } catch (ClientException malformed) {
      throw new WrongSetting(JAAS, "has a wrong oauth.access.token: " + malformed.getMessage());
    }
  }

  private Secret fromUrl(String text) {
    URI url;
    try {
      url = URI.create(text);
      if ("file".equalsIgnoreCase(url.getScheme())) {
        return Secrets.token(url.isOpaque() ? Path.of(url.getSchemeSpecificPart()) : Path.of(url));
      }
    } catch (IllegalArgumentException quotesTheText) {
      url = URI.create("");
    }
    if (!url.toString().matches("(?i)https?://[^/@]+(/.*)?")) {
      throw new WrongSetting(URL, "must be a URL with https, http or file, and without a login");
    }
    return fromEndpoint(url);
  }

  private Secret fromEndpoint(URI url) {
    boolean encodes = takeOneOf("sasl.oauthbearer.header.urlencode", "false", "true") == 1;
    String id = required(CLIENT + "id", "clientId", "oauth.client.id");
    String secret = required(CLIENT + "secret", "clientSecret", "oauth.client.secret");
    Map<String, String> tls =
        takeOptions(
            "(oauth\\.)?",
            name ->
                name.matches("ssl\\.(key|trust)(store)?\\..+")
                    && SslProperties.names().contains(name));
    options.remove("ssl.protocol", "SSL"); // As in Kafka's examples; it restricts nothing.
    Map<String, String> form = new LinkedHashMap<>(Map.of("grant_type", "client_credentials"));
    take("sasl.oauthbearer.scope", "scope", "oauth.scope").ifPresent(it -> form.put("scope", it));
    take("oauth.audience").ifPresent(it -> form.put("audience", it));
    long connectMs = millis("sasl.login.connect.timeout.ms", 5_000);
    long readMs = millis("sasl.login.read.timeout.ms", 10_000);
    long totalMs = connectMs + readMs;
    TokenEndpoint endpoint =
        new TokenEndpoint(
            IssuerHttp.forClientCredentials(
                new IssuerHttp.Limits(connectMs, readMs, totalMs, Secrets.MAX_BYTES)),
            IssuerRequest.post(url.toString(), form),
            encodes ? URLEncoder.encode(id, UTF_8) : id,
            encodes ? URLEncoder.encode(secret, UTF_8) : secret,
            Optional.of(tls)
                .filter(some -> !some.isEmpty())
                .map(some -> new SslProperties(some).stores()),
            number("sasl.login.refresh.window.factor", "0\\.[5-9]\\d*|1(\\.0*)?", "0.5 to 1", 0.8));
    int longestMs = millis("sasl.login.retry.backoff.max.ms", 10_000);
    Pauses retries =
        new Pauses(Math.min(millis("sasl.login.retry.backoff.ms", 100), longestMs), longestMs);
    var limits = new ChangingSecret.Limits(totalMs, retries);
    return new ChangingSecret(endpoint.toString(), endpoint::fetch, limits, Clock.SYSTEM);
  }

  /** Takes all of these properties and options out; the first that has a value counts. */
  private Optional<String> take(String... names) {
    List<String> found =
        Stream.of(names)
            .map(name -> (name.startsWith("sasl.") ? values : options).remove(name))
            .filter(value -> value != null && !value.isBlank())
            .toList();
    return found.stream().findFirst();
  }

  private String required(String... names) {
    return take(names)
        .orElseThrow(
            () -> new WrongSetting(names[0], "is missing, or %s in %s".formatted(names[1], JAAS)));
  }

  /** The options with such names, without the prefix. */
  private Map<String, String> takeOptions(String prefix, Predicate<String> wanted) {
    Map<String, String> taken = new TreeMap<>();
    for (String name : List.copyOf(options.keySet())) {
      String rest = name.replaceFirst(prefix, "");
      if (name.matches(prefix + ".*") && wanted.test(rest)) {
        taken.put(rest, options.remove(name));
      }
    }
    return taken;
  }

  /** The index of the value; the first is the default. */
  private int takeOneOf(String name, String... allowed) {
    int index = List.of(allowed).indexOf(take(name).orElse(allowed[0]));
    if (index < 0) {
      throw new WrongSetting(name, "is not supported with another value than " + List.of(allowed));
    }
    return index;
  }

  private int millis(String name, int byDefault) {
    return (int) number(name, "[1-9]\\d{0,8}", "1 to 999999999", byDefault);
  }

  private double number(String name, String form, String range, double byDefault) {
    Optional<String> text = take(name);
    if (text.isPresent() && !text.get().matches(form)) {
      throw new WrongSetting(name, "must be a number from " + range + ", not " + text.get());
    }
    return text.map(Double::parseDouble).orElse(byDefault);
  }
}
