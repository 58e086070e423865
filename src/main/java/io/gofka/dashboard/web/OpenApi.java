package io.gofka.dashboard.web;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.feed.ViewType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes the HTTP API in the form of OpenAPI 3.1. */
final class OpenApi {
  private OpenApi() {}

  static JsonObject describe(Collection<Call> calls, List<ViewType> views) {
    JsonObject paths = new JsonObject();
    for (Call call : calls) {
      operation(paths, call.path(), call.method(), describe(call));
    }
    for (ViewType view : views) {
      operation(paths, "/views/" + view.name(), "GET", describe(view));
    }
    return new JsonObject()
        .put("openapi", "3.1.0")
        .put(
            "info",
            new JsonObject()
                .put("title", "Gofka")
                .put("version", "1")
                .put(
                    "description",
                    "What the dashboard shows and does, for programs. Whole numbers above 2^53 may"
                        + " be sent as text."))
        // Relative to this description, because a proxy may show it below a path.
        .put("servers", new JsonArray().add(new JsonObject().put("url", "../.." + HttpApi.PATH)))
        .put("paths", paths)
        .put(
            "components",
            new JsonObject()
                .put("schemas", new JsonObject().put("Error", errorSchema()))
                .put("responses", new JsonObject().put("Error", errorResponse())));
  }

  private static void operation(JsonObject paths, String path, String method, JsonObject content) {
    if (!paths.containsKey(path)) {
      paths.put(path, new JsonObject());
    }
    paths.getJsonObject(path).put(method.toLowerCase(Locale.ROOT), content);
  }

  private static JsonObject describe(Call call) {
    JsonArray parameters = new JsonArray();
    JsonObject properties = new JsonObject();
    JsonArray required = new JsonArray();
    for (Field field : call.fields()) {
      boolean inPath = call.path().contains("{" + field.name() + "}");
      if (inPath || call.method().equals("GET")) {
        parameters.add(
            new JsonObject()
                .put("name", field.name())
                .put("in", inPath ? "path" : "query")
                .put("required", inPath || field.required())
                .put("description", field.meaning())
                .put("schema", schema(field.type()))
                .put("explode", false));
      } else {
        properties.put(field.name(), schema(field.type()).put("description", field.meaning()));
        if (field.required()) {
          required.add(field.name());
        }
      }
    }
    JsonObject operation =
        new JsonObject()
            .put("operationId", call.name())
            .put("summary", call.summary())
            .put("description", needs(call.access()))
            .put("parameters", parameters)
            .put("responses", responses(AnswerDescription.of(call)));
    if (!call.method().equals("GET")) {
      JsonObject schema =
          new JsonObject()
              .put("type", "object")
              .put("properties", properties)
              .put("required", required)
              .put("additionalProperties", false);
      operation.put(
          "requestBody",
          new JsonObject().put("required", !required.isEmpty()).put("content", json(schema)));
    }
    return operation;
  }

  private static JsonObject describe(ViewType view) {
    String id = "view." + view.name();
    JsonObject query =
        new JsonObject()
            .put("name", "query")
            .put("in", "query")
            .put("description", "The page's own query; see its address in the browser.")
            .put("style", "form")
            .put("explode", true)
            .put(
                "schema",
                new JsonObject()
                    .put("type", "object")
                    .put("additionalProperties", new JsonObject().put("type", "string")));
    return new JsonObject()
        .put("operationId", id)
        .put(
            "summary",
            AnswerDescription.of(id)
                .flatMap(AnswerDescription::summary)
                .orElse("The current state of the view " + view.name() + "."))
        .put("description", needs(view.access()))
        .put("parameters", new JsonArray().add(query))
        .put("responses", responses(AnswerDescription.of(id)));
  }

  private static String needs(Access access) {
    return switch (access) {
      case FIGURES -> "Allowed to everybody who can open the page.";
      case RECORDS -> "Shows the content of records; needs http.commands.";
      case COMMAND -> "Changes something; needs http.commands.";
    };
  }

  private static JsonObject schema(Field.Type type) {
    return switch (type) {
      case TEXT -> new JsonObject().put("type", "string");
      case WHOLE ->
          new JsonObject()
              .put("type", new JsonArray().add("integer").add("string"))
              .put("pattern", "^-?[0-9]+$");
      case TRUTH -> new JsonObject().put("type", "boolean");
      case LIST -> new JsonObject().put("type", "array");
      case OBJECT -> new JsonObject().put("type", "object");
    };
  }

  private static JsonObject answerSchema(Optional<AnswerDescription> described) {
    JsonObject schema = JsonObject.of("type", "object");
    described.ifPresent(answer -> schema.put("properties", properties(answer)));
    return schema;
  }

  private static JsonObject properties(AnswerDescription answer) {
    JsonObject properties = new JsonObject();
    for (AnswerDescription.Property property : answer.properties()) {
      properties.put(
          property.name(),
          JsonObject.of("type", property.type(), "description", property.meaning()));
    }
    return properties;
  }

  private static JsonObject responses(Optional<AnswerDescription> described) {
    return new JsonObject()
        .put(
            "200",
            new JsonObject()
                .put("description", "The answer")
                .put("content", json(answerSchema(described))))
        .put("default", new JsonObject().put("$ref", "#/components/responses/Error"));
  }

  private static JsonObject json(JsonObject schema) {
    return new JsonObject().put("application/json", new JsonObject().put("schema", schema));
  }

  private static JsonObject errorResponse() {
    return new JsonObject()
        .put("description", "Nothing was done, unless the message says otherwise.")
        .put("content", json(new JsonObject().put("$ref", "#/components/schemas/Error")));
  }

  private static JsonObject errorSchema() {
    JsonObject text = new JsonObject().put("type", "string");
    JsonObject error =
        new JsonObject()
            .put("type", "object")
            .put("required", new JsonArray().add("code").add("message"))
            .put(
                "properties",
                new JsonObject()
                    .put(
                        "code",
                        text.copy()
                            .put(
                                "description",
                                "An error code of Kafka's protocol, or of this API."))
                    .put(
                        "message",
                        text.copy().put("description", "What has failed, why, and the remedy.")));
    return new JsonObject()
        .put("type", "object")
        .put("required", new JsonArray().add("error"))
        .put("properties", new JsonObject().put("error", error));
  }
}
