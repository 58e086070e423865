package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.Problem.NO_LINE;
import static io.gofka.tools.clusterfile.plan.Change.Action.ALTER;
import static io.gofka.tools.clusterfile.plan.Change.Action.DELETE;

import io.gofka.common.Counts;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Plans the deletion of subjects and versions. A registry deletes no version that another version
 * refers to, so the referrers go first, and a referrer that stays is a conflict.
 */
final class SchemaDeletions {
  private final ClusterFile file;
  private final ClusterState state;
  private final Steps steps;

  /** The versions that are still to be planned, with their lines in the file. */
  private final Map<SubjectVersion, Integer> left = new LinkedHashMap<>();

  private final Set<String> wholeSubjects = new LinkedHashSet<>();
  private final Map<SubjectVersion, Set<SubjectVersion>> referrers = new HashMap<>();

  SchemaDeletions(ClusterFile file, ClusterState state, Steps steps) {
    this.file = file;
    this.state = state;
    this.steps = steps;
  }

  /** For a version that is newer than the last version in the file. */
  void addNewer(Version version, int line) {
    left.put(name(version), line);
  }

  void plan(Unwanted unwanted) {
    state.dependents().referrers().forEach((target, all) -> referrersOf(target).addAll(all));
    state
        .schemas()
        .forEach(
            (subject, actual) -> {
              for (Version version : actual.live()) {
                targets(version.schema()).forEach(it -> referrersOf(it).add(name(version)));
              }
              if (!actual.live().isEmpty() && unwanted.isSubject(subject)) {
                wholeSubjects.add(subject);
                actual.live().forEach(version -> left.put(name(version), NO_LINE));
              }
            });
    if (steps.deletes()) {
      refuseWhatIsNeeded(unwanted);
    }
    while (planFreeSubjects() || planFreeVersions()) {
      // Each round plans at least one version, so the loop ends.
    }
  }

  private void refuseWhatIsNeeded(Unwanted unwanted) {
    for (String subject : wholeSubjects) {
      unwanted
          .validatingTopic(subject)
          .ifPresent(
              topic ->
                  steps.conflict(
                      NO_LINE,
                      "topic %s validates its records by %s, which the file owns and doesn't have. Add that subject, or switch the validation off"
                          .formatted(topic, subject)));
    }
    Set<SubjectVersion> refused = new HashSet<>();
    file.schemas().values().stream()
        .flatMap(subject -> subject.versions().stream())
        .forEach(
            version ->
                targets(version.schema()).stream()
                    .filter(target -> left.containsKey(target) && refused.add(target))
                    .forEach(target -> refuse(version.line(), "this schema", target)));
    left.forEach(
        (target, line) ->
            referrersOf(target).stream()
                .filter(referrer -> !left.containsKey(referrer) && !refused.contains(target))
                .findFirst()
                .ifPresent(referrer -> refuse(line, text(referrer), target)));
  }

  private void refuse(int line, String referrer, SubjectVersion target) {
    steps.conflict(
        line,
        "%s refers to %s, which the file owns and doesn't have. Add that %s"
            .formatted(
                referrer,
                text(target),
                wholeSubjects.contains(target.subject()) ? "subject" : "version"));
  }

  private boolean planFreeSubjects() {
    boolean planned = false;
    for (String subject : List.copyOf(wholeSubjects)) {
      List<SubjectVersion> versions =
          state.schemas().get(subject).live().stream()
              .map(SchemaDeletions::name)
              .filter(left::containsKey)
              .toList();
      if (!versions.isEmpty() && versions.stream().allMatch(this::isFree)) {
        steps.delete(
            new Change(
                DELETE,
                Kind.SCHEMAS,
                subject,
                NO_LINE,
                new Operation.DeleteSubject(),
                List.of(Counts.of(versions.size(), "version"))));
        versions.forEach(left::remove);
        wholeSubjects.remove(subject);
        planned = true;
      }
    }
    return planned;
  }

  /** A subject that leaves as a whole loses single versions only if nothing else can go. */
  private boolean planFreeVersions() {
    List<SubjectVersion> free = left.keySet().stream().filter(this::isFree).toList();
    List<SubjectVersion> newer =
        free.stream().filter(it -> !wholeSubjects.contains(it.subject())).toList();
    for (SubjectVersion version : newer.isEmpty() ? free : newer) {
      String why = newer.isEmpty() ? "" : ", which is newer than the file's";
      steps.delete(
          new Change(
              ALTER,
              Kind.SCHEMAS,
              version.subject(),
              left.remove(version),
              new Operation.DeleteVersion(version.version()),
              List.of("deletes version " + version.version() + why)));
    }
    return !free.isEmpty();
  }

  private boolean isFree(SubjectVersion version) {
    return referrersOf(version).stream().noneMatch(left::containsKey);
  }

  private Set<SubjectVersion> referrersOf(SubjectVersion target) {
    return referrers.computeIfAbsent(target, first -> new LinkedHashSet<>());
  }

  private static List<SubjectVersion> targets(Schema schema) {
    return schema.references().stream()
        .map(it -> new SubjectVersion(it.subject(), it.version()))
        .toList();
  }

  private static SubjectVersion name(Version version) {
    return new SubjectVersion(version.subject(), version.version());
  }

  private static String text(SubjectVersion version) {
    return "version " + version.version() + " of " + version.subject();
  }
}
