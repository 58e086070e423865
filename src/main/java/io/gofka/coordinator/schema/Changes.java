package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.Queries.refusal;
import static io.gofka.schema.RegistryException.INVALID_SUBJECT;
import static io.gofka.schema.RegistryException.NOT_PERMITTED;
import static io.gofka.schema.RegistryException.REFERENCED;
import static io.gofka.schema.RegistryException.SUBJECT_NOT_FOUND;
import static io.gofka.schema.RegistryException.SUBJECT_NOT_SOFT_DELETED;
import static io.gofka.schema.RegistryException.SUBJECT_SOFT_DELETED;
import static io.gofka.schema.RegistryException.VERSION_NOT_SOFT_DELETED;
import static io.gofka.schema.RegistryException.VERSION_SOFT_DELETED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ShellCommand;
import io.gofka.coordinator.schema.SchemaRecord.ConfigSet;
import io.gofka.coordinator.schema.SchemaRecord.IdRetired;
import io.gofka.coordinator.schema.SchemaRecord.ModeSet;
import io.gofka.coordinator.schema.SchemaRecord.SubjectDeleted;
import io.gofka.coordinator.schema.SchemaRecord.VersionRemoved;
import io.gofka.coordinator.schema.SchemaRecord.VersionSet;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.language.SchemaLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides deletions and changes of settings and modes, and whether a change is allowed at all. */
final class Changes {
  private static final int MAX_SUBJECT_CHARS = 1_000;

  private final LoadedTopic topic;
  private final Subjects subjects;
  private final Queries queries;

  Changes(LoadedTopic topic) {
    this.topic = topic;
    this.subjects = topic.subjects();
    this.queries = new Queries(topic);
  }

  Decision<List<Integer>> deleteSubject(String subject, boolean permanent) {
    List<Version> all = queries.versions(subject, true);
    List<Version> live = subjects.versions(subject, false);
    if (permanent && !live.isEmpty()) {
      throw refusal(
          SUBJECT_NOT_SOFT_DELETED,
          "Subject '%s' must be deleted softly before it is deleted permanently.",
          subject);
    }
    if (!permanent && live.isEmpty()) {
      throw refusal(
          SUBJECT_SOFT_DELETED,
          "Subject '%s' was soft deleted. Set permanent=true to delete it permanently.",
          subject);
    }
    List<Version> deleted = permanent ? all : live;
    checkDeletion(subject, deleted, permanent);
    List<SchemaRecord> records = new ArrayList<>();
    if (permanent) {
      records.addAll(removal(all));
      records.addAll(withoutSettings(subject));
    } else {
      records.add(new SubjectDeleted(subject, all.get(all.size() - 1).version()));
    }
    return new Decision<>(deleted.stream().map(Version::version).toList(), records);
  }

  Decision<Integer> deleteVersion(String subject, int number, boolean permanent) {
    Version version = queries.version(subject, number, permanent || number != Version.LATEST);
    if (permanent && number == Version.LATEST) {
      version = subjects.latest(subject, true).orElseThrow();
    }
    if (permanent && !version.deleted()) {
      throw refusal(
          VERSION_NOT_SOFT_DELETED,
          "Version %d of '%s' must be deleted softly before it is deleted permanently.",
          version.version(),
          subject);
    }
    if (!permanent && version.deleted()) {
      throw refusal(
          VERSION_SOFT_DELETED,
          "Version %d of '%s' was soft deleted. Set permanent=true to delete it permanently.",
          version.version(),
          subject);
    }
    checkDeletion(subject, List.of(version), permanent);
    if (!permanent) {
      return new Decision<>(
          version.version(), List.of(new VersionSet(Subjects.softlyDeleted(version))));
    }
    List<SchemaRecord> records = removal(List.of(version));
    if (subjects.versions(subject, true).size() == 1) {
      records.addAll(withoutSettings(subject));
    }
    return new Decision<>(version.version(), records);
  }

  /**
   * A softly deleted schema is still read by its id, so what it refers to can't be removed: another
   * schema could get that version's number.
   */
  private void checkDeletion(String subject, List<Version> versions, boolean permanent) {
    checkWritable(Optional.of(subject));
    Set<SubjectVersion> together = new HashSet<>(versions.stream().map(Subjects::name).toList());
    for (Version version : versions) {
      for (Version referrer : subjects.referrers(version).toList()) {
        if ((permanent || !referrer.deleted()) && !together.contains(Subjects.name(referrer))) {
          // By its id, because the caller may have no right to see its subject.
          throw refusal(
              REFERENCED,
              "The schema with the id %d refers to version %d of '%s'. Delete it%s first; GET /schemas/ids/%1$d/versions?deleted=true lists its versions.",
              referrer.id(),
              version.version(),
              subject,
              permanent ? " permanently" : "");
        }
      }
    }
  }

  private List<SchemaRecord> removal(List<Version> versions) {
    List<SchemaRecord> records = new ArrayList<>();
    for (Version version : versions) {
      long fingerprint = KnownIds.fingerprint(version.schema());
      records.add(new IdRetired(version.id(), subjects.withTargets(fingerprint, version.schema())));
      records.add(new VersionRemoved(Subjects.name(version)));
    }
    return records;
  }

  private List<SchemaRecord> withoutSettings(String name) {
    Optional<String> subject = Optional.of(name);
    List<SchemaRecord> records = new ArrayList<>();
    subjects
        .config(subject)
        .ifPresent(set -> records.add(new ConfigSet(subject, Optional.empty())));
    subjects.mode(subject).ifPresent(set -> records.add(new ModeSet(subject, Optional.empty())));
    return records;
  }

  Decision<Void> setConfig(Optional<String> subject, Config change) {
    subject.ifPresent(Changes::checkName);
    checkWritable(subject);
    Optional<String> obstacle = new Aliases(subjects).obstacle(subject, change);
    if (obstacle.isPresent()) {
      throw refusal(NOT_PERMITTED, "The alias can't be set: %s.", obstacle.get());
    }
    Config config =
        subjects.config(subject).map(set -> Queries.changed(set, change)).orElse(change);
    int otherBytes = config.others().orElse("").getBytes(UTF_8).length;
    if (otherBytes > SchemaLimits.MAX_BYTES) {
      throw refusal(
          NOT_PERMITTED,
          "Settings may have %,d bytes, and these have %,d.",
          SchemaLimits.MAX_BYTES,
          otherBytes);
    }
    checkRoom(otherBytes);
    return new Decision<>(null, List.of(new ConfigSet(subject, Optional.of(config))));
  }

  Decision<Config> deleteConfig(Optional<String> subject) {
    checkWritable(subject);
    if (subjects.config(subject).isPresent()) {
      return new Decision<>(
          queries.config(subject, false), List.of(new ConfigSet(subject, Optional.empty())));
    }
    if (subject.isPresent()) {
      throw refusal(SUBJECT_NOT_FOUND, "Subject '%s' has no settings of its own.", subject.get());
    }
    return Decision.unchanged(queries.config(subject, false));
  }

  Decision<Void> setMode(Optional<String> subject, Mode mode, boolean force) {
    if (subject.isPresent() || mode != Mode.READWRITE || !force || topic.mirror().isPresent()) {
      checkOwnTopic();
    }
    if (subject.isPresent()) {
      checkName(subject.get());
      checkRoom(0);
    }
    if (mode == Mode.IMPORT && !force && queries.mode(subject, true) != Mode.IMPORT) {
      if (subject
          .map(name -> subjects.latest(name, false).isPresent())
          .orElseGet(() -> !queries.subjects("", false).isEmpty())) {
        throw refusal(
            NOT_PERMITTED,
            "Cannot import, since there are schemas already. Set force=true to import beside them.");
      }
    }
    return new Decision<>(null, List.of(new ModeSet(subject, Optional.of(mode))));
  }

  /**
   * Marks a promoted topic as Gofka's, so that a registry that writes to it later is noticed. The
   * record repeats the mode.
   */
  Decision<Void> maybeTakeOver() {
    Optional<String> all = Optional.empty();
    return topic.awaitsTakeOver()
        ? new Decision<>(null, List.of(new ModeSet(all, subjects.mode(all))))
        : Decision.unchanged(null);
  }

  Decision<Mode> deleteMode(Optional<String> subject) {
    checkOwnTopic();
    if (subject.isEmpty() && subjects.mode(subject).isEmpty()) {
      return Decision.unchanged(Mode.READWRITE);
    }
    Mode mode =
        subjects
            .mode(subject)
            .orElseThrow(
                () ->
                    refusal(
                        SUBJECT_NOT_FOUND,
                        "Subject '%s' has no mode of its own.",
                        subject.orElseThrow()));
    return new Decision<>(mode, List.of(new ModeSet(subject, Optional.empty())));
  }

  /** Answers with READWRITE or IMPORT. */
  Mode checkWritable(Optional<String> subject) {
    checkOwnTopic();
    Mode mode = queries.mode(subject, true);
    if (mode == Mode.READONLY || mode == Mode.READONLY_OVERRIDE) {
      throw refusal(
          NOT_PERMITTED,
          "%s is in read-only mode (%s). Set the mode READWRITE first.",
          subject.map(name -> "Subject '" + name + "'").orElse("The registry"),
          mode);
    }
    return mode;
  }

  private void checkOwnTopic() {
    if (topic.isReadOnly() && topic.mirror().isPresent()) {
      throw refusal(
          NOT_PERMITTED,
          "Mirror '%s' copies the topic _schemas, so this registry only reads it. Change schemas"
              + " at the source, or promote the topic: %s.",
          topic.mirror().get(),
          ShellCommand.of("gofka mirror promote %s", topic.mirror().get()).inQuotes());
    }
    if (topic.isReadOnly()) {
      throw refusal(
          NOT_PERMITTED,
          "Somebody else has created the topic _schemas or writes to it, so this registry only reads it. %s",
          LoadedTopic.HAND_OVER);
    }
  }

  void checkRoom(long bytes) {
    if (!topic.hasRoomFor(Subjects.ITEM_BYTES + bytes)) {
      throw refusal(
          NOT_PERMITTED,
          "The registry's memory is full. Delete schemas permanently, or give the brokers a larger heap.");
    }
  }

  static void checkName(String subject) {
    if (subject.startsWith(":.")) {
      throw refusal(
          INVALID_SUBJECT,
          "A subject that begins with \":.\" is in a context, and contexts are not supported.");
    }
    if (subject.isEmpty()
        || subject.length() > MAX_SUBJECT_CHARS
        || subject.chars().anyMatch(Character::isISOControl)
        || !UTF_8.newEncoder().canEncode(subject)
        || Set.of("__GLOBAL", "__EMPTY").contains(subject)) {
      throw refusal(
          INVALID_SUBJECT,
          "A subject has 1 to %,d characters without control characters, and is not __GLOBAL or __EMPTY.",
          MAX_SUBJECT_CHARS);
    }
  }
}
