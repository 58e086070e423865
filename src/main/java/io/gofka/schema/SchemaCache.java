package io.gofka.schema;

import io.gofka.common.Clock;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Parsed schemas of a registry, with all that they refer to. Bounded, and thread-safe; no method
 * blocks. Futures complete at once or on the caller's context, if it has one, and fail with a
 * {@link RegistryException}. A refusal is remembered for some seconds, a temporary failure for
 * less.
 */
public final class SchemaCache {
  /** Of the schemas' texts. A parsed schema takes several times the memory of its text. */
  static final long MAX_BYTES = 8 << 20;

  static final int MIN_BYTES_OF_SCHEMA = 1_024;
  static final int MAX_SUBJECT_VERSIONS = 10_000;

  /** How long it may take until a new or deleted version is seen. */
  static final long SUBJECT_MS = 5_000;

  /** The schema of an id. */
  public record Entry(int id, SchemaType type, ParsedSchema parsed) {}

  /** A version of a subject. */
  public record Registered(SubjectVersion name, Entry entry, UUID guid) {}

  private record Sized(Entry entry, long bytes) {}

  private record Named(SubjectVersion name, int id, UUID guid) {}

  private final Vertx vertx;
  private final Registry registry;
  private final Lookups<SchemaId, Sized> ids;
  private final Lookups<UUID, List<Integer>> guids;
  private final Lookups<SubjectVersion, Named> versions;
  private final Lookups<Integer, List<SubjectVersion>> uses;

  public SchemaCache(Vertx vertx, Registry registry, Clock clock) {
    this.vertx = vertx;
    this.registry = registry;
    ids = new Lookups<>(clock, Lookups.FOREVER, MAX_BYTES, Sized::bytes);
    guids = new Lookups<>(clock, SUBJECT_MS, MAX_SUBJECT_VERSIONS, List::size);
    versions = new Lookups<>(clock, SUBJECT_MS, MAX_SUBJECT_VERSIONS, named -> 1);
    uses = new Lookups<>(clock, SUBJECT_MS, MAX_SUBJECT_VERSIONS, all -> all.size() + 1L);
  }

  public Registry registry() {
    return registry;
  }

  /** Asks nobody. */
  public Optional<Entry> known(int id) {
    return known(new SchemaId.Id(id));
  }

  /** Asks nobody. */
  public Optional<Entry> known(SchemaId id) {
    return ids.known(id).map(Sized::entry);
  }

  public Future<Entry> byId(int id) {
    return byId(new SchemaId.Id(id));
  }

  public Future<Entry> byId(SchemaId id) {
    return here(ids.get(id, () -> fetch(id))).map(Sized::entry);
  }

  /** See {@link Registry#idsOf}. */
  public Future<List<Integer>> idsOf(UUID guid) {
    return here(guids.get(guid, () -> registry.idsOf(guid)));
  }

  private Future<Sized> fetch(SchemaId named) {
    return switch (named) {
      case SchemaId.Guid(UUID guid) ->
          registry
              .schema(guid)
              .compose(schema -> registry.idsOf(guid).compose(all -> sized(all.get(0), schema)));
      case SchemaId.Id(int id) -> registry.schema(id).compose(schema -> sized(id, schema));
    };
  }

  /**
   * @param version may be {@link Version#LATEST}
   */
  public Future<Registered> version(String subject, int version) {
    return here(versions.get(new SubjectVersion(subject, version), () -> named(subject, version)))
        .compose(
            named -> byId(named.id).map(entry -> new Registered(named.name, entry, named.guid)));
  }

  /** The versions that have an id, with those that are deleted softly. */
  public Future<List<SubjectVersion>> usesOf(int id) {
    return here(uses.get(id, () -> registry.usesOf(id, true)));
  }

  /** For a schema whose id is not known; the result is not kept. */
  public Future<ParsedSchema> parse(Schema schema) {
    return here(References.resolve(registry, schema).compose(this::parse));
  }

  private Future<Named> named(String subject, int version) {
    return registry
        .version(subject, version, false)
        .compose(
            found ->
                ids.get(new SchemaId.Id(found.id()), () -> sized(found.id(), found.schema()))
                    .map(
                        new Named(
                            new SubjectVersion(subject, found.version()),
                            found.id(),
                            found.schema().guid())));
  }

  private Future<Sized> sized(int id, Schema schema) {
    return References.resolve(registry, schema)
        .compose(
            source ->
                parse(source)
                    .map(parsed -> new Sized(new Entry(id, schema.type(), parsed), bytes(source))));
  }

  private Future<ParsedSchema> parse(SchemaSource source) {
    return vertx.executeBlocking(() -> Languages.parse(source), false);
  }

  private static long bytes(SchemaSource source) {
    long referenced = source.referenced().stream().mapToLong(one -> one.text().length()).sum();
    return Math.max(MIN_BYTES_OF_SCHEMA, source.text().length() + referenced);
  }

  private static <T> Future<T> here(Future<T> answer) {
    Context caller = Vertx.currentContext();
    if (caller == null || answer.isComplete()) {
      return answer;
    }
    Promise<T> moved = Promise.promise();
    answer.onComplete(done -> caller.runOnContext(now -> moved.handle(done)));
    return moved.future();
  }
}
