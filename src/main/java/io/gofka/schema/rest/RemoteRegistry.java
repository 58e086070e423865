package io.gofka.schema.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.http.RestAddress;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A registry that is reached over HTTP: Gofka's, or another with Confluent's REST API. It connects
 * at the first call, and remembers no answers. Futures complete on the caller's context, if it has
 * one.
 */
public final class RemoteRegistry implements Registry {
  /** The most that Confluent's registry puts into one list of schemas. */
  private static final int PAGE = 1_000;

  private static final int MAX_LISTED = 1_000_000;

  /** For an answer that is JSON, but not what the API describes. */
  private static final int NOT_UNDERSTOOD = 400;

  private final Transport connection;

  public RemoteRegistry(Vertx vertx, RestAddress address) {
    this(new RegistryConnection(vertx, address));
  }

  public RemoteRegistry(Transport connection) {
    this.connection = connection;
  }

  /** Closing its Vert.x does the same. */
  public Future<Void> close() {
    return connection.close();
  }

  @Override
  public Future<List<String>> subjects(String prefix, boolean deleted) {
    return pages("/subjects" + selection(prefix, deleted), Forms::text, new LinkedHashSet<>())
        .map(all -> all.stream().filter(name -> name.startsWith(prefix)).sorted().toList());
  }

  @Override
  public Future<List<Integer>> versions(String subject, boolean deleted) {
    return get(path(subject) + "/versions?deleted=" + deleted, list(Forms::number))
        .map(numbers -> numbers.stream().sorted().toList());
  }

  @Override
  public Future<Version> version(String subject, int version, boolean deleted) {
    return get(path(subject, version) + "?deleted=" + deleted, Forms::object)
        .compose(json -> version(json, deleted));
  }

  /** Not every registry says whether a version is deleted. */
  private Future<Version> version(JsonObject json, boolean mayBeDeleted) {
    Version found = understood(json, object(Forms::version));
    return !mayBeDeleted || json.containsKey("deleted")
        ? Future.succeededFuture(found)
        : orIfMissing(version(found.subject(), found.version(), false), asDeleted(found));
  }

  @Override
  public Future<List<Version>> all(String prefix, boolean deleted, boolean latestOnly) {
    String path = "/schemas" + selection(prefix, deleted) + "&latestOnly=" + latestOnly;
    return pages(path, object(Forms::version), new LinkedHashSet<>())
        .compose(
            listed -> deleted ? markDeleted(listed, prefix) : Future.succeededFuture(listed),
            cause ->
                cause instanceof RegistryException e && (e.status() == 404 || e.status() == 405)
                    ? subjects(prefix, deleted)
                        .compose(names -> each(names, name -> allOf(name, deleted, latestOnly)))
                    : Future.failedFuture(cause))
        .map(
            all ->
                all.stream()
                    .filter(version -> version.subject().startsWith(prefix))
                    .sorted(
                        Comparator.comparing(Version::subject).thenComparingInt(Version::version))
                    .toList());
  }

  private Future<List<Version>> markDeleted(List<Version> listed, String prefix) {
    if (listed.stream().anyMatch(Version::deleted)) {
      return Future.succeededFuture(listed);
    }
    return all(prefix, false, false)
        .map(live -> live.stream().collect(Collectors.toSet()))
        .map(live -> listed.stream().map(v -> live.contains(v) ? v : asDeleted(v)).toList());
  }

  /** For registries without a list of all schemas. */
  private Future<List<Version>> allOf(String subject, boolean deleted, boolean latestOnly) {
    Future<List<Integer>> numbers =
        latestOnly ? Future.succeededFuture(List.of(Version.LATEST)) : versions(subject, deleted);
    return orIfMissing(
        numbers.compose(all -> each(all, n -> version(subject, n, deleted).map(List::of))),
        List.of());
  }

  @Override
  public Future<Schema> schema(int id) {
    return get("/schemas/ids/" + id, object(Forms::storedSchema));
  }

  @Override
  public Future<Schema> schema(UUID guid) {
    return get("/schemas/guids/" + guid, object(Forms::storedSchema));
  }

  @Override
  public Future<List<Integer>> idsOf(UUID guid) {
    return get("/schemas/guids/" + guid + "/ids", Forms::idsInDefaultContext)
        .map(
            ids -> {
              if (ids.isEmpty()) {
                throw new RegistryException(
                    RegistryException.SCHEMA_NOT_FOUND,
                    "Schema " + guid + " not found in the default context.");
              }
              return ids;
            });
  }

  @Override
  public Future<List<SubjectVersion>> usesOf(int id, boolean deleted) {
    return get(
        "/schemas/ids/" + id + "/versions?deleted=" + deleted, list(object(Forms::subjectVersion)));
  }

  @Override
  public Future<List<Integer>> referencedBy(String subject, int version) {
    return get(path(subject, version) + "/referencedby", list(Forms::number));
  }

  @Override
  public Future<Version> lookup(String subject, Schema schema, boolean normalize, boolean deleted) {
    String path = path(subject) + "?deleted=" + deleted + (normalize ? "&normalize=true" : "");
    return post(path, Forms.json(schema), Forms::object).compose(json -> version(json, deleted));
  }

  /** Where the registry tells only the id, and no lookup is allowed, the version is LATEST. */
  @Override
  public Future<Version> register(
      String subject, Schema schema, boolean normalize, OptionalInt id, OptionalInt version) {
    JsonObject body = Forms.json(schema);
    id.ifPresent(given -> body.put("id", given));
    version.ifPresent(given -> body.put("version", given));
    return post(
            path(subject) + "/versions" + (normalize ? "?normalize=true" : ""), body, Forms::object)
        .compose(
            json -> {
              if (json.getValue("version") != null && json.getValue("schema") != null) {
                return version(json.put("subject", subject), false);
              }
              int assigned = understood(json.getValue("id"), Forms::number);
              return lookup(subject, schema, normalize, false)
                  .otherwise(new Version(subject, Version.LATEST, assigned, schema, false));
            });
  }

  @Override
  public Future<List<String>> incompatibilities(
      String subject, OptionalInt version, Schema schema, boolean normalize) {
    String of = version.isEmpty() ? path(subject) + "/versions" : path(subject, version.getAsInt());
    Function<Boolean, Future<List<String>>> check =
        verbose ->
            post(
                "/compatibility"
                    + of
                    + "?verbose="
                    + verbose
                    + (normalize ? "&normalize=true" : ""),
                Forms.json(schema),
                object(Forms::incompatibilities));
    // A single reason may mean an invalid schema, which is an error only without verbose.
    return check
        .apply(true)
        .compose(
            reasons ->
                reasons.size() == 1
                    ? check.apply(false).map(reasons)
                    : Future.succeededFuture(reasons));
  }

  @Override
  public Future<List<Integer>> deleteSubject(String subject, boolean permanent) {
    return delete(path(subject) + "?permanent=" + permanent, list(Forms::number));
  }

  @Override
  public Future<Integer> deleteVersion(String subject, int version, boolean permanent) {
    return delete(path(subject, version) + "?permanent=" + permanent, Forms::number);
  }

  @Override
  public Future<Config> config(Optional<String> subject, boolean defaultToGlobal) {
    return get(
        path("/config", subject) + "?defaultToGlobal=" + defaultToGlobal, object(Forms::config));
  }

  @Override
  public Future<Void> setConfig(Optional<String> subject, Config change) {
    return put(path("/config", subject), Forms.json(change, Forms.NEW_LEVEL));
  }

  @Override
  public Future<Config> deleteConfig(Optional<String> subject) {
    return delete(
        path("/config", subject),
        json ->
            Forms.config(
                json instanceof String level
                    ? JsonObject.of(Forms.LEVEL, level)
                    : Forms.object(json)));
  }

  @Override
  public Future<Mode> mode(Optional<String> subject, boolean defaultToGlobal) {
    return get(path("/mode", subject) + "?defaultToGlobal=" + defaultToGlobal, object(Forms::mode));
  }

  @Override
  public Future<Void> setMode(Optional<String> subject, Mode mode, boolean force) {
    return put(path("/mode", subject) + "?force=" + force, Forms.json(mode));
  }

  @Override
  public Future<Mode> deleteMode(Optional<String> subject) {
    return delete(path("/mode", subject), object(Forms::mode));
  }

  @Override
  public Future<List<Warning>> warnings() {
    return get("/warnings", list(object(Forms::warning)));
  }

  private static Version asDeleted(Version version) {
    return new Version(version.subject(), version.version(), version.id(), version.schema(), true);
  }

  static <T> Future<T> orIfMissing(Future<T> answer, T instead) {
    return answer.recover(
        cause ->
            cause instanceof RegistryException refusal && refusal.status() == 404
                ? Future.succeededFuture(instead)
                : Future.failedFuture(cause));
  }

  /** One after the other. */
  private static <A, B> Future<List<B>> each(List<A> items, Function<A, Future<List<B>>> ask) {
    Promise<List<B>> all = Promise.promise();
    next(items.iterator(), ask, new ArrayList<>(), all);
    return all.future();
  }

  private static <A, B> void next(
      Iterator<A> rest, Function<A, Future<List<B>>> ask, List<B> found, Promise<List<B>> all) {
    if (!rest.hasNext()) {
      all.complete(found);
      return;
    }
    ask.apply(rest.next())
        .onSuccess(found::addAll)
        .onComplete(part -> next(rest, ask, found, all), all::fail);
  }

  /** Ends too when a registry ignores offset and limit. */
  private <T> Future<List<T>> pages(String path, Function<Object, T> form, Set<T> found) {
    return get(path + "&offset=" + found.size() + "&limit=" + PAGE, list(form))
        .compose(
            page -> {
              if (found.size() >= MAX_LISTED) {
                throw new RegistryException(
                    NOT_UNDERSTOOD, connection + " lists more than " + MAX_LISTED + " items.");
              }
              return found.addAll(page) && page.size() == PAGE
                  ? pages(path, form, found)
                  : Future.succeededFuture(List.copyOf(found));
            });
  }

  private <T> Future<T> get(String path, Function<Object, T> form) {
    return connection.send(HttpMethod.GET, path, Optional.empty()).map(a -> understood(a, form));
  }

  private <T> Future<T> delete(String path, Function<Object, T> form) {
    return connection.send(HttpMethod.DELETE, path, Optional.empty()).map(a -> understood(a, form));
  }

  private <T> Future<T> post(String path, JsonObject body, Function<Object, T> form) {
    return connection.send(HttpMethod.POST, path, Optional.of(body)).map(a -> understood(a, form));
  }

  private Future<Void> put(String path, JsonObject body) {
    return connection.send(HttpMethod.PUT, path, Optional.of(body)).mapEmpty();
  }

  private <T> T understood(Object answer, Function<Object, T> form) {
    try {
      return form.apply(answer);
    } catch (RegistryException unreadable) {
      throw new RegistryException(
          NOT_UNDERSTOOD,
          connection + " does not answer as a schema registry does: " + unreadable.getMessage());
    }
  }

  private static <T> Function<Object, T> object(Function<JsonObject, T> form) {
    return form.compose(Forms::object);
  }

  private static <T> Function<Object, List<T>> list(Function<Object, T> form) {
    return json -> Forms.list(Forms.as(JsonArray.class, "The list", json), form);
  }

  private static String selection(String prefix, boolean deleted) {
    return "?deleted=" + deleted + (prefix.isEmpty() ? "" : "&subjectPrefix=" + encoded(prefix));
  }

  private static String path(String subject) {
    return "/subjects/" + encoded(subject);
  }

  private static String path(String subject, int version) {
    return path(subject) + "/versions/" + (version == Version.LATEST ? "latest" : version);
  }

  private static String path(String setting, Optional<String> subject) {
    return setting + subject.map(name -> "/" + encoded(name)).orElse("");
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  /** Its URLs, without logins. */
  @Override
  public String toString() {
    return connection.toString();
  }
}
