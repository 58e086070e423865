package io.gofka.platform.config;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Settings of Confluent's server and of clients, which occur in files for Kafka's broker. That
 * ignores them all. A node refuses those that are about logins, permissions, addresses or the place
 * of the records, unless they switch their feature off.
 */
final class ForeignKeys {
  private static final String CONFLUENTS = "it is a setting of Confluent's server";

  /** Compiled only for names that no table has. */
  private static final class Names {
    static final Pattern CONFLUENT = Pattern.compile("(confluent|ldap|kafka\\.rest)\\..+");

    static final Pattern LACKING =
        Pattern.compile(
            "ldap\\..+|confluent\\.((authorizer|oauth|oidc|metadata\\.server|http\\.server)\\..+"
                + "|tier\\.(enable|feature)|.*\\.schema\\.validation)");

    static final Pattern OF_CLIENTS =
        Pattern.compile(
            "acks|batch\\.size|buffer\\.memory|linger\\.ms|max\\.request\\.size"
                + "|max\\.partition\\.fetch\\.bytes|auto\\.offset\\.reset|enable\\.idempotence");
  }

  private ForeignKeys() {}

  /** Why such a setting has no effect; empty for other names. */
  static Optional<String> noEffect(String name) {
    if (Names.CONFLUENT.matcher(name).matches()) {
      return Optional.of(CONFLUENTS);
    }
    return Optional.of("it is a setting of clients")
        .filter(reason -> Names.OF_CLIENTS.matcher(name).matches());
  }

  static Optional<ConfigError> error(String name, String value) {
    if (!Names.LACKING.matcher(name).matches() || value.strip().matches("(?i)false|")) {
      return Optional.empty();
    }
    String reason = CONFLUENTS + ", for a feature that Gofka lacks; remove it";
    return Optional.of(
        ConfigError.badName(
            name, "[hidden]", reason, "Configuration " + name + " is not accepted: " + reason));
  }
}
