package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** Finds subschemas that are unchanged, with all that they refer to. They need no judgement. */
final class Sameness {
  private static final int STEPS_PER_NODE = 10;

  private final Set<List<Rules>> same = new HashSet<>();
  private final Set<List<Rules>> different = new HashSet<>();

  boolean holds(Rules one, Rules other) {
    Set<List<Rules>> seen = new HashSet<>();
    Queue<List<Rules>> targets = new ArrayDeque<>();
    if (!equal(one, other, targets)) {
      return false;
    }
    for (List<Rules> pair = targets.poll(); pair != null; pair = targets.poll()) {
      if (!same.contains(pair)
          && seen.add(pair)
          && (different.contains(pair) || !equal(pair.get(0), pair.get(1), targets))) {
        different.add(pair);
        return false;
      }
    }
    same.addAll(seen);
    return true;
  }

  private static boolean equal(Rules one, Rules other, Queue<List<Rules>> targets) {
    Effort.current().spend(STEPS_PER_NODE);
    JsonNode a = one.node;
    JsonNode b = other.node;
    if (!a.isContainerNode()) {
      return a.equals(b);
    }
    // What a dynamic reference means depends on the way to it.
    if (a.getNodeType() != b.getNodeType()
        || a.size() != b.size()
        || one.draft() != other.draft()
        || (one.target() == null) != (other.target() == null)
        || one.has("$dynamicRef")
        || one.has("$recursiveRef")) {
      return false;
    }
    if (one.target() != null) {
      targets.add(List.of(one.target(), other.target()));
    }
    for (int i = 0; a.isArray() && i < a.size(); i++) {
      if (!equal(one.at(a.get(i)), other.at(b.get(i)), targets)) {
        return false;
      }
    }
    for (Map.Entry<String, JsonNode> entry : a.properties()) {
      if (!equal(one.at(entry.getValue()), other.at(b.path(entry.getKey())), targets)) {
        return false;
      }
    }
    return true;
  }
}
