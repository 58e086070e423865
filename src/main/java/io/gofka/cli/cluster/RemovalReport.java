package io.gofka.cli.cluster;

import io.gofka.tools.balance.Goal;
import io.gofka.tools.removal.RemovalPlan;
import io.gofka.tools.removal.RemovalPlan.Step;
import io.gofka.tools.removal.RemovalRun;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;

/** Prints the plan and the outcome of a node's removal, for users and programs. */
final class RemovalReport {
  private final RemovalPlan plan;
  private final BalanceReport moves;

  RemovalReport(RemovalPlan plan) {
    this.plan = plan;
    this.moves = new BalanceReport(new Goal.Balance(Set.of(plan.nodeId())), plan.drain());
  }

  void print(PrintWriter out) {
    if (plan.steps().contains(Step.DRAIN)) {
      moves.print(out);
      out.println();
    }
    out.println("To remove node " + plan.nodeId() + ":");
    int number = 0;
    for (Step step : plan.steps()) {
      number++;
      out.println("  " + number + ". " + plan.text(step));
    }
    plan.warnings().forEach(out::println);
  }

  JsonObject json() {
    return new JsonObject()
        .put("node", plan.nodeId())
        .put("running", plan.running())
        .put("steps", names(plan.steps()))
        .mergeIn(moves.json())
        .put("warnings", new JsonArray(plan.warnings()))
        .put("removed", false);
  }

  JsonObject json(RemovalRun.Outcome outcome) {
    return json()
        .put("removed", outcome.end() == RemovalRun.End.REMOVED)
        .put("taken", names(outcome.taken()))
        .put("changed", outcome.moved())
        .put("notes", new JsonArray(outcome.notes()));
  }

  private static JsonArray names(List<Step> steps) {
    return new JsonArray(steps.stream().map(Step::name).toList());
  }
}
