package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.tiered.TieredDeletion;
import io.gofka.client.Plan;
import io.gofka.tools.admin.Tools;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka topics delete}. */
@Command(
    name = "delete",
    description = "Delete topics with all their records, after asking.",
    abbreviateSynopsis = true)
final class DeleteTopics implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "Names of topics.")
  private List<String> names;

  @Override
  public Integer call() {
    return connection.use(
        kafka -> {
          List<Plan> plans = new ArrayList<>();
          for (String name : names) {
            TopicLookup.findExisting(connection, kafka, name);
            Plan deletion = connection.await(kafka.admin().planDeleteTopic(name));
            plans.add(TieredDeletion.of(Tools.of(kafka), name, deletion));
          }
          ProtectionWarnings.give(
              connection, options, Tools.of(kafka), names, "it can't be deleted");
          return options.carryOut(connection, plans);
        });
  }
}
