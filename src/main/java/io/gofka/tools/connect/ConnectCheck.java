package io.gofka.tools.connect;

import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.common.Words;
import io.gofka.common.internals.Contexts;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The doctor's check of Kafka Connect. */
public final class ConnectCheck {
  private static final String ABOUT_WORKERS =
      "Check that each worker runs and reaches the brokers, and that its URL and login are right.";

  /** Workers that hang must not hold up the findings about Kafka. */
  public static final Duration LIMIT = Duration.ofSeconds(8);

  private ConnectCheck() {}

  /** The worst findings first. Never fails. */
  public static Future<List<Finding>> of(Future<Overview> overview) {
    return Contexts.timeout(overview, LIMIT.toMillis())
        .map(ConnectCheck::findings)
        .otherwise(unanswered());
  }

  private static List<Finding> findings(Overview overview) {
    if (overview.problem().isPresent()) {
      String text = overview.headline().text();
      return List.of(
          Finding.failure(Check.CONNECT, Cause.CONNECT_WORKER_MISSING, text, ABOUT_WORKERS));
    }
    List<Finding> findings = new ArrayList<>();
    List<ConnectorRow> failed = at(Level.BAD, overview);
    if (!failed.isEmpty()) {
      String name = failed.get(0).name();
      String remedy =
          "Remove the cause, then run %s."
              .formatted(ShellCommand.of("gofka connectors restart %s", name).inQuotes());
      findings.add(
          Finding.failure(
              Check.CONNECT, Cause.CONNECTOR_FAILED, overview.headline().text(), remedy));
    }
    List<ConnectorRow> waiting = at(Level.WARN, overview);
    if (!waiting.isEmpty()) {
      var named = waiting.stream().map(row -> row.name() + " (" + row.state() + ")").toList();
      findings.add(
          Finding.warning(
              Check.CONNECT,
              Cause.CONNECTOR_NOT_RUNNING,
              "Data may not flow through " + Words.list(named) + ".",
              "'gofka connectors' tells why."));
    }
    for (Worker worker : overview.workers()) {
      if (!worker.isAvailable()) {
        findings.add(
            Finding.warning(
                Check.CONNECT, Cause.CONNECT_WORKER_MISSING, worker.note(), ABOUT_WORKERS));
      } else if (worker.condition() == Worker.Condition.OLDER) {
        findings.add(Finding.notChecked(Check.CONNECT, worker.note()));
      }
    }
    String passed =
        "No task has failed; " + Counts.of(overview.connectors().size(), "connector") + ".";
    return findings.isEmpty() ? List.of(Finding.ok(Check.CONNECT, passed)) : findings;
  }

  private static List<Finding> unanswered() {
    return List.of(
        Finding.failure(
            Check.CONNECT,
            Cause.CONNECT_WORKER_MISSING,
            "The workers don't tell the states of the connectors in time.",
            ABOUT_WORKERS));
  }

  private static List<ConnectorRow> at(Level level, Overview overview) {
    return overview.rows().stream().filter(row -> row.level() == level).toList();
  }
}
