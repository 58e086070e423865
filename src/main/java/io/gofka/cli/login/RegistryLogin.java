package io.gofka.cli.login;

import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientTls;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Login;
import io.gofka.client.security.SslProperties;
import io.gofka.common.http.RestAddress;
import io.gofka.schema.RegistryException;
import io.gofka.schema.rest.RegistryAddress;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The options for a schema registry, with the precedence of {@link LoginOptions}. A file has the
 * properties of Confluent's clients; its login goes only with its own URL.
 */
@SuppressWarnings("unused") // The values are read by name, since they may precede a subcommand.
public final class RegistryLogin {
  public static final String HEADING =
      "%nSchema registry (--registry is also the variable GOFKA_REGISTRY, and so on):%n";

  static final String URL = "--registry";
  private static final String USER = "--registry-user";
  private static final String PASSWORD_FILE = "--registry-password-file";
  private static final String TOKEN_FILE = "--registry-token-file";
  private static final String SAME_LOGIN = "--registry-login";
  private static final String CA = "--registry-ca";
  private static final String PASSWORD_VARIABLE = "GOFKA_REGISTRY_PASSWORD";

  private static final String URL_KEY = "schema.registry.url";
  private static final String USER_KEY = "basic.auth.user.info";
  private static final String TOKEN_KEY = "bearer.auth.token";
  private static final String SAME_LOGIN_KEY = "gofka.registry.login";
  private static final String TLS_PREFIX = "schema.registry.";
  private static final String CA_KEY = TLS_PREFIX + "ssl.truststore.location";

  static final RestLogin REST =
      new RestLogin(
          new RestLogin.Options(URL, USER, PASSWORD_FILE, PASSWORD_VARIABLE, TOKEN_FILE),
          new RestLogin.Keys(URL_KEY, USER_KEY, TOKEN_KEY));

  @Option(
      names = URL,
      paramLabel = "URL",
      description = "URL of the schema registry. Default: the cluster's own registry.")
  private String url;

  @Option(names = SAME_LOGIN, description = "Use the cluster's login and CA for the registry, too.")
  private boolean sameLogin;

  @Option(names = USER, paramLabel = "USER", description = "Log in to the registry as this user.")
  private String user;

  @Option(
      names = PASSWORD_FILE,
      paramLabel = "FILE",
      description =
          "File with the registry user's password. Default: "
              + PASSWORD_VARIABLE
              + ", or it is asked for.")
  private String passwordFile;

  @Option(names = TOKEN_FILE, paramLabel = "FILE", description = "File with a bearer token.")
  private String tokenFile;

  @Option(names = CA, paramLabel = "FILE", description = "Trust this CA for the registry (PEM).")
  private String ca;

  /** The values of the options. */
  public static final class Given {
    private final Map<String, String> values;

    /** May ask for the password. */
    Given(LoginOptions.Given all) {
      values = REST.forUrl(all);
      all.value(CA).ifPresent(file -> values.put(CA_KEY, Path.of(file).toAbsolutePath() + ""));
      Map<String, String> login = login(all);
      if (!login.isEmpty()) {
        Stream.of(USER_KEY, TOKEN_KEY, SAME_LOGIN_KEY).forEach(values::remove);
        values.putAll(login);
      } else if (!values.containsKey(URL_KEY) && all.config().page().isPresent()) {
        values.putIfAbsent(SAME_LOGIN_KEY, "true"); // The user has named it for this login.
      } else if (!values.containsKey(URL_KEY) && all.usesIssuer()) {
        values.putIfAbsent(SAME_LOGIN_KEY, "true"); // The broker that names it has the token, too.
      }
    }

    private static Map<String, String> login(LoginOptions.Given all) {
      Map<String, String> login = REST.logins(all);
      all.value(SAME_LOGIN)
          .filter(text -> text.matches("(?i)true|yes|on|1"))
          .ifPresent(text -> login.put(SAME_LOGIN_KEY, "true"));
      if (login.size() > 1) {
        throw new IllegalArgumentException(
            "Give only one of %s, %s and %s".formatted(SAME_LOGIN, USER, TOKEN_FILE));
      }
      return login;
    }

    /** Empty for the cluster's own. */
    public Optional<String> url() {
      return Optional.ofNullable(values.get(URL_KEY));
    }

    /** Puts these in the place of what a profile says about a registry. */
    void writeTo(Map<String, String> profile) {
      url().ifPresent(RegistryAddress::of);
      for (String key : new String[] {URL_KEY, USER_KEY, TOKEN_KEY, SAME_LOGIN_KEY, CA_KEY}) {
        profile.compute(key, (name, before) -> values.get(name));
      }
    }

    /**
     * @param at {@link #url}, or that of the cluster's own
     */
    public RestAddress address(String at, Supplier<ClientSecurity> cluster) {
      RestAddress address = RegistryAddress.of(at);
      boolean isSame = Boolean.parseBoolean(values.get(SAME_LOGIN_KEY));
      Optional<RestAddress> withOwnLogin = REST.withLogin(address, values);
      if (withOwnLogin.isPresent()) {
        address = withOwnLogin.get();
      } else if (isSame && cluster.get().login().isPresent() && isSafe(address)) {
        address = address.withAuthorization(authorization(cluster.get().login().get()));
      }
      Optional<ClientTls> tls =
          values.containsKey(CA_KEY)
              ? Optional.of(ownTls())
              : isSame || url().isEmpty() ? cluster.get().tls() : Optional.empty();
      return tls.flatMap(ClientTls::trust).map(address::withTrust).orElse(address);
    }

    /** A login that has ended is not told as a registry that can't be reached. */
    private static Supplier<CompletionStage<String>> authorization(Login login) {
      return () ->
          login
              .authorization()
              .exceptionallyCompose(
                  failure ->
                      CompletableFuture.failedFuture(
                          Failures.isDenied(failure.getCause())
                              ? new RegistryException(
                                  HttpURLConnection.HTTP_BAD_REQUEST,
                                  "There is no token for the schema registry: %s."
                                      .formatted(failure.getCause().getMessage()))
                              : failure));
    }

    /** Nodes refuse a password that comes over plain HTTP from another machine. */
    private static boolean isSafe(RestAddress address) {
      return address.servers().stream()
          .map(server -> URI.create(server.url()))
          .allMatch(SafeUrls::isSafe);
    }

    private ClientTls ownTls() {
      String password = "ssl.truststore.password";
      SslProperties tls = new SslProperties(Map.of());
      tls.replace("ssl.truststore", CA, values.get(CA_KEY));
      return tls.with(password, Optional.ofNullable(values.get(TLS_PREFIX + password))).checked();
    }
  }
}
