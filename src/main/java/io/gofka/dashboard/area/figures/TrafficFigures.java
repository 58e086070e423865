package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.log.message.CountAppends.Appended;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The sections {@code traffic} and {@code requests}, from the counters of all event loops. */
final class TrafficFigures {
  private static final String PRODUCE = "Produce";
  private static final List<String> FETCHES = List.of("Fetch", "ShareFetch");

  private final Rate in = new Rate();
  private final Rate out = new Rate();
  private final Rate records = new Rate();
  private final Map<String, RequestFigures> byApi = new TreeMap<>();

  /**
   * Returns the section {@code traffic}.
   *
   * @param nowMs monotonic
   */
  JsonObject measured(List<Traffic> loops, List<Appended> shards, long nowMs) {
    Map<String, Requests> sums = new TreeMap<>();
    for (Traffic loop : loops) {
      loop.requests().forEach(each -> sums.merge(each.api(), each, TrafficFigures::plus));
    }
    sums.forEach(
        (api, sum) ->
            byApi.computeIfAbsent(api, first -> new RequestFigures()).measured(sum, nowMs));
    long received = sums.containsKey(PRODUCE) ? sums.get(PRODUCE).receivedBytes() : 0;
    long sent =
        FETCHES.stream()
            .filter(sums::containsKey)
            .mapToLong(api -> sums.get(api).sentBytes())
            .sum();
    long appended = shards.stream().mapToLong(Appended::records).sum();
    JsonObject traffic =
        new JsonObject().put("connections", loops.stream().mapToInt(Traffic::open).sum());
    in.put(traffic, "in", received, nowMs);
    out.put(traffic, "out", sent, nowMs);
    records.put(traffic, "recordsIn", appended, nowMs);
    RequestFigures produce = byApi.get(PRODUCE);
    if (produce != null && produce.describe().containsKey("p99")) {
      traffic.put("produceP50", produce.medianMs()).put("produceP99", produce.nearlyAllMs());
    }
    return traffic;
  }

  private static Requests plus(Requests one, Requests other) {
    return new Requests(
        one.api(),
        one.count() + other.count(),
        one.receivedBytes() + other.receivedBytes(),
        one.sentBytes() + other.sentBytes(),
        one.errors() + other.errors(),
        one.latencies().plus(other.latencies()));
  }

  /** The section {@code requests}, as of the last measurement. */
  JsonObject requests() {
    JsonObject requests = new JsonObject();
    byApi.forEach((api, figures) -> requests.put(api, figures.describe()));
    return requests;
  }
}
