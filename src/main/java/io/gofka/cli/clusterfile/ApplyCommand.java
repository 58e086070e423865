package io.gofka.cli.clusterfile;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.connect.ConnectOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.connection.Login;
import io.gofka.node.config.file.References;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.apply.Applier;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.ChangePlan;
import io.gofka.tools.clusterfile.plan.PlanRules;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka apply}. */
@Command(
    name = "apply",
    description = {
      ApplyCommand.SUMMARY,
      "It shows its plan, and asks. After an interruption, run it again."
    },
    abbreviateSynopsis = true)
public final class ApplyCommand implements Callable<Integer> {
  public static final String SUMMARY = "Make a cluster match a cluster file.";

  @Mixin private ClientConnection connection;
  @Mixin private RegistryOptions registry;
  @Mixin private ConnectOptions connect;
  @Mixin private PlanOptions confirmation;

  @Parameters(paramLabel = "FILE", description = "The cluster file, in YAML.")
  private Path file;

  @Option(
      names = "--delete",
      description =
          "Also delete what the file lacks: resources that match its section 'owns', and further"
              + " settings of the resources that it has.")
  private boolean delete;

  @Option(
      names = "--set-passwords",
      description =
          "Also set the passwords of users that exist, and the secrets of connectors. They can't be compared.")
  private boolean setPasswords;

  @Option(
      names = "--keep-records",
      description =
          "Leave out the changes of topics that can lose or reorder records, such as a shorter"
              + " retention, and warn of each.")
  private boolean keepRecords;

  @Override
  public Integer call() {
    if (keepRecords && delete) {
      throw connection.mistake("--keep-records and --delete can't be combined");
    }
    FileSession session = new FileSession(connection, registry, connect);
    return session.run(
        () -> ClusterFileReader.read(file),
        applier -> {
          try {
            return apply(applier);
          } catch (ClusterFileException problems) {
            if (!connection.json()) {
              connection.out().println(PlanOptions.UNCHANGED);
              connection.out().flush();
            }
            return session.refuse(problems);
          }
        });
  }

  private int apply(Applier applier) throws InterruptedException {
    var rules = new PlanRules(delete, setPasswords, connection.security().login().map(Login::user));
    if (keepRecords) {
      applier.keepRecords();
    }
    ChangePlan planned = applier.plan(rules);
    applier.skipped().forEach(this::warnOfSkipped);
    var references = new References(System.getenv(), new ArrayList<>(), new ArrayList<>());
    Applier.Checked checked = applier.check(planned, references::value);
    ChangePlan plan = applier.counted(planned, connection.timeout());
    if (plan.changes().isEmpty()) {
      if (!connection.json()) {
        PlanReport.print(plan, file.toString(), connection.out());
      }
      return report(
          applier,
          plan,
          0,
          plan.hasDrift() || !applier.skipped().isEmpty()
              ? PlanOptions.UNCHANGED
              : "The cluster matches " + file + ".");
    }
    if (!confirmation.confirms(connection, out -> show(plan, out))) {
      return report(applier, plan, 0, PlanOptions.UNCHANGED);
    }
    if (confirmation.asks()) {
      applier.requireCurrent(planned, rules);
    }
    List<Change> done = new ArrayList<>();
    try {
      applier.apply(checked, done::add);
    } catch (RuntimeException failure) {
      String failed = plan.changes().get(done.size()).resource();
      report(
          applier,
          plan,
          done.size(),
          "Done: %s of %s; stopped at %s. Run the command again for the rest."
              .formatted(done.size(), plan.changes().size(), failed));
      throw failure;
    }
    ChangePlan rest = applier.awaitMatch(rules, connection.timeout());
    report(applier, plan, done.size(), "Done.");
    return rest.changes().isEmpty() && rest.gaps().isEmpty()
        ? 0
        : connection.fail(unconfirmed(rest));
  }

  private void warnOfSkipped(Change change) {
    connection.noteProblem();
    connection.warn(change.summary() + " is left out: " + String.join("; ", change.risks()));
  }

  private void show(ChangePlan plan, PrintWriter out) {
    PlanReport.print(plan, file.toString(), out);
    out.println(PlanReport.count(plan.changes()));
  }

  private int report(Applier applier, ChangePlan plan, int done, String sentence) {
    var json = PlanReport.json(plan).put("done", done);
    applier.warning().ifPresent(warning -> json.put("warning", warning));
    connection.print(
        applier.warning().map(warning -> warning + " " + sentence).orElse(sentence), json);
    connection.out().flush();
    return 0;
  }

  private static CommandError unconfirmed(ChangePlan rest) {
    return rest.changes().isEmpty()
        ? CommandError.listing(
            FileSession.INCOMPLETE,
            PlanReport.lines(rest.gaps()),
            "The cluster has accepted all changes, but the result can't be checked.")
        : CommandError.listing(
            "STILL_DIFFERENT",
            rest.changes().stream().map(Change::summary).toList(),
            "The cluster has accepted all changes, but still differs. Does something else change it?");
  }
}
