package io.gofka.dashboard.area.message;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.Position;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * How far the groups that the caller may describe have read one partition: {@code {groups: {name:
 * offset}}}, each with the offset of the next record that it reads.
 */
final class PositionsView implements View {
  private static final int MAX_GROUPS = 50;

  private final Cluster cluster;
  private final Caller caller;
  private final String topic;
  private final int partition;

  PositionsView(Cluster cluster, Query query) {
    this.cluster = cluster;
    this.caller = query.caller();
    this.topic = query.requiredText("topic");
    this.partition = (int) query.number("p", 0, 0, Integer.MAX_VALUE);
  }

  @Override
  public JsonObject show() {
    JsonObject found = new JsonObject();
    for (NodeState node : cluster.nodes().values()) {
      node.section(ReportedGroup.SECTION)
          .forEach(
              (group, report) -> {
                Position position = report.positions().getOrDefault(topic, Map.of()).get(partition);
                if (position != null && found.size() < MAX_GROUPS && caller.seesGroup(group)) {
                  found.put(group, position.offset());
                }
              });
    }
    return new JsonObject().put("groups", found);
  }
}
