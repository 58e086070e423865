package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;

import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.plan.Change.Action;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorSecrets;
import io.gofka.tools.connect.SettingsChange;
import io.gofka.tools.doctor.SecretValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Plans the connectors of Kafka Connect. As with users' passwords, secrets aren't compared. */
record ConnectorPlanner(ClusterFile file, ClusterState state, PlanRules rules, Steps steps) {
  /** To be planned before other deletions, so that a connector doesn't outlive its topics. */
  void planDeletions() {
    for (String name : state.connectors().keySet()) {
      if (!file.connectors().containsKey(name) && file.owns().covers(Kind.CONNECTORS, name)) {
        steps.delete(
            new Change(
                Action.DELETE,
                Kind.CONNECTORS,
                name,
                NO_LINE,
                new Operation.DeleteConnector(),
                List.of(place()),
                List.of("ends its flow of data; its topics and offsets stay")));
      }
    }
  }

  /** To be planned after other changes, because a connector needs its topics and ACLs at once. */
  void planChanges() {
    if (state.knows(Kind.CONNECTORS)) {
      file.connectors().forEach(this::plan);
    }
  }

  private void plan(String name, ClusterFile.Connector wanted) {
    boolean isNew = !state.connectors().containsKey(name);
    Map<String, String> actual = isNew ? Map.of() : state.connectors().get(name);
    Map<String, String> set = differing(name, wanted, actual);
    Map<String, String> secrets = new TreeMap<>(wanted.secrets());

    Set<String> extra = new TreeSet<>(actual.keySet());
    extra.remove(Connector.NAME);
    extra.removeAll(wanted.settings().values().keySet());
    extra.removeAll(wanted.secrets().keySet());

    // One request, because a plugin may refuse a new setting beside the setting that it replaces.
    Set<String> removed = steps.deletes() ? extra : Set.of();
    boolean moves =
        Stream.concat(set.keySet().stream(), removed.stream())
            .anyMatch(SettingsChange::isDestination);
    if (!rules.setsAllPasswords() && !moves) {
      secrets.keySet().removeAll(actual.keySet());
    }
    if (!set.isEmpty() || !secrets.isEmpty() || !removed.isEmpty()) {
      var put = new Operation.PutConnector(isNew, set, secrets, removed, wanted.settings());
      steps.add(change(name, put, actual));
    }
    if (!steps.deletes() && !extra.isEmpty()) {
      var removal = new Operation.PutConnector(false, Map.of(), Map.of(), extra, wanted.settings());
      steps.delete(change(name, removal, actual));
    }
  }

  private Map<String, String> differing(
      String connector, ClusterFile.Connector wanted, Map<String, String> actual) {
    Map<String, String> set = new TreeMap<>();
    wanted
        .settings()
        .values()
        .forEach(
            (name, value) -> {
              if (staysHidden(actual.getOrDefault(name, ""), value)) {
                steps.conflict(
                    wanted.settings().lines().get(name),
                    "%s of connector %s has a secret on the workers, so it can't be compared. Write it below 'secrets'"
                        .formatted(name, connector));
              } else if (!value.equals(actual.get(name))) {
                set.put(name, value);
              }
            });
    return set;
  }

  /**
   * A password is shown only if all of it is a reference. In other values, a reference may replace
   * a part.
   */
  private static boolean staysHidden(String shown, String wanted) {
    boolean isReplaced =
        shown.equals(SecretValues.HIDDEN)
            ? ConnectorSecrets.isReference(wanted)
            : wanted.contains("${");
    return ConnectorSecrets.isMasked(shown) && !wanted.isEmpty() && !isReplaced;
  }

  /** Several Connect clusters can share a Kafka cluster, and a file names none of them. */
  private String place() {
    return "on the workers at " + String.join(", ", state.workers());
  }

  private Change change(String name, Operation.PutConnector put, Map<String, String> actual) {
    List<String> details = new ArrayList<>(List.of(place()));
    put.set()
        .forEach(
            (setting, value) ->
                details.add(
                    setting
                        + ": "
                        + (actual.containsKey(setting) ? actual.get(setting) + " -> " : "")
                        + value));
    put.references().forEach((setting, from) -> details.add(setting + ": from " + from));
    put.removed().forEach(setting -> details.add(setting + " is removed"));
    Action action = put.isNew() ? Action.CREATE : Action.ALTER;
    return new Change(action, Kind.CONNECTORS, name, put.declared().line(), put, details);
  }
}
