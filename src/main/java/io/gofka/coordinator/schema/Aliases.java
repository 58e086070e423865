package io.gofka.coordinator.schema;

import io.gofka.schema.Config;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Subjects whose config makes them another name of a subject. An alias of an alias isn't followed.
 */
record Aliases(Subjects subjects) {
  /** The subject that a name stands for, which is usually that name. */
  String resolve(String name) {
    return subjects
        .config(Optional.of(name))
        .filter(config -> obstacle(Optional.of(name), config).isEmpty())
        .flatMap(Aliases::target)
        .orElse(name);
  }

  Map<String, List<String>> byTarget() {
    return subjects
        .configured()
        .flatMap(Optional::stream)
        .filter(name -> !resolve(name).equals(name))
        .collect(Collectors.groupingBy(this::resolve));
  }

  /** The target in a subject's own config, even if it isn't followed. */
  Optional<String> configured(String name) {
    return subjects
        .config(Optional.of(name))
        .flatMap(Aliases::target)
        .filter(target -> !target.equals(name));
  }

  /**
   * Why the alias in this config can't be followed. It must not hide versions that producers or
   * references use.
   */
  Optional<String> obstacle(Optional<String> subject, Config config) {
    Optional<String> target = target(config);
    if (target.isEmpty()) {
      return Optional.empty();
    }
    if (subject.isEmpty()) {
      return Optional.of("only a subject can be an alias");
    }
    if (target.get().startsWith(":.")) {
      return Optional.of("it names a subject in another context");
    }
    return subjects.versions(subject.get(), true).stream()
            .anyMatch(own -> !own.deleted() || subjects.referrers(own).findAny().isPresent())
        ? Optional.of("the subject has versions of its own")
        : Optional.empty();
  }

  private static Optional<String> target(Config config) {
    return config
        .others()
        .map(json -> SchemaRecordFormat.object(json).path("alias").textValue())
        .map(name -> name.replaceFirst("^:\\.:", ""))
        .filter(name -> !name.isEmpty());
  }
}
