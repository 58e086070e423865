package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedGroup;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which groups have positions in which topics, as their coordinators have reported it. */
final class Readers {
  static final Readers NONE = new Readers(Map.of(), Set.of());
  private static final int MAX_NAMED = 3;

  private final Map<String, List<String>> byTopic;
  private final Set<String> groups;

  private Readers(Map<String, List<String>> byTopic, Set<String> groups) {
    this.byTopic = byTopic;
    this.groups = groups;
  }

  static Readers of(Cluster cluster) {
    Map<String, List<String>> byTopic = new HashMap<>();
    Set<String> groups = new HashSet<>();
    for (NodeState node : cluster.nodes().values()) {
      node.section(ReportedGroup.SECTION)
          .forEach(
              (group, report) -> {
                groups.add(group);
                for (String topic : report.positions().keySet()) {
                  byTopic.computeIfAbsent(topic, first -> new ArrayList<>()).add(group);
                }
              });
    }
    return new Readers(byTopic, groups);
  }

  boolean hasGroup(String group) {
    return groups.contains(group);
  }

  /** Some names for a row of the list; when there are more, the last item is their number. */
  JsonArray shown(String topic, Caller caller) {
    List<String> all =
        byTopic.getOrDefault(topic, List.of()).stream().filter(caller::seesGroup).toList();
    JsonArray shown = new JsonArray();
    all.stream().sorted().limit(MAX_NAMED).forEach(shown::add);
    return all.size() > MAX_NAMED ? shown.add(all.size() - MAX_NAMED) : shown;
  }
}
