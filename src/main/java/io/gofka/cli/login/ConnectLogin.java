package io.gofka.cli.login;

import io.gofka.tools.connect.ConnectAddress;
import java.nio.file.Path;
import java.util.HashMap;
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

  static boolean isSecret(String property, String value) {
    return property.equals(URL_KEY)
        ? value.contains("@")
        : property.equals(USER_KEY) || property.equals(TOKEN_KEY);
  }

  /** The values of the options. */
  public static final class Given {
    private final Map<String, String> values = new HashMap<>();

    /** May ask for the password. */
    Given(LoginOptions.Given all) {
      Optional<String> named = all.value(URL);
      Map<String, String> ofFile = all.config().values();
      if (named.isEmpty() || named.get().equals(ofFile.get(URL_KEY))) {
        values.putAll(ofFile);
      }
      named.ifPresent(given -> values.put(URL_KEY, given));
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
      Optional<String> user = all.value(USER);
      Optional<String> tokenFile = all.value(TOKEN_FILE);
      if (user.isPresent() && tokenFile.isPresent()) {
        throw new IllegalArgumentException("Give either " + USER + " or " + TOKEN_FILE);
      }
      if (user.isPresent()) {
        String password = all.password(user.get(), PASSWORD_FILE, PASSWORD_VARIABLE);
        values.remove(TOKEN_KEY);
        values.put(USER_KEY, user.get() + ":" + password);
      } else if (all.value(PASSWORD_FILE).isPresent()) {
        throw new IllegalArgumentException(PASSWORD_FILE + " needs " + USER);
      } else if (tokenFile.isPresent()) {
        values.remove(USER_KEY);
        values.put(TOKEN_KEY, Passwords.of(Path.of(tokenFile.get())));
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
      ConnectAddress address = ConnectAddress.of(values.get(URL_KEY));
      if (values.containsKey(TOKEN_KEY)) {
        address = address.withToken(values.get(TOKEN_KEY));
      } else if (values.containsKey(USER_KEY)) {
        String[] both = values.get(USER_KEY).split(":", 2);
        address = address.withLogin(both[0], both.length > 1 ? both[1] : "");
      }
      address = readable(CA_KEY).map(address::withCa).orElse(address);
      return Optional.of(readable(CERTIFICATE_KEY).map(address::withCertificate).orElse(address));
    }

    private Optional<Path> readable(String key) {
      Optional<Path> file = Optional.ofNullable(values.get(key)).map(Path::of);
      file.ifPresent(SmallFiles::read);
      return file;
    }
  }
}
