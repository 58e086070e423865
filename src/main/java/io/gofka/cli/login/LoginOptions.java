package io.gofka.cli.login;

import io.gofka.cli.oauth.ProfileLogin;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Login;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.KerberosProperties;
import io.gofka.client.security.SaslProperties;
import io.gofka.client.security.SslProperties;
import io.gofka.mirror.login.MskLogin;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The options for TLS and login. An option takes precedence over its environment variable, and both
 * over a profile or the file of {@code --command-config}. With {@code --profile}, variables don't
 * count, but for a password that {@code --user} needs.
 */
@SuppressWarnings("unused") // The values are read by name, since they may precede a subcommand.
public final class LoginOptions {
  public static final String HEADING =
      "%nLogin and TLS (--tls-ca is also the variable GOFKA_TLS_CA, and so on):%n";

  public static final String BOOTSTRAP = "--bootstrap";
  public static final String PAGE = "--page";

  private static final String DEFAULT_BOOTSTRAP = "127.0.0.1:9092";
  private static final String USER = "--user";
  private static final String PASSWORD_FILE = "--password-file";
  private static final String TOKEN_FILE = "--token-file";
  private static final String MECHANISM = "--sasl-mechanism";
  private static final String KEYTAB = "--keytab";
  private static final String TLS = "--tls";
  private static final String CA = "--tls-ca";
  private static final String CERTIFICATE = "--tls-cert";
  private static final String KEY = "--tls-key";
  static final String CONFIG = "--command-config";
  private static final String PASSWORD_VARIABLE = "GOFKA_PASSWORD";

  /** The options that can choose a cluster. */
  public static final List<String> CLUSTER_OPTIONS =
      List.of(BOOTSTRAP, ProfileOption.OPTION, CONFIG);

  @Option(names = USER, paramLabel = "USER", description = "Log in as this user.")
  private String user;

  @Option(
      names = PASSWORD_FILE,
      paramLabel = "FILE",
      description = "File with the password. Default: GOFKA_PASSWORD, or it is asked for.")
  private String passwordFile;

  @Option(
      names = TOKEN_FILE,
      paramLabel = "FILE",
      description =
          "Log in by OAUTHBEARER with the token in this file, which is read for each login.")
  private String tokenFile;

  @Option(
      names = MECHANISM,
      paramLabel = "MECHANISM",
      description =
          "Use only this mechanism. Default: SCRAM-SHA-512, SCRAM-SHA-256 or, with TLS, PLAIN, as offered."
              + " GSSAPI logs in by Kerberos with the ticket of kinit.")
  private String mechanism;

  @Option(
      names = KEYTAB,
      paramLabel = "FILE",
      description = "Log in by Kerberos with this keytab, as the principal that --user names.")
  private String keytab;

  @Option(names = TLS, description = "Encrypt, and trust the CAs that Java knows.")
  private boolean tls;

  @Option(names = CA, paramLabel = "FILE", description = "Encrypt, and trust this CA (PEM).")
  private String ca;

  @Option(names = CERTIFICATE, paramLabel = "FILE", description = "Client certificate (PEM).")
  private String certificate;

  @Option(
      names = KEY,
      paramLabel = "FILE",
      description = "The client certificate's key, if it is in another file.")
  private String key;

  @Option(
      names = {CONFIG, "--consumer.config", "--producer.config"},
      paramLabel = "FILE",
      description = "Properties of Kafka's clients, as for Kafka's tools.")
  private String config;

  static String variableOf(String option) {
    return "GOFKA" + option.substring(1).replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** The values of the options. */
  public static final class Given {
    private final Function<String, Optional<String>> options;
    private final Map<String, String> environment;
    private final Optional<String> profile;
    private final CommandConfig config;

    /**
     * @param options gives the value of an option that is in the command line
     */
    public Given(Function<String, Optional<String>> options, Map<String, String> environment) {
      this(options, environment, ProfileOption.choose(options, environment, BOOTSTRAP));
    }

    private Given(
        Function<String, Optional<String>> options,
        Map<String, String> environment,
        Optional<String> profile) {
      this.options = options;
      this.environment = environment;
      this.profile = profile;
      this.config =
          profile
              .map(name -> Profiles.of(environment).read(name))
              .or(() -> value(CONFIG).map(Path::of).map(CommandConfig::read))
              .orElse(CommandConfig.NONE);
    }

    /** For a command that talks to the dashboard. */
    public static Given forPage(
        Function<String, Optional<String>> options, Map<String, String> environment) {
      return new Given(options, environment, ProfileOption.choose(options, environment, PAGE));
    }

    /**
     * Takes nothing from other profiles, and no dashboard, registry or worker from the environment.
     */
    public static Given forNewProfile(
        Function<String, Optional<String>> options, Map<String, String> environment) {
      Map<String, String> variables = new HashMap<>(environment);
      variables.remove(variableOf(RegistryLogin.URL));
      variables.remove(variableOf(ConnectLogin.URL));
      variables.remove(variableOf(PAGE));
      return new Given(options, variables, Optional.empty());
    }

    public CommandConfig config() {
      return config;
    }

    /** The name of the profile that is used. */
    public Optional<String> profile() {
      return profile;
    }

    public Bootstrap bootstrap() {
      Optional<String> option = options.apply(BOOTSTRAP);
      if (option.isEmpty() && !config.bootstrap().isEmpty()) {
        return Bootstrap.parse(config.bootstrap());
      }
      String text =
          option.orElse(environment.getOrDefault(variableOf(BOOTSTRAP), DEFAULT_BOOTSTRAP));
      return Bootstrap.parse(List.of(text.split(",", 0)));
    }

    /** The address of the dashboard. */
    public Optional<String> page() {
      return value(PAGE).or(config::page);
    }

    /** May ask for a password. */
    public RegistryLogin.Given registry() {
      return new RegistryLogin.Given(this);
    }

    /** May ask for a password. */
    public ConnectLogin.Given connect() {
      return new ConnectLogin.Given(this);
    }

    boolean isInCommandLine(String option) {
      return options.apply(option).isPresent();
    }

    Optional<String> value(String option) {
      boolean named = options.apply(ProfileOption.OPTION).isPresent();
      return options
          .apply(option)
          .or(() -> named ? Optional.empty() : variable(variableOf(option)));
    }

    private Optional<String> variable(String name) {
      return Optional.ofNullable(environment.get(name)).filter(text -> !text.isEmpty());
    }

    /** For Kafka's protocol. May ask for the password. */
    public ClientSecurity security() {
      return security(clusterTls(), this::clusterLogin);
    }

    /** For the dashboard, to which the protocol of the brokers' address doesn't apply. */
    public ClientSecurity pageSecurity() {
      return security(tls(), this::login);
    }

    private static ClientSecurity security(
        Optional<SslProperties> tls, Supplier<Optional<Login>> login) {
      ClientSecurity encrypted =
          tls.map(SslProperties::checked)
              .map(ClientSecurity.NONE::withTls)
              .orElse(ClientSecurity.NONE);
      return login.get().map(encrypted::withLogin).orElse(encrypted);
    }

    /** All that is given, as the file of a profile. May ask for the password. */
    public Map<String, String> asProperties() {
      Optional<SslProperties> tls = clusterTls();
      tls.ifPresent(SslProperties::checked); // Its files are checked before they are relied on.
      Map<String, String> issuer = IssuerOptions.asProperties(options, config);
      Map<String, String> login =
          issuer.isEmpty()
              ? clusterLogin().map(this::asProperties).orElse(Map.of())
              : withMechanism(issuer);
      Map<String, String> all = config.with(bootstrap(), tls, login, page());
      registry().writeTo(all);
      connect().writeTo(all);
      return all;
    }

    private Map<String, String> withMechanism(Map<String, String> issuer) {
      for (String other : List.of(USER, PASSWORD_FILE, TOKEN_FILE, MECHANISM)) {
        if (options.apply(other).isPresent()) {
          throw new IllegalArgumentException(
              "Give either " + IssuerOptions.ISSUER + " or " + other);
        }
      }
      requireTlsForToken();
      Map<String, String> login = new HashMap<>(issuer);
      login.put(SaslProperties.MECHANISM, Login.BEARER);
      if (config.hasIssuer()) {
        config.checkSaslForIssuer();
        Optional.ofNullable(config.values().get(SaslProperties.JAAS))
            .ifPresent(extensions -> login.put(SaslProperties.JAAS, extensions));
      }
      return login;
    }

    /** For {@code gofka login} and {@code gofka logout}, and for the tokens of other commands. */
    public ProfileLogin issuerLogin() {
      String remedy = "'gofka profiles add' with " + IssuerOptions.ISSUER;
      if (profile.isEmpty()) {
        throw new IllegalArgumentException(
            "A login at an issuer needs a profile: give --profile, or save one by " + remedy);
      }
      if (!config.hasIssuer()) {
        throw new IllegalArgumentException(
            "Profile '%s' has no issuer; save a profile by %s".formatted(profile.get(), remedy));
      }
      return Profiles.of(environment).issuerLogin(profile.get(), config);
    }

    /** Whether the login is that of {@code gofka login}. */
    boolean usesIssuer() {
      return profile.isPresent()
          && config.hasIssuer()
          && value(USER).or(() -> value(TOKEN_FILE)).isEmpty();
    }

    private Map<String, String> asProperties(Login login) {
      if (login.isKerberos()) {
        return KerberosProperties.read(ownKerberos().orElseGet(config::values)).asProperties();
      }
      if (login.isAwsIam()) {
        return MskLogin.find(config.values()).orElseThrow().properties();
      }
      Map<String, String> sasl = new HashMap<>();
      if (login.isBearer()) {
        sasl.putAll(tokenFile().orElseGet(config::values));
        sasl.keySet().removeIf(name -> !name.startsWith("sasl."));
      } else {
        sasl.put(SaslProperties.JAAS, JaasLogin.text(login));
      }
      login.mechanism().ifPresent(name -> sasl.put(SaslProperties.MECHANISM, name));
      return sasl;
    }

    /** The option as Kafka's property. */
    private Optional<Map<String, String>> tokenFile() {
      return value(TOKEN_FILE)
          .map(file -> Map.of(SaslProperties.URL, Path.of(file).toUri().toString()));
    }

    private Optional<SslProperties> clusterTls() {
      String protocol = bootstrap().protocol().orElse("");
      Optional<SslProperties> tls = tls();
      if (protocol.endsWith("PLAINTEXT") && tls.isPresent()) {
        throw new IllegalArgumentException(
            "The address has %s://, but TLS is asked for, too: leave out one of them"
                .formatted(protocol));
      }
      return protocol.endsWith("SSL")
          ? tls.or(() -> Optional.of(new SslProperties(Map.of())))
          : tls;
    }

    private Optional<Login> clusterLogin() {
      String protocol = bootstrap().protocol().orElse("");
      Optional<Login> login = login();
      if (protocol.startsWith("SASL_") && login.isEmpty()) {
        throw new IllegalArgumentException(
            "An address with %s:// needs a login: give %s".formatted(protocol, USER));
      }
      if (login.filter(Login::isBearer).isPresent()) {
        requireTlsForToken();
      }
      return login;
    }

    private void requireTlsForToken() {
      boolean wantsPlaintext =
          bootstrap().protocol().orElse("").equals("SASL_PLAINTEXT") || config.logsInWithoutTls();
      if (clusterTls().isEmpty() && !wantsPlaintext) {
        throw new IllegalArgumentException(
            "A token needs TLS: give %s or %s, or write SASL_PLAINTEXT:// before the address"
                .formatted(TLS, CA));
      }
    }

    private Optional<SslProperties> tls() {
      Optional<SslProperties> ofFile = config.tls();
      Optional<String> own =
          value(CERTIFICATE).map(file -> value(KEY).map(key -> key + "," + file).orElse(file));
      if (own.isEmpty() && value(KEY).isPresent()) {
        throw new IllegalArgumentException(KEY + " needs " + CERTIFICATE);
      }
      // Any doubt means encryption.
      boolean wanted = value(TLS).filter(text -> !text.matches("(?i)false|no|off|0")).isPresent();
      if (!wanted && ofFile.isEmpty() && value(CA).isEmpty() && own.isEmpty()) {
        return Optional.empty();
      }
      SslProperties properties = ofFile.orElseGet(() -> new SslProperties(Map.of()));
      value(CA).ifPresent(file -> properties.replace("ssl.truststore", CA, file));
      own.ifPresent(files -> properties.replace("ssl.keystore", CERTIFICATE, files));
      return Optional.of(properties);
    }

    /** The properties of a Kerberos login that options or variables ask for. */
    private Optional<Map<String, String>> ownKerberos() {
      Optional<String> keytab = value(KEYTAB);
      Optional<String> only = value(MECHANISM);
      boolean isNamed = only.filter(Login.GSSAPI::equalsIgnoreCase).isPresent();
      boolean hasOtherOption =
          options.apply(TOKEN_FILE).or(() -> options.apply(PASSWORD_FILE)).isPresent()
              || (options.apply(MECHANISM).isPresent() && !isNamed);
      if (!isNamed && keytab.isEmpty()) {
        return Optional.empty();
      }
      if (hasOtherOption) {
        if (options.apply(KEYTAB).isPresent()
            || (isNamed && options.apply(MECHANISM).isPresent())) {
          throw new IllegalArgumentException(
              "A login by Kerberos takes no password, token or other mechanism");
        }
        return Optional.empty(); // Options take precedence over variables.
      }
      return Optional.of(KerberosLogin.properties(config, value(USER), keytab));
    }

    private Optional<Login> login() {
      Optional<Map<String, String>> kerberos = ownKerberos();
      if (kerberos.isPresent()) {
        return Optional.of(KerberosProperties.read(kerberos.get()).login());
      }
      Optional<String> only =
          value(MECHANISM).map(name -> CommandConfig.mechanism(MECHANISM, name));
      Optional<Login> login = ownLogin(only).or(() -> savedLogin(only));
      if (login.isEmpty() && (only.isPresent() || options.apply(PASSWORD_FILE).isPresent())) {
        throw new IllegalArgumentException("A login needs " + USER + " or the variable GOFKA_USER");
      }
      return login;
    }

    private Optional<Login> savedLogin(Optional<String> only) {
      return config.hasIssuer()
          ? Optional.of(config.loginAtIssuer(issuerLogin().forClient(), only))
          : config.login(only);
    }

    /** That of the options, or else of the variables. */
    private Optional<Login> ownLogin(Optional<String> only) {
      boolean hasOption = options.apply(USER).or(() -> options.apply(TOKEN_FILE)).isPresent();
      Function<String, Optional<String>> given = hasOption ? options : this::value;
      Optional<String> user = given.apply(USER);
      boolean isBearer = given.apply(TOKEN_FILE).isPresent();
      if (!isBearer && user.isEmpty()) {
        return Optional.empty();
      }
      if ((isBearer && user.isPresent())
          || only.filter(name -> name.equals(Login.BEARER) != isBearer).isPresent()) {
        throw new IllegalArgumentException(
            "Give either %s with a mechanism for passwords, or %s".formatted(USER, TOKEN_FILE));
      }
      if (isBearer) {
        return SaslProperties.read(
            tokenFile().orElseThrow(), Optional.of(Login.BEARER), Optional.empty());
      }
      return Optional.of(
          new Login(
              user.get(),
              password(user.get(), PASSWORD_FILE, PASSWORD_VARIABLE),
              only.or(config::mechanism)
                  .filter(
                      name -> !List.of(Login.BEARER, Login.GSSAPI, Login.MSK_IAM).contains(name)),
              false));
    }

    String password(String name, String fileOption, String variable) {
      return options
          .apply(fileOption)
          .map(file -> Passwords.of(Path.of(file)))
          .or(() -> variable(variable))
          .or(() -> value(fileOption).map(file -> Passwords.of(Path.of(file))))
          .or(() -> Passwords.typed("Password of " + name))
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "The user %s needs a password: give %s, or set the variable %s"
                          .formatted(name, fileOption, variable)));
    }
  }
}
