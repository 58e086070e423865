package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedGroup;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which groups have positions in which topics, as their coordinators have reported it. */
final class Readers {
  static final Readers NONE = new Readers(Map.of());
  private static final int MAX_NAMED = 3;

  private final Map<String, List<String>> byTopic;

  private Readers(Map<String, List<String>> byTopic) {
    this.byTopic = byTopic;
  }

  static Readers of(Cluster cluster) {
    Map<String, List<String>> byTopic = new HashMap<>();
    for (NodeState node : cluster.nodes().values()) {
      node.section(ReportedGroup.SECTION)
          .forEach(
              (group, report) -> {
                for (String topic : report.positions().keySet()) {
                  byTopic.computeIfAbsent(topic, first -> new ArrayList<>()).add(group);
                }
              });
    }
    return new Readers(byTopic);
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
