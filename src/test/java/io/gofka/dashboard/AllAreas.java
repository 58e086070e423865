package io.gofka.dashboard;

import io.gofka.chaos.ChaosExtension;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.proxy.ProxySettings;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The areas of a node, in an empty cluster. */
public final class AllAreas {
  private AllAreas() {}

  public static List<Call> calls(List<Area> areas) {
    Call me =
        Me.call(
            new DashboardSettings(
                "gofka-1", true, true, Set.of(), "", ProxySettings.DEFAULT, Optional.empty()));
    return Stream.concat(Stream.of(me), areas.stream().flatMap(area -> area.calls().stream()))
        .toList();
  }

  public static List<Area> create(Vertx vertx) {

    Extension chaos = new ChaosExtension(true, Optional.empty());
    return Areas.create(context(vertx, new TestCluster(), chaos), chaos);
  }

  public static DashboardContext context(Vertx vertx, TestCluster cluster, Extension extension) {
    return new DashboardContext(
        vertx,
        new Bus(vertx),
        new LogShards(1),
        cluster,
        new GroupLags(cluster),
        caller -> Future.failedFuture("no client"),
        caller -> Optional.empty(),
        caller -> {
          throw new IllegalStateException("no registry");
        },
        LoginsShell.none(),
        extension::onPurpose,
        new ConnectShell(vertx, Optional.empty(), true));
  }
}
