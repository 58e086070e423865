package io.gofka.platform.config;

import static io.gofka.platform.config.KeyBuilder.ofBoolean;
import static io.gofka.platform.config.KeyBuilder.ofList;
import static io.gofka.platform.config.KeyBuilder.ofText;
import static io.gofka.platform.config.ValueRule.ANY;
import static io.gofka.platform.config.ValueRule.readableBy;

import io.gofka.common.Principal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings of the authorizer. None can be altered while the node runs. */
public final class BrokerAclKeys {

  private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  /** They all stand for the built-in authorizer; the last one is Kafka's with ZooKeeper. */
  private static final Set<String> NAMES =
      Set.of("", "StandardAuthorizer", STANDARD, "kafka.security.authorizer.AclAuthorizer");

  /** A name may contain commas, as those from certificates do, but not a further principal. */
  private static final Pattern WRONG_SEPARATOR = Pattern.compile("[, ](User|Group):");

  static final KeySection PERMISSION_KEYS = new KeySection("Permissions");

  public static final ConfigKey<String> AUTHORIZER_CLASS_NAME =
      PERMISSION_KEYS.add(
          ofText(
              "authorizer.class.name",
              "",
              new ValueRule("empty, StandardAuthorizer or " + STANDARD, NAMES::contains)),
          "Switches ACLs on. Set it on every node; without it, everybody may do everything."
              + " No class is loaded.");

  public static final ConfigKey<Set<Principal>> SUPER_USERS =
      PERMISSION_KEYS.add(
          ofText(
                  "super.users",
                  "",
                  readableBy(
                      "principals separated by semicolons, as in User:alice;User:bob",
                      text ->
                          principals((String) text).stream()
                              .noneMatch(each -> WRONG_SEPARATOR.matcher(each.name()).find())))
              .as(BrokerAclKeys::principals),
          "Principals that may do everything, whatever the ACLs say. `Group:NAME` stands for the members of a user group.");

  public static final ConfigKey<Boolean> ALLOW_EVERYONE_IF_NO_ACL_FOUND =
      PERMISSION_KEYS.add(
          ofBoolean("allow.everyone.if.no.acl.found", false),
          "Whether everybody may use a resource to which no ACL applies.");

  public static final ConfigKey<List<String>> GOFKA_METADATA_EXPORT_LISTENERS =
      PERMISSION_KEYS.add(
          ofList("gofka.metadata.export.listeners", null, ANY),
          "Without an authorizer: the listeners at which a client from a loopback address may export"
              + " metadata with credentials. Leave out listeners behind a proxy on the broker's machine."
              + " Default: all listeners, except a listener that is bound to a loopback address and"
              + " advertises another host. Not a setting of Apache Kafka.");

  private BrokerAclKeys() {}

  /**
   * @throws IllegalArgumentException when a part is no principal
   */
  private static Set<Principal> principals(String text) {
    return Arrays.stream(text.split(";"))
        .map(String::strip)
        .filter(part -> !part.isEmpty())
        .map(Principal::parse)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Settings that look like a restriction, while there is no authorizer to enforce it. */
  static List<ConfigError> mistakes(BrokerConfig config) {
    boolean hasSuperUsers = !config.get(SUPER_USERS).isEmpty();
    boolean closed =
        config.isSet(ALLOW_EVERYONE_IF_NO_ACL_FOUND) && !config.get(ALLOW_EVERYONE_IF_NO_ACL_FOUND);
    if (config.hasAuthorizer() || !(hasSuperUsers || closed)) {
      return List.of();
    }
    String key = hasSuperUsers ? SUPER_USERS.name() : ALLOW_EVERYONE_IF_NO_ACL_FOUND.name();
    return List.of(
        ConfigError.of(
                key,
                config.setText(key).orElseThrow(),
                "set together with "
                    + AUTHORIZER_CLASS_NAME.name()
                    + ", without which everybody may do everything")
            .against(AUTHORIZER_CLASS_NAME.name()));
  }
}
