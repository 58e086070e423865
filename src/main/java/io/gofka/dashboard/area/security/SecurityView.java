package io.gofka.dashboard.area.security;

import static io.gofka.platform.config.BrokerAclKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND;
import static io.gofka.platform.config.BrokerAclKeys.SUPER_USERS;

import io.gofka.common.Principal;
import io.gofka.common.Scram;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.login.LoginRule;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.config.BrokerSaslKeys;
import io.gofka.platform.security.Operation;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWarnings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state is {@code {authorizer, openWithoutAcls, openListeners, mayChange, userCount, ruleCount,
 * users, topics, groups, userGroups, userGroupCount, groupsClaim, quotas}}. {@code users} has
 * {@code {principal, logins, super, rules, warnings, more, memberOf}}, also for other principals
 * with ACLs; {@code userGroups} has {@code {name, members, more}}; {@code quotas} has {@code
 * {entity, limits}} and is missing for a caller who may not describe them. Fields that a polled
 * cluster doesn't tell are missing.
 */
final class SecurityView implements View {
  private static final int MAX_ROWS = 200;
  private static final int MAX_RULES_PER_USER = 50;
  private static final int MAX_MEMBERS_PER_GROUP = 50;

  private static final List<String> KNOWN_TO_NODES =
      List.of(
          "authorizer",
          "openWithoutAcls",
          "openListeners",
          "userGroups",
          "userGroupCount",
          "groupsClaim");

  private final Cluster cluster;
  private final Supplier<Stream<String>> groups;
  private final LoginRule rule;
  private final Caller caller;

  SecurityView(Cluster cluster, Supplier<Stream<String>> groups, LoginRule rule, Caller caller) {
    this.cluster = cluster;
    this.groups = groups;
    this.rule = rule;
    this.caller = caller;
  }

  @Override
  public JsonObject show() {
    ClusterImage image = cluster.image();
    Set<String> superUsers =
        rule.config().get(SUPER_USERS).stream()
            .map(Principal::toString)
            .collect(Collectors.toSet());
    SortedMap<String, List<Acl>> byUser = new TreeMap<>();
    Stream<String> names =
        Stream.of(
                rule.plainUsers(), ScramCredentialImage.users(image), image.groupsByUser().keySet())
            .flatMap(Collection::stream);
    Stream.concat(superUsers.stream(), names.map(name -> "User:" + name))
        .forEach(user -> byUser.put(user, new ArrayList<>()));
    Rules.of(image)
        .forEach(acl -> byUser.computeIfAbsent(acl.principal(), any -> new ArrayList<>()).add(acl));
    SortedMap<String, List<String>> members = image.membersByGroup();
    JsonObject state =
        new JsonObject()
            .put("authorizer", rule.hasAuthorizer())
            .put("openWithoutAcls", rule.config().get(ALLOW_EVERYONE_IF_NO_ACL_FOUND))
            .put("openListeners", new JsonArray(rule.openListeners()))
            .put("mayChange", caller.mayOnCluster(Operation.ALTER))
            .put("userCount", byUser.keySet().stream().filter(SecurityView::isUser).count())
            .put("ruleCount", image.acls().size())
            .put(
                "users",
                first(
                    byUser.entrySet().stream()
                        .map(
                            user ->
                                user(user.getKey(), user.getValue())
                                    .put("super", superUsers.contains(user.getKey())))))
            .put("userGroups", first(members.entrySet().stream().map(SecurityView::userGroup)))
            .put("userGroupCount", members.size())
            .put("groupsClaim", BrokerSaslKeys.hasGroupsClaim(rule.config()))
            .put("topics", first(image.topicsByName().keySet().stream().filter(caller::seesTopic)))
            .put("groups", first(groups.get().filter(caller::seesGroup)));
    if (cluster.gap(Gap.Part.INTERNALS).isPresent()) {
      removeUnknown(state);
    }
    return caller.mayOnCluster(Operation.DESCRIBE_CONFIGS) && cluster.gap(Gap.Part.QUOTAS).isEmpty()
        ? state.put("quotas", quotas(image))
        : state;
  }

  /** Brokers without an authorizer don't support the request for ACLs. */
  private void removeUnknown(JsonObject state) {
    KNOWN_TO_NODES.forEach(state::remove);
    state.getJsonArray("users").forEach(user -> ((JsonObject) user).remove("super"));
    Optional<Gap> acls = cluster.gap(Gap.Part.ACLS);
    if (acls.isEmpty() || acls.get().kind() == Gap.Kind.UNSUPPORTED) {
      state.put("authorizer", acls.isEmpty());
    } else {
      state.remove("ruleCount");
    }
  }

  private static boolean isUser(String principal) {
    return !principal.equals(Rules.EVERYBODY) && principal.startsWith("User:");
  }

  private static JsonObject userGroup(Map.Entry<String, List<String>> group) {
    return new JsonObject()
        .put("name", group.getKey())
        .put("members", first(group.getValue().stream().limit(MAX_MEMBERS_PER_GROUP)))
        .put("more", Math.max(0, group.getValue().size() - MAX_MEMBERS_PER_GROUP));
  }

  private JsonObject user(String principal, List<Acl> rules) {
    String name = principal.startsWith("User:") ? principal.substring("User:".length()) : "";
    Stream<String> scram =
        ScramCredentialImage.of(cluster.image(), name).stream()
            .flatMap(
                stored ->
                    Arrays.stream(Scram.values())
                        .filter(one -> one.code() == stored.key().mechanism()))
            .map(Scram::mechanism);
    Stream<String> plain = rule.plainUsers().contains(name) ? Stream.of("PLAIN") : Stream.empty();
    Set<String> memberOf = cluster.image().groupsByUser().get(name);
    return new JsonObject()
        .put("principal", principal)
        .put("memberOf", first(memberOf == null ? Stream.empty() : memberOf.stream()))
        .put("logins", first(Stream.concat(scram, plain)))
        .put(
            "rules",
            first(rules.stream().sorted(Acl.ORDER).limit(MAX_RULES_PER_USER).map(Rules::shown)))
        .put("warnings", first(AclWarnings.of(rules).stream().limit(MAX_RULES_PER_USER)))
        .put("more", Math.max(0, rules.size() - MAX_RULES_PER_USER));
  }

  /** In an entity, an empty text stands for the default. */
  private static JsonArray quotas(ClusterImage image) {
    return first(
        image.clientQuotas().entrySet().stream()
            .map(
                quota -> {
                  JsonObject entity = new JsonObject();
                  quota.getKey().names().forEach((type, name) -> entity.put(type, name.orElse("")));
                  return new JsonObject()
                      .put("entity", entity)
                      .put("limits", new JsonObject(new TreeMap<>(quota.getValue())));
                }));
  }

  private static JsonArray first(Stream<?> all) {
    return new JsonArray(all.limit(MAX_ROWS).toList());
  }
}
