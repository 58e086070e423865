package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.Queries.refusal;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;

import io.gofka.schema.Reference;
import io.gofka.schema.ReferenceNames;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses a schema together with the stored versions that it refers to. */
final class Sources {
  private final Subjects subjects;
  private final Function<SchemaSource, ParsedSchema> parser;

  Sources(Subjects subjects, Function<SchemaSource, ParsedSchema> parser) {
    this.subjects = subjects;
    this.parser = parser;
  }

  ParsedSchema parse(Schema schema) {
    List<SchemaSource.Named> referenced = new ArrayList<>();
    collect("", schema, new ReferenceNames(schema), referenced);
    long chars = referenced.stream().mapToLong(each -> each.text().length()).sum();
    if (chars + schema.text().length() > SchemaLimits.MAX_BYTES_WITH_REFERENCES) {
      throw refusal(
          INVALID_SCHEMA,
          "With all that it refers to, the schema has more than %,d bytes.",
          SchemaLimits.MAX_BYTES_WITH_REFERENCES);
    }
    return parser.apply(new SchemaSource(schema.type(), schema.text(), referenced));
  }

  /** What a new schema must not have, though stored schemas may. */
  List<String> flaws(Schema schema, ParsedSchema parsed) {
    return Stream.concat(parsed.flaws().stream(), clashes(schema)).toList();
  }

  /** A sentence for each name that stands for two different schemas. */
  Stream<String> clashes(Schema schema) {
    ReferenceNames names = new ReferenceNames(schema);
    collect("", schema, names, new ArrayList<>());
    return names.clashes().stream()
        .filter(clash -> differ(target(clash.first()).schema(), target(clash.second()).schema()))
        .map(
            clash ->
                "The reference '%s' names both %s and %s, and only one of them would validate records."
                    .formatted(clash.name(), inWords(clash.first()), inWords(clash.second())));
  }

  private static boolean differ(Schema first, Schema second) {
    return !first.text().equals(second.text()) || !first.references().equals(second.references());
  }

  private static String inWords(Reference reference) {
    return "version %s of '%s'".formatted(reference.version(), reference.subject());
  }

  private void collect(
      String path, Schema schema, ReferenceNames names, List<SchemaSource.Named> referenced) {
    for (Reference each : schema.references()) {
      Optional<String> name = names.add(path, each);
      if (name.isPresent()) {
        if (names.size() > SchemaLimits.MAX_REFERENCES) {
          throw tooManyReferences();
        }
        Schema target = target(each).schema();
        collect(ReferenceNames.path(path, each), target, names, referenced);
        referenced.add(new SchemaSource.Named(name.get(), target.text()));
      }
    }
  }

  Version target(Reference reference) {
    return (reference.version() == Version.LATEST
            ? subjects.latest(reference.subject(), false)
            : subjects.find(Subjects.name(reference)))
        .orElseThrow(
            () ->
                refusal(
                    INVALID_SCHEMA,
                    "The schema refers to version %d of '%s', which doesn't exist. Register that first.",
                    reference.version(),
                    reference.subject()));
  }

  static RegistryException tooManyReferences() {
    return refusal(
        INVALID_SCHEMA,
        "The schema refers to more than %d others, directly or not.",
        SchemaLimits.MAX_REFERENCES);
  }
}
