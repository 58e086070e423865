package io.gofka.dashboard.area.figures;

import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.dashboard.report.ReportedRequests;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.log.message.CountAppends.Appended;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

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
  ReportedTraffic measured(List<Traffic> loops, List<Appended> shards, long nowMs) {
    Map<String, Requests> sums = new TreeMap<>();
    for (Traffic loop : loops) {
      loop.requests().forEach(each -> sums.merge(each.api(), each, TrafficFigures::plus));
    }
    sums.forEach(
        (api, sum) ->
            byApi.computeIfAbsent(api, first -> new RequestFigures()).measured(sum, nowMs));
    long appended = shards.stream().mapToLong(Appended::records).sum();
    Optional<ReportedRequests> produce =
        Optional.ofNullable(byApi.get(PRODUCE)).map(RequestFigures::describe);
    return new ReportedTraffic(
        loops.stream().mapToInt(Traffic::open).sum(),
        in.nextIfKnown(inBytes(loops), nowMs),
        out.nextIfKnown(outBytes(loops), nowMs),
        records.nextIfKnown(appended, nowMs),
        produce.flatMap(ReportedRequests::p50),
        produce.flatMap(ReportedRequests::p99));
  }

  /** Of all produce requests since the start. */
  static long inBytes(List<Traffic> loops) {
    return requestsOf(loops, List.of(PRODUCE)).mapToLong(Requests::receivedBytes).sum();
  }

  /** Of all answers to fetches since the start. */
  static long outBytes(List<Traffic> loops) {
    return requestsOf(loops, FETCHES).mapToLong(Requests::sentBytes).sum();
  }

  private static Stream<Requests> requestsOf(List<Traffic> loops, List<String> apis) {
    return loops.stream()
        .flatMap(loop -> loop.requests().stream())
        .filter(each -> apis.contains(each.api()));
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
  Map<String, ReportedRequests> requests() {
    Map<String, ReportedRequests> requests = new TreeMap<>();
    byApi.forEach((api, figures) -> requests.put(api, figures.describe()));
    return requests;
  }
}
