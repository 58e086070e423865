package io.gofka.cli.connect;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.Ages;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.common.Words;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.Connector.Instance;
import io.gofka.tools.connect.ConnectorRow;
import io.gofka.tools.connect.Connectors.Offset;
import io.gofka.tools.connect.Level;
import io.gofka.tools.connect.Overview;
import io.gofka.tools.connect.Overview.Headline;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/** Prints connectors, for people and for programs. */
record ConnectorReport(ClientConnection connection, Overview overview) {
  void printAll() {
    List<ConnectorRow> rows = overview.rows();
    if (connection.json()) {
      connection.print("", json().put("connectors", RecordJson.list(rows)));
    } else {
      printHeadline();
      if (!rows.isEmpty()) {
        TextTable table = new TextTable("CONNECTOR", "TYPE", "STATE", "TASKS", "LAG", "PLUGIN");
        for (ConnectorRow row : rows) {
          String tasks = row.runningTasks() + "/" + row.tasks();
          table.add(row.name(), row.type(), row.state(), tasks, lag(row), row.plugin());
        }
        connection.out().println();
        table.numbers("TASKS", "LAG").print(connection.out());
      }
    }
    printNotes();
  }

  /** The only connector of the overview. */
  void printOne(List<String> topics, boolean withTraces) {
    Connector connector = overview.connectors().get(0);
    ConnectorRow row = overview.rows().get(0);
    if (connection.json()) {
      connection.print(
          "",
          json()
              .put("connector", RecordJson.of(row))
              .put("instances", RecordJson.list(connector.instances()))
              .put("topics", topics)
              .put("settings", connector.settings()));
    } else {
      printHeadline();
      PrintWriter out = connection.out();
      out.println();
      fact("Plugin", row.plugin() + ", a " + row.type());
      fact("Topics", topics.isEmpty() ? "none so far" : Words.list(topics, 20));
      connector.group().ifPresent(group -> fact("Group", group + ", lag " + lag(row)));
      row.deadLetters().ifPresent(topic -> fact("Dead letters", topic));
      out.println();
      printInstances(connector, withTraces);
      out.println();
      TextTable settings = new TextTable("SETTING", "VALUE");
      connector.settings().forEach((name, value) -> settings.add(name, value));
      settings.print(out);
    }
    printNotes();
  }

  private void printInstances(Connector connector, boolean withTraces) {
    TextTable table = new TextTable("TASK", "STATE", "WORKER", "CAUSE");
    for (Instance each : connector.instances()) {
      table.add(
          each.task().map(String::valueOf).orElse("connector"),
          each.state(),
          each.worker().isEmpty() ? "-" : each.worker(),
          each.failure().map(failure -> failure.cause()).orElse("-"));
    }
    table.print(connection.out());
    for (Instance each : withTraces ? connector.failed() : List.<Instance>of()) {
      connection.out().println();
      connection.out().println("Trace of " + each.title() + ":");
      each.failure()
          .orElseThrow()
          .trace()
          .lines()
          .forEach(line -> connection.out().println("| " + line.replace("\t", "    ")));
    }
  }

  static void printOffsets(List<Offset> offsets, PrintWriter out) {
    TextTable table = new TextTable("PARTITION", "OFFSET");
    offsets.forEach(each -> table.add(each.partition(), each.offset()));
    table.print(out);
  }

  private JsonObject json() {
    return JsonObject.of(
        "headline",
        RecordJson.of(overview.headline()),
        "workers",
        RecordJson.list(overview.workers()));
  }

  private void printHeadline() {
    Headline headline = overview.headline();
    connection.out().println(headline.text());
    if (headline.level() == Level.BAD) {
      ConnectorRow row = overview.rows().get(0);
      PrintWriter out = connection.out();
      row.deadLetters()
          .ifPresent(
              topic ->
                  out.println(row.name() + " writes its dead letters to topic " + topic + "."));
      ShellCommand restart = ShellCommand.of("gofka connectors restart %s", row.name());
      out.println("Remove the cause, then run: " + ConnectOptions.addedTo(restart, connection));
    }
  }

  private void printNotes() {
    connection.out().flush();
    overview.notes().forEach(connection::warn);
    if (overview.headline().level().compareTo(Level.WARN) >= 0
        || overview.lags().problem().isPresent()) {
      connection.noteProblem();
    }
  }

  private void fact(String name, String value) {
    connection.out().println("%-14s%s".formatted(name + ":", value));
  }

  private String lag(ConnectorRow row) {
    String unknown = overview.lags().problem().isPresent() ? "?" : "? (no commit found)";
    return row.lag()
        .map(
            lag ->
                lag.records() == 0
                    ? "none"
                    : Ages.text(Duration.ofMillis(lag.ms()))
                        + ", "
                        + Counts.of(lag.records(), "offset"))
        .orElse(row.type().equals("sink") ? unknown : "-");
  }
}
