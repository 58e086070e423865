package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.Queries.refusal;
import static io.gofka.schema.RegistryException.INCOMPATIBLE;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;
import static io.gofka.schema.RegistryException.NOT_PERMITTED;
import static io.gofka.schema.RegistryException.SCHEMA_NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.coordinator.schema.SchemaRecord.VersionRemoved;
import io.gofka.coordinator.schema.SchemaRecord.VersionSet;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/** Decides the calls about a schema that is given as text, under one subject. It parses schemas. */
final class Registrations {
  private static final int MAX_REASONS = 20;

  private final Subjects subjects;
  private final Queries queries;
  private final Changes changes;
  private final Sources sources;
  private final String subject;
  private final Config config;
  private final boolean normalize;
  private final Schema given;
  private Optional<ParsedSchema> parsed = Optional.empty();

  Registrations(
      LoadedTopic topic,
      Function<SchemaSource, ParsedSchema> parser,
      String subject,
      Schema schema,
      boolean normalize) {
    this.subjects = topic.subjects();
    this.queries = new Queries(topic);
    this.changes = new Changes(topic);
    this.sources = new Sources(subjects, parser);
    this.subject = subject;
    this.config = queries.config(Optional.of(subject), true);
    this.normalize = normalize || config.normalize().orElse(false);
    this.given = checked(schema);
  }

  /** With numbers in place of "latest", and its JSON as it is stored. */
  private Schema checked(Schema schema) {
    if (schema.references().size() > SchemaLimits.MAX_REFERENCES) {
      throw Sources.tooManyReferences();
    }
    List<Reference> references = new ArrayList<>();
    for (Reference each : schema.references()) {
      references.add(new Reference(each.name(), each.subject(), sources.target(each).version()));
    }
    if (normalize) {
      references.sort(Comparator.comparing(Reference::name));
    }
    try {
      return new Schema(
          schema.type(),
          schema.text(),
          references,
          schema.metadata().map(SchemaRecordFormat::sorted),
          schema.ruleSet().map(SchemaRecordFormat::sorted));
    } catch (IllegalArgumentException malformed) {
      throw refusal(INVALID_SCHEMA, "The fields metadata and ruleSet must be JSON objects.");
    }
  }

  Version lookup(boolean deleted) {
    return match(queries.versions(subject, deleted))
        .orElseThrow(() -> refusal(SCHEMA_NOT_FOUND, "Schema not found in subject '%s'.", subject));
  }

  Decision<Version> register(OptionalInt id, OptionalInt version) {
    Changes.checkName(subject);
    List<Version> live = subjects.versions(subject, false);
    Optional<Version> same =
        match(
            live.stream()
                .filter(each -> id.orElse(each.id()) == each.id())
                .filter(each -> version.orElse(each.version()) == each.version())
                .toList());
    if (same.isPresent()) {
      return Decision.unchanged(same.get());
    }
    boolean importing = changes.checkWritable(Optional.of(subject)) == Mode.IMPORT;
    if (importing != id.isPresent()) {
      throw refusal(
          NOT_PERMITTED,
          importing
              ? "Subject '%s' is in import mode. Give an id, or set the mode READWRITE."
              : "Subject '%s' is not in import mode. Leave out the id, or set the mode IMPORT.",
          subject);
    }
    int next = subjects.latest(subject, true).map(Version::version).orElse(0) + 1;
    int number = version.orElse(next);
    if (number < 1 || (!importing && number != next)) {
      throw refusal(
          INVALID_SCHEMA, "The next version of '%s' is %d, not %d.", subject, next, number);
    }
    Version added = importing ? imported(id.getAsInt(), number) : evolved(live, number);
    changes.checkRoom(subjects.schema(added.id()).isPresent() ? 0 : Subjects.bytes(added.schema()));
    List<SchemaRecord> records = new ArrayList<>(List.of(new VersionSet(added)));
    // As in Confluent's registry, a schema that comes back replaces its deleted version.
    subjects.versions(subject, true).stream()
        .filter(old -> old.deleted() && old.id() == added.id() && old.version() < number)
        .filter(old -> subjects.referrers(old).findAny().isEmpty())
        .forEach(old -> records.add(new VersionRemoved(Subjects.name(old))));
    return new Decision<>(added, records);
  }

  private Version evolved(List<Version> live, int number) {
    for (Reference each : given.references()) {
      if (sources.target(each).deleted()) {
        throw refusal(
            INVALID_SCHEMA,
            "The schema refers to version %d of '%s', which is deleted.",
            each.version(),
            each.subject());
      }
    }
    Optional<Schema> last = subjects.latest(subject, false).map(Version::schema);
    Schema schema =
        checkSize(
            new Schema(
                given.type(),
                text(parsed()),
                given.references(),
                given.metadata().or(() -> last.flatMap(Schema::metadata)),
                given.ruleSet().or(() -> last.flatMap(Schema::ruleSet))));
    List<String> reasons = reasons(compared(live));
    if (!reasons.isEmpty()) {
      throw refusal(
          INCOMPATIBLE,
          "The schema is incompatible with an earlier schema of subject '%s', whose level is %s. %s",
          subject,
          level(),
          String.join(" ", reasons));
    }
    Optional<Integer> held =
        subjects
            .idOf(schema)
            .or(() -> normalize ? Optional.empty() : subjects.idOf(withText(schema, given.text())));
    if (held.isEmpty() && subjects.known().highest() == Integer.MAX_VALUE) {
      throw refusal(NOT_PERMITTED, "The highest id is in use. Only IMPORT can give lower ones.");
    }
    int id = held.orElse(subjects.known().highest() + 1);
    return new Version(subject, number, id, subjects.schema(id).orElse(schema), false);
  }

  /** The text stays as the other registry has it. */
  private Version imported(int id, int number) {
    if (id < 0) {
      throw refusal(INVALID_SCHEMA, "An id is a number from 0, not %d.", id);
    }
    Schema canonical = withText(given, text(parsed()));
    Schema schema =
        subjects
            .schema(id)
            .filter(held -> isSame(id))
            .orElse(normalize || subjects.hasMeant(id, canonical) ? canonical : given);
    if (subjects.known().of(id).isPresent() && !subjects.hasMeant(id, schema)) {
      throw refusal(
          NOT_PERMITTED,
          "The id %d has been given to another schema, or to one whose references had other ids, and records may have it. Choose another id.",
          id);
    }
    if (subjects
        .find(new SubjectVersion(subject, number))
        .filter(old -> old.id() != id)
        .isPresent()) {
      throw refusal(
          NOT_PERMITTED,
          "Version %d of '%s' has another id. Delete it permanently first.",
          number,
          subject);
    }
    return new Version(subject, number, id, checkSize(schema), false);
  }

  List<String> incompatibilities(OptionalInt version) {
    List<Version> live = subjects.versions(subject, false);
    parsed();
    if (version.isEmpty()) {
      return match(live).isPresent() ? List.of() : reasons(compared(live));
    }
    if (live.isEmpty() && version.getAsInt() != Version.LATEST) {
      throw refusal(
          RegistryException.VERSION_NOT_FOUND,
          "Version %d not found: subject '%s' has none.",
          version.getAsInt(),
          subject);
    }
    return live.isEmpty()
        ? List.of()
        : reasons(List.of(queries.version(subject, version.getAsInt(), false)));
  }

  private Compatibility level() {
    return config.compatibility().orElseThrow();
  }

  private List<Version> compared(List<Version> live) {
    return level().name().endsWith("TRANSITIVE") || live.isEmpty()
        ? live
        : live.subList(live.size() - 1, live.size());
  }

  /** Those of the latest version that has any. */
  private List<String> reasons(List<Version> versions) {
    List<String> reasons = List.of();
    for (int i = versions.size() - 1;
        i >= 0 && reasons.isEmpty() && level() != Compatibility.NONE;
        i--) {
      reasons = reasons(versions.get(i));
    }
    return reasons.stream().limit(MAX_REASONS).toList();
  }

  private List<String> reasons(Version version) {
    String name = "version " + version.version();
    if (version.schema().type() != given.type()) {
      return List.of(
          "The new schema is %s, but %s is %s."
              .formatted(given.type(), name, version.schema().type()));
    }
    ParsedSchema old;
    try {
      old = sources.parse(version.schema());
    } catch (RegistryException invalid) {
      return List.of("It can't be compared with %s: %s".formatted(name, invalid.getMessage()));
    }
    List<String> reasons = new ArrayList<>();
    if (!level().name().startsWith("FORWARD")) {
      parsed().whyItCantRead(old).forEach(why -> reasons.add(inWords(why, "the new schema", name)));
    }
    if (!level().name().startsWith("BACKWARD")) {
      old.whyItCantRead(parsed()).forEach(why -> reasons.add(inWords(why, name, "the new schema")));
    }
    return reasons;
  }

  private static String inWords(String why, String reader, String writer) {
    String text =
        "%s can't read what %s writes: %s"
            .formatted(
                reader,
                writer,
                why.replaceAll("[Tt]he reader's schema", reader)
                    .replaceAll("[Tt]he writer's schema", writer));
    return Character.toUpperCase(text.charAt(0))
        + text.substring(1)
        + (text.endsWith(".") ? "" : ".");
  }

  /** The latest of these versions that has the given schema. */
  private Optional<Version> match(List<Version> versions) {
    List<Version> latestFirst = new ArrayList<>(versions);
    Collections.reverse(latestFirst);
    return latestFirst.stream()
        .filter(each -> each.schema().equals(given))
        .findFirst()
        .or(() -> latestFirst.stream().filter(each -> isSame(each.id())).findFirst());
  }

  /** The stored text is parsed too, since other registries lay it out in their own way. */
  private boolean isSame(int id) {
    Schema stored = subjects.schema(id).orElseThrow();
    if (stored.type() != given.type()
        || !Set.copyOf(stored.references()).equals(Set.copyOf(given.references()))
        || differs(given.metadata(), stored.metadata())
        || differs(given.ruleSet(), stored.ruleSet())) {
      return false;
    }
    String wanted = text(parsed());
    return stored.text().equals(wanted)
        || (subjects.textHashes(id).computeIfAbsent(normalize, first -> text(stored).hashCode())
                == wanted.hashCode()
            && text(stored).equals(wanted));
  }

  private static boolean differs(Optional<String> given, Optional<String> stored) {
    return given.isPresent()
        && !SchemaRecordFormat.filled(given.get())
            .equals(SchemaRecordFormat.filled(stored.orElse("{}")));
  }

  private String text(Schema stored) {
    try {
      return text(sources.parse(stored));
    } catch (RegistryException invalid) {
      return stored.text();
    }
  }

  private String text(ParsedSchema schema) {
    return normalize ? schema.normalized() : schema.canonical();
  }

  private static Schema withText(Schema schema, String text) {
    return new Schema(
        schema.type(), text, schema.references(), schema.metadata(), schema.ruleSet());
  }

  private ParsedSchema parsed() {
    if (parsed.isEmpty()) {
      parsed = Optional.of(sources.parse(checkSize(given)));
    }
    return parsed.get();
  }

  private static Schema checkSize(Schema schema) {
    StringBuilder all = new StringBuilder(schema.text());
    all.append(schema.metadata().orElse("")).append(schema.ruleSet().orElse(""));
    schema.references().forEach(each -> all.append(each.name()));
    int bytes = all.toString().getBytes(UTF_8).length;
    if (bytes > SchemaLimits.MAX_BYTES) {
      throw refusal(
          INVALID_SCHEMA,
          "The schema has %,d bytes, and the limit is %,d. Move parts into schemas that it refers to.",
          bytes,
          SchemaLimits.MAX_BYTES);
    }
    if (!UTF_8.newEncoder().canEncode(all)) {
      throw refusal(
          INVALID_SCHEMA, "The schema has half of a surrogate pair, which is no Unicode.");
    }
    return schema;
  }
}
