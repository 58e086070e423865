package io.gofka.dashboard;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.group.OwnLagsShell;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.cluster.ClusterMemory;
import io.gofka.dashboard.cluster.ClusterShell;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.proxy.ProxyProducer;
import io.gofka.dashboard.registry.Registries;
import io.gofka.dashboard.web.Site;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The dashboard of one node, once somebody has asked for it. */
final class DashboardShell {
  private final Vertx vertx;
  private final DashboardSettings settings;
  private final ClusterShell cluster;
  private final DashboardContext context;
  private final List<Area> areas;
  private final LoginsShell logins;
  private final ClientsShell clients;
  private final ClientsShell producers;
  private final OwnLagsShell ownLags;

  DashboardShell(
      Vertx vertx,
      Bus bus,
      LogShards shards,
      DashboardSettings settings,
      NodeLinks links,
      ClusterMemory memory,
      Extension extension,
      LoginsShell logins,
      Registries registries,
      ConnectShell connect) {
    this.vertx = vertx;
    this.settings = settings;
    this.cluster = new ClusterShell(vertx, bus, settings.selfNodeId(), links, memory);
    this.logins = logins;
    this.ownLags = new OwnLagsShell(vertx, bus, cluster);
    this.clients = ClientsShell.forPages(vertx.getOrCreateContext(), cluster);
    this.producers = ClientsShell.forProducers(vertx.getOrCreateContext(), cluster);
    cluster.knowCallers(logins.permissions());
    this.context =
        new DashboardContext(
            vertx,
            bus,
            shards,
            cluster,
            new GroupLags(cluster),
            clients::of,
            clients::relay,
            registries::forPage,
            logins,
            extension::onPurpose,
            connect);
    this.areas = Areas.create(context, extension);
  }

  /**
   * @param traffic has been measuring since the node's start
   */
  DashboardShell start(ReportSource<?> traffic) {
    List<ReportSource<?>> sources = new ArrayList<>(all(Area::sources));
    sources.add(traffic);
    cluster.start(sources, all(Area::calls));
    return this;
  }

  ClusterShell cluster() {
    return cluster;
  }

  OwnLagsShell ownLags() {
    return ownLags;
  }

  Future<Void> close() {
    List<Future<?>> closed = new ArrayList<>();
    areas.forEach(area -> closed.add(area.close()));
    return Future.join(closed)
        .transform(done -> cluster.close())
        .onComplete(done -> clients.close())
        .onComplete(done -> producers.close());
  }

  private <T> List<T> all(Function<Area, List<T>> kind) {
    return areas.stream().flatMap(area -> kind.apply(area).stream()).toList();
  }

  /** What answers the requests of browsers. */
  Router router(Admission admission) {
    List<ViewType> views = all(Area::views);
    Rights rights = new Rights(settings.commands());
    List<Call> calls = new ArrayList<>(all(Area::calls));
    calls.add(Me.call(settings));
    return Site.router(
        vertx,
        admission,
        new FeedsShell(vertx, views, cluster::watched),
        views,
        new CallsShell(calls, logins.audit()),
        rights,
        settings.hosts(),
        settings.path(),
        logins,
        Optional.of(new ProxyProducer(context, settings.restProxy(), producers::of)));
  }
}
