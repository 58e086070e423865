package io.gofka.cli.login;

import io.gofka.common.http.RestAddress;
import io.gofka.tools.connect.ConnectAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The options for the workers of Kafka Connect, with the precedence of {@link LoginOptions}. A
 * profile's login goes only to the profile's own URLs, and the cluster's login never goes to a
 * worker.
 */
@SuppressWarnings("unused") // The values are read by name, since they may precede a subcommand.
public final class ConnectLogin {
  public static final String HEADING =
      "%nKafka Connect (--connect is also the variable GOFKA_CONNECT, and so on):%n";
  static final String URL = "--connect";
  private static final String USER = "--connect-user";
  private static final String PASSWORD_FILE = "--connect-password-file";
  private static final String TOKEN_FILE = "--connect-token-file";
  private static final String CA = "--connect-ca";
  private static final String CERTIFICATE = "--connect-cert";
  private static final String PASSWORD_VARIABLE = "GOFKA_CONNECT_PASSWORD";

  private static final String URL_KEY = "gofka.connect.url";
  private static final String USER_KEY = "gofka.connect.user.info";
  private static final String TOKEN_KEY = "gofka.connect.token";
  private static final String CA_KEY = "gofka.connect.ca";
  private static final String CERTIFICATE_KEY = "gofka.connect.cert";
  private static final List<String> KEYS =
      List.of(URL_KEY, USER_KEY, TOKEN_KEY, CA_KEY, CERTIFICATE_KEY);

  static final RestLogin REST =
      new RestLogin(
          new RestLogin.Options(URL, USER, PASSWORD_FILE, PASSWORD_VARIABLE, TOKEN_FILE),
          new RestLogin.Keys(URL_KEY, USER_KEY, TOKEN_KEY));

  @Option(
      names = URL,
      paramLabel = "URL",
      description = "URLs of the workers of one Connect cluster, with commas between them.")
  private String url;

  @Option(names = USER, paramLabel = "USER", description = "Log in to the workers as this user.")
  private String user;

  @Option(
      names = PASSWORD_FILE,
      paramLabel = "FILE",
      description =
          "File with that user's password. Default: " + PASSWORD_VARIABLE + ", or it is asked for.")
  private String passwordFile;

  @Option(names = TOKEN_FILE, paramLabel = "FILE", description = "File with a bearer token.")
  private String tokenFile;

  @Option(names = CA, paramLabel = "FILE", description = "Trust this CA for the workers (PEM).")
  private String ca;

  @Option(
      names = CERTIFICATE,
      paramLabel = "FILE",
      description = "Client certificate for the workers, with its key (PEM).")
  private String certificate;

  /** The values of the options. */
  public static final class Given {
    private final Map<String, String> values;

    /** May ask for the password. */
    Given(LoginOptions.Given all) {
      values = REST.forUrl(all);
      all.value(CA).ifPresent(file -> values.put(CA_KEY, absolute(file)));
      all.value(CERTIFICATE).ifPresent(file -> values.put(CERTIFICATE_KEY, absolute(file)));
      if (values.containsKey(URL_KEY)) {
        readLogin(all);
      } else {
        for (String option : List.of(USER, PASSWORD_FILE, TOKEN_FILE, CA, CERTIFICATE)) {
          if (all.isInCommandLine(option)) {
            throw new IllegalArgumentException(option + " needs " + URL);
          }
        }
      }
    }

    private static String absolute(String file) {
      return Path.of(file).toAbsolutePath().toString();
    }

    private void readLogin(LoginOptions.Given all) {
      if (all.value(USER).isPresent() && all.value(TOKEN_FILE).isPresent()) {
        throw new IllegalArgumentException("Give either " + USER + " or " + TOKEN_FILE);
      }
      Map<String, String> login = REST.logins(all);
      if (!login.isEmpty()) {
        List.of(USER_KEY, TOKEN_KEY).forEach(values::remove);
        values.putAll(login);
      }
    }

    /** Puts these in the place of what a profile says about workers. */
    void writeTo(Map<String, String> profile) {
      boolean isNamed = address().isPresent();
      KEYS.forEach(key -> profile.compute(key, (name, old) -> isNamed ? values.get(name) : null));
    }

    /** Empty if no worker is named. */
    public Optional<ConnectAddress> address() {
      if (!values.containsKey(URL_KEY)) {
        return Optional.empty();
      }
      RestAddress address = ConnectAddress.of(values.get(URL_KEY)).rest();
      address = REST.withLogin(address, values).orElse(address);
      address = readable(CA_KEY).map(address::withCa).orElse(address);
      address = readable(CERTIFICATE_KEY).map(address::withCertificate).orElse(address);
      return Optional.of(new ConnectAddress(address));
    }

    private Optional<Path> readable(String key) {
      Optional<Path> file = Optional.ofNullable(values.get(key)).map(Path::of);
      file.ifPresent(SmallFiles::read);
      return file;
    }
  }
}
