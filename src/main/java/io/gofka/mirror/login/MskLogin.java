package io.gofka.mirror.login;

import static io.gofka.client.security.SaslProperties.JAAS;
import static io.gofka.client.security.SaslProperties.MECHANISM;

import io.gofka.client.connection.Login;
import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.WrongSetting;
import io.gofka.common.Clock;
import io.gofka.mirror.login.LoginMachine.AwsKeys;
import io.gofka.platform.bucket.AwsIdentity;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The login of a mirror or a command at Amazon MSK with IAM, from the properties of Amazon's
 * library for Kafka's Java clients. No class of that library is loaded.
 */
public final class MskLogin {
  static final String ROLE_KEY_ID = "awsRoleAccessKeyId";
  static final String ROLE_SECRET = "awsRoleSecretAccessKey";
  static final String ROLE_TOKEN = "awsRoleSessionToken";

  private static final String PROFILE = "awsProfileName";
  private static final String ROLE = "awsRoleArn";
  private static final String SESSION = "awsRoleSessionName";
  private static final String EXTERNAL_ID = "awsRoleExternalId";
  private static final String STS_REGION = "awsStsRegion";
  private static final Set<String> OF_ROLE =
      Set.of(SESSION, EXTERNAL_ID, STS_REGION, ROLE_KEY_ID, ROLE_SECRET, ROLE_TOKEN);

  private static final String RETRIES = "failed requests for keys are repeated after short pauses";

  /** Options that can be false at most, and why. */
  private static final Map<String, String> REFUSED =
      Map.of(
          "awsAddDefaultProviders", "Gofka never falls back to another identity",
          "awsDebugCreds", "Gofka logs nothing about its keys",
          "awsShouldUseFips", "set AWS_USE_FIPS_ENDPOINT on each machine that logs in",
          "awsMskRegionProvider", "the region comes from the broker's name, or from AWS_REGION",
          "awsMaxRetries", RETRIES,
          "awsMaxBackOffTimeMs", RETRIES);

  private static final String AMAZON = "software.amazon.msk.auth.iam.";
  private static final String TOKEN_HANDLER = AMAZON + "IAMOAuthBearerLoginCallbackHandler";
  private static final String LOGIN_HANDLER = "sasl.login.callback.handler.class";
  private static final String CLIENT_HANDLER = "sasl.client.callback.handler.class";

  private final String mechanism;
  private final Map<String, String> options;

  private MskLogin(String mechanism, Map<String, String> options) {
    this.mechanism = mechanism;
    this.options = options;
  }

  /**
   * Empty if the properties have another login.
   *
   * @throws WrongSetting for the first mistake
   */
  public static Optional<MskLogin> find(Map<String, String> properties) {
    Map<String, String> values = new TreeMap<>(properties);
    values.replaceAll((name, text) -> text.strip());
    String mechanism = values.getOrDefault(MECHANISM, "").toUpperCase(Locale.ROOT);
    boolean isBearer =
        mechanism.equals(Login.BEARER) && TOKEN_HANDLER.equals(values.remove(LOGIN_HANDLER));
    if (!isBearer && !mechanism.equals(Login.MSK_IAM)) {
      return Optional.empty();
    }
    if (!values.getOrDefault("security.protocol", "").equalsIgnoreCase("SASL_SSL")) {
      throw new WrongSetting("security.protocol", "must be SASL_SSL for AWS IAM");
    }
    String handler = isBearer ? TOKEN_HANDLER : AMAZON + "IAMClientCallbackHandler";
    if (!values.getOrDefault(CLIENT_HANDLER, handler).equals(handler)) {
      throw new WrongSetting(CLIENT_HANDLER, "must be " + handler);
    }
    for (String name : values.keySet()) {
      if (name.startsWith("sasl.") && !Set.of(MECHANISM, JAAS, CLIENT_HANDLER).contains(name)) {
        throw new WrongSetting(name, "is not supported for AWS IAM");
      }
    }
    String module = isBearer ? "OAuthBearer" : "IAM";
    Map<String, String> options =
        JaasLogin.options(module, values.getOrDefault(JAAS, ""))
            .orElseThrow(
                () ->
                    new WrongSetting(
                        JAAS,
                        "must be " + module(mechanism) + "LoginModule, followed by: required;"));
    return Optional.of(new MskLogin(mechanism, checked(new TreeMap<>(options))));
  }

  private static String module(String mechanism) {
    return mechanism.equals(Login.BEARER) ? OAuthLogin.MODULE : AMAZON + "IAM";
  }

  private static Map<String, String> checked(Map<String, String> options) {
    options
        .keySet()
        .removeIf(name -> REFUSED.containsKey(name) && options.get(name).equals("false"));
    for (String name : options.keySet()) {
      if (REFUSED.containsKey(name)) {
        throw mistake(name, "is not supported: " + REFUSED.get(name));
      } else if (OF_ROLE.contains(name) && !options.containsKey(ROLE)) {
        throw mistake(name, "needs " + ROLE);
      } else if (!OF_ROLE.contains(name) && !name.equals(ROLE) && !name.equals(PROFILE)) {
        throw mistake(name, "is not supported for AWS IAM");
      } else if (options.get(name).isBlank()) {
        throw mistake(name, "must not be empty");
      }
    }
    if (options.containsKey(PROFILE) && options.containsKey(ROLE)) {
      throw mistake(PROFILE, "can't be used together with " + ROLE);
    }
    for (String name : new String[] {ROLE_KEY_ID, ROLE_SECRET, ROLE_TOKEN}) {
      if (options.containsKey(name)
          && !options.keySet().containsAll(Set.of(ROLE_KEY_ID, ROLE_SECRET))) {
        throw mistake(name, "needs both " + ROLE_KEY_ID + " and " + ROLE_SECRET);
      }
    }
    // It becomes a part of a host's name.
    if (options.containsKey(STS_REGION)
        && !options.get(STS_REGION).matches("[a-z]+(-[a-z\\d]+){1,5}")) {
      throw mistake(STS_REGION, "must be a region, such as eu-central-1");
    }
    return options;
  }

  private static WrongSetting mistake(String option, String text) {
    return new WrongSetting(JAAS, "has the option " + option + ", which " + text);
  }

  /** The properties {@code sasl.*} for any machine. */
  public Map<String, String> properties() {
    String jaas = JaasLogin.text(module(mechanism), options);
    return mechanism.equals(Login.BEARER)
        ? Map.of(MECHANISM, mechanism, JAAS, jaas, LOGIN_HANDLER, TOKEN_HANDLER)
        : Map.of(MECHANISM, mechanism, JAAS, jaas);
  }

  /**
   * Loads and asks nothing yet.
   *
   * @throws WrongSetting for a profile that the machine doesn't allow
   */
  public Login login(LoginMachine machine, Clock clock) {
    return login(machine, "gofka-mirror", clock);
  }

  /** Finds keys wherever Amazon's library would for the same file. Loads and asks nothing yet. */
  public Login forCommand() {
    var machine = LoginMachine.ofUser(UnaryOperator.identity(), AwsKeys.ANYWHERE);
    return login(machine, "gofka", Clock.SYSTEM);
  }

  private Login login(LoginMachine machine, String sessionName, Clock clock) {
    if (options.containsKey(PROFILE) && machine.awsKeys() == AwsKeys.ENVIRONMENT) {
      throw mistake(PROFILE, "needs gofka.remote.credentials=aws on each broker");
    }
    var identity =
        new AwsIdentity(
            machine.environment(),
            machine.awsKeys() == AwsKeys.ANYWHERE,
            option(PROFILE),
            option(ROLE).map(arn -> role(arn, sessionName, machine)));
    var signatures = new MskSignatures(mechanism.equals(Login.BEARER), identity, machine, clock);
    return new Login(Login.AWS_IDENTITY, signatures, Optional.of(mechanism), false, Map.of());
  }

  private AwsIdentity.Role role(String arn, String sessionName, LoginMachine machine) {
    return new AwsIdentity.Role(
        arn,
        option(SESSION).orElse(sessionName),
        option(EXTERNAL_ID),
        option(STS_REGION),
        () ->
            option(ROLE_KEY_ID)
                .map(
                    id ->
                        new AwsIdentity.Keys(
                            machine.value(ROLE_KEY_ID, id),
                            machine.value(ROLE_SECRET, options.get(ROLE_SECRET)),
                            machine.value(ROLE_TOKEN, option(ROLE_TOKEN).orElse("")))));
  }

  private Optional<String> option(String name) {
    return Optional.ofNullable(options.get(name));
  }
}
