package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.MeasureTraffic;
import io.gofka.broker.network.MeasureTraffic.Connected;
import io.gofka.broker.network.MeasureTraffic.Errors;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedConnection;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists the busiest connections, if a viewer wants to know: the section {@code connections}. */
final class ConnectionsShell implements ReportSource<Map<Long, ReportedConnection>> {
  private final Bus bus;
  private final NodePartsShell parts;
  private ConnectionFigures figures = new ConnectionFigures();
  private boolean watching;

  ConnectionsShell(Bus bus, NodePartsShell parts) {
    this.bus = bus;
    this.parts = parts;
  }

  @Override
  public Section<Map<Long, ReportedConnection>> section() {
    return ReportedConnection.SECTION;
  }

  @Override
  public long everyMs() {
    return watching ? figures.everyMs() : FAST_MS;
  }

  @Override
  public Future<Map<Long, ReportedConnection>> read(JsonObject interest) {
    if (interest.isEmpty()) {
      rest();
      return Future.succeededFuture(Map.of());
    }
    watching = true;
    ConnectionFigures current = figures;
    return parts
        .get()
        .compose(known -> list(known.dataLoops()))
        .map(
            open ->
                current.measured(
                    open,
                    interest.getInteger("most", ConnectionFigures.MOST),
                    Clock.SYSTEM.nowMs()));
  }

  private Future<List<Connected>> list(int loops) {
    List<Future<Traffic>> asked = new ArrayList<>();
    for (int loop = 0; loop < loops; loop++) {
      asked.add(
          bus.request(
              NetworkAddresses.TRAFFIC_MEASURE.at(loop),
              new MeasureTraffic(Errors.AS_BEFORE, true)));
    }
    return Future.all(asked)
        .map(all -> all.<Traffic>list().stream().flatMap(each -> each.connections().stream()))
        .map(open -> open.toList());
  }

  @Override
  public void rest() {
    if (watching) {
      watching = false;
      figures = new ConnectionFigures();
    }
  }
}
