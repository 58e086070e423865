package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.admin.PlannedReset;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.lag.LagAdmin;
import io.gofka.tools.lag.SkipTarget;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka groups skip}. */
@Command(
    name = "skip",
    description = {
      "Let a group skip one record, after asking. Its consumers must be stopped.",
      "Refuses if the group is past the record, or would skip other records too. The record stays in the topic."
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Example:",
      "  gofka groups skip billing --topic orders --partition 3 --offset 4711"
    })
final class SkipRecord implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "GROUP", description = "Name of the group.")
  private String group;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      required = true,
      description = "The record's topic.")
  private String topic;

  @Option(
      names = "--partition",
      paramLabel = "N",
      required = true,
      description = "The record's partition.")
  private int partition;

  @Option(
      names = "--offset",
      paramLabel = "OFFSET",
      required = true,
      description = "The record's offset, from 'gofka groups why' or the consumer's log.")
  private long offset;

  @Option(
      names = "--from",
      paramLabel = "OFFSET",
      description =
          "Also skip the earlier records from this offset on, which the consumer has processed but not committed.")
  private Long fromOffset;

  @Override
  public Integer call() {
    SkipTarget target =
        connection.checked(
            () ->
                new SkipTarget(
                    new TopicPartition(topic, partition),
                    Objects.requireNonNullElse(fromOffset, offset),
                    offset));
    return connection.use(
        kafka -> {
          GroupLookup.find(connection, kafka, group);
          TopicLookup.find(connection, kafka, topic);
          PlannedReset plan = connection.await(new LagAdmin(kafka).planSkip(group, target));
          if (!options.isDryRun() && !connection.json()) {
            connection.await(Tools.of(kafka).groups().requireNoMembers(group));
          }
          return options.carryOut(
              connection, List.of(plan), (plans, out) -> out.println(plan + "."));
        });
  }
}
