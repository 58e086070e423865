package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;
import static io.gofka.tools.clusterfile.plan.Change.Action.ALTER;
import static io.gofka.tools.clusterfile.plan.Change.Action.CREATE;
import static io.gofka.tools.clusterfile.plan.Change.Action.DELETE;

import io.gofka.client.value.TopicToCreate;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides which changes make a cluster match a file.
 *
 * <p>It plans nothing for a resource that the state has a gap for. It deletes a whole resource only
 * if the file owns its name. It never lowers a number of partitions, and never creates a topic
 * again. Each change is complete by itself, so after an interruption a new plan has the rest.
 */
public final class Planner {
  private final ClusterFile file;
  private final ClusterState state;
  private final Steps steps;

  private Planner(ClusterFile file, ClusterState state, Steps steps) {
    this.file = file;
    this.state = state;
    this.steps = steps;
  }

  /**
   * Schemas come before the topics that validate records by them, then access, and connectors last.
   */
  public static ChangePlan plan(ClusterFile file, ClusterState state, PlanRules rules) {
    Steps steps = new Steps(rules.deletes());
    Unwanted unwanted = new Unwanted(file, state);
    ConnectorPlanner connectors = new ConnectorPlanner(file, state, rules, steps);
    connectors.planDeletions();
    if (file.concerns(Kind.SCHEMAS) && state.knows(Kind.SCHEMAS)) {
      new SchemaPlanner(file, state, steps).plan(unwanted);
    }
    Planner planner = new Planner(file, state, steps);
    planner.topics(unwanted);
    planner.groups();
    new AccessPlanner(file, state, rules, steps).plan();
    connectors.planChanges();
    return steps.plan(state.gaps());
  }

  private void topics(Unwanted unwanted) {
    file.topics()
        .forEach(
            (name, wanted) -> {
              if (state.topics().containsKey(name)) {
                alter(name, wanted, state.topics().get(name));
              } else if (state.knows(Kind.TOPICS, name)) {
                create(name, wanted);
              }
            });
    state
        .topics()
        .forEach(
            (name, actual) -> {
              if (unwanted.isTopic(name)) {
                steps.delete(
                    new Change(
                        DELETE,
                        Kind.TOPICS,
                        name,
                        NO_LINE,
                        new Operation.DeleteTopic(actual.id()),
                        List.of(Counts.of(actual.partitions(), "partition")),
                        List.of("deletes all records of the topic")));
              }
            });
  }

  private void create(String name, ClusterFile.Topic wanted) {
    Map<String, String> settings = wanted.settings().values();
    List<String> details = new ArrayList<>();
    wanted.partitions().ifPresent(count -> details.add("partitions: " + count));
    wanted.replicas().ifPresent(count -> details.add("replicas: " + count));
    details.addAll(SettingsDifference.between(settings, Map.of()).details(Map.of(), Map.of()));
    var topic = new TopicToCreate(name, wanted.partitions(), wanted.replicas(), settings);
    var creation = new Operation.CreateTopic(topic, wanted.settings());
    steps.add(new Change(CREATE, Kind.TOPICS, name, wanted.line(), creation, details));
  }

  private void alter(String name, ClusterFile.Topic wanted, ClusterState.Topic actual) {
    int partitions = wanted.partitions().orElse(actual.partitions());
    if (partitions < actual.partitions()) {
      steps.conflict(
          wanted.line(),
          "topic %s has %s partitions, and the file has %s. Partitions can't be removed; write partitions: %2$s"
              .formatted(name, actual.partitions(), partitions));
    } else if (partitions > actual.partitions()) {
      steps.add(
          new Change(
              ALTER,
              Kind.TOPICS,
              name,
              wanted.line(),
              new Operation.AddPartitions(partitions),
              List.of("partitions: " + actual.partitions() + " -> " + partitions),
              List.of(
                  "keys move to other partitions, so their records lose their order; this can't be undone")));
    }
    int replicas = wanted.replicas().orElse(actual.replicas());
    if (replicas != actual.replicas()) {
      steps.conflict(
          wanted.line(),
          "topic %s has %s, and the file has %s. Change the file, or move the data with %s"
              .formatted(
                  name,
                  Counts.of(actual.replicas(), "replica"),
                  replicas,
                  ShellCommand.of("gofka topics set-replicas %s --replicas %s", name, replicas)
                      .inQuotes()));
    }
    alterSettings(Kind.TOPICS, name, wanted.settings(), actual.own(), actual.effective());
  }

  private void groups() {
    file.groups()
        .forEach(
            (name, wanted) -> {
              if (state.knows(Kind.GROUPS, name)) {
                Map<String, String> own =
                    state.groups().containsKey(name) ? state.groups().get(name) : Map.of();
                alterSettings(Kind.GROUPS, name, wanted, own, own);
              }
            });
    state
        .groups()
        .forEach(
            (name, own) -> {
              if (!file.groups().containsKey(name) && file.owns().covers(Kind.GROUPS, name)) {
                alterSettings(Kind.GROUPS, name, Settings.NONE, own, own);
              }
            });
  }

  private void alterSettings(
      Kind kind,
      String name,
      Settings wanted,
      Map<String, String> own,
      Map<String, String> effective) {
    SettingsDifference.between(wanted.values(), own)
        .addTo(
            steps,
            part ->
                new Change(
                    ALTER,
                    kind,
                    name,
                    wanted.line(),
                    new Operation.AlterSettings(part.set(), part.removed(), wanted),
                    part.details(own, effective),
                    kind == Kind.TOPICS ? part.risks(effective) : List.of()));
  }
}
