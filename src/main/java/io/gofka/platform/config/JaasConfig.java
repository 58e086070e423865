package io.gofka.platform.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a broker's {@code sasl.jaas.config} means. The text is never given to JAAS, and no class is
 * loaded for it.
 *
 * @param plainUsers the passwords of the options {@code user_NAME} of a PlainLoginModule, by name
 * @param ownLogin names of the options with which one of Kafka's brokers logs in at another
 */
public record JaasConfig(Map<String, String> plainUsers, List<String> ownLogin) {
  private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

  private static final Set<String> MODULES =
      Set.of(
          PLAIN,
          "org.apache.kafka.common.security.scram.ScramLoginModule",
          "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule");

  private static final String USER = "user_";

  private static final Pattern OWN_LOGIN =
      Pattern.compile(
          "username|password|tokenauth|serviceName|debug|clientId|clientSecret|scope"
              + "|extension_.+|unsecuredLogin.+");

  /**
   * @throws RefusedValueException when the text has another form, or has a module or an option that
   *     Gofka can't follow
   */
  public static JaasConfig parse(String text) {
    Map<String, String> users = new HashMap<>();
    List<String> ownLogin = new ArrayList<>();
    for (JaasModule module : JaasText.modules(text)) {
      if (module.isKrb5()) {
        var _ = KerberosConfig.optionsOf(module);
        continue;
      }
      requireKnown(module);
      module
          .options()
          .forEach(
              (option, value) -> {
                if (OWN_LOGIN.matcher(option).matches()) {
                  ownLogin.add(option);
                } else if (!IssuerTlsOptions.covers(module, option)) {
                  requireUser(module, option, value);
                  users.putIfAbsent(option.substring(USER.length()), value); // As Kafka does.
                }
              });
    }
    return new JaasConfig(Map.copyOf(users), ownLogin.stream().distinct().toList());
  }

  private static void requireKnown(JaasModule module) {
    if (!MODULES.contains(module.className())) {
      throw new RefusedValueException(
          "without the module "
              + module.className()
              + ": Gofka has Kafka's PlainLoginModule, ScramLoginModule and OAuthBearerLoginModule"
              + " and the JDK's Krb5LoginModule built in, and loads no others");
    }
  }

  private static void requireUser(JaasModule module, String option, String value) {
    String reason;
    if (option.startsWith("unsecuredValidator")) {
      reason = "unsigned tokens are never accepted; signed ones are checked by login.oauth.issuer";
    } else if (option.startsWith("ssl.")) {
      reason = IssuerTlsOptions.REFUSAL;
    } else if (!option.startsWith(USER) || option.equals(USER)) {
      reason = "Kafka's module has no such option; users are written as user_NAME=\"password\"";
    } else if (!module.className().equals(PLAIN)) {
      reason =
          "only PlainLoginModule has users, in Kafka too; login.users."
              + option.substring(USER.length())
              + " creates one for SCRAM";
    } else if (value.isEmpty()) {
      reason = "nobody can log in with an empty password";
    } else {
      return;
    }
    throw new RefusedValueException(
        "without the option " + option + " of " + module.name() + ": " + reason);
  }

  @Override
  public String toString() {
    return "JaasConfig" + plainUsers.keySet();
  }
}
