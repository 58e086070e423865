package io.gofka.dashboard.area.security;

import io.gofka.common.ApiException;
import io.gofka.common.Scram;
import io.gofka.common.UserGroupNames;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Permissions;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.platform.config.BrokerSaslKeys;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.Verdict;
import io.gofka.platform.security.acl.AccessQuestion;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWarnings;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.UserAdmin;
import io.gofka.tools.admin.UserGroupAdmin.Member;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Users and their permissions. */
public final class SecurityArea implements Area {
  private static final List<Field> QUESTION =
      List.of(
          Field.required(
              "user", Field.Type.TEXT, "A user's name, or a principal such as Group:payments."),
          Field.required("operation", Field.Type.TEXT, "Such as read or describe_configs."),
          Field.required("kind", Field.Type.TEXT, "Such as topic, group or cluster."),
          Field.required("name", Field.Type.TEXT, "Name of the resource."));

  private static final List<Field> RULE =
      Stream.concat(
              QUESTION.stream(),
              Stream.of(
                  Field.optional("prefix", Field.Type.TRUTH, "Whether the name is a prefix."),
                  Field.optional("allows", Field.Type.TRUTH, "False for a rule that denies."),
                  Field.optional("host", Field.Type.TEXT, "An address or a subnet. Default: all.")))
          .toList();

  private static final Field TOKEN_GROUPS =
      Field.optional(
          "tokenGroups",
          Field.Type.LIST,
          "The groups in the user's bearer token. Default: none, or the groups of the caller's"
              + " token if the caller is that user.");

  private static final List<Field> MEMBER =
      List.of(
          Field.required("group", Field.Type.TEXT, "Name of the user group."),
          Field.required("user", Field.Type.TEXT, "Name of the user."));

  private final DashboardContext context;
  private final ClientAnswers client;

  public SecurityArea(DashboardContext context) {
    this.context = context;
    this.client = new ClientAnswers(context.client());
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.personal(
            "security",
            Permission.onCluster(Operation.DESCRIBE),
            ViewType.SLOW_MS,
            query ->
                new SecurityView(
                    context.cluster(),
                    () -> context.lags().all().stream().map(GroupLag::group),
                    context.logins().rule(),
                    query.caller())));
  }

  @Override
  public List<Call> calls() {
    return List.of(
        new Call(
            "security.may",
            "GET",
            "/permission",
            Access.FIGURES,
            Permission.onCluster(Operation.DESCRIBE),
            "Whether a user may do something from the caller's address, the rule that decides, and the user groups that count.",
            Stream.concat(QUESTION.stream(), Stream.of(TOKEN_GROUPS)).toList(),
            asked -> Future.succeededFuture(may(asked))),
        new Call(
            "acl.create",
            "POST",
            "/acls",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER),
            "Adds an ACL.",
            RULE,
            asked -> {
              List<Acl> rule = List.of(Rules.read(asked));
              String warning = String.join("; ", AclWarnings.of(rule));
              return change(asked, "No ACL was added.", tools -> tools.acls().create(rule))
                  .map(done -> warning.isEmpty() ? done : done.put("warning", warning));
            }),
        new Call(
            "acl.delete",
            "DELETE",
            "/acls",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER),
            "Removes exactly this ACL.",
            RULE,
            asked -> {
              List<Acl> rule = List.of(Rules.read(asked));
              return change(asked, "No ACL was removed.", tools -> tools.acls().delete(rule));
            }),
        new Call(
            "member.add",
            "POST",
            "/user-groups",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER),
            "Adds a user to a user group.",
            MEMBER,
            asked -> changeMember(asked, true)),
        new Call(
            "member.remove",
            "DELETE",
            "/user-groups",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER),
            "Removes a user from a user group.",
            MEMBER,
            asked -> changeMember(asked, false)),
        new Call(
            "user.set",
            "PUT",
            "/users/{user}",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER),
            "Adds a user, or changes its password.",
            List.of(
                Field.required("user", Field.Type.TEXT, "Name of the user."),
                Field.required("password", Field.Type.TEXT, "Its password; send it in the body.")),
            this::setPassword),
        new Call(
            "user.remove",
            "DELETE",
            "/users/{user}",
            Access.COMMAND,
            Permission.onCluster(Operation.ALTER),
            "Removes a user with its delegation tokens and memberships, and closes its connections.",
            List.of(Field.required("user", Field.Type.TEXT, "Name of the user.")),
            this::removeUser));
  }

  private Future<JsonObject> removeUser(Arguments asked) {
    return client
        .change(
            asked.caller(),
            "No user was removed.",
            gofka -> Tools.of(gofka).users().remove(asked.text("user")))
        .map(
            complete ->
                complete
                    ? new JsonObject()
                    : JsonObject.of("warning", UserAdmin.INCOMPLETE_REMOVAL));
  }

  private Future<JsonObject> setPassword(Arguments asked) {
    String undone = "No password was set.";
    if (asked.text("password").isEmpty()) {
      throw Refused.badRequest(undone + " It must not be empty.");
    }
    return change(
        asked,
        undone,
        tools ->
            tools
                .users()
                .setPassword(asked.text("user"), asked.text("password"), Scram.MIN_ITERATIONS));
  }

  private Future<JsonObject> change(
      Arguments asked, String undone, Function<Tools, Uni<Void>> command) {
    return client
        .change(asked.caller(), undone, gofka -> command.apply(Tools.of(gofka)))
        .map(done -> new JsonObject());
  }

  private Future<JsonObject> changeMember(Arguments asked, boolean adds) {
    String undone = adds ? "No member was added." : "No member was removed.";
    List<Member> member;
    try {
      member =
          List.of(
              new Member(
                  UserGroupNames.group(asked.text("group")),
                  UserGroupNames.member(asked.text("user"))));
    } catch (IllegalArgumentException wrong) {
      throw Refused.badRequest(undone + " A name is wrong: " + wrong.getMessage() + ".");
    }
    return change(
        asked,
        undone,
        tools -> adds ? tools.userGroups().add(member) : tools.userGroups().remove(member));
  }

  private JsonObject may(Arguments asked) {
    Permissions permissions = context.logins().permissions();
    AccessQuestion question = question(asked);
    Verdict verdict = permissions.explain(question, asked.caller().host());
    JsonObject answer =
        new JsonObject()
            .put("allowed", verdict.allowed())
            .put("userGroups", new JsonArray(List.copyOf(permissions.groupsOf(question.user()))));
    verdict.superUser().ifPresent(it -> answer.put("super", true).put("superUser", it.toString()));
    verdict.acls().stream()
        .map(Rules::of)
        .min(
            Comparator.comparing((Acl acl) -> isImplied(acl, question.operation()))
                .thenComparing(Acl.ORDER))
        .ifPresent(acl -> answer.put("rule", Rules.shown(acl)));
    return answer;
  }

  /** As Read implies Describe. An ACL with the operation itself explains an answer better. */
  private static boolean isImplied(Acl acl, Operation asked) {
    return acl.operation() != Acl.Operation.ALL && !acl.operation().name().equals(asked.name());
  }

  private AccessQuestion question(Arguments asked) {
    try {
      return AccessQuestion.of(
          asked.caller().principal(),
          Rules.principal(asked.text("user")),
          asked.list("tokenGroups").stream().map(String::valueOf).toList(),
          BrokerSaslKeys.hasGroupsClaim(context.logins().rule().config()),
          Rules.constant(Operation.values(), asked, "operation").code(),
          Rules.constant(ResourceType.values(), asked, "kind").code(),
          asked.text("name"));
    } catch (ApiException wrong) {
      throw Refused.badRequest("The question can't be answered: " + wrong.getMessage() + ".");
    }
  }
}
