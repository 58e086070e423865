package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.tools.balance.BalanceRun.Settings;
import io.gofka.tools.balance.Goal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka cluster elect-leaders}. */
@Command(
    name = "elect-leaders",
    description = {
      "Let each partition be led by its preferred leader, if that is in sync.",
      "With --without, give a leader to the partitions that wait for a node. That can lose committed records, so the command shows the logs and asks."
    })
final class ElectLeaders implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions plan;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "Only this topic. Default: all topics.")
  private String topic;

  @Option(
      names = "--without",
      paramLabel = "NODE",
      split = ",",
      description =
          "Elect the best log of the other replicas. NODE is a broker's id or name; 'gofka doctor' names the broker that a partition waits for.")
  private List<String> without;

  @Option(
      names = "--partition",
      paramLabel = "N",
      split = ",",
      description =
          "With --without and --topic: only these partitions. Needed to give up a log that a running broker can read.")
  private List<Integer> partitions;

  @Override
  public Integer call() {
    if (partitions != null && (without == null || topic == null)) {
      throw connection.mistake("--partition needs --without and --topic");
    }
    if (partitions != null
        && (partitions.isEmpty() || partitions.stream().anyMatch(index -> index < 0))) {
      throw connection.mistake("--partition takes numbers from 0, not " + partitions);
    }
    if (without != null) {
      if (without.isEmpty()) {
        throw connection.mistake("--without takes the ids or names of brokers");
      }
      var choice =
          new ElectionRunner.Choice(
              without, Optional.ofNullable(topic), partitions == null ? List.of() : partitions);
      return connection.administer(tools -> ElectionRunner.run(connection, tools, choice, plan));
    }
    Goal goal = new Goal.PreferredLeaders(Optional.ofNullable(topic));
    return GoalRunner.ask(connection, goal, plan, Settings.ofMib(Settings.DEFAULT_BATCH, 0));
  }
}
