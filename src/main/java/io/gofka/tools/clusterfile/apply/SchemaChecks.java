package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.apply.Answers.await;
import static io.gofka.tools.schema.Subjects.orEmpty;

import io.gofka.schema.Reference;
import io.gofka.schema.References;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.tools.clusterfile.ClusterFile.Numbers;
import io.gofka.tools.clusterfile.plan.Operation.ImportSchema;
import io.gofka.tools.clusterfile.plan.Operation.RegisterSchema;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Checks the schemas of a plan, in the plan's order. The registry judges a schema if no earlier
 * step matters for it. Other schemas are judged here, since the registry lacks what they build on.
 * A refusal is a {@link RegistryException}.
 */
final class SchemaChecks {
  private final Registry registry;
  private final Map<SubjectVersion, Schema> planned = new HashMap<>();
  private final Map<Integer, Schema> plannedIds = new HashMap<>();

  /** Empty stands for the whole registry. */
  private final Set<Optional<String>> changed = new HashSet<>();

  SchemaChecks(Registry registry) {
    this.registry = registry;
  }

  void onConfigured(Optional<String> subject) {
    changed.add(subject);
  }

  void check(String subject, RegisterSchema step) {
    Schema schema = step.version().schema();
    boolean independent =
        !changed.contains(Optional.<String>empty())
            && !changed.contains(Optional.of(subject))
            && schema.references().stream()
                .map(SchemaChecks::target)
                .noneMatch(planned::containsKey);
    add(subject, step.number(), schema);
    ParsedSchema parsed = parse(schema);
    List<String> reasons =
        independent
            ? await(
                    orEmpty(
                        registry.incompatibilities(subject, OptionalInt.empty(), schema, false)))
                .orElse(List.of())
            : incompatibilities(parsed, step);
    if (!reasons.isEmpty()) {
      throw new RegistryException(
          RegistryException.INCOMPATIBLE,
          "the schema is incompatible with an earlier version of "
              + subject
              + ": "
              + String.join(" ", reasons));
    }
  }

  private List<String> incompatibilities(ParsedSchema parsed, RegisterSchema step) {
    List<String> reasons = new ArrayList<>();
    if (!step.level().isBackward() && !step.level().isForward()) {
      return reasons;
    }
    for (Schema earlier : step.earlier()) {
      if (earlier.type() != step.version().schema().type()) {
        return List.of("that version is " + earlier.type());
      }
      ParsedSchema old = parse(earlier);
      if (step.level().isBackward()) {
        reasons.addAll(parsed.whyItCantRead(old));
      }
      if (step.level().isForward()) {
        reasons.addAll(old.whyItCantRead(parsed));
      }
    }
    return reasons;
  }

  void check(String subject, ImportSchema step) {
    Schema schema = step.version().schema();
    Numbers numbers = step.version().numbers().orElseThrow();
    add(subject, numbers.version(), schema);
    String canonical = parse(schema).canonical();
    Optional<Schema> other =
        Optional.ofNullable(plannedIds.putIfAbsent(numbers.id(), schema))
            .or(() -> stored(numbers.id()));
    if (other.filter(it -> !parse(it).canonical().equals(canonical)).isPresent()) {
      throw new RegistryException(
          RegistryException.NOT_PERMITTED,
          "another schema has the id "
              + numbers.id()
              + ". Remove id and version, so that the registry chooses them");
    }
  }

  /** If this user may not read the schema, the registry still refuses the import itself. */
  private Optional<Schema> stored(int id) {
    List<Schema> found = new ArrayList<>();
    Answers.tolerateRefusal(() -> found.add(await(registry.schema(id))), reason -> {});
    return found.stream().findFirst();
  }

  private void add(String subject, int version, Schema schema) {
    planned.put(new SubjectVersion(subject, version), schema);
    changed.add(Optional.of(subject));
  }

  private static SubjectVersion target(Reference reference) {
    return new SubjectVersion(reference.subject(), reference.version());
  }

  private ParsedSchema parse(Schema schema) {
    return Languages.parse(await(References.resolve(this::referenced, schema)));
  }

  private Future<Schema> referenced(Reference reference) {
    Schema schema = planned.get(target(reference));
    return schema != null ? Future.succeededFuture(schema) : References.fetch(registry, reference);
  }
}
