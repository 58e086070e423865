package io.gofka.schema.rest;

import io.gofka.common.ClientName;
import io.gofka.common.Clock;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.protobuf.NodeJsDescriptor;
import io.gofka.schema.protobuf.ProtobufSchema;
import io.gofka.schema.rest.ClientTraits.Language;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The routes of Confluent's REST API: answers one request from a registry. */
public final class RestApi {
  public static final String MEDIA_TYPE = Forms.MEDIA_TYPE;

  /** The header of clients that ignore unknown fields. Older ones for Java fail on them. */
  public static final String TAKES_ALL_FIELDS = "Confluent-Accept-Unknown-Properties";

  private static final int NOT_FOUND = 404;
  private static final int WRONG_METHOD = 405;

  /**
   * @param path with * for any one part
   */
  private record Route(String method, List<String> path, Function<RestApi, Future<?>> answer) {
    /** A deletion must name the subject itself. */
    boolean followsAliases() {
      return !method.equals("DELETE") && String.join("/", path).contains("subjects/*");
    }

    boolean matches(List<String> asked) {
      return asked.size() == path.size()
          && IntStream.range(0, path.size())
              .allMatch(i -> path.get(i).equals("*") || path.get(i).equals(asked.get(i)));
    }
  }

  private static final List<Route> ROUTES =
      List.of(
          route("GET /", api -> Future.succeededFuture(new JsonObject())),
          route("POST /", api -> Future.succeededFuture(new JsonObject())),
          route("GET /contexts", api -> api.listed(Future.succeededFuture(List.of(".")))),
          route("GET /schemas", RestApi::schemas),
          route("GET /schemas/types", RestApi::types),
          route("GET /schemas/ids/*", RestApi::schema),
          route("GET /schemas/ids/*/schema", api -> api.schema().map(RestApi::textOnly)),
          route("GET /schemas/ids/*/subjects", RestApi::subjectsOfId),
          route("GET /schemas/ids/*/versions", RestApi::versionsOfId),
          route("GET /schemas/guids/*", RestApi::schemaOfGuid),
          route("GET /schemas/guids/*/ids", RestApi::idsOfGuid),
          route("GET /subjects", RestApi::subjects),
          route("POST /subjects/*", RestApi::lookup),
          route("DELETE /subjects/*", RestApi::deleteSubject),
          route("GET /subjects/*/metadata", RestApi::latestWithMetadata),
          route("GET /subjects/*/versions", RestApi::versions),
          route("POST /subjects/*/versions", api -> api.register()),
          route("GET /subjects/*/versions/*", RestApi::version),
          route("DELETE /subjects/*/versions/*", RestApi::deleteVersion),
          route("GET /subjects/*/versions/*/schema", api -> api.version().map(RestApi::textOnly)),
          route("GET /subjects/*/versions/*/referencedby", RestApi::referencedBy),
          route("POST /compatibility/subjects/*/versions", api -> api.test(OptionalInt.empty())),
          route(
              "POST /compatibility/subjects/*/versions/*",
              api -> api.test(OptionalInt.of(api.asked.version()))),
          route("GET /config", RestApi::config),
          route("GET /config/*", RestApi::config),
          route("PUT /config", RestApi::setConfig),
          route("PUT /config/*", RestApi::setConfig),
          route("DELETE /config", RestApi::deleteConfig),
          route("DELETE /config/*", RestApi::deleteConfig),
          route("GET /mode", RestApi::mode),
          route("GET /mode/*", RestApi::mode),
          route("PUT /mode", RestApi::setMode),
          route("PUT /mode/*", RestApi::setMode),
          route("DELETE /mode", RestApi::deleteMode),
          route("DELETE /mode/*", RestApi::deleteMode),
          route("GET /v1/metadata/id", RestApi::clusterIds),
          route("GET /v1/metadata/version", RestApi::release),
          route("GET /warnings", RestApi::warnings));

  /** With the status 404, on which clients that ask for associations use the topic's name. */
  private static final List<String> LEFT_OUT =
      List.of("exporters", "contexts", "dek-registry", "associations", "tags");

  private final Vertx vertx;
  private final Registry registry;
  private final RestRequest asked;
  private final boolean allFields;
  private final Language language;
  private final String clusterId;

  private RestApi(
      Vertx vertx, Registry registry, RestRequest asked, ClientTraits client, String clusterId) {
    this.clusterId = clusterId;
    this.allFields = client.takesAllFields();
    this.language = client.language();
    this.vertx = vertx;
    this.registry = registry;
    this.asked = asked;
  }

  private static Route route(String text, Function<RestApi, Future<?>> answer) {
    List<String> parts = List.of(text.split(" ?/"));
    return new Route(parts.get(0), parts.subList(1, parts.size()), answer);
  }

  /** Each route as method and path, such as {@code GET /config/*}; a star is any one part. */
  public static List<String> routes() {
    return ROUTES.stream().map(it -> it.method() + " /" + String.join("/", it.path())).toList();
  }

  /**
   * Completes with a JSON value, a {@link Stream} of them for a list, or a String that is sent as
   * it is.
   *
   * @param uri path and query, still encoded
   * @param allFields whether the request has {@link #TAKES_ALL_FIELDS}
   */
  public static Future<Object> answer(
      Vertx vertx, Registry registry, String method, String uri, Buffer body, boolean allFields) {
    return answer(
        vertx, registry, method, uri, body, new ClientTraits(allFields, Language.OTHER), "");
  }

  /** The same for a server that tells clients the id of its cluster. */
  public static Future<Object> answer(
      Vertx vertx,
      Registry registry,
      String method,
      String uri,
      Buffer body,
      ClientTraits client,
      String clusterId) {
    return Future.succeededFuture()
        .compose(
            start ->
                new RestApi(vertx, registry, new RestRequest(uri, body), client, clusterId)
                    .route(method));
  }

  /**
   * What a request wants to do with its body, as far as its method and path tell. Empty if its
   * route takes no body.
   */
  public static Optional<BodyUse> bodyUse(String method, String uri) {
    RestRequest asked = new RestRequest(uri, Buffer.buffer());
    List<String> path = asked.path();
    if (!List.of("POST", "PUT").contains(method)
        || path.isEmpty()
        || ROUTES.stream().noneMatch(route -> route.method.equals(method) && route.matches(path))) {
      return Optional.empty();
    }
    return Optional.of(
        switch (path.get(0)) {
          case "config" -> new BodyUse(BodyUse.Action.SET_CONFIG, asked.scope());
          case "mode" -> new BodyUse(BodyUse.Action.SET_MODE, asked.scope());
          default ->
              new BodyUse(
                  path.get(0).equals("subjects") && path.size() == 3
                      ? BodyUse.Action.REGISTER
                      : BodyUse.Action.COMPARE,
                  Optional.of(asked.subject()));
        });
  }

  public static JsonObject error(RegistryException refusal) {
    return JsonObject.of("error_code", refusal.code(), "message", refusal.getMessage());
  }

  private Future<Object> route(String method) {
    List<Route> found = ROUTES.stream().filter(route -> route.matches(asked.path())).toList();
    for (Route route : found) {
      if (route.method.equals(method)) {
        return followAlias(route)
            .compose(followed -> route.answer.apply(this).map(answer -> answer));
      }
    }
    if (!found.isEmpty()) {
      throw new RegistryException(
          WRONG_METHOD, "This path takes only " + found.stream().map(Route::method).toList() + ".");
    }
    throw new RegistryException(
        NOT_FOUND,
        LEFT_OUT.stream()
            .filter(asked.path()::contains)
            .map(name -> "Gofka's schema registry has no " + name + ".")
            .findFirst()
            .orElse("The schema registry has no such path. In a subject, write %2F for a slash."));
  }

  private Future<String> followAlias(Route route) {
    return route.followsAliases()
        ? registry
            .resolveAlias(asked.subject())
            .map(
                subject -> {
                  asked.replaceSubject(subject);
                  return subject;
                })
        : Future.succeededFuture();
  }

  private <T> Future<Stream<T>> listed(Future<List<T>> all) {
    return all.map(asked::page);
  }

  /** Follows the parameters deleted and deletedOnly. */
  private <T> Future<Stream<T>> listed(Function<Boolean, Future<List<T>>> withDeleted) {
    if (!asked.flag("deletedOnly")) {
      return listed(withDeleted.apply(asked.flag("deleted")));
    }
    Future<Set<T>> live =
        RemoteRegistry.orIfMissing(withDeleted.apply(false), List.of()).map(HashSet::new);
    return listed(
        live.compose(known -> withDeleted.apply(true))
            .map(all -> all.stream().filter(one -> !live.result().contains(one)).toList()));
  }

  private Future<?> types() {
    return Future.succeededFuture(Arrays.stream(SchemaType.values()).map(SchemaType::name));
  }

  private Future<?> clusterIds() {
    JsonObject clusters =
        JsonObject.of("kafka-cluster", clusterId, "schema-registry-cluster", "schema-registry");
    return Future.succeededFuture(
        JsonObject.of("scope", JsonObject.of("path", new JsonArray(), "clusters", clusters)));
  }

  private Future<?> release() {
    String version = RestApi.class.getPackage().getImplementationVersion();
    return Future.succeededFuture(
        JsonObject.of("version", version == null ? "unknown" : version, "commitId", "unknown"));
  }

  private Future<?> warnings() {
    return listed(registry.warnings()).map(page -> page.map(Forms::json));
  }

  private Future<?> schemas() {
    asked.refuseParameter("ruleType");
    return listed(registry.all(asked.prefix(), asked.flag("deleted"), asked.flag("latestOnly")))
        .map(page -> page.map(this::json));
  }

  private Future<JsonObject> schema() {
    Future<JsonObject> found =
        registry
            .schema(asked.id())
            .compose(schema -> formatted(schema, withGuid(schema, Forms.json(schema))));
    if (!asked.flag("fetchMaxId")) {
      return found;
    }
    return found
        .compose(json -> registry.all("", true, false))
        .map(all -> all.stream().mapToInt(Version::id).max().orElse(0))
        .map(maxId -> found.result().put("maxId", maxId));
  }

  private Future<?> schemaOfGuid() {
    UUID guid = asked.guid();
    return registry
        .schema(guid)
        .compose(schema -> formatted(schema, Forms.json(schema).put("guid", guid.toString())));
  }

  private Future<?> idsOfGuid() {
    return RemoteRegistry.orIfMissing(registry.idsOf(asked.guid()), List.of())
        .map(ids -> ids.stream().map(id -> JsonObject.of("context", ".", "id", id)));
  }

  private JsonObject withGuid(Schema schema, JsonObject json) {
    return allFields ? json.put("guid", schema.guid().toString()) : json;
  }

  private static String textOnly(JsonObject json) {
    return json.getString("schema");
  }

  private Future<?> subjectsOfId() {
    return listed(
        registry
            .usesOf(asked.id(), asked.flag("deleted"))
            .map(uses -> uses.stream().map(SubjectVersion::subject).distinct().toList()));
  }

  private Future<?> versionsOfId() {
    return listed(registry.usesOf(asked.id(), asked.flag("deleted")))
        .map(page -> page.map(Forms::json));
  }

  private Future<?> subjects() {
    return listed(deleted -> registry.subjects(asked.prefix(), deleted));
  }

  private Future<?> versions() {
    asked.refuseParameter("deletedAsNegative");
    return listed(deleted -> registry.versions(asked.subject(), deleted));
  }

  private Future<JsonObject> version() {
    return registry
        .version(asked.subject(), asked.version(), asked.flag("deleted"))
        .compose(this::formatted);
  }

  private Future<?> referencedBy() {
    return listed(registry.referencedBy(asked.subject(), asked.version()));
  }

  /** An import, which has an id, keeps its text. */
  private Schema sentSchema() {
    Schema schema = asked.schema();
    return language == Language.NODE_JS
            && schema.type() == SchemaType.PROTOBUF
            && asked.given("id").isEmpty()
        ? schema.withText(NodeJsDescriptor.marked(schema.text()))
        : schema;
  }

  private Future<?> lookup() {
    return registry
        .lookup(asked.subject(), sentSchema(), asked.flag("normalize"), asked.flag("deleted"))
        .compose(this::formatted);
  }

  private Future<?> latestWithMetadata() {
    String subject = asked.subject();
    if (asked.texts("key").size() != asked.texts("value").size()) {
      throw new RegistryException(RestRequest.BAD_REQUEST, "Each key needs one value.");
    }
    return registry
        .versions(subject, asked.flag("deleted"))
        .compose(known -> registry.all(subject, asked.flag("deleted"), false))
        .compose(
            all ->
                all.stream()
                    .filter(one -> one.subject().equals(subject) && hasMetadata(one.schema()))
                    .reduce((earlier, later) -> later)
                    .map(this::formatted)
                    .orElseThrow(
                        () ->
                            new RegistryException(
                                RegistryException.SCHEMA_NOT_FOUND,
                                "No version of " + subject + " has this metadata.")));
  }

  private boolean hasMetadata(Schema schema) {
    Object properties = new JsonObject(schema.metadata().orElse("{}")).getMap().get("properties");
    List<String> keys = asked.texts("key");
    return properties instanceof Map<?, ?> given
        && IntStream.range(0, keys.size())
            .allMatch(i -> asked.texts("value").get(i).equals(given.get(keys.get(i))));
  }

  private Future<?> register() {
    Future<Schema> schema =
        asked.changesOnlyMetadataOrRules()
            ? registry
                .version(asked.subject(), Version.LATEST, false)
                .map(latest -> asked.withTextOf(latest.schema()))
            : Future.succeededFuture(sentSchema());
    return schema.compose(this::register);
  }

  private Future<JsonObject> register(Schema schema) {
    return registry
        .register(
            asked.subject(), schema, asked.flag("normalize"), asked.given("id"), asked.newVersion())
        .compose(
            added ->
                allFields
                        || added.schema().metadata().isPresent()
                        || added.schema().ruleSet().isPresent()
                    ? formatted(added)
                    : Future.succeededFuture(JsonObject.of("id", added.id())));
  }

  private Future<?> test(OptionalInt version) {
    boolean verbose = asked.flag("verbose");
    return registry
        .incompatibilities(asked.subject(), version, sentSchema(), asked.flag("normalize"))
        .recover(
            cause ->
                verbose && isInvalidSchema(cause)
                    ? Future.succeededFuture(List.of(cause.getMessage()))
                    : Future.failedFuture(cause))
        .map(
            reasons -> {
              JsonObject answer = JsonObject.of("is_compatible", reasons.isEmpty());
              return verbose ? answer.put("messages", new JsonArray(reasons)) : answer;
            });
  }

  private Future<?> deleteSubject() {
    return registry.deleteSubject(asked.subject(), asked.flag("permanent")).map(List::stream);
  }

  private Future<?> deleteVersion() {
    return registry.deleteVersion(asked.subject(), asked.version(), asked.flag("permanent"));
  }

  private Future<?> config() {
    return registry
        .config(asked.scope(), asked.flag("defaultToGlobal"))
        .map(config -> Forms.json(config, Forms.LEVEL));
  }

  private Future<?> setConfig() {
    Config change = Forms.config(asked.body());
    List<String> unsupported = change.unsupportedFields();
    if (!unsupported.isEmpty()) {
      throw new RegistryException(
          RegistryException.NOT_PERMITTED,
          "Gofka doesn't support the field %s, or not with this value."
              .formatted(ClientName.shown(unsupported.get(0))));
    }
    return registry.setConfig(asked.scope(), change).map(Forms.json(change, Forms.NEW_LEVEL));
  }

  private Future<?> deleteConfig() {
    return registry.deleteConfig(asked.scope()).map(config -> Forms.json(config, Forms.LEVEL));
  }

  private Future<?> mode() {
    return registry.mode(asked.scope(), asked.flag("defaultToGlobal")).map(Forms::json);
  }

  private Future<?> setMode() {
    Mode mode = Forms.mode(asked.body());
    return registry.setMode(asked.scope(), mode, asked.flag("force")).map(Forms.json(mode));
  }

  private Future<?> deleteMode() {
    asked.refuseParameter("recursive");
    return registry.deleteMode(asked.scope()).map(Forms::json);
  }

  private JsonObject json(Version version) {
    JsonObject json = withGuid(version.schema(), Forms.json(version));
    return allFields && asked.flag("deleted") ? json.put("deleted", version.deleted()) : json;
  }

  private Future<JsonObject> formatted(Version version) {
    return formatted(version.schema(), json(version));
  }

  /**
   * Each format belongs to one language. Confluent's clients expect that any other format is
   * ignored.
   */
  private Future<JsonObject> formatted(Schema schema, JsonObject json) {
    String format = asked.text("format").orElse("");
    boolean serialized = schema.type() == SchemaType.PROTOBUF && format.equals("serialized");
    boolean resolved =
        schema.type() == SchemaType.AVRO
            && format.equals("resolved")
            && !schema.references().isEmpty();
    if (serialized || resolved) {
      return printed(schema, json, serialized ? ParsedSchema::serialized : ParsedSchema::resolved);
    }
    if (language == Language.GO
        && schema.type() == SchemaType.PROTOBUF
        && schema.text().contains("option map_entry")) {
      return printed(schema, json, parsed -> ((ProtobufSchema) parsed).folded())
          .recover(
              cause ->
                  isInvalidSchema(cause)
                      ? Future.succeededFuture(json)
                      : Future.failedFuture(cause));
    }
    return Future.succeededFuture(json);
  }

  private static boolean isInvalidSchema(Throwable cause) {
    return cause instanceof RegistryException refusal
        && refusal.code() == RegistryException.INVALID_SCHEMA;
  }

  private Future<JsonObject> printed(
      Schema schema, JsonObject json, Function<ParsedSchema, String> printer) {
    return new SchemaCache(vertx, registry, Clock.SYSTEM)
        .parse(schema)
        .compose(parsed -> vertx.executeBlocking(() -> printer.apply(parsed), false))
        .map(text -> json.put("schema", text));
  }
}
