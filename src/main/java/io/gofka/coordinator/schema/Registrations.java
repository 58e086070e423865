package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.Queries.refusal;
import static io.gofka.schema.RegistryException.INCOMPATIBLE;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;
import static io.gofka.schema.RegistryException.NOT_PERMITTED;
import static io.gofka.schema.RegistryException.SCHEMA_NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Words;
import io.gofka.coordinator.schema.SchemaRecord.VersionRemoved;
import io.gofka.coordinator.schema.SchemaRecord.VersionSet;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.language.Normalization;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.ParsedSchema.Sides;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides the calls about a schema that is given as text, under one subject. It parses schemas. */
final class Registrations {
  private static final int MAX_REASONS = 20;

  private final LoadedTopic topic;
  private final Subjects subjects;
  private final Queries queries;
  private final Changes changes;
  private final Sources sources;
  private final String subject;
  private final SubjectPolicy policy;
  private final Matches matches;
  private final boolean normalize;
  private final Normalization normalization;
  private final Schema given;
  private Optional<ParsedSchema> parsed = Optional.empty();

  Registrations(
      LoadedTopic topic,
      Function<SchemaSource, ParsedSchema> parser,
      String subject,
      Schema schema,
      boolean normalize) {
    this.topic = topic;
    this.subjects = topic.subjects();
    this.queries = new Queries(topic);
    this.changes = new Changes(topic);
    this.sources = new Sources(subjects, parser);
    this.subject = subject;
    this.policy = SubjectPolicy.of(queries.config(Optional.of(subject), true));
    this.normalize = normalize || policy.normalize();
    Normalization configured = policy.normalize() ? Normalization.CONFIGURED : Normalization.NONE;
    this.normalization = normalize ? Normalization.REQUESTED : configured;
    this.matches = new Matches(subjects, sources, normalization, this::parsed);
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
    List<Version> versions = queries.versions(subject, deleted);
    return matches
        .find(given, versions)
        .or(() -> matches.find(completed(), versions))
        .orElseThrow(() -> notFound(versions));
  }

  private RegistryException notFound(List<Version> versions) {
    String hint =
        matches
            .withOtherIndexes(given, versions)
            .map(
                other ->
                    " Version "
                        + other.version()
                        + " is the same file, but spells a map in another way, so its nested messages have other indexes. Register this form too, or set use.latest.version in the serializer.")
            .orElse("");
    return refusal(SCHEMA_NOT_FOUND, "Schema not found in subject '%s'.%s", subject, hint);
  }

  Decision<Version> register(OptionalInt id, OptionalInt version) {
    Changes.checkName(subject);
    List<Version> live = subjects.versions(subject, false);
    boolean onlyLatest = version.orElse(0) == Version.LATEST && id.isEmpty();
    OptionalInt wanted = explicit(version);
    Optional<Version> same =
        registered(
            (onlyLatest ? last(live) : live)
                .stream()
                    .filter(each -> id.orElse(each.id()) == each.id())
                    .filter(each -> wanted.orElse(each.version()) == each.version())
                    .toList());
    if (same.isEmpty()) {
      return add(live, id, version);
    }
    Version known = same.get();
    Optional<String> lack = lackOf(known);
    if (lack.isEmpty() || id.isPresent()) {
      return Decision.unchanged(known);
    }
    if (!last(live).contains(known)) {
      return kept(known, lack.get(), "An older schema would become the latest.");
    }
    try {
      return add(live, id, version);
    } catch (RegistryException refused) {
      return kept(known, lack.get(), refused.getMessage());
    }
  }

  /** What a new version of a registered schema would have, and the known version lacks. */
  private Optional<String> lackOf(Version known) {
    if (policy.changesContracts() && !Contracts.match(withAnyNumber(completed()), known)) {
      return Optional.of("the config's defaults and overrides");
    }
    // With a new id, a key would move to another partition. An importing file would not be found.
    return subject.endsWith("-value")
            && subjects.referrers(known).findAny().isEmpty()
            && matches.isLegacyForm(given, known)
        ? Optional.of("the map entries that the producer counts in its message indexes")
        : Optional.empty();
  }

  /** The producers of a registered schema are never stopped. */
  private Decision<Version> kept(Version known, String lack, String why) {
    topic.warnOnce(
        known,
        "A registration got version %s of '%s', which lacks %s. No version was added: %s"
            .formatted(known.version(), subject, lack, why));
    return Decision.unchanged(known);
  }

  private static OptionalInt explicit(OptionalInt version) {
    return version.stream().filter(number -> number != Version.LATEST).findFirst();
  }

  private int nextNumber() {
    return subjects.latest(subject, true).map(Version::version).orElse(0) + 1;
  }

  private Decision<Version> add(List<Version> live, OptionalInt id, OptionalInt version) {
    boolean importing = changes.checkWritable(Optional.of(subject)) == Mode.IMPORT;
    if (importing != id.isPresent()) {
      throw refusal(
          NOT_PERMITTED,
          importing
              ? "Subject '%s' is in import mode. Give an id, or set the mode READWRITE."
              : "Subject '%s' is not in import mode. Leave out the id, or set the mode IMPORT.",
          subject);
    }
    Optional<String> alias = new Aliases(subjects).configured(subject);
    if (live.isEmpty() && alias.isPresent()) {
      throw refusal(
          NOT_PERMITTED,
          "Subject '%s' is an alias of '%s'. Use that subject, or delete the config of '%1$s'.",
          subject,
          alias.get());
    }
    int next = nextNumber();
    int number = explicit(version).orElse(next);
    if (number < 1 || (!importing && number != next)) {
      throw refusal(
          INVALID_SCHEMA, "The next version of '%s' is %d, not %d.", subject, next, number);
    }
    Version added =
        importing ? imported(id.getAsInt(), number) : evolved(live, number, version.isPresent());
    changes.checkRoom(subjects.schema(added.id()).isPresent() ? 0 : Subjects.bytes(added.schema()));
    List<SchemaRecord> records = new ArrayList<>(List.of(new VersionSet(added)));
    // As in Confluent's registry, a schema that comes back replaces its deleted version.
    subjects.versions(subject, true).stream()
        .filter(old -> old.deleted() && old.id() == added.id() && old.version() < number)
        .filter(old -> subjects.referrers(old).findAny().isEmpty())
        .forEach(old -> records.add(new VersionRemoved(Subjects.name(old))));
    return new Decision<>(added, records);
  }

  /**
   * A client asks for a new version of a known schema by naming the next number in its metadata.
   */
  private Optional<Version> registered(List<Version> versions) {
    boolean namesNext =
        Contracts.property(given, Contracts.VERSION)
            .equals(Optional.of(Integer.toString(nextNumber())));
    Schema full = completed();
    return Stream.of(
            policy.changesContracts() ? full : given,
            given,
            full,
            namesNext ? full : withAnyNumber(full))
        .distinct()
        .flatMap(wanted -> matches.find(wanted, versions).stream())
        .findFirst();
  }

  private Optional<Schema> latest() {
    return subjects.latest(subject, false).map(Version::schema);
  }

  /**
   * With all metadata and rules that a new version gets. An inherited version number is 0, which
   * matches any.
   */
  private Schema completed() {
    Schema schema = policy.completed(given, latest());
    return hasNumber(given) ? schema : withAnyNumber(schema);
  }

  private static Schema withAnyNumber(Schema schema) {
    return hasNumber(schema) ? Contracts.withVersion(schema, 0) : schema;
  }

  private static boolean hasNumber(Schema schema) {
    return Contracts.property(schema, Contracts.VERSION).isPresent();
  }

  /**
   * The flaws of the latest version and of referenced schemas may stay, so that their subjects can
   * evolve.
   */
  private List<String> newFlaws() {
    Set<String> flaws =
        new LinkedHashSet<>(policy.refusesFlaws() ? sources.flaws(given, parsed()) : List.of());
    Stream.concat(
            latest().stream(),
            given.references().stream().map(each -> sources.target(each).schema()))
        .takeWhile(stored -> !flaws.isEmpty())
        .forEach(stored -> flawsOf(stored).forEach(flaws::remove));
    return flaws.stream().limit(MAX_REASONS).toList();
  }

  private List<String> flawsOf(Schema stored) {
    try {
      return sources.flaws(stored, sources.parse(stored));
    } catch (RegistryException invalid) {
      return List.of();
    }
  }

  /** A stored schema may be registered under further subjects, as for a new topic. */
  private void checkFlaws() {
    List<String> flaws = newFlaws();
    if (!flaws.isEmpty() && storedId(given).or(() -> storedId(completed())).isEmpty()) {
      throw refusal(
          INVALID_SCHEMA,
          "Invalid %s schema: %s Correct that, or set validateNewSchemas to false in the subject's config.",
          given.type(),
          String.join(" ", flaws));
    }
  }

  /**
   * @param isNumbered whether the request has a version, which then becomes part of the metadata
   */
  private Version evolved(List<Version> live, int number, boolean isNumbered) {
    for (Reference each : given.references()) {
      if (sources.target(each).deleted()) {
        throw refusal(
            INVALID_SCHEMA,
            "The schema refers to version %d of '%s', which is deleted.",
            each.version(),
            each.subject());
      }
    }
    checkFlaws();
    Schema full = completed().withText(text(parsed()));
    Schema schema =
        checkSize(isNumbered || hasNumber(full) ? Contracts.withVersion(full, number) : full);
    List<String> reasons = reasons(compared(live));
    if (!reasons.isEmpty()) {
      throw refusal(
          INCOMPATIBLE,
          "The schema is incompatible with an earlier schema of subject '%s', whose level is %s. %s",
          subject,
          level(),
          String.join(" ", reasons));
    }
    Optional<Integer> held = storedId(schema);
    if (held.isEmpty() && subjects.known().highest() == Integer.MAX_VALUE) {
      throw refusal(NOT_PERMITTED, "The highest id is in use. Only IMPORT can give lower ones.");
    }
    int id = held.orElse(subjects.known().highest() + 1);
    return new Version(subject, number, id, subjects.schema(id).orElse(schema), false);
  }

  /** The id that the given text has in any subject, with the metadata and rules of this schema. */
  private Optional<Integer> storedId(Schema schema) {
    return subjects
        .idOf(schema.withText(text(parsed())))
        .or(() -> parsed().legacyText(normalization).map(schema::withText).flatMap(subjects::idOf))
        .or(() -> normalize ? Optional.empty() : subjects.idOf(schema.withText(given.text())));
  }

  /** The text stays as the other registry has it. */
  private Version imported(int id, int number) {
    if (id < 0) {
      throw refusal(INVALID_SCHEMA, "An id is a number from 0, not %d.", id);
    }
    Schema canonical = given.withText(text(parsed()));
    Schema schema =
        subjects
            .schema(id)
            .filter(held -> matches.isSame(given, new Version(subject, number, id, held, false)))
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
    boolean isRegistered = registered(live).isPresent();
    if (!isRegistered) {
      checkFlaws();
    }
    if (version.isEmpty()) {
      return isRegistered ? List.of() : reasons(compared(live));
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
        : reasons(compared(List.of(queries.version(subject, version.getAsInt(), false))));
  }

  private Compatibility level() {
    return policy.level();
  }

  private List<Version> compared(List<Version> live) {
    Optional<String> group = policy.groupOf(completed());
    List<Version> inGroup =
        live.stream().filter(each -> policy.groupOf(each.schema()).equals(group)).toList();
    return level().isTransitive() ? inGroup : last(inGroup);
  }

  private static List<Version> last(List<Version> versions) {
    return versions.subList(Math.max(0, versions.size() - 1), versions.size());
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
    if (level().isBackward()) {
      reasons.addAll(reasons(parsed(), old, new Sides("the new schema", name)));
    }
    if (level().isForward()) {
      reasons.addAll(reasons(old, parsed(), new Sides(name, "the new schema")));
    }
    return reasons;
  }

  private static List<String> reasons(ParsedSchema reader, ParsedSchema writer, Sides sides) {
    return reader.whyItCantRead(writer, sides).stream().map(why -> inWords(why, sides)).toList();
  }

  private static String inWords(String why, Sides sides) {
    String text = "%s can't read what %s writes: %s".formatted(sides.reader(), sides.writer(), why);
    return Words.sentence(text);
  }

  private String text(ParsedSchema schema) {
    return schema.toStore(normalization);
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
