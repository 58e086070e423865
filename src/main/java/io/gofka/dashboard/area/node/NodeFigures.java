package io.gofka.dashboard.area.node;

import io.gofka.dashboard.area.node.Members.Member;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedDisk;
import io.gofka.dashboard.report.ReportedProcess;
import io.gofka.dashboard.report.ReportedRequests;
import io.gofka.dashboard.report.ReportedSetAside;
import io.gofka.dashboard.report.ReportedTraffic;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** What the pages show of a node. */
final class NodeFigures {
  private NodeFigures() {}

  /**
   * {@code {name, id, broker, controller, level, word, since, startedAt, heapUsed, heapMax,
   * diskSize, diskFree, keptFolders, requests, connections}}. Figures that are old because the node
   * is silent are left out, and so are unknown ones.
   */
  static JsonObject row(Member member) {
    NodeState node = member.node();
    NodeCondition condition = member.condition();
    JsonObject row =
        new JsonObject()
            .put("name", NodeName.of(node))
            .put("id", node.id())
            .put("level", condition.level().word())
            .put("word", condition.word());
    node.roles().forEach(role -> row.put(role.name().toLowerCase(Locale.ROOT), true));
    condition.silentSinceMs().ifPresent(since -> row.put("since", since));
    ReportedDisk.fullest(node)
        .ifPresent(disk -> row.put("diskSize", disk.size()).put("diskFree", disk.free()));
    node.find(ReportedSetAside.SECTION)
        .filter(it -> it.kept() > 0)
        .ifPresent(it -> row.put("keptFolders", it.kept()));
    if (node.lost().isEmpty()) {
      node.find(ReportedProcess.SECTION)
          .ifPresent(
              process ->
                  row.put("startedAt", process.startedAt())
                      .put("heapUsed", process.heapUsed())
                      .put("heapMax", process.heapMax()));
      node.find(ReportedTraffic.SECTION)
          .ifPresent(traffic -> row.put("connections", traffic.connections()));
      node.section(ReportedRequests.SECTION).values().stream()
          .map(ReportedRequests::rate)
          .reduce(Double::sum)
          .ifPresent(rate -> row.put("requests", Math.round(rate * 10) / 10.0));
    }
    return row;
  }
}
