package io.gofka.tools.connect;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the answers of workers. A part that is missing, or has another type, counts as empty. */
final class WorkerJson {
  private WorkerJson() {}

  static JsonObject object(Object json) {
    return json instanceof JsonObject object ? object : new JsonObject();
  }

  static JsonObject object(JsonObject json, String field) {
    return object(json.getValue(field));
  }

  static String text(JsonObject json, String field) {
    return Objects.toString(json.getValue(field), "");
  }

  static List<JsonObject> objects(Object json) {
    return items(json).map(WorkerJson::object).toList();
  }

  static List<String> texts(Object json) {
    return items(json).map(Object::toString).toList();
  }

  private static Stream<Object> items(Object json) {
    return json instanceof JsonArray list ? list.stream().filter(Objects::nonNull) : Stream.empty();
  }

  /** Without the settings whose value is null. */
  static SortedMap<String, String> settings(JsonObject config) {
    SortedMap<String, String> settings = new TreeMap<>();
    config.stream()
        .filter(entry -> entry.getValue() != null)
        .forEach(entry -> settings.put(entry.getKey(), entry.getValue().toString()));
    return settings;
  }
}
