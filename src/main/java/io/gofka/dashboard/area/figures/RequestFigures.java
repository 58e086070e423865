package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.Latencies;
import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.dashboard.report.ReportedRequests;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Rates and latencies of one kind of request, over time. */
final class RequestFigures {
  /** Latencies are those of the requests answered within this time. */
  static final long WINDOW_MS = 10_000;

  private static final double MEDIAN = 0.5;
  private static final double NEARLY_ALL = 0.99;

  private final Rate count = new Rate();
  private final Rate errors = new Rate();
  private final Deque<Counted> window = new ArrayDeque<>();
  private double perSecond;
  private double errorsPerSecond;

  private record Counted(long atMs, Latencies latencies) {}

  /**
   * @param now what all event loops have counted so far
   * @param nowMs monotonic
   */
  void measured(Requests now, long nowMs) {
    perSecond = count.next(now.count(), nowMs);
    errorsPerSecond = errors.next(now.errors(), nowMs);
    if (window.isEmpty() || nowMs - window.getLast().atMs() >= Rate.WINDOW_MS) {
      window.add(new Counted(nowMs, now.latencies()));
    }
    while (nowMs - window.getFirst().atMs() > WINDOW_MS) {
      window.remove();
    }
  }

  /** The times are those of the last seconds, and empty when there was no request in them. */
  ReportedRequests describe() {
    Optional<Latencies> lately =
        Optional.of(window.getLast().latencies().since(window.getFirst().latencies()))
            .filter(latencies -> latencies.count() > 0);
    return new ReportedRequests(
        perSecond,
        errorsPerSecond,
        lately.map(latencies -> latencies.withinMs(MEDIAN)),
        lately.map(latencies -> latencies.withinMs(NEARLY_ALL)));
  }
}
