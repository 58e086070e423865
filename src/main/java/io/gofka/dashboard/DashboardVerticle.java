package io.gofka.dashboard;

import io.gofka.broker.api.cluster.DescriptionAddresses;
import io.gofka.broker.api.cluster.DescriptionAddresses.DescribeSelf;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.cluster.rpc.report.ReportAddresses;
import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.DiskEvents;
import io.gofka.dashboard.cluster.KnownVisualizers;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.dashboard.registry.Registries;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;

/**
 * The part of the dashboard that every node has, also one that serves no page: it remembers what
 * happens in the cluster, and answers the dashboards of other nodes. The first question loads the
 * rest. Runs on the loop of the HTTP server.
 */
public final class DashboardVerticle extends ImageVerticle {
  private final Dashboard dashboard;
  private final Optional<RpcSettings> otherNodes;

  /**
   * @param otherNodes for connections to them; empty when this node has none
   */
  public DashboardVerticle(Bus bus, Dashboard dashboard, Optional<RpcSettings> otherNodes) {
    super(bus);
    this.dashboard = dashboard;
    this.otherNodes = otherNodes;
  }

  @Override
  public Future<?> start() {
    dashboard.noteTraffic();
    otherNodes.ifPresent(settings -> dashboard.connect(() -> NodeLinks.of(vertx, bus, settings)));
    return dashboard
        .openSingleSignOn()
        .compose(done -> followMetadata())
        .compose(done -> followDisks())
        .compose(done -> otherNodes.isEmpty() ? Future.succeededFuture() : answerOthers());
  }

  private Future<Void> followDisks() {
    DiskEvents events = new DiskEvents(dashboard.memory(), dashboard.selfNodeId());
    return handlers.listen(
        DiskAddresses.DISK_STATES_CHANGED,
        disks -> events.onChange(disks, Clock.SYSTEM.timestampMs()));
  }

  @Override
  protected void onImage(ClusterImage first) {
    dashboard.memory().begin(first, Clock.SYSTEM.timestampMs());
  }

  @Override
  protected void onChange(ImageChange change) {
    dashboard.memory().onChange(change, Clock.SYSTEM.timestampMs());
  }

  private Future<Void> answerOthers() {
    return Future.all(
            handlers.serve(
                ReportAddresses.DASHBOARD_REPORT,
                asked -> dashboard.load().compose(loaded -> loaded.cluster().report(asked))),
            handlers.serve(ReportAddresses.DASHBOARD_CALL, this::answer))
        .mapEmpty();
  }

  private Future<Buffer> answer(PassedCall call) {
    if (call.name().startsWith(PassedCall.SESSION)) {
      return dashboard.answerAboutSession(call);
    }
    return switch (call.name()) {
      case PassedCall.KAFKA_REQUEST ->
          bus.request(NetworkAddresses.RELAYED_REQUEST, call.request());
      case PassedCall.DESCRIBE ->
          bus.request(DescriptionAddresses.DESCRIBE_SELF, new DescribeSelf(false));
      case PassedCall.DESCRIBE_IN_DETAIL ->
          bus.request(DescriptionAddresses.DESCRIBE_SELF, new DescribeSelf(true));
      case PassedCall.VISUALIZERS -> KnownVisualizers.ofThisNode(bus);
      case Registries.PASSED_CALL -> dashboard.answerForRegistry(call.request());
      default -> dashboard.load().compose(loaded -> loaded.cluster().answer(call));
    };
  }

  @Override
  public Future<?> stop() {
    return Future.join(super.stop(), dashboard.close());
  }
}
