package io.gofka.platform.config;

import io.gofka.common.Principal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings of the authorizer. None can be altered while the node runs. */
final class BrokerAclKeys {
  static final String AUTHORIZER = "authorizer.class.name";
  static final String SUPER_USERS = "super.users";
  static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

  private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  /** They all stand for the built-in authorizer; the last one is Kafka's with ZooKeeper. */
  private static final Set<String> NAMES =
      Set.of("", "StandardAuthorizer", STANDARD, "kafka.security.authorizer.AclAuthorizer");

  /** A name may contain commas, as those from certificates do, but not a further principal. */
  private static final Pattern WRONG_SEPARATOR = Pattern.compile("[, ]User:");

  private BrokerAclKeys() {}

  static List<ConfigKey> permissions() {
    return List.of(
        ConfigKey.of(
                ConfigType.STRING,
                AUTHORIZER,
                "",
                "Switches ACLs on. Set it on every node; without it, everybody may do everything."
                    + " No class is loaded.")
            .allowing(new ValueRule("empty, StandardAuthorizer or " + STANDARD, NAMES::contains)),
        ConfigKey.of(
                ConfigType.STRING,
                SUPER_USERS,
                "",
                "Principals that may do everything, whatever the ACLs say.")
            .allowing(
                ValueRule.readableBy(
                    "principals separated by semicolons, as in User:alice;User:bob",
                    text ->
                        principals((String) text).stream()
                            .noneMatch(each -> WRONG_SEPARATOR.matcher(each.name()).find()))),
        ConfigKey.ofBoolean(
            ALLOW_EVERYONE,
            false,
            "Whether everybody may use a resource to which no ACL applies."));
  }

  /**
   * @throws IllegalArgumentException when a part is no principal
   */
  static Set<Principal> principals(String text) {
    return Arrays.stream(text.split(";"))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .map(Principal::parse)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Settings that look like a restriction, while there is no authorizer to enforce it. */
  static List<ConfigError> mistakes(BrokerConfig config) {
    boolean restricts =
        !config.superUsers().isEmpty()
            || (config.setText(ALLOW_EVERYONE).isPresent() && !config.allowEveryoneIfNoAclFound());
    if (!restricts || !config.authorizerClassName().isEmpty()) {
      return List.of();
    }
    String key = config.superUsers().isEmpty() ? ALLOW_EVERYONE : SUPER_USERS;
    return List.of(
        ConfigError.of(
            key,
            config.setText(key).orElseThrow(),
            "set together with " + AUTHORIZER + ", without which everybody may do everything"));
  }
}
