package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.Plan;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.coordinator.group.story.Who;
import io.gofka.tools.admin.Tools;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka groups remove}. */
@Command(
    name = "remove",
    description = {
      "Remove members from a classic or consumer group, after asking.",
      "The other members get their partitions at once. A member that still runs joins again."
    },
    abbreviateSynopsis = true)
final class RemoveMember implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(index = "0", paramLabel = "GROUP", description = "Name of the group.")
  private String group;

  @Parameters(
      index = "1..*",
      paramLabel = "MEMBER",
      arity = "1..*",
      description = "Member ids, instance ids, or names as in the history, such as shop#4f2a.")
  private List<String> members;

  @Override
  public Integer call() {
    return connection.use(
        kafka -> {
          GroupDetails details = GroupLookup.find(connection, kafka, group);
          Tools tools = Tools.of(kafka);
          List<Plan> plans =
              members.stream()
                  .map(
                      member ->
                          connection.await(
                              tools.groups().planRemoveMember(group, idOf(details, member))))
                  .toList();
          return options.carryOut(connection, plans);
        });
  }

  /**
   * The member id for a name that the history and the log show. Anything else stays as it is.
   *
   * @throws GofkaException.Refused if several members have that name
   */
  static String idOf(GroupDetails group, String name) {
    if (group.members().stream()
        .anyMatch(one -> one.id().equals(name) || one.instanceId().equals(Optional.of(name)))) {
      return name;
    }
    List<String> ids =
        group.members().stream()
            .filter(one -> new Who(one.id(), "", one.clientId(), one.host()).name().equals(name))
            .map(GroupDetails.Member::id)
            .toList();
    if (ids.size() > 1) {
      throw new GofkaException.Refused(
          "%s members are called %s; use a member id, which %s shows"
              .formatted(
                  ids.size(), name, ShellCommand.of("gofka groups %s", group.name()).inQuotes()),
          ErrorCode.INVALID_REQUEST.toString());
    }
    return ids.isEmpty() ? name : ids.get(0);
  }
}
