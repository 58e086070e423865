package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;
import static io.gofka.tools.schema.Subjects.orEmpty;

import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFile.SchemaVersion;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.RegistrySettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Reads the subjects that a file names, owns or refers to. */
final class SubjectReader {
  private final Registry registry;
  private final ClusterFile file;

  SubjectReader(Registry registry, ClusterFile file) {
    this.registry = registry;
    this.file = file;
  }

  Set<String> names() {
    Set<String> names = new TreeSet<>(file.schemas().keySet());
    names.addAll(file.owns().names(Kind.SCHEMAS));
    for (String prefix : file.owns().prefixes(Kind.SCHEMAS)) {
      names.addAll(await(registry.subjects(prefix, false)));
    }
    file.schemas().values().stream()
        .flatMap(subject -> subject.versions().stream())
        .flatMap(version -> version.schema().references().stream())
        .forEach(reference -> names.add(reference.subject()));
    return names;
  }

  /** Not every registry has modes. */
  SortedMap<String, String> settings(Optional<String> subject) {
    return RegistrySettings.of(
        await(orEmpty(registry.config(subject, false))),
        await(orEmpty(registry.mode(subject, false))));
  }

  ClusterState.Subject subject(String name) {
    // A list would hide a forbidden subject. This call is refused for it.
    boolean exists = await(orEmpty(registry.versions(name, true))).isPresent();
    List<Version> versions =
        exists
            ? await(registry.all(name, true, false)).stream()
                .filter(it -> it.subject().equals(name))
                .toList()
            : List.of();
    Map<Schema, Version> matches = new HashMap<>();
    if (exists && file.schemas().containsKey(name)) {
      for (SchemaVersion wanted : file.schemas().get(name).versions()) {
        Schema schema = wanted.schema();
        versions.stream()
            .filter(it -> !it.deleted() && it.schema().withoutStoredGuid().equals(schema))
            .reduce((earlier, later) -> later)
            .or(() -> lookUp(name, schema))
            .ifPresent(match -> matches.put(schema, match));
      }
    }
    return new ClusterState.Subject(settings(Optional.of(name)), versions, matches);
  }

  /**
   * The registry knows which spellings are the same schema. It has no schema that it calls invalid,
   * as it does for a reference that the plan has yet to register.
   */
  private Optional<Version> lookUp(String subject, Schema schema) {
    try {
      return await(orEmpty(registry.lookup(subject, schema, false, false)));
    } catch (RegistryException refusal) {
      if (refusal.code() != RegistryException.INVALID_SCHEMA) {
        throw refusal;
      }
      return Optional.empty();
    }
  }
}
