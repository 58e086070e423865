package io.gofka.cli.access;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.TextTable;
import io.gofka.common.ErrorCode;
import io.gofka.common.UserGroupNames;
import io.gofka.tools.admin.UserGroupAdmin.Member;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka user-groups}: the user groups that the cluster lists. */
@Command(
    name = "user-groups",
    description = {
      UserGroupsCommand.SUMMARY,
      "The groups in bearer tokens count too, but are not listed."
    },
    abbreviateSynopsis = true,
    subcommands = {
      UserGroupsCommand.ListGroups.class,
      UserGroupsCommand.Add.class,
      UserGroupsCommand.Remove.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka user-groups add payments ann bob",
      "  gofka acls allow Group:payments read --topic 'payments*'",
      "  gofka user-groups list --member ann",
      "  gofka user-groups remove payments bob"
    })
public final class UserGroupsCommand implements Callable<Integer> {
  public static final String SUMMARY = "List and change the groups of users that ACLs can name.";

  private static final String GROUP = "A user group such as payments or Group:payments.";

  @Mixin private ClientConnection connection;

  @Override
  public Integer call() {
    return connection.ask(tools -> tools.userGroups().list(), all -> print(all, connection));
  }

  private static void print(Map<String, List<String>> groups, ClientConnection connection) {
    if (connection.json() || groups.isEmpty()) {
      JsonArray all = new JsonArray();
      groups.forEach((name, users) -> all.add(json(name, users)));
      connection.print("There are no such user groups.", new JsonObject().put("userGroups", all));
      return;
    }
    TextTable table = new TextTable("GROUP", "MEMBER");
    groups.forEach((name, users) -> users.forEach(user -> table.add(name, user)));
    table.print(connection.out());
  }

  private static JsonObject json(String group, List<String> users) {
    return new JsonObject().put("name", group).put("members", new JsonArray(users));
  }

  private static List<String> names(List<String> users) {
    return users.stream().map(UserGroupNames::member).distinct().toList();
  }

  private static List<Member> members(String group, List<String> users) {
    return users.stream().map(user -> new Member(group, user)).toList();
  }

  /** {@code gofka user-groups list}. */
  @Command(
      name = "list",
      description = "List the user groups with their members.",
      abbreviateSynopsis = true)
  static final class ListGroups implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(arity = "0..1", paramLabel = "GROUP", description = GROUP)
    private String group;

    @Option(names = "--member", paramLabel = "USER", description = "Only the groups of this user.")
    private String member;

    @Override
    public Integer call() {
      String name = group == null ? null : connection.checked(() -> UserGroupNames.group(group));
      String user = member == null ? null : connection.checked(() -> UserGroupNames.member(member));
      return connection.ask(
          tools -> tools.userGroups().list(),
          groups -> {
            groups.keySet().removeIf(it -> name != null && !it.equals(name));
            groups.values().removeIf(users -> user != null && !users.contains(user));
            print(groups, connection);
          });
    }
  }

  /** {@code gofka user-groups add}. */
  @Command(
      name = "add",
      description = "Add users to a user group. A group exists while it has members.",
      abbreviateSynopsis = true)
  static final class Add implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
    private String group;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "USER",
        description = "The name with which a user logs in. It needs no password.")
    private List<String> users;

    @Override
    public Integer call() {
      String name = connection.checked(() -> UserGroupNames.group(group));
      List<String> added = connection.checked(() -> names(users));
      return connection.ask(
          tools -> tools.userGroups().add(members(name, added)),
          done ->
              connection.print(
                  "Added to the user group '" + name + "': " + String.join(", ", added),
                  json(name, added)));
    }
  }

  /** {@code gofka user-groups remove}. */
  @Command(
      name = "remove",
      description = "Remove users from a user group. The group's ACLs stay.",
      abbreviateSynopsis = true)
  static final class Remove implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private PlanOptions plan;

    @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
    private String group;

    @Parameters(index = "1..*", paramLabel = "USER", description = "A member. Default: all.")
    private List<String> users = List.of();

    @Override
    public Integer call() {
      String name = connection.checked(() -> UserGroupNames.group(group));
      List<String> named = connection.checked(() -> names(users));
      List<String> listed = new ArrayList<>();
      int code =
          connection.ask(
              tools -> tools.userGroups().list(),
              groups -> listed.addAll(groups.getOrDefault(name, List.of())));
      if (code != 0) {
        return code;
      }
      List<String> unknown = named.stream().filter(user -> !listed.contains(user)).toList();
      if (listed.isEmpty() || !unknown.isEmpty()) {
        return connection.fail(
            new CommandError(
                ErrorCode.RESOURCE_NOT_FOUND.toString(),
                "The user group '%s' has no %s; 'gofka user-groups' lists all."
                    .formatted(
                        name, listed.isEmpty() ? "members" : "member '" + unknown.get(0) + "'")));
      }
      return remove(name, named.isEmpty() ? listed : named);
    }

    private int remove(String name, List<String> leaving) {
      JsonObject json = json(name, leaving);
      String text =
          "Removes from the user group '%s': %s. The group's ACLs no longer allow or deny them anything."
              .formatted(name, String.join(", ", leaving));
      if (!plan.confirms(connection, out -> out.println(text))) {
        connection.print(PlanOptions.UNCHANGED, json.put("removed", false));
        return 0;
      }
      return connection.ask(
          tools -> tools.userGroups().remove(members(name, leaving)),
          done -> connection.print("Done.", json.put("removed", true)));
    }
  }
}
