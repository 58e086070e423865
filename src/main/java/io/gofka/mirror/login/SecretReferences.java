package io.gofka.mirror.login;

import io.gofka.client.security.JaasLogin;
import io.gofka.client.security.SaslProperties;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Which values of a mirror's login may be references, such as {@code ${env:NAME}}. Only secrets
 * may, since messages repeat the other values.
 */
public final class SecretReferences {
  static final String KEY = "ssl.keystore.key";
  static final String CHAIN = "ssl.keystore.certificate.chain";
  static final String KEY_PASSWORD = "ssl.key.password";

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{[A-Za-z_][\\w.-]*:[^}]*}");

  /** Names of properties, and of options in {@code sasl.jaas.config}. */
  private static final Set<String> SECRETS =
      Set.of(
          "password",
          "clientSecret",
          "oauth.client.secret",
          "oauth.access.token",
          "sasl.oauthbearer.client.credentials.client.secret",
          MskLogin.ROLE_KEY_ID,
          MskLogin.ROLE_SECRET,
          MskLogin.ROLE_TOKEN,
          KEY);

  private SecretReferences() {}

  public static boolean isReference(String text) {
    return REFERENCE.matcher(text).matches();
  }

  static boolean isPem(String name) {
    return name.endsWith(KEY) || name.endsWith(CHAIN);
  }

  /**
   * @throws IllegalArgumentException if another property or option than a secret is a reference
   */
  public static void check(Map<String, String> properties) {
    Map<String, String> stripped = new TreeMap<>(properties);
    stripped.replaceAll((name, text) -> text.strip());
    checkValues(stripped);
    JaasLogin.options("\\w+", stripped.getOrDefault(SaslProperties.JAAS, ""))
        .ifPresent(SecretReferences::checkValues);
  }

  private static void checkValues(Map<String, String> values) {
    values.forEach(
        (name, text) -> {
          boolean belongsToKey =
              (name.equals(CHAIN) || name.equals(KEY_PASSWORD)) && ReferencedKey.isIn(values);
          if (isReference(text) && !SECRETS.contains(name) && !belongsToKey) {
            throw new IllegalArgumentException(
                "Only the password, OAuth's client secret or token, the keys for awsRoleArn, and"
                    + " ssl.keystore.key with its chain and password can be references, not "
                    + name);
          }
        });
  }
}
