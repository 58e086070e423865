package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;

import io.gofka.common.Scram;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFile.Limits;
import io.gofka.tools.clusterfile.ClusterFile.Numbers;
import io.gofka.tools.clusterfile.ClusterFile.SchemaVersion;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.RegistrySettings;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorSecrets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Makes the file that describes a cluster. Its passwords refer to environment variables. */
public final class Export {
  private final Ownership selection;
  private final Set<String> variables = new HashSet<>();

  private Export(Ownership selection) {
    this.selection = selection;
  }

  /**
   * @param state without gaps in the selection
   * @param selection the resources to export
   * @param owns what the file declares as its own
   */
  public static ClusterFile of(ClusterState state, Ownership selection, Ownership owns) {
    if (state.gaps().stream().anyMatch(gap -> !selection.of(gap.kind()).isEmpty())) {
      throw new IllegalStateException("an export would lack resources: " + state.gaps());
    }
    Export export = new Export(selection);
    SortedMap<Acl, Integer> acls = new TreeMap<>(Acl.ORDER);
    state.acls().orElse(List.of()).stream()
        .filter(acl -> selection.covers(Kind.ACLS, acl.principal()))
        .forEach(acl -> acls.put(acl, NO_LINE));
    var groups = export.select(Kind.GROUPS, state.groups(), (name, own) -> Settings.of(own));
    groups.values().removeIf(settings -> settings.values().isEmpty());
    var schemas = export.select(Kind.SCHEMAS, state.schemas(), (name, it) -> subject(it));
    schemas.values().removeIf(subject -> subject.versions().isEmpty());
    return new ClusterFile(
        "",
        "",
        owns,
        export.select(Kind.TOPICS, state.topics(), (name, topic) -> topic(topic)),
        groups,
        export.select(Kind.USERS, state.users(), export::user),
        export.select(
            Kind.USER_GROUPS,
            state.userGroups().orElseGet(TreeMap::new),
            (name, members) -> new ClusterFile.UserGroup(NO_LINE, members)),
        acls,
        export.select(
            Kind.QUOTAS,
            state.quotas(),
            (name, quota) -> new Limits(quota.entity(), Settings.of(AccessPlanner.limits(quota)))),
        selection.prefixes(Kind.SCHEMAS).contains("") ? registry(state.registry()) : Settings.NONE,
        schemas,
        export.select(Kind.CONNECTORS, state.connectors(), export::connector));
  }

  private <S, F> SortedMap<String, F> select(
      Kind kind, Map<String, S> all, BiFunction<String, S, F> describe) {
    SortedMap<String, F> selected = new TreeMap<>();
    all.forEach(
        (name, resource) -> {
          if (selection.covers(kind, name)) {
            selected.put(name, describe.apply(name, resource));
          }
        });
    return selected;
  }

  private static ClusterFile.Topic topic(ClusterState.Topic topic) {
    Map<String, String> own = new TreeMap<>(topic.own());
    own.keySet().removeIf(ManagedElsewhere::isThrottle);
    return new ClusterFile.Topic(
        OptionalInt.of(topic.partitions()), OptionalInt.of(topic.replicas()), Settings.of(own));
  }

  private ClusterFile.User user(String name, Map<Scram, Integer> credentials) {
    return new ClusterFile.User(
        NO_LINE,
        reference("PASSWORD_" + name),
        credentials.keySet(),
        Collections.min(credentials.values()));
  }

  private ClusterFile.Connector connector(String name, SortedMap<String, String> shown) {
    Map<String, String> settings = new TreeMap<>();
    SortedMap<String, String> secrets = new TreeMap<>();
    shown.forEach(
        (setting, value) -> {
          if (ConnectorSecrets.isMasked(value)) {
            secrets.put(setting, reference("CONNECTOR_" + name + "_" + setting));
          } else if (!setting.equals(Connector.NAME)) {
            settings.put(setting, value);
          }
        });
    return new ClusterFile.Connector(Settings.of(settings), secrets);
  }

  /** Names such as {@code a-b} and {@code a_b} must not share a variable. */
  private String reference(String name) {
    String base = name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    String variable = base;
    for (int count = 2; !variables.add(variable); count++) {
      variable = base + "_" + count;
    }
    return "${env:" + variable + "}";
  }

  /** The text stays as the registry has it, because the schema's GUID is a hash of the text. */
  private static ClusterFile.Subject subject(ClusterState.Subject subject) {
    return new ClusterFile.Subject(
        Settings.of(subject.settings()),
        subject.live().stream()
            .map(
                it ->
                    new SchemaVersion(
                        NO_LINE,
                        it.schema().withoutStoredGuid(),
                        Optional.of(new Numbers(it.version(), it.id()))))
            .toList());
  }

  private static Settings registry(Map<String, String> actual) {
    Map<String, String> settings = new TreeMap<>(actual);
    settings.remove(RegistrySettings.COMPATIBILITY, Compatibility.BACKWARD.name());
    settings.remove(RegistrySettings.MODE, Mode.READWRITE.name());
    return Settings.of(settings);
  }
}
