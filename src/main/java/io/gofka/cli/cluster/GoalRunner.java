package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.CtrlC;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.ServerRunner;
import io.gofka.cli.Terminal;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.balance.Goal;
import io.gofka.tools.balance.Proposal;
import io.gofka.tools.balance.Survey;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** What the commands that move replicas or leaders share. Methods return exit codes. */
public final class GoalRunner {
  static final String CANCEL = "'gofka cluster balance --cancel'";

  /** Maximum time after Ctrl-C to cancel the moves under way. */
  private static final long STOP_TIMEOUT_MS = 30_000;

  private final ClientConnection connection;
  private final Tools tools;
  private final Proposal proposal;
  private final BalanceReport report;

  /** Makes the plan. */
  GoalRunner(ClientConnection connection, Tools tools, Goal goal) {
    this.connection = connection;
    this.tools = tools;
    Survey survey = Survey.of(tools, goal).await().indefinitely();
    for (Fault silent :
        tools.silentBrokers(survey.brokers().keySet()).await().indefinitely().values()) {
      connection.note(silent.causing("the plan may lack sizes, and moves may not finish"));
    }
    this.proposal = goal.propose(survey);
    this.report = new BalanceReport(goal, proposal);
  }

  /** Shows the plan for a goal, asks, and carries out that plan. */
  public static int ask(
      ClientConnection connection, Goal goal, PlanOptions options, BalanceRun.Settings settings) {
    return connection.administer(
        tools -> {
          GoalRunner runner = new GoalRunner(connection, tools, goal);
          if (options.isDryRun() || runner.proposal.plan().moves().isEmpty()) {
            return runner.show();
          }
          if (goal instanceof Goal.Replicas) {
            runner.requireNoMoves();
          }
          if (options.confirms(connection, runner.report::print)) {
            return runner.carryOut(settings);
          }
          connection.out().println(PlanOptions.UNCHANGED);
          return 0;
        });
  }

  Proposal proposal() {
    return proposal;
  }

  int show() {
    if (connection.json()) {
      connection.out().println(connection.marked(report.json()).encodePrettily());
    } else {
      print();
    }
    return failOnObstacles();
  }

  void print() {
    report.print(connection.out());
    connection.printWarnings();
    connection.out().flush();
  }

  /** Two runs would replace and remove each other's throttles. */
  void requireNoMoves() {
    if (proposal.moving() > 0) {
      throw new ApiException(
          ErrorCode.REASSIGNMENT_IN_PROGRESS,
          proposal.moving()
              + " partitions are already being moved; wait for them, or cancel the moves with "
              + CANCEL);
    }
  }

  @SuppressWarnings("try") // The hook is only there to be run.
  int carryOut(BalanceRun.Settings settings) throws InterruptedException {
    RunPrinter printer = new RunPrinter(settings, this::tell, Clock.SYSTEM);
    BalanceRun run = new BalanceRun(tools, settings, printer);
    CountDownLatch over = new CountDownLatch(1);
    try (CtrlC hook = new CtrlC(() -> stop(run::stop, over))) {
      int exit;
      try {
        exit = Math.max(print(run.carryOut(proposal.plan())), failOnObstacles());
      } catch (ApiException | GofkaException failure) {
        exit = connection.fail(connection.error(failure)); // Before Ctrl-C may end the process.
      }
      return Math.max(exit, failOnThrottles(connection, printer.throttlesLeft()));
    } finally {
      over.countDown();
    }
  }

  private void tell(String line) {
    if (!connection.json()) {
      connection.out().println(line);
      connection.out().flush();
    }
  }

  private int print(BalanceRun.Outcome outcome) {
    outcome.refused().forEach((partition, why) -> tell(partition + ": " + why));
    if (outcome.stopped()) {
      tell("Stopped; " + outcome.moved() + " partitions have changed.");
    } else if (outcome.moved() > 0 || !outcome.refused().isEmpty()) {
      tell(outcome.moved() + " partitions have changed.");
    }
    if (connection.json()) {
      JsonObject refused = new JsonObject();
      outcome.refused().forEach((partition, why) -> refused.put(partition.toString(), why));
      PrintWriter out = connection.out();
      out.println(
          report.json().put("changed", outcome.moved()).put("refused", refused).encodePrettily());
      out.flush();
    }
    return outcome.refused().isEmpty() ? 0 : ServerRunner.FAILURE;
  }

  private int failOnObstacles() {
    return proposal.obstacles().isEmpty()
        ? 0
        : connection.fail("IMPOSSIBLE", List.copyOf(proposal.obstacles()), "; ");
  }

  static int failOnThrottles(ClientConnection connection, Set<String> reasons) {
    return reasons.isEmpty()
        ? 0
        : connection.fail(
            new CommandError(
                "THROTTLE_LEFT",
                "A throttle may still be set: %s. Remove it with %s."
                    .formatted(String.join("; ", reasons), CANCEL)));
  }

  /** For Ctrl-C: stops a run, and waits until it is over. */
  static void stop(Runnable stopRun, CountDownLatch over) {
    stopRun.run();
    try {
      if (!over.await(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        Terminal.of(System.err)
            .println("Moves and their throttle may remain; " + CANCEL + " removes them.");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
