package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.client.GofkaException;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka topics add-partitions}. */
@Command(
    name = "add-partitions",
    description = {
      "Add partitions to a topic.",
      "New records of a key may then go to another partition than its older records."
    },
    abbreviateSynopsis = true)
final class AddPartitions implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "TOPIC", description = "Name of the topic.")
  private String name;

  @Option(
      names = {"-p", "--partitions"},
      paramLabel = "N",
      required = true,
      description = "The new total number of partitions.")
  private int partitions;

  @Override
  public Integer call() {
    return connection.use(
        kafka -> {
          int before = TopicLookup.find(connection, kafka, name).partitions().size();
          if (partitions <= before) {
            throw new GofkaException.Refused(
                "Topic '%s' has %s, and partitions can't be removed"
                    .formatted(name, Counts.of(before, "partition")),
                ErrorCode.INVALID_PARTITIONS.toString());
          }
          connection.await(kafka.admin().ensurePartitions(name, partitions));
          spec.commandLine()
              .getOut()
              .println(
                  connection.json()
                      ? new JsonObject()
                          .put("topic", name)
                          .put("partitions", partitions)
                          .encodePrettily()
                      : "Topic '%s' has %s now, %s before."
                          .formatted(
                              name, Counts.of(partitions, "partition"), Counts.text(before)));
          return 0;
        });
  }
}
