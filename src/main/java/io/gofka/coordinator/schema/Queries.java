package io.gofka.coordinator.schema;

import static io.gofka.schema.RegistryException.INVALID_VERSION;
import static io.gofka.schema.RegistryException.NO_CONFIG_OF_SUBJECT;
import static io.gofka.schema.RegistryException.NO_MODE_OF_SUBJECT;
import static io.gofka.schema.RegistryException.SCHEMA_NOT_FOUND;
import static io.gofka.schema.RegistryException.SUBJECT_NOT_FOUND;
import static io.gofka.schema.RegistryException.VERSION_NOT_FOUND;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** The calls of a {@link Registry} that neither change nor parse anything. */
final class Queries {
  private static final Config DEFAULTS =
      new Config(Optional.of(Compatibility.BACKWARD), Optional.empty(), Optional.empty());

  private final LoadedTopic topic;
  private final Subjects subjects;

  Queries(LoadedTopic topic) {
    this.topic = topic;
    this.subjects = topic.subjects();
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  static RegistryException refusal(int code, String format, Object... values) {
    return new RegistryException(code, String.format(Locale.ROOT, format, values));
  }

  List<String> subjects(String prefix, boolean deleted) {
    return subjects
        .names(prefix)
        .filter(name -> subjects.latest(name, deleted).isPresent())
        .toList();
  }

  /** At least one. */
  List<Version> versions(String subject, boolean deleted) {
    List<Version> versions = subjects.versions(subject, deleted);
    if (versions.isEmpty()) {
      throw refusal(SUBJECT_NOT_FOUND, "Subject '%s' not found.", subject);
    }
    return versions;
  }

  Version version(String subject, int version, boolean deleted) {
    if (version < 1 && version != Version.LATEST) {
      throw refusal(
          INVALID_VERSION, "A version is a number from 1 or \"latest\", not %d.", version);
    }
    versions(subject, deleted);
    return (version == Version.LATEST
            ? subjects.latest(subject, false).or(() -> subjects.latest(subject, deleted))
            : subjects.find(new SubjectVersion(subject, version)))
        .filter(found -> deleted || !found.deleted())
        .orElseThrow(() -> refusal(VERSION_NOT_FOUND, "Version %d not found.", version));
  }

  List<Version> all(String prefix, boolean deleted, boolean latestOnly) {
    return subjects
        .names(prefix)
        .flatMap(
            name ->
                latestOnly
                    ? subjects.latest(name, false).or(() -> subjects.latest(name, deleted)).stream()
                    : subjects.versions(name, deleted).stream())
        .toList();
  }

  Schema schema(int id) {
    return subjects
        .schema(id)
        .orElseThrow(() -> refusal(SCHEMA_NOT_FOUND, "Schema %d not found.", id));
  }

  List<Integer> idsOf(UUID guid) {
    List<Integer> ids = subjects.idsOf(guid);
    if (ids.isEmpty()) {
      throw refusal(SCHEMA_NOT_FOUND, "Schema %s not found.", guid);
    }
    return ids;
  }

  List<SubjectVersion> usesOf(int id, boolean deleted) {
    schema(id);
    return subjects.uses(id).filter(use -> deleted || !use.deleted()).map(Subjects::name).toList();
  }

  List<Integer> referencedBy(String subject, int version) {
    return subjects
        .referrers(version(subject, version, true))
        .filter(referrer -> !referrer.deleted())
        .map(Version::id)
        .distinct()
        .toList();
  }

  Config config(Optional<String> subject, boolean defaultToGlobal) {
    Optional<Config> own = subjects.config(subject);
    if (subject.isPresent() && !defaultToGlobal) {
      return own.orElseThrow(
          () ->
              refusal(
                  NO_CONFIG_OF_SUBJECT, "Subject '%s' has no settings of its own.", subject.get()));
    }
    Config inherited =
        subject.isPresent()
            ? config(Optional.empty(), true)
            : subjects
                .config(Optional.of(SchemaRecordFormat.ALL_CONTEXTS))
                .map(set -> changed(DEFAULTS, set))
                .orElse(DEFAULTS);
    return own.map(set -> changed(inherited, set)).orElse(inherited);
  }

  static Config changed(Config config, Config change) {
    return new Config(
        change.compatibility().or(config::compatibility),
        change.normalize().or(config::normalize),
        change
            .others()
            .map(json -> SchemaRecordFormat.merged(config.others().orElse("{}"), json))
            .or(config::others));
  }

  Mode mode(Optional<String> subject, boolean defaultToGlobal) {
    if (subject.isPresent() && !defaultToGlobal) {
      return subjects
          .mode(subject)
          .orElseThrow(
              () ->
                  refusal(
                      NO_MODE_OF_SUBJECT, "Subject '%s' has no mode of its own.", subject.get()));
    }
    if (topic.isReadOnly()) {
      return Mode.READONLY;
    }
    Mode global = subjects.mode(Optional.empty()).orElse(Mode.READWRITE);
    return global == Mode.READONLY_OVERRIDE ? global : subjects.mode(subject).orElse(global);
  }
}
