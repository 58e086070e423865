package io.gofka.dashboard.cluster;

import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.HostPort;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The section {@code visualizers}: nodes outside the cluster that this node knows, by name, with
 * their address. So all nodes hear of a visualizer that only one of them is connected to.
 */
final class VisualizerSource implements ReportSource {
  private static final String SECTION = "visualizers";

  private final Bus bus;

  VisualizerSource(Bus bus) {
    this.bus = bus;
  }

  @Override
  public String section() {
    return SECTION;
  }

  @Override
  public long everyMs() {
    return 4 * FAST_MS;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    return bus.request(ReportAddresses.VISUALIZERS, new ReportAddresses.Visualizers())
        .map(
            known -> {
              JsonObject section = new JsonObject();
              new TreeMap<>(known)
                  .forEach((nodeId, address) -> section.put(nodeId, address.toString()));
              return section;
            });
  }

  /** All visualizers in the reports of several nodes. */
  static Map<String, HostPort> in(Stream<JsonObject> reports) {
    Map<String, HostPort> known = new TreeMap<>();
    reports.forEach(
        report ->
            report
                .getJsonObject(SECTION, new JsonObject())
                .forEach(
                    entry ->
                        known.put(
                            entry.getKey(), HostPort.parse(String.valueOf(entry.getValue())))));
    return known;
  }
}
