package io.gofka.cli.clusterfile;

import io.gofka.common.Counts;
import io.gofka.tools.clusterfile.ClusterState.Gap;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.ChangePlan;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** Prints a plan, for people and for programs. */
final class PlanReport {
  private PlanReport() {}

  static void print(ChangePlan plan, String file, PrintWriter out) {
    print(plan.changes(), out);
    if (!plan.withheld().isEmpty()) {
      out.println("Not in the file; only 'gofka apply --delete' removes:");
      print(plan.withheld(), out);
    }
    plan.conflicts().forEach(conflict -> out.println("! " + conflict.in(file)));
  }

  private static void print(List<Change> changes, PrintWriter out) {
    for (Change change : changes) {
      String sign =
          switch (change.action()) {
            case CREATE -> "+ ";
            case ALTER -> "~ ";
            case DELETE -> "- ";
          };
      out.println(sign + change.resource());
      change.details().forEach(detail -> out.println("    " + detail));
      change.warnings().forEach(text -> out.println("    WARNING: " + text));
    }
  }

  /** {@code 3 changes, 1 with a warning.} */
  static String count(List<Change> changes) {
    long warned = changes.stream().filter(change -> !change.warnings().isEmpty()).count();
    return Counts.of(changes.size(), "change")
        + (warned == 0 ? "." : ", " + warned + " with a warning.");
  }

  static List<String> lines(List<Gap> gaps) {
    return gaps.stream().map(Gap::message).distinct().toList();
  }

  static JsonObject json(ChangePlan plan) {
    JsonArray conflicts = new JsonArray();
    plan.conflicts()
        .forEach(it -> conflicts.add(JsonObject.of("line", it.line(), "message", it.message())));
    return new JsonObject()
        .put("changes", json(plan.changes()))
        .put("withheld", json(plan.withheld()))
        .put("conflicts", conflicts)
        .put("unknown", new JsonArray(plan.gaps().stream().map(Gap::message).toList()));
  }

  private static JsonArray json(List<Change> changes) {
    JsonArray all = new JsonArray();
    for (Change change : changes) {
      all.add(
          new JsonObject()
              .put("action", change.action().name().toLowerCase(Locale.ROOT))
              .put("kind", change.kind().section())
              .put("name", change.name())
              .put("details", new JsonArray(change.details()))
              .put("warnings", new JsonArray(change.warnings())));
    }
    return all;
  }
}
