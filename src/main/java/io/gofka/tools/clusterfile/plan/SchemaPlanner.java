package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.plan.Change.Action.ALTER;
import static io.gofka.tools.clusterfile.plan.Change.Action.CREATE;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFile.Numbers;
import io.gofka.tools.clusterfile.ClusterFile.SchemaVersion;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.RegistrySettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The part of the {@link Planner} for schemas. A subject must have each of the file's versions, and
 * the last of them must be its latest. It may have earlier versions that the file doesn't list.
 */
final class SchemaPlanner {
  static final ClusterState.Subject ABSENT =
      new ClusterState.Subject(new TreeMap<>(), List.of(), Map.of());

  /**
   * A version to add.
   *
   * @param previous the version that is added to the same subject before it
   */
  private record Addition(
      Change change, SchemaVersion version, Optional<SubjectVersion> previous) {}

  private final ClusterFile file;
  private final ClusterState state;
  private final Steps steps;
  private final SchemaDeletions deletions;
  private final Map<SubjectVersion, Addition> additions = new LinkedHashMap<>();

  /** Whether each addition that has been looked at is in the plan. */
  private final Map<SubjectVersion, Boolean> added = new HashMap<>();

  SchemaPlanner(ClusterFile file, ClusterState state, Steps steps) {
    this.file = file;
    this.state = state;
    this.steps = steps;
    this.deletions = new SchemaDeletions(file, state, steps);
  }

  void plan(Unwanted unwanted) {
    Map<String, String> registry =
        new RegistryPlanner(steps, Optional.empty(), file.registry(), state.registry()).plan();
    file.schemas()
        .forEach(
            (name, wanted) -> {
              if (state.knows(Kind.SCHEMAS, name)) {
                subject(name, wanted, registry);
              }
            });
    // Imports first, so that the registry gives none of their ids to another schema.
    additions.keySet().stream()
        .sorted(Comparator.comparing(key -> additions.get(key).version().numbers().isEmpty()))
        .forEach(key -> add(key, new HashSet<>()));
    deletions.plan(unwanted);
  }

  private void subject(String name, ClusterFile.Subject wanted, Map<String, String> registry) {
    ClusterState.Subject actual = state.schemas().getOrDefault(name, ABSENT);
    var settings =
        new RegistryPlanner(steps, Optional.of(name), wanted.settings(), actual.settings());
    if (wanted.versions().stream().anyMatch(version -> version.numbers().isPresent())) {
      settings.endImport();
    }
    Map<String, String> own = settings.plan();
    Map<String, String> effective = new HashMap<>(registry);
    effective.putAll(own);
    if (RegistrySettings.mode(registry).equals(Optional.of(Mode.READONLY_OVERRIDE))) {
      effective.put(RegistrySettings.MODE, Mode.READONLY_OVERRIDE.name());
    }
    new Versions(name, actual, RegistrySettings.mode(own), effective).plan(wanted.versions());
  }

  /** Plans the versions of one subject. */
  private final class Versions {
    private final String subject;
    private final ClusterState.Subject actual;
    private final Optional<Mode> ownMode;
    private final Map<String, String> effective;
    private final List<Schema> history = new ArrayList<>();
    private Optional<SubjectVersion> previous = Optional.empty();
    private int highest;
    private boolean refused;

    Versions(
        String subject,
        ClusterState.Subject actual,
        Optional<Mode> ownMode,
        Map<String, String> effective) {
      this.subject = subject;
      this.actual = actual;
      this.ownMode = ownMode;
      this.effective = effective;
      actual.live().forEach(version -> history.add(version.schema()));
      highest = actual.versions().stream().mapToInt(Version::version).max().orElse(0);
    }

    void plan(List<SchemaVersion> wanted) {
      int last = 0;
      for (SchemaVersion version : wanted) {
        int number = version.numbers().isPresent() ? numbered(version) : unnumbered(version);
        if (number < last) {
          refuse(
              version.line(),
              "this schema is version %s of %s, but the schema before it in the file would be version %s. List the versions in the registry's order"
                  .formatted(number, subject, last));
        }
        last = Math.max(last, number);
      }
      if (refused) {
        additions.keySet().removeIf(key -> key.subject().equals(subject));
        return;
      }
      for (Version later : actual.live()) {
        if (!wanted.isEmpty() && later.version() > last) {
          deletions.addNewer(later, wanted.get(wanted.size() - 1).line());
        }
      }
    }

    private int unnumbered(SchemaVersion version) {
      Version match = actual.matches().get(version.schema());
      if (match != null) {
        return match.version();
      }
      Compatibility level =
          effective.containsKey(RegistrySettings.COMPATIBILITY_GROUP)
              ? Compatibility.NONE // Only the registry knows which versions count.
              : RegistrySettings.config(effective).compatibility().orElse(Compatibility.BACKWARD);
      List<Schema> earlier =
          history.subList(
              level.isTransitive() ? 0 : Math.max(0, history.size() - 1), history.size());
      int number = highest + 1;
      var operation = new Operation.RegisterSchema(version, number, level, List.copyOf(earlier));
      addVersion(version, number, operation, "");
      return number;
    }

    private int numbered(SchemaVersion version) {
      Numbers numbers = version.numbers().orElseThrow();
      Optional<Version> match = Optional.ofNullable(actual.matches().get(version.schema()));
      Optional<Version> there =
          actual.versions().stream().filter(it -> it.version() == numbers.version()).findFirst();
      Optional<Version> live = there.filter(it -> !it.deleted());
      if (match.isPresent() && match.get().id() != numbers.id() && !isExactly(live, version)) {
        refuseNumbers(version, "this schema has the id " + match.get().id() + " in " + subject);
      } else if (there.filter(it -> it.id() != numbers.id()).isPresent()
          || (live.isPresent() && match.isEmpty())) {
        refuseNumbers(
            version, "version " + numbers.version() + " of " + subject + " is another schema");
      } else if (live.isEmpty()) {
        var operation = new Operation.ImportSchema(version, ownMode);
        addVersion(version, numbers.version(), operation, " with the id " + numbers.id());
      }
      return numbers.version();
    }

    /** An import can give one schema several ids, of which a search finds only one. */
    private boolean isExactly(Optional<Version> live, SchemaVersion version) {
      return live.filter(it -> it.schema().withoutStoredGuid().equals(version.schema()))
          .isPresent();
    }

    /** A subject with a conflict keeps its versions as they are. */
    private void refuse(int line, String message) {
      refused = true;
      steps.conflict(line, message);
    }

    private void refuseNumbers(SchemaVersion version, String fact) {
      refuse(version.line(), fact + ". Remove id and version, so that the registry chooses them");
    }

    private void addVersion(SchemaVersion version, int number, Operation operation, String id) {
      Mode mode = RegistrySettings.mode(effective).orElse(Mode.READWRITE);
      if (RegistryPlanner.isReadOnly(mode)
          || (mode == Mode.IMPORT && version.numbers().isEmpty())) {
        refuse(
            version.line(),
            "subject %s takes no new version in the mode %s. Set the mode READWRITE"
                .formatted(subject, mode));
        return;
      }
      var change =
          new Change(
              history.isEmpty() ? CREATE : ALTER,
              Kind.SCHEMAS,
              subject,
              version.line(),
              operation,
              List.of("adds version " + number + id + " (" + version.schema().type() + ")"));
      SubjectVersion key = new SubjectVersion(subject, number);
      additions.put(key, new Addition(change, version, previous));
      previous = Optional.of(key);
      history.add(version.schema());
      highest = Math.max(highest, number);
    }
  }

  /** Adds a version to the plan after the versions that it needs, unless one of them is missing. */
  private boolean add(SubjectVersion key, Set<SubjectVersion> path) {
    if (added.containsKey(key)) {
      return added.get(key);
    }
    Addition addition = additions.get(key);
    int line = addition.version().line();
    if (!path.add(key)) {
      steps.conflict(line, "this schema refers to itself through its references");
      return false;
    }
    boolean possible = addition.previous().isEmpty() || add(addition.previous().get(), path);
    for (Reference reference : addition.version().schema().references()) {
      SubjectVersion target = new SubjectVersion(reference.subject(), reference.version());
      if (additions.containsKey(target)) {
        possible &= add(target, path);
      } else if (!exists(target)) {
        possible = false;
        if (state.knows(Kind.SCHEMAS, target.subject())) {
          steps.conflict(
              line,
              "this schema refers to version %s of %s, which the registry neither has nor gets from the file"
                  .formatted(target.version(), target.subject()));
        }
      }
    }
    path.remove(key);
    added.put(key, possible);
    if (possible) {
      steps.add(addition.change());
    }
    return possible;
  }

  private boolean exists(SubjectVersion target) {
    return state.schemas().getOrDefault(target.subject(), ABSENT).live().stream()
        .anyMatch(version -> version.version() == target.version());
  }
}
