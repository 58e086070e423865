package io.gofka.cli.clusterfile;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.connect.ConnectOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import io.gofka.tools.clusterfile.plan.ChangePlan;
import io.gofka.tools.clusterfile.plan.PlanRules;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka diff}. */
@Command(
    name = "diff",
    description = {
      DiffCommand.SUMMARY,
      "The exit code is 0 if they match, 3 if they differ, and 1 if anything can't be compared."
    },
    abbreviateSynopsis = true)
public final class DiffCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show how a cluster differs from a cluster file.";

  private static final int DRIFT = 3;

  @Mixin private ClientConnection connection;
  @Mixin private RegistryOptions registry;
  @Mixin private ConnectOptions connect;

  @Parameters(paramLabel = "FILE", description = "The cluster file, in YAML.")
  private Path file;

  @Override
  public Integer call() {
    return new FileSession(connection, registry, connect)
        .run(
            () -> ClusterFileReader.read(file),
            applier ->
                report(
                    applier.counted(applier.plan(PlanRules.NO_DELETIONS), connection.timeout())));
  }

  private int report(ChangePlan plan) {
    boolean complete = plan.gaps().isEmpty();
    if (connection.json()) {
      // An incomplete view without a known difference is neither drift nor a match.
      Boolean drift = (complete || plan.hasDrift()) ? plan.hasDrift() : null;
      connection.out().println(PlanReport.json(plan).put("drift", drift).encodePrettily());
    } else if (complete && !plan.hasDrift()) {
      connection.out().println("The cluster matches " + file + ".");
    } else {
      PlanReport.print(plan, file.toString(), connection.out());
    }
    connection.out().flush();
    if (!complete) {
      return connection.fail(
          CommandError.listing(
              FileSession.INCOMPLETE,
              PlanReport.lines(plan.gaps()),
              "The comparison is incomplete."));
    }
    return plan.hasDrift() ? DRIFT : 0;
  }
}
