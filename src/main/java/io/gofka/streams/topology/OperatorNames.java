package io.gofka.streams.topology;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Names for operators that stay the same in a new version of an application, unlike their ids.
 *
 * <p>An operator with state or a topic has its label, such as {@code aggregate hourly}. Any other
 * also names the last such operator before it, as in {@code map after orders}. Of equal names, the
 * second ends in {@code #2}.
 */
public final class OperatorNames {
  /** What a label says about windows, the time to live and concurrency. */
  private static final Pattern SETTINGS = Pattern.compile(",.*|(?<=^mapAsync) \\d+");

  private OperatorNames() {}

  /** By the ids of the vertices, in the order of the graph. */
  public static Map<Integer, String> of(Graph graph) {
    Map<Integer, String> names = new LinkedHashMap<>();
    Map<Integer, String> lastNamed = new HashMap<>();
    Map<String, Integer> uses = new HashMap<>();
    for (Graph.Vertex vertex : graph.vertices()) {
      String label = SETTINGS.matcher(vertex.label()).replaceFirst("");
      boolean isNamed =
          vertex.inputs().isEmpty() || !vertex.writes().isEmpty() || !vertex.changelog().isEmpty();
      lastNamed.put(vertex.id(), isNamed ? label : lastNamed.get(vertex.inputs().get(0)));
      String name = isNamed ? label : label + " after " + lastNamed.get(vertex.id());
      int number = uses.merge(name, 1, Integer::sum);
      names.put(vertex.id(), number == 1 ? name : name + " #" + number);
    }
    return names;
  }
}
