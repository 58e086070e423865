package io.gofka.dashboard.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.schema.rest.RestApi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A route of a node's HTTP server, as the node itself describes it.
 *
 * @param path with the names of fields in braces
 * @param operation the name of its call or view; empty for other routes
 */
record DescribedRoute(
    Kind kind, String method, String path, String operation, SortedMap<String, Field> fields) {
  enum Kind {
    CALL,
    VIEW,
    REGISTRY,
    REST_PROXY
  }

  /**
   * @param type as in JSON Schema
   */
  record Field(String type, boolean required) {}

  private static final Field REQUIRED = new Field("string", true);
  private static final Field OPTIONAL = new Field("string", false);
  private static final Pattern IN_BRACES = Pattern.compile("\\{(\\w+)}");
  private static final Pattern QUOTED = Pattern.compile("`([a-z]\\w*)`");

  /** The field that a star of the registry's routes stands for, by the part before the star. */
  private static final Map<String, String> STARS =
      Map.of("ids", "schemaId", "guids", "guid", "versions", "version");

  static List<DescribedRoute> all(SecuredNode node) {
    List<DescribedRoute> all = new ArrayList<>();
    JsonObject paths = node.done("admin", "GET", "/openapi.json", "").getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      JsonObject methods = paths.getJsonObject(path);
      for (String method : methods.fieldNames()) {
        JsonObject described = methods.getJsonObject(method);
        all.add(
            path.startsWith("/views/")
                ? view(path, described)
                : call(method.toUpperCase(Locale.ROOT), path, described));
      }
    }
    RestApi.routes().forEach(route -> all.add(ofRegistry(route)));
    for (String path : List.of("/topics/{topic}", "/topics/{topic}/partitions/{partition}")) {
      all.add(
          new DescribedRoute(
              Kind.REST_PROXY, "POST", RestProxyRoutes.PATH + path, "", fieldsIn(path)));
    }
    return all;
  }

  private static DescribedRoute call(String method, String path, JsonObject described) {
    SortedMap<String, Field> fields = new TreeMap<>();
    for (Object each : described.getJsonArray("parameters")) {
      JsonObject parameter = (JsonObject) each;
      fields.put(
          parameter.getString("name"),
          new Field(type(parameter.getJsonObject("schema")), parameter.getBoolean("required")));
    }
    if (described.containsKey("requestBody")) {
      JsonObject body = described;
      for (String step : List.of("requestBody", "content", "application/json", "schema")) {
        body = body.getJsonObject(step);
      }
      JsonObject properties = body.getJsonObject("properties");
      for (String name : properties.fieldNames()) {
        fields.put(
            name,
            new Field(
                type(properties.getJsonObject(name)),
                body.getJsonArray("required").contains(name)));
      }
    }
    return new DescribedRoute(
        Kind.CALL, method, HttpApi.PATH + path, described.getString("operationId"), fields);
  }

  private static String type(JsonObject schema) {
    return schema.getValue("type") instanceof JsonArray several
        ? several.getString(0)
        : schema.getString("type");
  }

  /** A view ignores what it doesn't know, and only its summary names its fields. */
  private static DescribedRoute view(String path, JsonObject described) {
    SortedMap<String, Field> fields = new TreeMap<>(Map.of("q", OPTIONAL));
    QUOTED
        .matcher(described.getString("summary"))
        .results()
        .forEach(name -> fields.put(name.group(1), OPTIONAL));
    Stream.of("topic", "group", "id", "node").forEach(name -> fields.put(name, REQUIRED));
    return new DescribedRoute(
        Kind.VIEW, "GET", HttpApi.PATH + path, path.substring("/views/".length()), fields);
  }

  private static DescribedRoute ofRegistry(String route) {
    String[] parts = route.split(" ", 2);
    String path =
        Pattern.compile("(\\w+)/\\*")
            .matcher(parts[1])
            .replaceAll(star -> "$1/{" + STARS.getOrDefault(star.group(1), "subject") + "}");
    SortedMap<String, Field> fields = fieldsIn(path);
    fields.putIfAbsent("subject", OPTIONAL);
    fields.put("subjectPrefix", OPTIONAL);
    if (parts[0].equals("POST")) {
      fields.put("schema", REQUIRED);
      fields.put("references", new Field("array", false));
    } else if (parts[0].equals("PUT")) {
      fields.put(path.startsWith("/mode") ? "mode" : "compatibility", REQUIRED);
    }
    return new DescribedRoute(Kind.REGISTRY, parts[0], "/registry" + path, "", fields);
  }

  private static SortedMap<String, Field> fieldsIn(String path) {
    SortedMap<String, Field> fields = new TreeMap<>();
    IN_BRACES.matcher(path).results().forEach(name -> fields.put(name.group(1), REQUIRED));
    return fields;
  }

  boolean isRead() {
    return method.equals("GET");
  }

  /** Where a browser sends the call, or listens to the view. */
  Optional<String> address(JsonObject values) {
    return switch (kind) {
      case CALL -> Optional.of(Call.PREFIX + operation);
      case VIEW -> Optional.of(FeedsShell.PREFIX + operation + query(values));
      case REGISTRY, REST_PROXY -> Optional.empty();
    };
  }

  HttpResponse<String> send(SecuredNode node, String user, JsonObject values) {
    JsonObject rest = values.copy();
    String uri = IN_BRACES.matcher(path).replaceAll(name -> encoded(rest.remove(name.group(1))));
    JsonObject inQuery = isRead() ? rest : new JsonObject();
    if (kind == Kind.REGISTRY && !isRead()) {
      Stream.of("subject", "subjectPrefix")
          .filter(rest::containsKey)
          .forEach(name -> inQuery.put(name, rest.remove(name)));
    }
    boolean isProxy = kind == Kind.REST_PROXY;
    return node.sendAs(
        user,
        method,
        uri + query(inQuery),
        isProxy ? "application/vnd.kafka.json.v2+json" : "application/json",
        isProxy ? "{\"records\":[{\"value\":1}]}" : isRead() ? "" : rest.encode());
  }

  private static String query(JsonObject values) {
    return values.isEmpty()
        ? ""
        : values.stream()
            .map(field -> field.getKey() + "=" + encoded(field.getValue()))
            .collect(Collectors.joining("&", "?", ""));
  }

  private static String encoded(Object value) {
    return URLEncoder.encode(
        value instanceof JsonArray list ? list.getString(0) : value.toString(), UTF_8);
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
