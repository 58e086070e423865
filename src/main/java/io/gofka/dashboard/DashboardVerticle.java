package io.gofka.dashboard;

import io.gofka.broker.network.NetworkAddresses;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ClusterMemory;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.dashboard.registry.Registries;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/**
 * The part of the dashboard that every node has, also one that serves no page: it remembers what
 * happens in the cluster, and answers the dashboards of other nodes. The first question loads the
 * rest. Runs on the loop of the HTTP server.
 */
public final class DashboardVerticle extends VerticleBase {
  private final Bus bus;
  private final BusHandlers handlers;
  private final Dashboard dashboard;
  private final Optional<RpcSettings> otherNodes;

  /**
   * @param otherNodes for connections to them; empty when this node has none
   */
  public DashboardVerticle(Bus bus, Dashboard dashboard, Optional<RpcSettings> otherNodes) {
    this.bus = bus;
    this.handlers = new BusHandlers(bus);
    this.dashboard = dashboard;
    this.otherNodes = otherNodes;
  }

  @Override
  public Future<?> start() {
    dashboard.noteTraffic();
    return otherNodes.isEmpty() ? remember() : remember().compose(done -> answerOthers());
  }

  private Future<Void> remember() {
    ClusterMemory memory = dashboard.memory();
    return bus.listen(
            ImageAddresses.METADATA_CHANGED,
            change -> memory.onChange(change, Clock.SYSTEM.timestampMs()))
        .compose(
            next -> bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .onSuccess(image -> memory.begin(image, Clock.SYSTEM.timestampMs()))
        .mapEmpty();
  }

  private Future<Void> answerOthers() {
    dashboard.connect(() -> NodeLinks.of(vertx, bus, otherNodes.orElseThrow()));
    return Future.all(
            handlers.serve(
                ReportAddresses.DASHBOARD_REPORT,
                asked -> dashboard.load().compose(loaded -> loaded.cluster().report(asked))),
            handlers.serve(ReportAddresses.DASHBOARD_CALL, this::answer))
        .mapEmpty();
  }

  private Future<Buffer> answer(PassedCall call) {
    return switch (call.name()) {
      case PassedCall.KAFKA_REQUEST ->
          bus.request(NetworkAddresses.RELAYED_REQUEST, call.request());
      case Registries.PASSED_CALL -> dashboard.answerForRegistry(call.request());
      default -> dashboard.load().compose(loaded -> loaded.cluster().answer(call));
    };
  }

  @Override
  public Future<?> stop() {
    return Future.join(handlers.withdraw(), dashboard.close());
  }
}
