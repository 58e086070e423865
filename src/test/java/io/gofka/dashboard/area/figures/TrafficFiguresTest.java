package io.gofka.dashboard.area.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.broker.network.LatencyAmounts;
import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.dashboard.report.ReportedRequests;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.log.message.CountAppends.Appended;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrafficFiguresTest {
  private final TrafficFigures figures = new TrafficFigures();
  private final LatencyAmounts latencies = new LatencyAmounts();

  private Requests requests(String api, long count, long received, long sent, long errors) {
    return new Requests(api, count, received, sent, errors, latencies.now());
  }

  private static Traffic loop(Requests... requests) {
    return new Traffic(List.of(requests), 3, List.of());
  }

  @Test
  void loopsAndShardsAreAddedUp() {
    figures.measured(
        List.of(loop(requests("Produce", 10, 1_000, 70, 0)), loop()),
        List.of(new Appended(5), new Appended(0)),
        1_000);
    latencies.add(1, 4);
    ReportedTraffic traffic =
        figures.measured(
            List.of(
                loop(requests("Produce", 15, 2_000, 90, 1)),
                loop(requests("Fetch", 7, 100, 9_000, 0), requests("Produce", 5, 500, 7, 0))),
            List.of(new Appended(25), new Appended(10)),
            3_000);
    assertEquals(750, traffic.in().orElseThrow());
    assertEquals(
        4_500, traffic.out().orElseThrow(), "a client that has just begun to fetch counts");
    assertEquals(15, traffic.recordsIn().orElseThrow());
    assertEquals(6, traffic.connections());
    assertEquals(4, traffic.produceP99().orElseThrow(), 0.5);
    ReportedRequests produce = figures.requests().get("Produce");
    assertEquals(5, produce.rate());
    assertEquals(0.5, produce.errors());
  }

  @Test
  void shareFetchesCountAsOutgoingTraffic() {
    figures.measured(List.of(loop()), List.of(), 0);
    var both = loop(requests("Fetch", 1, 0, 100, 0), requests("ShareFetch", 1, 0, 20, 0));
    assertEquals(120, figures.measured(List.of(both), List.of(), 1_000).out().orElseThrow());
  }

  @Test
  void latenciesAreThoseOfTheLastTenSeconds() {
    for (int second = 0; second <= 30; second++) {
      latencies.add(100, second < 15 ? 50 : 1);
      figures.measured(
          List.of(loop(requests("Produce", second, 0, 0, 0))), List.of(), second * 1_000L);
      ReportedRequests produce = figures.requests().get("Produce");
      if (second > 0) {
        assertEquals(second < 24 ? 50 : 1, produce.p99().orElseThrow(), 50 / 8.0, second + " s");
      }
    }
    assertEquals(1, figures.requests().get("Produce").p50().orElseThrow(), 0.2);
    for (int second = 31; second <= 41; second++) {
      figures.measured(List.of(loop(requests("Produce", 30, 0, 0, 0))), List.of(), second * 1_000L);
    }
    ReportedRequests idle = figures.requests().get("Produce");
    assertFalse(idle.p99().isPresent(), "nobody has produced for ten seconds");
    assertEquals(0, idle.rate());
  }
}
