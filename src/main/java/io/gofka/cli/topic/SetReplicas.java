package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.cluster.GoalRunner;
import io.gofka.cli.cluster.RunOptions;
import io.gofka.tools.balance.Goal;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka topics set-replicas}. */
@Command(
    name = "set-replicas",
    description = {
      "Change the replication factor of topics.",
      "Ctrl-C cancels the moves under way; run the command again to continue."
    },
    abbreviateSynopsis = true)
final class SetReplicas implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions plan;
  @Mixin private RunOptions run;

  @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "Names of the topics.")
  private List<String> names;

  @Option(
      names = {"-r", "--replicas", "--replication-factor"},
      paramLabel = "N",
      required = true,
      description = "How many replicas each partition shall have.")
  private int factor;

  @Override
  public Integer call() {
    if (factor < 1) {
      throw connection.mistake("--replicas takes 1 or more");
    }
    return GoalRunner.ask(
        connection, new Goal.Replicas(names, factor), plan, run.settings(connection));
  }
}
