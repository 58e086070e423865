package io.gofka.dashboard.feed;

import io.vertx.core.json.JsonObject;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lets a new state refer to the objects of the previous one where they are equal, so that many
 * states take little memory.
 */
public final class SharedParts {
  private SharedParts() {}

  /** An object equal to {@code now}; {@code before} itself if that is equal. */
  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  public static JsonObject of(JsonObject before, JsonObject now) {
    Map<String, Object> shared = share(before.getMap(), now.getMap());
    return shared == before.getMap() ? before : new JsonObject(shared);
  }

  /** Nothing is allocated for what is equal, which is most of a large state. */
  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  private static Map<String, Object> share(Map<String, Object> before, Map<String, Object> now) {
    if (before == now) {
      return before;
    }
    Map<String, Object> shared = null;
    int same = 0;
    for (Map.Entry<String, Object> entry : now.entrySet()) {
      Object old = before.get(entry.getKey());
      Object part = part(old, entry.getValue());
      if (shared == null && part == old && old != null) {
        same++;
      } else {
        if (shared == null) {
          shared = firstOf(before, now, same);
        }
        shared.put(entry.getKey(), part);
      }
    }
    if (shared == null) {
      shared = before.size() == same ? before : firstOf(before, now, same);
    }
    return shared;
  }

  private static Map<String, Object> firstOf(
      Map<String, Object> before, Map<String, Object> now, int count) {
    Map<String, Object> first = new LinkedHashMap<>(now.size() * 2);
    Iterator<String> names = now.keySet().iterator();
    for (int i = 0; i < count; i++) {
      String name = names.next();
      first.put(name, before.get(name));
    }
    return first;
  }

  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  private static Object part(Object old, Object now) {
    Map<String, Object> oldMap = map(old);
    Map<String, Object> nowMap = map(now);
    if (oldMap == null || nowMap == null) {
      return now.equals(old) ? old : now;
    }
    Map<String, Object> shared = share(oldMap, nowMap);
    return shared == oldMap ? old : new JsonObject(shared);
  }

  /** The content of an object, which JSON from elsewhere has as a plain map; null for others. */
  @SuppressWarnings("unchecked") // Names in JSON are strings.
  private static Map<String, Object> map(Object value) {
    return value instanceof JsonObject object
        ? object.getMap()
        : value instanceof Map ? (Map<String, Object>) value : null;
  }
}
