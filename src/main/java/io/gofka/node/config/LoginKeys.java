package io.gofka.node.config;

import static io.gofka.platform.config.KeyBuilder.ofForm;

import io.gofka.node.config.file.JaasFile;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.KeyBuilder;
import io.gofka.platform.config.KeySection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The node's own settings for logins: its first users, and the issuer of bearer tokens. */
public final class LoginKeys {
  private static final String USERS = "login.users.";
  private static final String USERS_VARIABLE = "LOGIN_USERS_";

  static final KeySection KEYS = new KeySection("Logins");

  /** Stands for the keys of all users. */
  static final ConfigKey<String> USER =
      KEYS.add(
          ofText(USERS + "NAME", "a password that isn't empty"),
          "The first password of the user NAME, for SCRAM, PLAIN and the dashboard. The user is created"
              + " once: after it was altered or deleted, this setting has no effect. In the name of a"
              + " variable, a NAME in capitals means one in lower case.");

  public static final ConfigKey<String> JAAS_FILE =
      KEYS.add(
          ofText("login.jaas_file", "the path of a file"),
          "A JAAS file of Kafka's broker, with the sections `KafkaServer` and `name.KafkaServer`."
              + " Default: the JVM's option -D"
              + JaasFile.PROPERTY
              + ".");

  static final ConfigKey<String> ISSUER =
      KEYS.add(
          ofText("login.oauth.issuer", "the issuer's URL"),
          "Lets clients log in by OAUTHBEARER with tokens of this OpenID Connect issuer. The same as"
              + " kafka.sasl.oauthbearer.expected.issuer.");

  static final ConfigKey<String> AUDIENCE =
      KEYS.add(
          ofText("login.oauth.audience", "one or more audiences"),
          "A token must be meant for one of these. The same as"
              + " kafka.sasl.oauthbearer.expected.audience.");

  static final ConfigKey<String> CLAIM =
      KEYS.add(
          ofText("login.oauth.claim", "the name of a claim"),
          "The claim of a token with the user's name; by default `sub`. The same as"
              + " kafka.sasl.oauthbearer.sub.claim.name.");

  static final ConfigKey<String> FALLBACK_CLAIM =
      KEYS.add(
          ofText("login.oauth.fallback_claim", "the name of a claim"),
          "The claim that names a program whose token lacks login.oauth.claim, such as `client_id`."
              + " The same as kafka.gofka.oauthbearer.fallback.claim.name.");

  static final ConfigKey<String> GROUPS_CLAIM =
      KEYS.add(
          ofText("login.oauth.groups_claim", "the name of a claim"),
          "The claim of a token with the user's groups, such as `groups` or realm_access.roles."
              + " The same as kafka.gofka.oauthbearer.groups.claim.name.");

  static final ConfigKey<String> GROUPS_REQUIRED =
      KEYS.add(
          ofText("login.oauth.groups_required", "true or false"),
          "Whether a token without that claim is refused; by default `false`. The same as"
              + " kafka.gofka.oauthbearer.groups.claim.required.");

  static final ConfigKey<String> TRUSTSTORE =
      KEYS.add(
          ofText("login.oauth.truststore", "a path, or a list of paths"),
          "The CAs that sign the issuer's certificate: a file in PEM, PKCS12 or JKS. A changed file"
              + " is read again. For a listener, the option ssl.truststore.location in its"
              + " sasl.jaas.config takes precedence. Default: the JVM's CAs.");

  static final ConfigKey<String> TRUSTSTORE_PASSWORD =
      KEYS.add(
          ofText("login.oauth.truststore_password", "a password that isn't empty"),
          "Password of that trust store.");

  /** The keys for TLS to the issuer, by the names of their JAAS options. */
  public static final Map<String, ConfigKey<String>> ISSUER_TLS =
      Map.of("ssl.truststore.location", TRUSTSTORE, "ssl.truststore.password", TRUSTSTORE_PASSWORD);

  /** These keys by Kafka's names for them. */
  static final Map<String, ConfigKey<String>> BY_KAFKA_NAME =
      Map.of(
          "sasl.oauthbearer.expected.issuer", ISSUER,
          "sasl.oauthbearer.expected.audience", AUDIENCE,
          "gofka.oauthbearer.fallback.claim.name", FALLBACK_CLAIM,
          "gofka.oauthbearer.groups.claim.name", GROUPS_CLAIM,
          "gofka.oauthbearer.groups.claim.required", GROUPS_REQUIRED,
          "sasl.oauthbearer.sub.claim.name", CLAIM);

  private LoginKeys() {}

  /** Whether this is the key of a first user. */
  public static boolean isUser(String key) {
    return key.startsWith(USERS) && key.length() > USERS.length();
  }

  public static String keyOf(String user) {
    return USERS + user;
  }

  /** The key of the first user that an environment variable names; empty for other variables. */
  public static Optional<String> userOfVariable(String variable) {
    if (!variable.startsWith(USERS_VARIABLE)) {
      return Optional.empty();
    }
    String name = variable.substring(USERS_VARIABLE.length());
    boolean capitals = name.equals(name.toUpperCase(Locale.ROOT));
    return Optional.of(USERS + (capitals ? name.toLowerCase(Locale.ROOT) : name));
  }

  static LoginSettings settings(Collection<Setting> all) {
    SortedMap<String, String> users = new TreeMap<>();
    for (Setting setting : all) {
      if (isUser(setting.key())) {
        users.put(setting.key().substring(USERS.length()), setting.value());
      }
    }
    return new LoginSettings(users, issuerTls(all));
  }

  private static Map<String, String> issuerTls(Collection<Setting> all) {
    Map<String, String> options = new TreeMap<>();
    ISSUER_TLS.forEach(
        (option, key) ->
            all.stream()
                .filter(setting -> setting.key().equals(key.name()))
                .forEach(setting -> options.put(option, setting.value())));
    return options;
  }

  /** Settings that are made under both of their names, with different values. */
  static List<Mistake> conflicts(NodeValues values) {
    List<Mistake> conflicts = new ArrayList<>();
    BY_KAFKA_NAME.forEach(
        (name, key) -> {
          Optional<String> other = values.kafka(name);
          if (other.isPresent() && values.isSet(key.name()) && !other.equals(values.find(key))) {
            conflicts.add(
                Mistake.badValue(
                    values.setting(key.name()), "the same as kafka." + name + "; set only one"));
          }
        });
    if (values.isSet(TRUSTSTORE_PASSWORD.name()) && !values.isSet(TRUSTSTORE.name())) {
      conflicts.add(
          Mistake.badValue(
                  values.setting(TRUSTSTORE_PASSWORD.name()),
                  "[hidden]",
                  "set together with " + TRUSTSTORE.name())
              .against(TRUSTSTORE.name()));
    }
    return conflicts;
  }

  static KeyBuilder<String> ofText(String name, String allowed) {
    return ofForm(name, null, allowed, LoginKeys::notEmpty);
  }

  private static String notEmpty(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("empty");
    }
    return text;
  }
}
