package io.gofka.dashboard.area.security;

import static io.gofka.platform.config.BrokerAclKeys.SUPER_USERS;
import static io.gofka.platform.security.acl.Acl.hostMatches;

import io.gofka.common.Principal;
import io.gofka.common.Scram;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Users and their permissions. */
public final class SecurityArea implements Area {
  private static final List<Field> QUESTION =
      List.of(
          Field.required("user", Field.Type.TEXT, "A user's name, or a principal with its type."),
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
            "Whether a user may do something from the caller's address, and the rule that decides.",
            QUESTION,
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
              return change(asked, "No rule was added.", tools -> tools.acls().create(rule));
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
              return change(asked, "No rule was removed.", tools -> tools.acls().delete(rule));
            }),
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
            this::setPassword));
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
        .ask(asked.caller(), undone, gofka -> command.apply(Tools.of(gofka)))
        .map(done -> new JsonObject());
  }

  /** The authorizer gives the answer; the rule is only looked up to explain it. */
  private JsonObject may(Arguments asked) {
    Acl wanted = Rules.read(asked);
    Principal principal = Principal.parse(wanted.principal());
    Caller user = new Caller(principal, asked.caller().host(), context.logins().permissions());
    boolean allowed =
        user.may(
            Rules.constant(Operation.values(), asked, "operation"),
            Rules.constant(ResourceType.values(), asked, "kind"),
            wanted.name());
    JsonObject answer = new JsonObject().put("allowed", allowed);
    if (context.logins().rule().config().get(SUPER_USERS).contains(principal)) {
      return answer.put("super", true);
    }
    Rules.of(context.cluster().image())
        .filter(acl -> acl.allows() == allowed && acl.covers(wanted.type(), wanted.name()))
        .filter(acl -> List.of(wanted.principal(), Rules.EVERYBODY).contains(acl.principal()))
        .filter(acl -> hostMatches(acl.host(), user.host()))
        .filter(acl -> List.of(Acl.Operation.ALL, wanted.operation()).contains(acl.operation()))
        .min(Acl.ORDER)
        .ifPresent(acl -> answer.put("rule", Rules.shown(acl)));
    return answer;
  }
}
