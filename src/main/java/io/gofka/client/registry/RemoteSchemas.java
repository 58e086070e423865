package io.gofka.client.registry;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientThreads;
import io.gofka.common.Clock;
import io.gofka.common.http.RestAddress;
import io.gofka.schema.Reference;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaCache.Entry;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.schema.rest.RemoteRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A registry over HTTP. It has a Vert.x of its own, since a codec belongs to no client, and since a
 * user's worker pool may be full of threads that wait for a schema.
 */
final class RemoteSchemas implements Schemas {
  /** For what computes with schemas. */
  static final Executor THREADS = ClientThreads.atMost(2, "gofka-schemas");

  private static final long PAUSE_MS = 250;

  /** A question takes several requests, and its last attempt may begin just in time. */
  private static final int MAX_TIMEOUTS = 3;

  private static final Set<Integer> NOT_FOUND =
      Set.of(
          RegistryException.SUBJECT_NOT_FOUND,
          RegistryException.VERSION_NOT_FOUND,
          RegistryException.SCHEMA_NOT_FOUND);

  /** With those above, the failures that the data is to blame for. A wrong login is none. */
  private static final Set<Integer> REFUSED =
      Set.of(
          RegistryException.INCOMPATIBLE,
          RegistryException.INVALID_SCHEMA,
          RegistryException.INVALID_SUBJECT);

  private final RestAddress address;
  private Vertx vertx;
  private SchemaCache cache;
  private boolean isClosed;

  RemoteSchemas(RestAddress address) {
    this.address = address;
  }

  private synchronized SchemaCache cache() {
    if (isClosed) {
      throw new IllegalStateException("the SchemaRegistry is closed");
    }
    if (cache == null) {
      vertx = ClientThreads.ownVertx();
      long eachMs = Math.max(1, address.timeoutMs() / address.servers().size());
      cache =
          new SchemaCache(
              vertx, new RemoteRegistry(vertx, address.withTimeoutMs(eachMs)), Clock.SYSTEM);
    }
    return cache;
  }

  @Override
  public CompletableFuture<Entry> byId(SchemaId id, SchemaType type) {
    return ask(
        "schema " + id,
        schemas ->
            schemas
                .byId(id)
                .recover(
                    failure ->
                        failure instanceof LinkageError
                            ? withoutLibrary(schemas.registry(), id, type, failure)
                            : Future.failedFuture(failure)));
  }

  /** The library of another language needn't be there: the record is to blame. */
  private static Future<Entry> withoutLibrary(
      Registry registry, SchemaId id, SchemaType type, Throwable missing) {
    Future<Schema> found =
        switch (id) {
          case SchemaId.Guid guid -> registry.schema(guid.guid());
          case SchemaId.Id(int number) -> registry.schema(number);
        };
    return found.compose(
        schema ->
            Future.failedFuture(
                schema.type() == type ? missing : Schemas.otherLanguage(id, schema.type(), type)));
  }

  @Override
  public CompletableFuture<Found> find(Wanted wanted) {
    if (wanted.latest()) {
      return ask(
          "the latest version of " + wanted.subject(),
          schemas ->
              schemas
                  .version(wanted.subject(), Version.LATEST)
                  .map(latest -> new Found(latest.entry(), false)));
    }
    return CompletableFuture.supplyAsync(wanted.text(), THREADS)
        .thenCompose(
            text ->
                ask(
                    "the codec's schema in the subject " + wanted.subject(),
                    schemas ->
                        new Search(schemas.registry(), new HashMap<>())
                            .version(wanted.subject(), text, wanted.registerIn())
                            .compose(version -> schemas.byId(version.id()))
                            .map(entry -> new Found(entry, true))));
  }

  /** Looks a schema up before it registers it, which takes the right to write. */
  private record Search(Registry registry, Map<String, Future<Version>> imports) {
    Future<Version> version(String subject, SchemaText text, Optional<String> registerIn) {
      List<Future<Reference>> references = new ArrayList<>();
      text.imports()
          .forEach(
              (name, imported) -> {
                if (!imports.containsKey(name)) {
                  imports.put(name, version(name, imported, registerIn.map(any -> name)));
                }
                references.add(
                    imports.get(name).map(found -> new Reference(name, name, found.version())));
              });
      return Future.all(references)
          .map(all -> Schema.of(text.type(), text.text(), all.<Reference>list()))
          .compose(
              schema ->
                  registry
                      .lookup(subject, schema, false, false)
                      .recover(
                          failure ->
                              registerIn.isEmpty()
                                      && text.alternative().isPresent()
                                      && hasCode(failure, NOT_FOUND)
                                  ? registry.lookup(
                                      subject,
                                      schema.withText(text.alternative().get()),
                                      false,
                                      false)
                                  : Future.failedFuture(failure))
                      .recover(
                          failure ->
                              registerIn.isPresent() && hasCode(failure, NOT_FOUND)
                                  ? registry.register(
                                      registerIn.get(),
                                      schema,
                                      false,
                                      OptionalInt.empty(),
                                      OptionalInt.empty())
                                  : Future.failedFuture(failure)));
    }
  }

  private <T> CompletableFuture<T> ask(String what, Function<SchemaCache, Future<T>> question) {
    return attempt(question, Clock.SYSTEM.nowMs() + address.timeoutMs(), THREADS)
        .orTimeout(MAX_TIMEOUTS * address.timeoutMs(), TimeUnit.MILLISECONDS)
        .handleAsync(
            (answer, failure) -> {
              if (failure != null) {
                throw toUser(what, causeOf(failure));
              }
              return answer;
            },
            THREADS);
  }

  private <T> CompletableFuture<T> attempt(
      Function<SchemaCache, Future<T>> question, long endMs, Executor when) {
    return CompletableFuture.supplyAsync(this::cache, when)
        .thenCompose(schemas -> question.apply(schemas).toCompletionStage())
        .exceptionallyCompose(
            failure ->
                causeOf(failure) instanceof RegistryException refusal
                        && refusal.isTemporary()
                        && Clock.SYSTEM.nowMs() + PAUSE_MS < endMs
                    ? attempt(
                        question,
                        endMs,
                        CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS, THREADS))
                    : CompletableFuture.failedFuture(failure));
  }

  private static Throwable causeOf(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  private static boolean hasCode(Throwable failure, Set<Integer> codes) {
    return failure instanceof RegistryException refusal && codes.contains(refusal.code());
  }

  private GofkaException toUser(String what, Throwable cause) {
    if (cause instanceof GofkaException told) {
      return told;
    }
    String reason = cause instanceof RegistryException ? cause.getMessage() : cause.toString();
    if (hasCode(cause, NOT_FOUND)) {
      return new GofkaException.BadData(address + " doesn't have " + what + ": " + reason, cause);
    }
    return hasCode(cause, REFUSED)
        ? new GofkaException.BadData(what + " is refused: " + reason, cause)
        : GofkaException.Unavailable.inCodec(what + " is not available: " + reason, cause);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (vertx != null) {
      vertx.close();
    }
  }
}
