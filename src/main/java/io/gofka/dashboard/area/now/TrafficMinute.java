package io.gofka.dashboard.area.now;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedTraffic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Iterator;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Bytes in and out of the cluster in each second of the last minute, as far as somebody has looked.
 */
final class TrafficMinute {
  static final int SECONDS = 60;

  private final SortedMap<Long, JsonArray> seconds = new TreeMap<>();
  private final TrafficSteps steps = new TrafficSteps();

  /**
   * Takes what the nodes have reported.
   *
   * @return {@code {in, out, p99, seconds: {second: [in, out]}, steps}}: bytes each second, the
   *     slowest broker's milliseconds, and bytes by second since 1970. The first three are missing
   *     while nothing has been measured. See {@link TrafficSteps} for the last
   */
  JsonObject add(Collection<NodeState> nodes, long nowMs) {
    double in = 0;
    double out = 0;
    double p99 = 0;
    boolean measured = false;
    for (NodeState node : nodes) {
      ReportedTraffic traffic = node.section(ReportedTraffic.SECTION);
      if (node.lost().isEmpty() && traffic.in().isPresent()) {
        measured = true;
        in += traffic.in().get();
        out += traffic.out().orElse(0.0);
        p99 = Math.max(p99, traffic.produceP99().orElse(0.0));
      }
    }
    long second = nowMs / 1_000;
    if (measured) { // Otherwise the chart would show a pause that there was not.
      seconds.putIfAbsent(second, new JsonArray().add(Math.round(in)).add(Math.round(out)));
    }
    Iterator<Long> known = seconds.keySet().iterator();
    while (known.hasNext() && known.next() <= second - SECONDS) {
      known.remove();
    }
    JsonObject minute = new JsonObject();
    seconds.forEach((at, bytes) -> minute.put(Long.toString(at), bytes));
    JsonObject traffic =
        new JsonObject().put("seconds", minute).put("steps", steps.add(nodes, nowMs));
    return measured
        ? traffic
            .put("in", Math.round(in))
            .put("out", Math.round(out))
            .put("p99", Math.round(p99 * 10) / 10.0)
        : traffic;
  }
}
