package io.gofka.coordinator.schema;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * The registry of this broker. An answer reflects every change that any broker had acknowledged
 * before the call. The exception is {@link #schema}, which asks no other broker for an id that this
 * one has: it may answer an id that was deleted permanently.
 */
public final class NodeRegistry implements Registry {
  /** While only known ids are asked for, the topic is read this often. */
  private static final int REFRESH_MS = 1_000;

  private final RegistryVerticle verticle;
  private final Function<SchemaSource, ParsedSchema> parser;
  private final Clock clock;
  private Future<List<Warning>> review = Future.succeededFuture();
  private volatile long refreshDueMs = Long.MIN_VALUE;

  /**
   * @param verticle one that has started
   */
  public NodeRegistry(
      RegistryVerticle verticle, Function<SchemaSource, ParsedSchema> parser, Clock clock) {
    this.verticle = verticle;
    this.parser = parser;
    this.clock = clock;
  }

  /** A query that nothing matches is missing in the answer. */
  public Future<Map<SchemaQuery, SchemaQuery.Match>> match(Set<SchemaQuery> queries) {
    return decide(topic -> Decision.unchanged(new SchemaMatches(topic.subjects()).of(queries)));
  }

  private <T> Future<T> decide(Function<LoadedTopic, Decision<T>> rule) {
    Promise<T> answer = Contexts.callersPromise();
    verticle.submit(rule, answer);
    return answer.future();
  }

  private <T> Future<T> query(Function<Queries, T> query) {
    return decide(topic -> Decision.unchanged(query.apply(new Queries(topic))));
  }

  private <T> Future<T> change(Function<Changes, Decision<T>> change) {
    return decide(topic -> change.apply(new Changes(topic)));
  }

  @Override
  public Future<List<String>> subjects(String prefix, boolean deleted) {
    return query(queries -> queries.subjects(prefix, deleted));
  }

  @Override
  public Future<List<Integer>> versions(String subject, boolean deleted) {
    return query(
        queries -> queries.versions(subject, deleted).stream().map(Version::version).toList());
  }

  @Override
  public Future<Version> version(String subject, int version, boolean deleted) {
    return query(queries -> queries.version(subject, version, deleted));
  }

  @Override
  public Future<List<Version>> all(String prefix, boolean deleted, boolean latestOnly) {
    return query(queries -> queries.all(prefix, deleted, latestOnly));
  }

  @Override
  public Future<String> resolveAlias(String name) {
    return decide(topic -> Decision.unchanged(new Aliases(topic.subjects()).resolve(name)));
  }

  @Override
  public Future<Schema> schema(int id) {
    Optional<Schema> loaded = verticle.loadedSchema(id);
    if (loaded.isEmpty()) {
      return query(queries -> queries.schema(id));
    }
    if (clock.nowMs() >= refreshDueMs) {
      refreshDueMs = clock.nowMs() + REFRESH_MS;
      verticle.submit(topic -> Decision.unchanged(null), Promise.promise());
    }
    return Future.succeededFuture(loaded.get());
  }

  @Override
  public Future<List<Integer>> idsOf(UUID guid) {
    return query(queries -> queries.idsOf(guid));
  }

  @Override
  public Future<List<SubjectVersion>> usesOf(int id, boolean deleted) {
    return query(queries -> queries.usesOf(id, deleted));
  }

  @Override
  public Future<List<Integer>> referencedBy(String subject, int version) {
    return query(queries -> queries.referencedBy(subject, version));
  }

  @Override
  public Future<Version> lookup(String subject, Schema schema, boolean normalize, boolean deleted) {
    return decide(
        topic ->
            Decision.unchanged(
                new Registrations(topic, parser, subject, schema, normalize).lookup(deleted)));
  }

  @Override
  public Future<Version> register(
      String subject, Schema schema, boolean normalize, OptionalInt id, OptionalInt version) {
    return decide(
        topic ->
            new Registrations(topic, parser, subject, schema, normalize).register(id, version));
  }

  @Override
  public Future<List<String>> incompatibilities(
      String subject, OptionalInt version, Schema schema, boolean normalize) {
    return decide(
        topic ->
            Decision.unchanged(
                new Registrations(topic, parser, subject, schema, normalize)
                    .incompatibilities(version)));
  }

  @Override
  public Future<List<Integer>> deleteSubject(String subject, boolean permanent) {
    return change(changes -> changes.deleteSubject(subject, permanent));
  }

  @Override
  public Future<Integer> deleteVersion(String subject, int version, boolean permanent) {
    return change(changes -> changes.deleteVersion(subject, version, permanent));
  }

  @Override
  public Future<Config> config(Optional<String> subject, boolean defaultToGlobal) {
    return query(queries -> queries.config(subject, defaultToGlobal));
  }

  @Override
  public Future<Void> setConfig(Optional<String> subject, Config change) {
    return change(changes -> changes.setConfig(subject, change));
  }

  @Override
  public Future<Config> deleteConfig(Optional<String> subject) {
    return change(changes -> changes.deleteConfig(subject));
  }

  @Override
  public Future<Mode> mode(Optional<String> subject, boolean defaultToGlobal) {
    return query(queries -> queries.mode(subject, defaultToGlobal));
  }

  @Override
  public Future<Void> setMode(Optional<String> subject, Mode mode, boolean force) {
    return change(changes -> changes.setMode(subject, mode, force));
  }

  @Override
  public Future<Mode> deleteMode(Optional<String> subject) {
    return change(changes -> changes.deleteMode(subject));
  }

  /** Callers share a review that is under way, since it parses all schemas. */
  @Override
  public synchronized Future<List<Warning>> warnings() {
    if (review.isComplete()) {
      Promise<List<Warning>> all = Promise.promise();
      review = all.future();
      decide(topic -> Decision.unchanged(new Review(topic, parser)))
          .onComplete(begun -> proceed(begun, all), all::fail);
    }
    return review;
  }

  private void proceed(Review begun, Promise<List<Warning>> all) {
    decide(topic -> Decision.unchanged(begun.step(topic)))
        .onComplete(
            found -> found.ifPresentOrElse(all::complete, () -> proceed(begun, all)), all::fail);
  }

  /** From now on, this broker logs the warnings about a topic that it takes over. */
  public NodeRegistry withLoggedWarnings() {
    var log = Loggers.of(NodeRegistry.class);
    verticle.afterTakeOver(
        () ->
            warnings()
                .onComplete(
                    all ->
                        all.forEach(
                            each ->
                                log.warn(
                                    "In _schemas: {}", each.line().replaceAll("\\p{Cntrl}", " "))),
                    cause ->
                        log.warn(
                            "_schemas wasn't checked after its take-over: {}",
                            cause.getMessage())));
    return this;
  }
}
