package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.MeasureTraffic;
import io.gofka.broker.network.MeasureTraffic.Errors;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.NetworkAddresses.NodeParts;
import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedRequests;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.log.message.CountAppends;
import io.gofka.log.message.CountAppends.Appended;
import io.gofka.log.message.LogAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Measures what clients send and fetch: the section {@code traffic}. */
final class TrafficShell implements ReportSource<ReportedTraffic> {
  private final Bus bus;
  private final NodePartsShell parts;
  private final ShardsShell shards;
  private TrafficFigures figures = new TrafficFigures();

  TrafficShell(Bus bus, NodePartsShell parts, ShardsShell shards) {
    this.bus = bus;
    this.parts = parts;
    this.shards = shards;
  }

  @Override
  public Section<ReportedTraffic> section() {
    return ReportedTraffic.SECTION;
  }

  @Override
  public Future<ReportedTraffic> read(JsonObject interest) {
    return parts.get().compose(this::measure);
  }

  private Future<ReportedTraffic> measure(NodeParts known) {
    Future<List<Traffic>> loops = ask(bus, known, Errors.COUNT);
    Future<List<Appended>> appended =
        shards.ask(LogAddresses.LOG_COUNT_APPENDS, new CountAppends());
    return Future.all(loops, appended)
        .map(all -> figures.measured(loops.result(), appended.result(), Clock.SYSTEM.nowMs()));
  }

  static Future<List<Traffic>> ask(Bus bus, NodeParts known, Errors errors) {
    List<Future<Traffic>> loops = new ArrayList<>();
    for (int loop = 0; loop < known.dataLoops(); loop++) {
      loops.add(
          bus.request(
              NetworkAddresses.TRAFFIC_MEASURE.at(loop), new MeasureTraffic(errors, false)));
    }
    return Future.all(loops).map(all -> all.list());
  }

  @Override
  public void rest() {
    figures = new TrafficFigures();
    parts.get().onSuccess(known -> ask(bus, known, Errors.STOP));
  }

  /** The section {@code requests}, which comes from the same measurements. */
  ReportSource<Map<String, ReportedRequests>> requests() {
    return new ReportSource<>() {
      @Override
      public Section<Map<String, ReportedRequests>> section() {
        return ReportedRequests.SECTION;
      }

      @Override
      public long everyMs() {
        return Rate.WINDOW_MS;
      }

      @Override
      public Future<Map<String, ReportedRequests>> read(JsonObject interest) {
        return Future.succeededFuture(figures.requests());
      }
    };
  }
}
