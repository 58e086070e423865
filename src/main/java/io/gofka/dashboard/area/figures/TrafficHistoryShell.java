package io.gofka.dashboard.area.figures;

import static io.gofka.dashboard.report.TrafficStep.STEP_MS;

import io.gofka.broker.network.MeasureTraffic.Errors;
import io.gofka.common.Clock;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.dashboard.report.TrafficStep;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * Notes a broker's traffic also while nobody looks, with one message to each data loop per step. It
 * loads nothing of the rest of the dashboard.
 */
public final class TrafficHistoryShell implements ReportSource<Map<Long, TrafficStep>> {
  private final Vertx vertx;
  private final Bus bus;
  private final NodePartsShell parts;
  private final TrafficHistory history = new TrafficHistory(Clock.SYSTEM.nowMs());

  public TrafficHistoryShell(Vertx vertx, Bus bus) {
    this.vertx = vertx;
    this.bus = bus;
    this.parts = new NodePartsShell(bus);
  }

  /** Measures at the end of each step, until the calling verticle stops. */
  public void start() {
    long leftMs = STEP_MS - Clock.SYSTEM.timestampMs() % STEP_MS;
    vertx.setTimer(
        leftMs < STEP_MS / 2 ? leftMs + STEP_MS : leftMs,
        id -> {
          start();
          measure();
        });
  }

  /** After a failure, the next measurement covers this step too. */
  private void measure() {
    parts
        .get()
        .compose(known -> TrafficShell.ask(bus, known, Errors.AS_BEFORE))
        .onSuccess(
            loops ->
                history.add(
                    TrafficFigures.inBytes(loops),
                    TrafficFigures.outBytes(loops),
                    Clock.SYSTEM.nowMs(),
                    Clock.SYSTEM.timestampMs()));
  }

  @Override
  public Section<Map<Long, TrafficStep>> section() {
    return ReportedTraffic.HISTORY;
  }

  @Override
  public long everyMs() {
    return Rate.WINDOW_MS;
  }

  @Override
  public Future<Map<Long, TrafficStep>> read(JsonObject interest) {
    return Future.succeededFuture(history.steps());
  }
}
