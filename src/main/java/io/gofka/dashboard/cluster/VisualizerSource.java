package io.gofka.dashboard.cluster;

import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.HostPort;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The section {@code visualizers}: nodes outside the cluster that this node knows, by name, with
 * their address. So all nodes hear of a visualizer that only one of them is connected to.
 */
final class VisualizerSource implements ReportSource<Map<String, String>> {
  static final Section<Map<String, String>> SECTION = new Section<>("visualizers") {};

  private final Bus bus;

  VisualizerSource(Bus bus) {
    this.bus = bus;
  }

  @Override
  public Section<Map<String, String>> section() {
    return SECTION;
  }

  @Override
  public long everyMs() {
    return 4 * FAST_MS;
  }

  @Override
  public Future<Map<String, String>> read(JsonObject interest) {
    return bus.request(ReportAddresses.VISUALIZERS, new ReportAddresses.Visualizers())
        .map(
            known -> {
              Map<String, String> addresses = new TreeMap<>();
              known.forEach((nodeId, address) -> addresses.put(nodeId, address.toString()));
              return addresses;
            });
  }

  /** All visualizers in the reports of several nodes. */
  static Map<String, HostPort> in(Stream<Report> reports) {
    Map<String, HostPort> known = new TreeMap<>();
    reports
        .flatMap(report -> report.find(SECTION).stream())
        .flatMap(section -> section.entrySet().stream())
        .forEach(
            entry ->
                parse(entry.getValue()).ifPresent(address -> known.put(entry.getKey(), address)));
    return known;
  }

  /** An address that can't be read must not hide the other nodes. */
  private static Optional<HostPort> parse(String address) {
    try {
      return Optional.of(HostPort.parse(address));
    } catch (IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }
}
