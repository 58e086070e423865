package io.gofka.dashboard.cluster;

import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.HostPort;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.stream.Collectors;

/** The answer to {@link PassedCall#VISUALIZERS}: their addresses by name. */
public final class KnownVisualizers {
  private KnownVisualizers() {}

  public static Future<Buffer> ofThisNode(Bus bus) {
    return bus.request(ReportAddresses.VISUALIZERS, new ReportAddresses.Visualizers())
        .map(
            known -> {
              JsonObject addresses = new JsonObject();
              known.forEach((node, address) -> addresses.put(node, address.toString()));
              return addresses.toBuffer();
            });
  }

  public static Map<String, HostPort> read(Buffer answer) {
    JsonObject addresses = ReceivedJson.object(answer);
    return addresses.fieldNames().stream()
        .collect(Collectors.toMap(node -> node, node -> HostPort.parse(addresses.getString(node))));
  }
}
