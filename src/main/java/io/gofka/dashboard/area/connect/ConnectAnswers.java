package io.gofka.dashboard.area.connect;

import io.gofka.dashboard.call.Meaning;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorRow;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Overview.Headline;
import io.gofka.tools.connect.Plugins;
import io.gofka.tools.connect.SettingsCheck;
import io.gofka.tools.connect.Worker;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The answers of the calls about connectors. */
final class ConnectAnswers {
  static final String HEADLINE =
      "Whether data flows: level, said, rest, and the connector that it is about.";
  static final String ROW =
      "name, type, plugin, level, state, why, tasks, runningTasks, lag and deadLetters.";
  static final String HERE = "The topics among these that this cluster has.";

  private ConnectAnswers() {}

  record Page(
      @Meaning(HEADLINE + " Missing if no worker is configured.") Optional<Headline> headline,
      @Meaning("Each with url, condition, version, clusterId and note.") List<Worker> workers,
      @Meaning("Why lags are missing.") Optional<String> lagProblem,
      @Meaning("Number of all connectors.") int total,
      @Meaning("Number of the connectors that match.") int found,
      @Meaning("From 1.") int page,
      @Meaning("Number of pages.") int pages,
      @Meaning("The worst first, each with " + ROW) List<ConnectorRow> rows,
      @Meaning("The topics for dead letters that this cluster has.") List<String> topicsHere) {
    static final Page NO_WORKERS =
        new Page(Optional.empty(), List.of(), Optional.empty(), 0, 0, 1, 1, List.of(), List.of());
  }

  record Details(
      @Meaning(HEADLINE) Headline headline,
      @Meaning("With " + ROW) ConnectorRow connector,
      @Meaning("The connector itself and its tasks, each with task, state, worker and failure.")
          List<Connector.Instance> instances,
      @Meaning("By name; a secret is `(hidden)`.") Map<String, String> settings,
      @Meaning("The consumer group of a sink that has a lag.") Optional<String> group,
      @Meaning("The topics that it writes or reads. Missing if the workers don't tell them.")
          Optional<List<String>> topics,
      @Meaning(HERE) List<String> topicsHere,
      @Meaning("Sentences about workers in trouble, and about unknown lags.") List<String> notes) {}

  /**
   * @param use {@code writes}, {@code reads} or {@code writes dead letters}
   */
  record Use(String name, String use, ConnectorRow connector) {}

  record Uses(@Meaning("Each with name, use and connector.") List<Use> connectors) {}

  record Offsets(
      @Meaning("Each with partition and offset, as texts of JSON.") List<Connectors.Offset> offsets,
      @Meaning("Number of all offsets, of which the answer has at most 1,000.") int total) {}

  record Classes(@Meaning("Each with name, type and version.") List<Plugins.Plugin> plugins) {}

  record Checked(
      @Meaning(
              "The plugin's settings, each with name, isSecret, isImportant, byDefault,"
                  + " documentation, choices and errors.")
          List<SettingsCheck.Field> fields) {}

  record Done(@Meaning("What was done.") String sentence) {}
}
