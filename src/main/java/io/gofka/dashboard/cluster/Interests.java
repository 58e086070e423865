package io.gofka.dashboard.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What several viewers want to know beside the usual, merged into one object by section. Objects
 * are merged, lists united; of two different single values, the later viewer's counts, so whatever
 * several viewers may ask for at the same time should be a list.
 */
public final class Interests {
  private final Map<Object, JsonObject> bySource = new LinkedHashMap<>();
  private JsonObject merged = new JsonObject();

  /** Sets what a viewer wants, by section. */
  public void put(Object viewer, JsonObject sections) {
    if (!sections.equals(bySource.put(viewer, sections))) {
      merge();
    }
  }

  public void remove(Object viewer) {
    if (bySource.remove(viewer) != null) {
      merge();
    }
  }

  /** By section. The same object until something changes; must not be altered. */
  JsonObject all() {
    return merged;
  }

  /** What is wanted of one section. */
  public JsonObject of(String section) {
    return merged.getJsonObject(section, new JsonObject());
  }

  private void merge() {
    JsonObject next = new JsonObject();
    bySource.values().forEach(sections -> addTo(next, sections));
    merged = next;
  }

  private static void addTo(JsonObject target, JsonObject more) {
    for (Map.Entry<String, Object> entry : more) {
      Object old = target.getValue(entry.getKey());
      Object added = entry.getValue();
      if (added instanceof JsonObject object) {
        JsonObject inner = old instanceof JsonObject known ? known : new JsonObject();
        addTo(inner, object);
        target.put(entry.getKey(), inner);
      } else if (added instanceof JsonArray list) {
        Set<Object> united = new LinkedHashSet<>();
        if (old instanceof JsonArray known) {
          known.forEach(united::add);
        }
        list.forEach(united::add);
        target.put(entry.getKey(), new JsonArray(java.util.List.copyOf(united)));
      } else {
        target.put(entry.getKey(), added);
      }
    }
  }
}
