package io.gofka.coordinator.schema;

import io.gofka.coordinator.schema.SchemaRecord.ConfigSet;
import io.gofka.coordinator.schema.SchemaRecord.IdRetired;
import io.gofka.coordinator.schema.SchemaRecord.ModeSet;
import io.gofka.coordinator.schema.SchemaRecord.SubjectCleared;
import io.gofka.coordinator.schema.SchemaRecord.SubjectDeleted;
import io.gofka.coordinator.schema.SchemaRecord.VersionRemoved;
import io.gofka.coordinator.schema.SchemaRecord.VersionSet;
import io.gofka.coordinator.schema.SchemaRecord.Written;
import io.gofka.schema.Config;
import io.gofka.schema.Guids;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What the records of {@code _schemas} say. No schema is parsed here. For one thread at a time,
 * except {@link #schema}.
 */
final class Subjects {
  /** Estimate for the objects of a version, a reference or a setting, without their texts. */
  static final int ITEM_BYTES = 400;

  private static final long GUID_BYTES = 250;

  private final KnownIds known;
  private final NavigableMap<String, NavigableMap<Integer, Version>> subjects = new TreeMap<>();
  private final Map<Integer, Held> byId = new ConcurrentHashMap<>();
  private final Map<Long, Integer> byFingerprint = new HashMap<>();
  private final Map<UUID, Set<Integer>> byGuid = new HashMap<>();
  private final Map<SubjectVersion, Set<Integer>> referrers = new HashMap<>();
  private final Map<Optional<String>, Config> configs = new HashMap<>();
  private final Map<Optional<String>, Mode> modes = new HashMap<>();
  private long heapBytes;

  /** A schema that at least one version has. */
  private record Held(
      Schema schema,
      long fingerprint,
      Set<SubjectVersion> uses,
      Set<UUID> guids,
      Map<Matches.Form, Integer> textHashes) {}

  Subjects(KnownIds known) {
    this.known = known;
  }

  /** False for a version whose id has another schema: it is ignored. */
  boolean apply(SchemaRecord record) {
    switch (record) {
      case VersionSet(Version version) -> {
        return put(version);
      }
      case VersionRemoved(SubjectVersion name) -> find(name).ifPresent(this::remove);
      case ConfigSet set -> set(configs, set.subject(), set.config());
      case ModeSet set -> set(modes, set.subject(), set.mode());
      case SubjectDeleted(String subject, int version) ->
          versions(subject, false).stream()
              .filter(each -> each.version() <= version)
              .forEach(each -> put(softlyDeleted(each)));
      case SubjectCleared cleared ->
          cleared.subject().map(List::of).orElseGet(() -> names("").toList()).stream()
              .flatMap(subject -> versions(subject, true).stream())
              .filter(Version::deleted)
              .forEach(this::remove);
      case IdRetired(int id, long fingerprint) -> known.add(id, fingerprint);
      case Written written -> known.raiseTo(written.highestId());
    }
    return true;
  }

  private <T> void set(Map<Optional<String>, T> all, Optional<String> subject, Optional<T> value) {
    T before = value.isPresent() ? all.put(subject, value.get()) : all.remove(subject);
    heapBytes += value.map(now -> bytes(subject, now)).orElse(0L);
    heapBytes -= before == null ? 0 : bytes(subject, before);
  }

  private static long bytes(Optional<String> subject, Object setting) {
    return ITEM_BYTES + subject.orElse("").length() + (long) setting.toString().length();
  }

  private boolean put(Version version) {
    int id = version.id();
    if (schema(id)
        .filter(schema -> !SchemaRecordFormat.isSame(schema, version.schema()))
        .isPresent()) {
      return false;
    }
    Optional<Version> before = find(name(version));
    if (before.isEmpty() || before.get().id() != id) {
      before.ifPresent(this::remove);
      byId.computeIfAbsent(id, first -> hold(id, version.schema())).uses.add(name(version));
      heapBytes += ITEM_BYTES + version.subject().length();
    }
    // Each layout of an id's text has a GUID of its own.
    addGuid(id, Guids.compute(version.schema()));
    version.schema().storedGuid().ifPresent(guid -> addGuid(id, guid));
    Schema shared = byId.get(id).schema;
    subjects
        .computeIfAbsent(version.subject(), subject -> new TreeMap<>())
        .put(
            version.version(),
            new Version(version.subject(), version.version(), id, shared, version.deleted()));
    return true;
  }

  private void addGuid(int id, UUID guid) {
    if (byId.get(id).guids.add(guid)) {
      byGuid.computeIfAbsent(guid, first -> new TreeSet<>()).add(id);
      heapBytes += GUID_BYTES;
    }
  }

  private Held hold(int id, Schema schema) {
    long fingerprint = KnownIds.fingerprint(schema);
    known.add(id, withTargets(fingerprint, schema));
    byFingerprint.merge(fingerprint, id, Math::min);
    for (Reference each : schema.references()) {
      referrers.computeIfAbsent(name(each), target -> new TreeSet<>()).add(id);
    }
    heapBytes += bytes(schema);
    return new Held(schema, fingerprint, new HashSet<>(2), new HashSet<>(2), new HashMap<>(2));
  }

  /**
   * A schema's fingerprint with the ids that its references lead to, since a version's number can
   * be given again. Unchanged if one is missing, as during a load. It is stored, too.
   */
  long withTargets(long fingerprint, Schema schema) {
    long all = fingerprint;
    for (Reference each : schema.references()) {
      Optional<Version> target = find(name(each));
      if (target.isEmpty()) {
        return fingerprint;
      }
      all = all * 0x9E3779B97F4A7C15L + target.get().id();
    }
    return all;
  }

  /** Whether an id is known to have or to have had this schema. */
  boolean hasMeant(int id, Schema schema) {
    long fingerprint = KnownIds.fingerprint(schema);
    return known.of(id).stream()
        .anyMatch(meant -> meant == fingerprint || meant == withTargets(fingerprint, schema));
  }

  private void remove(Version version) {
    subjects.get(version.subject()).remove(version.version());
    subjects.remove(version.subject(), Map.of());
    heapBytes -= ITEM_BYTES + version.subject().length();
    Held held = byId.get(version.id());
    held.uses.remove(name(version));
    if (held.uses.isEmpty()) {
      byId.remove(version.id());
      byFingerprint.remove(held.fingerprint, version.id());
      for (Reference each : held.schema.references()) {
        referrers.computeIfPresent(
            name(each), (target, ids) -> ids.remove(version.id()) && ids.isEmpty() ? null : ids);
      }
      for (UUID each : held.guids) {
        byGuid.computeIfPresent(
            each, (guid, ids) -> ids.remove(version.id()) && ids.isEmpty() ? null : ids);
      }
      heapBytes -= bytes(held.schema) + GUID_BYTES * held.guids.size();
    }
  }

  static long bytes(Schema schema) {
    long bytes = ITEM_BYTES + (long) schema.text().length();
    for (Reference each : schema.references()) {
      bytes += ITEM_BYTES + each.name().length() + each.subject().length();
    }
    return bytes + schema.metadata().orElse("").length() + schema.ruleSet().orElse("").length();
  }

  long heapBytes() {
    return heapBytes + known.heapBytes();
  }

  KnownIds known() {
    return known;
  }

  /** Also of those whose versions are all deleted softly. */
  Stream<String> names(String prefix) {
    return subjects.tailMap(prefix).keySet().stream().takeWhile(name -> name.startsWith(prefix));
  }

  List<Version> versions(String subject, boolean deleted) {
    return subjects.getOrDefault(subject, Collections.emptyNavigableMap()).values().stream()
        .filter(version -> deleted || !version.deleted())
        .toList();
  }

  Optional<Version> latest(String subject, boolean deleted) {
    return versions(subject, deleted).stream().reduce((earlier, later) -> later);
  }

  Optional<Version> find(SubjectVersion name) {
    return Optional.ofNullable(subjects.get(name.subject())).map(all -> all.get(name.version()));
  }

  Optional<Schema> schema(int id) {
    return Optional.ofNullable(byId.get(id)).map(Held::schema);
  }

  List<Integer> idsOf(UUID guid) {
    return List.copyOf(byGuid.getOrDefault(guid, Set.of()));
  }

  Optional<Integer> idOf(Schema schema) {
    return Optional.ofNullable(byFingerprint.get(KnownIds.fingerprint(schema)))
        .filter(id -> byId.get(id).schema.withoutStoredGuid().equals(schema));
  }

  /** A cache for the caller, so that it parses a stored schema once: the hashes of its texts. */
  Map<Matches.Form, Integer> textHashes(int id) {
    return byId.get(id).textHashes;
  }

  /** The versions that have an id that exists. */
  Stream<Version> uses(int id) {
    return byId.get(id).uses.stream()
        .map(name -> find(name).orElseThrow())
        .sorted(Comparator.comparing(Version::subject).thenComparingInt(Version::version));
  }

  /** The versions that refer to one, in the order of their ids. */
  Stream<Version> referrers(Version version) {
    return referrers.getOrDefault(name(version), Set.of()).stream().flatMap(this::uses);
  }

  Optional<Config> config(Optional<String> subject) {
    return Optional.ofNullable(configs.get(subject));
  }

  /** The subjects that have a config, after the whole registry. */
  Stream<Optional<String>> configured() {
    return configs.keySet().stream().sorted(Comparator.comparing(name -> name.orElse("")));
  }

  Optional<Mode> mode(Optional<String> subject) {
    return Optional.ofNullable(modes.get(subject));
  }

  static Version softlyDeleted(Version version) {
    return new Version(version.subject(), version.version(), version.id(), version.schema(), true);
  }

  static SubjectVersion name(Version version) {
    return new SubjectVersion(version.subject(), version.version());
  }

  static SubjectVersion name(Reference reference) {
    return new SubjectVersion(reference.subject(), reference.version());
  }
}
