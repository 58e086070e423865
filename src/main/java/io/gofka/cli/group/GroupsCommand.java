package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.HiddenItems;
import io.gofka.cli.Listing;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Sentences;
import io.gofka.client.Gofka;
import io.gofka.client.GroupDetails;
import io.gofka.client.Plan;
import io.gofka.tools.admin.SavedOffsets;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
    subcommands = {
      GroupsCommand.ListGroups.class,
      GroupsCommand.Describe.class,
      GroupHistory.class,
      ExplainLag.class,
      SkipRecord.class,
      ResetGroup.class,
      SetQueue.class,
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
    return names.isEmpty()
        ? list.run(connection)
        : describe(connection, names, spec.subcommands().keySet());
  }

  /** How to list. */
  private static final class ListOptions {
    @Option(names = "--names", description = "Print only the names, one per line.")
    private boolean onlyNames;

    @Option(names = "--lag", description = "Also show how far each group is behind.")
    private boolean withLag;

    int run(ClientConnection connection) {
      return connection.use(
          kafka -> {
            int exitCode = withLag ? printWithLag(connection, kafka) : print(connection, kafka);
            if (!onlyNames) {
              HiddenItems.warnOfGroups(connection, kafka);
            }
            return exitCode;
          });
    }

    private int print(ClientConnection connection, Gofka kafka) {
      List<GroupDetails> groups = connection.awaitKnown(Tools.of(kafka).groups().list());
      var listing = new Listing<>("groups", groups, group -> GroupReport.json(group, false));
      return onlyNames
          ? listing.printNames(connection, group -> Stream.of(group.name()))
          : listing.printTable(connection, GroupReport::printList, "There are no consumer groups.");
    }

    private static int printWithLag(ClientConnection connection, Gofka kafka) {
      List<GroupReport> reports =
          connection.awaitKnown(Tools.of(kafka).groups().listWithLag()).stream()
              .map(each -> new GroupReport(each.group(), each.measured(), Optional.empty()))
              .toList();
      return new Listing<>("groups", reports, GroupReport::jsonDetailed)
          .print(connection, GroupReport::printListWithLag);
    }
  }

  private static int describe(
      ClientConnection connection, List<String> names, Set<String> commands) {
    return connection.use(
        kafka -> {
          List<GroupReport> groups = new ArrayList<>();
          for (String name : names) {
            GroupDetails group = GroupLookup.find(connection, kafka, name, commands);
            boolean isQueue = group.type() == GroupDetails.Type.SHARE && !group.switchedOff();
            groups.add(
                new GroupReport(
                    group,
                    connection.awaitKnown(Tools.of(kafka).groups().measuredLag(name)),
                    connection.await(Tools.of(kafka).groups().history(name)),
                    isQueue
                        ? Optional.of(QueueReport.read(connection, kafka, name))
                        : Optional.empty()));
          }
          return new Listing<>("groups", groups, GroupReport::jsonDetailed)
              .printEach(connection, GroupReport::print);
        });
  }

  /** {@code gofka groups list}, also for groups that are called like a command. */
  @Command(name = "list", description = "List all groups.", abbreviateSynopsis = true)
  static final class ListGroups implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private ListOptions list;

    @Override
    public Integer call() {
      return list.run(connection);
    }
  }

  @Command(
      name = "describe",
      description = "Show the members of groups, and how far they are behind.",
      abbreviateSynopsis = true)
  static final class Describe implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "Names of groups.")
    private List<String> names;

    @Override
    public Integer call() {
      return describe(connection, names, Set.of());
    }
  }

  /** {@code gofka groups delete}. */
  @Command(
      name = "delete",
      description = {
        "Delete groups with their offsets, after asking.",
        "Shows the commands that put the offsets back. The consumers must be stopped."
      },
      abbreviateSynopsis = true)
  static final class Delete implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private PlanOptions options;

    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "Names of groups.")
    private List<String> names;

    @Option(
        names = "--topic",
        paramLabel = "TOPIC",
        description =
            "Delete only the offsets in this topic, which the groups must no longer consume.")
    private String topic;

    @Override
    public Integer call() {
      return connection.use(
          kafka -> {
            List<Plan> plans = new ArrayList<>();
            List<String> lines = new ArrayList<>();
            JsonArray offsets = new JsonArray();
            for (String name : names) {
              GroupDetails group = GroupLookup.find(connection, kafka, name);
              plans.add(
                  connection.await(
                      topic == null
                          ? kafka.admin().planDeleteGroup(name)
                          : kafka.admin().planDeleteOffsets(name, topic)));
              var all = connection.await(Tools.of(kafka).groups().committedOffsets(name));
              SavedOffsets saved = new SavedOffsets(name, all);
              saved = topic == null ? saved : saved.only(topic);
              offsets.addAll(saved.json());
              lines.add(Sentences.begin(plans.get(plans.size() - 1) + "."));
              lines.addAll(wayBack(group, saved));
            }
            return options.carryOut(
                connection,
                plans,
                (all, out) -> lines.forEach(out::println),
                JsonObject.of("committed", offsets));
          });
    }

    private List<String> wayBack(GroupDetails group, SavedOffsets saved) {
      List<String> lines = new ArrayList<>();
      if (!saved.offsets().isEmpty()) {
        lines.add(
            group.type() == GroupDetails.Type.SHARE && topic == null
                ? "To put the offsets back, start and stop a consumer, so that the share group exists, and run:"
                : "To put the offsets back, run:");
        saved.commands(connection.clusterOptions()).forEach(command -> lines.add("  " + command));
      }
      return lines;
    }
  }
}
