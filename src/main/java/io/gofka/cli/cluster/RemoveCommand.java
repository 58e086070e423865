package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.CtrlC;
import io.gofka.cli.PlanOptions;
import io.gofka.client.GofkaException;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.removal.Refusal;
import io.gofka.tools.removal.RemovalPlan;
import io.gofka.tools.removal.RemovalPlanner;
import io.gofka.tools.removal.RemovalRun;
import io.gofka.tools.removal.RemovalSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka cluster remove}: takes a node out of the cluster. */
@Command(
    name = "remove",
    description = {
      "Remove a running or dead node: give it no new replicas (cordon), move its replicas away, remove it from the voters, and unregister it.",
      "Ctrl-C cancels the moves under way; run the command again to continue."
    })
final class RemoveCommand implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;
  @Mixin private RunOptions run;

  @Parameters(paramLabel = "NODE", description = "Numeric id of the node.")
  private int nodeId;

  @Option(names = "--if-exists", description = "Succeed also if the node is not in the cluster.")
  private boolean ifExists;

  @Override
  public Integer call() {
    BalanceRun.Settings settings = run.settings(connection);
    if (nodeId < 0) {
      throw connection.mistake("NODE is an id that 'gofka cluster' shows, not " + nodeId);
    }
    return connection.administer(tools -> remove(tools, settings));
  }

  private int remove(Tools tools, BalanceRun.Settings settings) throws InterruptedException {
    RemovalPlan plan =
        RemovalPlanner.plan(
            tools.connect().chain(() -> RemovalSurvey.of(tools, nodeId)).await().indefinitely());
    if (!plan.refusals().isEmpty()) {
      return refuse(plan.refusals());
    }
    if (options.isDryRun() && !ifExists && plan.unknown().isPresent() && !plan.running()) {
      return failAsUnknown(plan.unknown().get());
    }
    RemovalReport report = new RemovalReport(plan);
    if (options.confirms(connection, report::print)) {
      return carryOut(tools, settings, report);
    }
    connection.print(PlanOptions.UNCHANGED, report.json());
    return 0;
  }

  @SuppressWarnings("try") // The hook is only there to be run.
  private int carryOut(Tools tools, BalanceRun.Settings settings, RemovalReport report)
      throws InterruptedException {
    RunPrinter moves = new RunPrinter(settings, line -> tell("  " + line), Clock.SYSTEM);
    RemovalRun removal =
        new RemovalRun(tools, nodeId, settings, plan -> tell(plan.text(plan.next())), moves);
    CountDownLatch over = new CountDownLatch(1);
    try (CtrlC hook = new CtrlC(() -> GoalRunner.stop(removal::stop, over))) {
      tell("");
      int exit;
      try {
        exit = print(removal.carryOut(), report);
      } catch (ApiException | GofkaException failure) {
        exit = connection.fail(connection.error(failure)); // Before Ctrl-C may end the process.
      }
      return Math.max(exit, GoalRunner.failOnThrottles(connection, moves.throttlesLeft()));
    } finally {
      over.countDown();
    }
  }

  private int print(RemovalRun.Outcome outcome, RemovalReport report) {
    List<String> lines = new ArrayList<>(outcome.notes());
    if (outcome.end() == RemovalRun.End.NOT_FOUND && ifExists) {
      lines.add(0, outcome.refusals().get(0).message());
    }
    connection.print(lines, report.json(outcome));
    connection.out().flush();
    return switch (outcome.end()) {
      case REMOVED -> 0;
      case NOT_FOUND -> ifExists ? 0 : failAsUnknown(outcome.refusals().get(0));
      case REFUSED -> refuse(outcome.refusals());
      case STOPPED ->
          connection.fail(
              new CommandError("STOPPED", "The removal was stopped, or its moves were cancelled."));
    };
  }

  private int failAsUnknown(Refusal unknown) {
    return connection.fail(
        new CommandError(
            unknown.code().name(),
            unknown.message()
                + " Check the id, or add --if-exists if the node may be removed already."));
  }

  /** The error has the code of the first refusal, and the messages of all. */
  private int refuse(List<Refusal> refusals) {
    List<String> lines = new ArrayList<>(List.of("Node %s can't be removed.".formatted(nodeId)));
    refusals.forEach(refusal -> lines.add(connection.withClusterOptions(refusal.message())));
    return connection.fail(refusals.get(0).code().name(), lines, " ");
  }

  private void tell(String line) {
    if (!connection.json()) {
      connection.out().println(line);
      connection.out().flush();
    }
  }
}
