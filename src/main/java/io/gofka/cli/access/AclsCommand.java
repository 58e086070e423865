package io.gofka.cli.access;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.TextTable;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.AclWarnings;
import io.gofka.tools.admin.AclWords;
import io.gofka.tools.admin.AclWords.Resource;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka acls}: who may do what. */
@Command(
    name = "acls",
    description = AclsCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      AclsCommand.ListAcls.class,
      AclsCommand.Allow.class,
      AclsCommand.Deny.class,
      AclsCommand.Remove.class,
      CheckAccess.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka acls allow shop producer --topic orders",
      "  gofka acls allow billing consumer --topic 'orders*' --group billing",
      "  gofka acls deny ann delete,alter --topic '*'",
      "  gofka acls allow Group:payments read --topic 'payments*'",
      "  gofka acls check ann consumer --topic orders --group billing",
      "  gofka acls list --topic orders",
      "  gofka acls remove shop --topic orders"
    })
public final class AclsCommand implements Callable<Integer> {
  public static final String SUMMARY = "List, add and remove ACLs: who may do what.";

  private static final String PRINCIPAL =
      "A user such as ann or User:ann, or a user group such as Group:payments; '*' is every user.";
  static final String OPERATIONS =
      "producer, consumer, or operations such as read,write,describe-configs.";

  @Mixin private ClientConnection connection;

  @Override
  public Integer call() {
    return connection.ask(tools -> tools.acls().list(), acls -> print(acls, connection));
  }

  private static void print(List<Acl> acls, ClientConnection connection) {
    if (connection.json() || acls.isEmpty()) {
      connection.print("There are no such ACLs.", json(acls));
    } else {
      table(acls, connection.out());
    }
    connection.out().flush();
    for (String warning : AclWarnings.of(acls)) {
      connection.err().println("Warning: " + warning + ".");
    }
    connection.err().flush();
  }

  private static void table(List<Acl> acls, PrintWriter out) {
    TextTable table = new TextTable("PRINCIPAL", "PERMISSION", "OPERATION", "TYPE", "NAME", "HOST");
    for (Acl acl : acls) {
      table.add(
          acl.principal(),
          permission(acl),
          AclWords.word(acl.operation()),
          AclWords.word(acl.type()),
          acl.name() + (acl.isPrefix() ? "* (prefix)" : ""),
          acl.host());
    }
    table.print(out);
  }

  private static String permission(Acl acl) {
    return acl.allows() ? "allow" : "deny";
  }

  static JsonObject json(List<Acl> acls) {
    JsonArray all = new JsonArray();
    for (Acl acl : acls) {
      all.add(
          new JsonObject()
              .put("principal", acl.principal())
              .put("permission", permission(acl))
              .put("operation", AclWords.word(acl.operation()))
              .put("type", AclWords.word(acl.type()))
              .put("name", acl.name())
              .put("prefix", acl.isPrefix())
              .put("host", acl.host()));
    }
    return new JsonObject().put("acls", all);
  }

  /** {@code gofka acls list}. */
  @Command(
      name = "list",
      description =
          "List the ACLs that apply to a user or a resource, also by a prefix, '*', or a user group that lists the user.",
      abbreviateSynopsis = true)
  static final class ListAcls implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private AclResources resources;

    @Parameters(arity = "0..1", paramLabel = "PRINCIPAL", description = PRINCIPAL)
    private String principal;

    @Override
    public Integer call() {
      return connection.ask(
          tools ->
              tools
                  .acls()
                  .list()
                  .chain(
                      acls ->
                          listedGroups(tools, acls)
                              .map(this::principals)
                              .map(own -> acls.stream().filter(it -> applies(it, own)).toList())),
          acls -> print(acls, connection));
    }

    private Uni<Map<String, List<String>>> listedGroups(Tools tools, List<Acl> acls) {
      return principal == null || acls.stream().noneMatch(Acl::isForUserGroup)
          ? Uni.createFrom().item(Map.of())
          : tools.userGroups().listIfSupported().map(all -> all.isEmpty() ? Map.of() : all.get());
    }

    /** The principals whose ACLs apply to the named principal. */
    private Set<String> principals(Map<String, List<String>> members) {
      if (principal == null) {
        return Set.of();
      }
      String named = AclWords.principal(principal);
      Set<String> own = new HashSet<>(List.of(named, AclWords.principal(Acl.ALL)));
      members.forEach(
          (group, users) -> {
            if (users.stream().anyMatch(user -> named.equals("User:" + user))) {
              own.add("Group:" + group);
            }
          });
      if (own.stream().anyMatch(it -> it.startsWith("Group:"))) {
        own.add("Group:" + Acl.ALL);
      }
      return own;
    }

    private boolean applies(Acl acl, Set<String> principals) {
      List<Resource> named = resources.all();
      return (principal == null || principals.contains(acl.principal()))
          && (named.isEmpty() || named.stream().anyMatch(it -> acl.covers(it.type(), it.name())));
    }
  }

  /** What {@code allow} and {@code deny} share. */
  abstract static class Add implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private AclResources resources;

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = PRINCIPAL)
    private String principal;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        split = ",",
        paramLabel = "OPERATION",
        description = OPERATIONS)
    private List<String> words;

    @Option(
        names = "--host",
        paramLabel = "ADDRESS",
        defaultValue = Acl.ALL,
        description = "Only for connections from this IP address or subnet.")
    private String host;

    abstract boolean allows();

    @Override
    public Integer call() {
      List<Acl> acls =
          connection.checked(
              () -> AclWords.acls(principal, host, allows(), words, resources.all()));
      return connection.ask(
          tools -> tools.acls().create(acls),
          done -> {
            print(acls, connection);
            if (allows() && !connection.json() && AclWords.lacksGroup(words, resources.all())) {
              connection.out().println("To consume as a group, it needs --group, too.");
            }
          });
    }
  }

  /** {@code gofka acls allow}. */
  @Command(name = "allow", description = "Allow a user to do something.", abbreviateSynopsis = true)
  static final class Allow extends Add {
    @Override
    boolean allows() {
      return true;
    }
  }

  /** {@code gofka acls deny}. */
  @Command(
      name = "deny",
      description = "Deny a user something, whatever other ACLs allow.",
      abbreviateSynopsis = true)
  static final class Deny extends Add {
    @Override
    boolean allows() {
      return false;
    }
  }

  /** {@code gofka acls remove}. */
  @Command(
      name = "remove",
      description =
          "Remove all ACLs of a user, or only the ACLs for the given operations and resources.",
      abbreviateSynopsis = true)
  static final class Remove implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private AclResources resources;
    @Mixin private PlanOptions plan;

    @Parameters(index = "0", paramLabel = "PRINCIPAL", description = PRINCIPAL)
    private String principal;

    @Parameters(index = "1..*", split = ",", paramLabel = "OPERATION", description = OPERATIONS)
    private List<String> words = List.of();

    @Option(names = "--host", paramLabel = "ADDRESS", description = "Only ACLs with this host.")
    private String host;

    @Option(names = "--allow", description = "Only ACLs that allow.")
    private boolean allowing;

    @Option(names = "--deny", description = "Only ACLs that deny.")
    private boolean denying;

    @Override
    public Integer call() {
      List<Acl> found = new ArrayList<>();
      int code =
          connection.ask(
              tools -> tools.acls().list(),
              acls -> acls.stream().filter(this::isMeant).forEach(found::add));
      if (code != 0) {
        return code;
      }
      if (found.isEmpty()) {
        return connection.fail(
            new CommandError(
                ErrorCode.RESOURCE_NOT_FOUND.toString(),
                "There are no such ACLs; 'gofka acls' lists all."));
      }
      if (!plan.confirms(connection, out -> show(found, out))) {
        connection.print(PlanOptions.UNCHANGED, json(found).put("removed", false));
        return 0;
      }
      return connection.ask(
          tools -> tools.acls().delete(found),
          done -> connection.print("Done.", json(found).put("removed", true)));
    }

    private static void show(List<Acl> found, PrintWriter out) {
      out.println("Removes these ACLs:");
      table(found, out);
    }

    private boolean isMeant(Acl acl) {
      List<Resource> named = resources.all();
      return acl.principal().equals(AclWords.principal(principal))
          && (host == null || acl.host().equals(host))
          && (allowing == denying || acl.allows() == allowing)
          && AclWords.matches(words, acl)
          && (named.isEmpty() || named.stream().anyMatch(resource -> resource.isOf(acl)));
    }
  }
}
