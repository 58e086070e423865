package io.gofka.dashboard.feed;

import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Objects;

/** Differences between two JSON objects without {@code null}, as in RFC 7396. */
public final class MergePatch {
  private MergePatch() {}

  /** What has to be merged into {@code before} to get {@code after}; empty when they are equal. */
  @SuppressWarnings("ReferenceEquality") // A shared map needs no comparison.
  public static JsonObject between(JsonObject before, JsonObject after) {
    JsonObject patch = new JsonObject();
    for (Map.Entry<String, Object> entry : after) {
      Object old = before.getValue(entry.getKey());
      Object now = entry.getValue();
      if (old instanceof JsonObject oldObject && now instanceof JsonObject nowObject) {
        if (oldObject.getMap() != nowObject.getMap()) {
          JsonObject inner = between(oldObject, nowObject);
          if (!inner.isEmpty()) {
            patch.put(entry.getKey(), inner);
          }
        }
      } else if (!Objects.equals(old, now)) {
        patch.put(entry.getKey(), now);
      }
    }
    for (String name : before.fieldNames()) {
      if (!after.containsKey(name)) {
        patch.putNull(name);
      }
    }
    return patch;
  }

  /** {@code before} with a patch; the arguments stay as they are. */
  public static JsonObject merged(JsonObject before, JsonObject patch) {
    JsonObject result = new JsonObject(new java.util.LinkedHashMap<>(before.getMap()));
    for (Map.Entry<String, Object> entry : patch) {
      Object change = entry.getValue();
      if (change == null) {
        result.remove(entry.getKey());
      } else if (change instanceof JsonObject inner) {
        Object old = result.getValue(entry.getKey());
        result.put(
            entry.getKey(),
            merged(old instanceof JsonObject oldObject ? oldObject : new JsonObject(), inner));
      } else {
        result.put(entry.getKey(), change);
      }
    }
    return result;
  }
}
