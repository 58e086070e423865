package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.tools.balance.BalanceRun.Settings;
import io.gofka.tools.balance.Goal;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka cluster elect-leaders}. */
@Command(
    name = "elect-leaders",
    description = "Let each partition be led by its preferred leader, if that is in sync.")
final class ElectLeaders implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions plan;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "Only this topic. Default: all topics.")
  private String topic;

  @Override
  public Integer call() {
    Goal goal = new Goal.PreferredLeaders(Optional.ofNullable(topic));
    return GoalRunner.ask(connection, goal, plan, Settings.ofMib(Settings.DEFAULT_BATCH, 0));
  }
}
