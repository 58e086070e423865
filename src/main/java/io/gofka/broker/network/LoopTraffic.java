package io.gofka.broker.network;

import io.gofka.broker.api.Reply;
import io.gofka.broker.network.MeasureTraffic.Connected;
import io.gofka.broker.network.MeasureTraffic.Errors;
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
 * Counts the requests on one data loop, whatever their listener, and how long they take. Looking
 * for errors in all responses costs more, and is done only while somebody wants to know. Confined
 * to that loop.
 */
public final class LoopTraffic {
  /** Errors are counted no more when nobody has asked for them for this time. */
  static final long PATIENCE_MS = 10_000;

  private final Map<ApiKey, Counts> byApi = new EnumMap<>(ApiKey.class);
  private final Set<ClientConnection> connections = new LinkedHashSet<>();
  private boolean countingErrors;
  private long askedAtMs;

  private static final class Counts {
    private long answered;
    private long receivedBytes;
    private long sentBytes;
    private long errors;
    private final Latencies latencies = new Latencies();
  }

  void opened(ClientConnection connection) {
    connections.add(connection);
  }

  void closed(ClientConnection connection) {
    connections.remove(connection);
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
    counts.latencies.add(request.ageNanos());
    if (countingErrors) {
      countError(request, counts, nowMs);
    }
  }

  private void countError(PendingRequest request, Counts counts, long nowMs) {
    if (nowMs - askedAtMs > PATIENCE_MS) {
      stop();
    } else if (request.reply() instanceof Reply.Response response
        && ResponseErrors.isIn(response.message())) {
      counts.errors++;
    }
  }

  private void stop() {
    countingErrors = false;
    byApi.values().forEach(counts -> counts.errors = 0);
  }

  /**
   * What was counted since the start.
   *
   * @param nowMs monotonic
   */
  public Traffic measure(MeasureTraffic request, long nowMs) {
    if (request.errors() == Errors.COUNT) {
      countingErrors = true;
      askedAtMs = nowMs;
    } else if (request.errors() == Errors.STOP) {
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
        counts.latencies.copy());
  }
}
