package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.PlanOptions;
import io.gofka.client.Gofka;
import io.gofka.client.GroupDetails;
import io.gofka.client.Plan;
import io.gofka.client.admin.ClientAdmin;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka groups}: all groups, or members and lag of those that are named. */
@Command(
    name = "groups",
    description = GroupsCommand.SUMMARY,
    abbreviateSynopsis = true,
    optionListHeading = "%nOptions:%n",
    commandListHeading = "%nCommands:%n",
    subcommands = {
      GroupsCommand.ListGroups.class,
      GroupsCommand.Describe.class,
      GroupHistory.class,
      ResetGroup.class,
      RemoveMember.class,
      GroupsCommand.Delete.class,
      HelpCommand.class
    })
public final class GroupsCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show groups, their lag and rebalances; reset, delete them.";

  @Mixin private ClientConnection connection;
  @Mixin private ListOptions list;
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "GROUP",
      arity = "0..*",
      description = "Shows members and lag of these groups. Default: a list of all groups.")
  private List<String> names = List.of();

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    return names.isEmpty()
        ? list.run(connection, out)
        : describe(connection, names, spec.subcommands().keySet(), out);
  }

  /** How to list. */
  private static final class ListOptions {
    @Option(names = "--names", description = "Print only the names, one a line.")
    private boolean onlyNames;

    @Option(names = "--lag", description = "Also show how far each group is behind.")
    private boolean withLag;

    int run(ClientConnection connection, PrintWriter out) {
      return connection.use(
          kafka -> {
            List<GroupDetails> groups = connection.await(kafka.admin().groupDetails());
            if (withLag) {
              printWithLag(groups, connection, kafka, out);
              return 0;
            }
            if (connection.json()) {
              out.println(GroupReport.json(groups).encodePrettily());
            } else if (onlyNames) {
              groups.forEach(group -> out.println(group.name()));
            } else if (groups.isEmpty()) {
              out.println("There are no consumer groups.");
            } else {
              GroupReport.printList(groups, out);
            }
            return 0;
          });
    }

    private static void printWithLag(
        List<GroupDetails> groups, ClientConnection connection, Gofka kafka, PrintWriter out) {
      List<GroupReport> reports =
          groups.stream()
              .map(
                  group ->
                      new GroupReport(
                          group,
                          connection.await(kafka.admin().lag(group.name())),
                          Optional.empty()))
              .toList();
      if (connection.json()) {
        out.println(GroupReport.jsonDetailed(reports).encodePrettily());
      } else {
        GroupReport.printListWithLag(reports, out);
      }
    }
  }

  private static int describe(
      ClientConnection connection, List<String> names, Set<String> commands, PrintWriter out) {
    return connection.use(
        kafka -> {
          List<GroupReport> groups = new ArrayList<>();
          for (String name : names) {
            groups.add(
                new GroupReport(
                    GroupLookup.find(connection, kafka, name, commands),
                    connection.await(kafka.admin().lag(name)),
                    connection.await(ClientAdmin.of(kafka).history(name))));
          }
          if (connection.json()) {
            out.println(GroupReport.jsonDetailed(groups).encodePrettily());
            return 0;
          }
          for (int i = 0; i < groups.size(); i++) {
            if (i > 0) {
              out.println();
            }
            groups.get(i).print(out);
          }
          return 0;
        });
  }

  /** {@code gofka groups list}, also for groups that are called like a command. */
  @Command(
      name = "list",
      description = "List all groups.",
      abbreviateSynopsis = true,
      optionListHeading = "%nOptions:%n")
  static final class ListGroups implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private ListOptions list;
    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      return list.run(connection, spec.commandLine().getOut());
    }
  }

  @Command(
      name = "describe",
      description = "Show the members of groups, and how far they are behind.",
      abbreviateSynopsis = true,
      optionListHeading = "%nOptions:%n")
  static final class Describe implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "Names of groups.")
    private List<String> names;

    @Override
    public Integer call() {
      return describe(connection, names, Set.of(), spec.commandLine().getOut());
    }
  }

  /** {@code gofka groups delete}. */
  @Command(
      name = "delete",
      description = {
        "Delete groups with their offsets, after asking.",
        "Their consumers must be stopped."
      },
      abbreviateSynopsis = true,
      optionListHeading = "%nOptions:%n")
  static final class Delete implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private PlanOptions options;

    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "Names of groups.")
    private List<String> names;

    @Option(
        names = "--topic",
        paramLabel = "TOPIC",
        description = "Delete only the offsets in this topic, which they must no longer consume.")
    private String topic;

    @Override
    public Integer call() {
      return connection.use(
          kafka -> {
            List<Plan> plans = new ArrayList<>();
            for (String name : names) {
              GroupLookup.find(connection, kafka, name);
              plans.add(
                  connection.await(
                      topic == null
                          ? kafka.admin().planDeleteGroup(name)
                          : kafka.admin().planDeleteOffsets(name, topic)));
            }
            return options.carryOut(connection, plans);
          });
    }
  }
}
