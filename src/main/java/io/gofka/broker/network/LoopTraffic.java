package io.gofka.broker.network;

import io.gofka.broker.api.Reply;
import io.gofka.broker.network.MeasureTraffic.Connected;
import io.gofka.broker.network.MeasureTraffic.Latency;
import io.gofka.broker.network.MeasureTraffic.Requests;
import io.gofka.broker.network.MeasureTraffic.Traffic;
import io.gofka.protocol.ApiKey;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the requests on one data loop, whatever their listener, and measures how long they take
 * while somebody wants to know. Confined to that loop.
 */
public final class LoopTraffic {
  /** Latencies are measured no more when nobody has asked for them for this time. */
  static final long PATIENCE_MS = 10_000;

  private static final Latencies NONE = new Latencies();

  private final Map<ApiKey, Counts> byApi = new EnumMap<>(ApiKey.class);
  private final Set<ClientConnection> connections = new LinkedHashSet<>();
  private boolean measuring;
  private long askedAtMs;

  private static final class Counts {
    private long answered;
    private long receivedBytes;
    private long sentBytes;
    private long errors;

    /** Null until latencies are measured. */
    private Latencies latencies;
  }

  void opened(ClientConnection connection) {
    connections.add(connection);
  }

  void closed(ClientConnection connection) {
    connections.remove(connection);
  }

  /** Whether to remember when a request arrives. */
  boolean measuresLatency() {
    return measuring;
  }

  /**
   * A request is answered.
   *
   * @param responseBytes 0 without a response
   * @param nowMs monotonic
   */
  void answered(PendingRequest request, int responseBytes, long nowMs) {
    Counts counts = byApi.get(request.key);
    if (counts == null) {
      counts = new Counts();
      byApi.put(request.key, counts);
    }
    counts.answered++;
    counts.receivedBytes += request.frameBytes;
    counts.sentBytes += responseBytes;
    if (measuring) {
      measure(request, counts, nowMs);
    }
  }

  private void measure(PendingRequest request, Counts counts, long nowMs) {
    if (nowMs - askedAtMs > PATIENCE_MS) {
      stop();
      return;
    }
    if (request.hasArrivalTime()) {
      if (counts.latencies == null) {
        counts.latencies = new Latencies();
      }
      counts.latencies.add(request.ageNanos());
    }
    if (request.reply() instanceof Reply.Response response
        && ResponseErrors.isIn(response.message())) {
      counts.errors++;
    }
  }

  private void stop() {
    measuring = false;
    byApi
        .values()
        .forEach(
            counts -> {
              counts.latencies = null;
              counts.errors = 0;
            });
  }

  /**
   * What was counted since the start.
   *
   * @param nowMs monotonic
   */
  public Traffic measure(MeasureTraffic request, long nowMs) {
    if (request.latency() == Latency.MEASURE) {
      measuring = true;
      askedAtMs = nowMs;
    } else if (request.latency() == Latency.STOP) {
      stop();
    }
    List<Requests> requests = new ArrayList<>(byApi.size());
    byApi.forEach((key, counts) -> requests.add(describe(key, counts)));
    List<Connected> listed =
        request.connections()
            ? connections.stream().map(ClientConnection::describe).toList()
            : List.of();
    return new Traffic(requests, connections.size(), listed);
  }

  private static Requests describe(ApiKey key, Counts counts) {
    return new Requests(
        key.apiName(),
        counts.answered,
        counts.receivedBytes,
        counts.sentBytes,
        counts.errors,
        counts.latencies == null ? NONE : counts.latencies.copy());
  }
}
