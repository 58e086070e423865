package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.client.ConfigResource;
import io.gofka.client.Setting;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.balance.Cancellation;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.balance.Goal;
import io.gofka.tools.balance.Proposal;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka cluster balance}: distributes partitions evenly over the brokers. */
@Command(
    name = "balance",
    description = {
      "Distribute leaders, replicas and bytes evenly over the brokers, and replicas over racks.",
      "Ctrl-C cancels the moves under way; run the command again to continue.",
      "--json requires --dry-run and prints the plan."
    })
final class BalanceCommand implements Callable<Integer> {
  private static final Duration SETTINGS_TIMEOUT = Duration.ofSeconds(2);

  @Mixin private ClientConnection connection;
  @Mixin private RunOptions run;

  @Option(names = "--ask", description = "Show the plan, and ask before carrying it out.")
  private boolean ask;

  @Option(names = "--dry-run", description = "Show the plan without moving anything.")
  private boolean dryRun;

  @Option(
      names = "--drain",
      paramLabel = "BROKER",
      split = ",",
      description = "Ids of brokers to remove all partitions from, separated by commas.")
  private Set<Integer> drained = Set.of();

  @Option(
      names = "--cancel",
      description =
          "Cancel all moves under way in the cluster, whichever tool has started them, and remove the throttles that Gofka's commands have left. If there are none, remove all other throttles, and print them.")
  private boolean cancel;

  @Override
  public Integer call() {
    BalanceRun.Settings settings = run.settings(connection);
    if (connection.json() && !dryRun) {
      throw connection.mistake("--json requires --dry-run");
    }
    return connection.administer(tools -> cancel ? cancelAll(tools) : balance(tools, settings));
  }

  private int balance(Tools tools, BalanceRun.Settings settings) throws InterruptedException {
    GoalRunner runner = plan(tools);
    if (runner.proposal().moving() == 0 && !connection.json()) {
      printThrottled(tools, runner.proposal());
    }
    if (dryRun) {
      return runner.show();
    }
    runner.requireNoMoves();
    runner.print();
    if (ask
        && !runner.proposal().plan().moves().isEmpty()
        && !PlanOptions.asked(connection, "use no --ask")) {
      connection.out().println(PlanOptions.UNCHANGED);
      return 0;
    }
    return runner.carryOut(settings);
  }

  private GoalRunner plan(Tools tools) {
    try {
      return new GoalRunner(connection, tools, new Goal.Balance(drained));
    } catch (ApiException refused) {
      throw refused.errorCode() == ErrorCode.BROKER_ID_NOT_REGISTERED
          ? new ApiException(refused.errorCode(), "--drain: " + refused.getMessage())
          : refused;
    }
  }

  /** A run that was killed leaves its throttle. Brokers that don't tell are left out. */
  private void printThrottled(Tools tools, Proposal proposal) {
    List<Integer> throttled =
        Multi.createFrom()
            .iterable(proposal.load().brokers())
            .map(Member::id)
            .flatMap(id -> isThrottled(tools, id).toMulti().filter(is -> is).map(is -> id))
            .collect()
            .asList()
            .await()
            .indefinitely();
    if (!throttled.isEmpty()) {
      connection
          .out()
          .printf(
              "No partition is being moved, but the brokers %s have a throttle; %s removes it.%n%n",
              new TreeSet<>(throttled), GoalRunner.CANCEL);
    }
  }

  private static Uni<Boolean> isThrottled(Tools tools, int brokerId) {
    return tools
        .admin()
        .settings(ConfigResource.broker(brokerId))
        .map(all -> all.get("follower.replication.throttled.rate"))
        .map(rate -> rate != null && rate.source() == Setting.Source.OWN)
        .ifNoItem()
        .after(SETTINGS_TIMEOUT)
        .fail()
        .onFailure()
        .recoverWithItem(false);
  }

  private int cancelAll(Tools tools) {
    Cancellation done =
        tools.connect().chain(() -> Cancellation.ofAll(tools, false)).await().indefinitely();
    connection.out().println("Cancelled the moves of " + done.moves() + " partitions.");
    done.removed().forEach(it -> connection.out().println("Removed the throttle " + it));
    for (int id : done.unreached()) {
      connection
          .out()
          .printf(
              "Broker %s doesn't answer. If it has a throttle, repeat this when it is back.%n", id);
    }
    return 0;
  }
}
